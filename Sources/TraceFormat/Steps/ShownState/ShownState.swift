/// What is known of one server at one of its events.
///
/// Raft Figure 2 (State). The history, the diagrams, the viewer, `diff` and the exports all read this type. No verdict depends on it.
///
/// A value that may have changed since it was logged is unknown or a lower bound:
///
/// - Terms, log entries and commits can advance between two lines of a source that is not complete. They are exact only at a line
///   that shows them. The term also stays exact while the server leads or campaigns, or if its program logs every change of term.
/// - Programs log their changes of role. A role and a known leader therefore hold until a line shows another role, another term, a
///   campaign, a removal or a restart.
///
/// The end of the log and the commit index stay unknown unless the caller passes the server's `CarriedLog` with each event.
///
/// `follow` takes a server's events in order. This file decides what each event shows; `ShownElectionState` keeps the term, the role,
/// the vote and the leader consistent. `ShownStateTests` and `OneStateTests` test it.
package struct ShownState: Sendable, BitwiseCopyable {
  /// Whether the process runs; unknown until a line shows a start or an end.
  package private(set) var isRunning: Observed<Bool> = .unknown
  private var election = ShownElectionState()
  package internal(set) var lastLogIndex: ShownNumber<LogIndex> = .unknown
  package internal(set) var lastLogTerm: Observed<Term> = .unknown
  package internal(set) var commitIndex: ShownNumber<LogIndex> = .unknown
  /// Whether the server has learned that it is no longer a member.
  package private(set) var isRemoved = false
  /// Whether a configuration of this process listed the server; one that joins first sees some without itself.
  private var wasListed = false
  /// The line of the latest event.
  ///
  /// One line can yield several events, and nothing happens between those.
  private var line: SourcePosition?
  /// The term of a campaign inferred from vote requests; a leader's request in that term shows a win.
  private var impliedCampaign: Term?

  package init() {}

  package var term: ShownNumber<Term> { election.term }
  /// Unknown while the process is stopped.
  package var role: Observed<Role> { isStopped ? .unknown : election.role }
  /// The role, or that in which the process stopped.
  package var lastRole: Observed<Role> { election.role }
  package var votedFor: Observed<ServerID?> { election.votedFor }
  /// The leader that the server knows, which is the server itself while it leads.
  package var leader: Observed<ServerID?> { isStopped ? .unknown : election.leader }
  /// Whether the server is a candidate or a pre-candidate; the role is unknown if the lines do not say which.
  package var isCampaigning: Bool { !isStopped && election.isCampaigning }
  /// The term that an announced campaign is for, until the server is known to have entered it.
  package var campaignTerm: Term? { election.campaignTerm }
  /// The term that the server leads, if both are known.
  package var ledTerm: Term? { role == .known(.leader) ? term.value : nil }
  /// The configuration that the server last reported to use.
  package var configuration: Observed<ConfigurationID> { Observed(election.state.configuration) }
  package var isStopped: Bool { isRunning == .known(false) }

  /// Takes the server's next event.
  ///
  /// - Parameter symbols: the tables of the event; without them, aliases and removals are not recognized.
  package mutating func follow(_ event: TraceEvent, dialect: SourceDialect, symbols: TraceSymbols?) {
    if event.summarizes != nil { self = ShownState() }
    beginLine(of: event, dialect)
    let wasRemoved = isRemoved
    switch event.observation.moment {
    case .before:
      takeTerm(of: event)
      takeValues(of: event, showsRole: event.observation.role.isKnown, symbols)
      if event.observation.currentTerm.isKnown { election.leaveShownTerm() }
      apply(event, dialect, symbols)
    case .after:
      if event.isStart { restart(event, dialect) }
      if case .campaignStarted = event.kind { announceCampaign(event, dialect) }
      takeTerm(of: event)
      apply(event, dialect, symbols)
      takeValues(of: event, showsRole: event.shownRole != nil, symbols)
    }
    guard !dialect.isComplete else { return }
    // A removed server may exit, or stay without taking part, and log neither.
    if isRemoved, !wasRemoved, event.shownRole == nil { election.forgetRole() }
  }

  /// Takes the term of a leadership that begins at the latest event, if later lines or other servers show it.
  package mutating func lead(_ term: Term, as server: ServerID) { election.lead(term, as: server) }

  /// What is still known at a later moment, if the server's events until then are not available.
  package var afterUnseenSteps: ShownState {
    guard !isStopped else { return self }
    var state = self
    state.election.state.logged = []
    if let exact = term.value { state.election.state.enter(exact) }
    state.age()
    if role != .known(.leader) { state.election.doubtTerm() }
    return state
  }

  /// What is still known long after the last line of a process, which may have ended or changed its role since.
  package var afterSilence: ShownState {
    guard !isStopped else { return self }
    var state = self
    state.isRunning = .unknown
    state.election.forgetRole()
    return state.afterUnseenSteps
  }

  /// Whether nothing is known about the process, its role, its term, its vote or its log.
  package var isBlank: Bool {
    guard !isRunning.isKnown, !role.isKnown else { return false }
    guard term == .unknown, !votedFor.isKnown else { return false }
    return hasSameLog(as: ShownState())
  }

  /// Whether a value is known that differs from that of an earlier state; a value that only became uncertain does not count.
  package func showsNews(since earlier: ShownState) -> Bool {
    func isNew<Value: Equatable>(_ now: Observed<Value>, _ then: Observed<Value>) -> Bool {
      now.isKnown && now != then
    }
    if isNew(isRunning, earlier.isRunning) { return true }
    if isRemoved != earlier.isRemoved { return true }
    if isNew(role, earlier.role) { return true }
    if isNew(votedFor, earlier.votedFor) { return true }
    if isNew(lastLogTerm, earlier.lastLogTerm) { return true }
    if term.showsNews(since: earlier.term) { return true }
    if lastLogIndex.showsNews(since: earlier.lastLogIndex) { return true }
    return commitIndex.showsNews(since: earlier.commitIndex)
  }

  /// Whether both can describe the same state.
  package func agrees(with other: ShownState) -> Bool {
    guard isRunning.agrees(with: other.isRunning),
      isRemoved == other.isRemoved,
      role.agrees(with: other.role),
      term.agrees(with: other.term),
      votedFor.agrees(with: other.votedFor),
      lastLogIndex.agrees(with: other.lastLogIndex),
      lastLogTerm.agrees(with: other.lastLogTerm),
      commitIndex.agrees(with: other.commitIndex)
    else { return false }
    return true
  }

  // MARK: - Lines and their values

  /// Loosens what may have changed since the previous line.
  @inline(__always)
  private mutating func beginLine(of event: TraceEvent, _ dialect: SourceDialect) {
    let isNewLine = line != event.position || event.isUnseen
    if isNewLine {
      if dialect.isComplete {
        election.beginLine(showsMessages: dialect.showsMessages)
      } else if !isStopped {
        age()
      }
      election.passLine()
      line = event.position
    }
    guard !event.alwaysLogs.isEmpty, dialect.coverage != .partial else { return }
    election.state.logged.formUnion(event.alwaysLogs)
    // The current term lasts by the new declaration too.
    if let exact = term.value { election.state.enter(exact) }
  }

  @inline(__always)
  private mutating func age() {
    election.age()
    ageLog()
  }

  private mutating func restart(_ event: TraceEvent, _ dialect: SourceDialect) {
    self = ShownState()
    isRunning = .known(true)
    beginLine(of: event, dialect)
  }

  private mutating func announceCampaign(_ event: TraceEvent, _ dialect: SourceDialect) {
    let previous = event.observation.moment == .before ? event.observation.currentTerm.value : nil
    election.announceCampaign(after: previous, hasOwnEvents: dialect.isComplete)
    resume()
  }

  /// Marks a stopped server as running, because it takes a step although no line shows its restart.
  private mutating func resume() {
    if isStopped { isRunning = .known(true) }
  }

  @inline(__always)
  private mutating func takeTerm(of event: TraceEvent) {
    guard let shown = event.observation.currentTerm.value else { return }
    if event.observation.moment == .before, election.isEndedByMessage(shown) { return }
    switch event.kind {
    case .campaignStarted where event.observation.moment == .after: election.enter(shown, .ownCampaign)
    case .observed where !event.observation.role.isKnown:
      election.enter(shown)
      election.noteUnexplainedTerm()
    default: election.enter(shown)
    }
  }

  @inline(__always)
  private mutating func takeValues(of event: TraceEvent, showsRole: Bool, _ symbols: TraceSymbols?) {
    let observation = event.observation
    if let role = observation.role.value { election.assume(role, as: event.server, isChange: false) }
    if case .known(let candidate) = observation.votedFor { election.setVote(candidate) }
    if case .known(let leader) = observation.leader, election.leader != observation.leader {
      if let leader {
        learn(leader, as: event.server, keepsRole: showsRole, symbols)
      } else {
        // A line that says only that there is no leader shows that the server does not lead either.
        if case .observed = event.kind, !showsRole, role == .known(.leader) { election.forgetRole() }
        election.loseLeader()
      }
    }
    if let id = observation.configuration.value { use(id, as: event.server, symbols) }
  }

  private mutating func use(_ id: ConfigurationID, as server: ServerID, _ symbols: TraceSymbols?) {
    guard configuration != .known(id) else { return }
    election.state.use(id)
    guard let symbols else { return }
    let members = symbols[id].voters + symbols[id].outgoingVoters + symbols[id].learners
    guard !members.isEmpty else { return }
    let isListed = members.contains { symbols.canonical($0) == symbols.canonical(server) }
    if isListed {
      isRemoved = false
      wasListed = true
    } else if wasListed {
      isRemoved = true
    }
  }

  private mutating func learn(
    _ leader: ServerID, as server: ServerID, keepsRole: Bool, _ symbols: TraceSymbols?
  ) {
    let isItself = leader == server || symbols.map { $0.canonical(leader) == $0.canonical(server) } == true
    if !isItself {
      election.follow(leader, keepsRole: keepsRole)
    } else if !keepsRole {
      election.assume(.leader, as: server, isChange: false)
    }
  }

  // MARK: - Steps

  private mutating func apply(_ event: TraceEvent, _ dialect: SourceDialect, _ symbols: TraceSymbols?) {
    let isBefore = event.observation.moment == .before
    switch event.kind {
    case .start: if isBefore { restart(event, dialect) }
    case .stop, .crash: isRunning = .known(false)
    case .campaignStarted: if isBefore { announceCampaign(event, dialect) }
    case .roleChanged(let role):
      switch role {
      case .leader, .candidate, .preCandidate: resume()
      case .follower, .learner: break
      }
      election.assume(role, as: event.server, isChange: true)
    case .voteDecided(let vote): decide(vote, event)
    case .leaderObserved(let leader):
      resume()
      learn(leader, as: event.server, keepsRole: false, symbols)
    case .messageSent(let message): if message.source == event.server { send(message, event) }
    case .messageReceived(let message): arrive(message, event, dialect)
    case .snapshotInstalled(let snapshot):
      if let id = snapshot.configuration.value { use(id, as: event.server, symbols) }
    case .configurationInUse(let change): use(change.configuration, as: event.server, symbols)
    case .configurationProposed(let change):
      guard dialect.configurationUse == .onAppend, !dialect.isComplete else { return }
      use(change.configuration, as: event.server, symbols)
    case .reported(let report): take(report, of: event.server, symbols)
    case .serverNamed, .messageDropped, .messageDuplicated, .persisted, .snapshotTaken, .clientCalled,
      .clientReturned, .leaseHeld, .observed, .entriesAppended, .logTruncated, .committed, .applied:
      break
    }
  }

  @inline(__always)
  private mutating func take(_ report: Diagnostic, of server: ServerID, _ symbols: TraceSymbols?) {
    switch report.topic {
    case .trouble(.panic): isRunning = .known(false)
    case .trouble(.leaderLost): election.loseLeader()
    case .notice(.memberAdded), .notice(.memberRemoved):
      // A report with a log index shows only a request, which may have been rejected.
      guard let symbols, !report.index.isKnown else { return }
      let isOwn = symbols.canonical(report.peer.value ?? server) == symbols.canonical(server)
      if isOwn { isRemoved = report.notice == .memberRemoved }
    default: break
    }
  }

  private mutating func decide(_ vote: VoteDecision, _ event: TraceEvent) {
    guard vote.isGranted, !vote.isPreVote else { return }
    resume()
    if let after = event.termAfter {
      guard vote.term.value.mayEqual(after) else { return }
    } else if let term = vote.term.value {
      let isOwnVote = vote.candidate == event.server
      guard election.enterUnlessOlder(term, isOwnVote ? .ownCampaign : .otherServer) else { return }
    } else {
      election.doubtTerm()
    }
    election.setVote(vote.candidate)
  }

  // MARK: - Messages

  /// A message carries its sender's term, unless it is about a pre-vote.
  ///
  /// Its type can show the sender's role.
  private mutating func send(_ message: Message, _ event: TraceEvent) {
    let statesRole = event.observation.role.isKnown
    let wasCandidate = election.role == .known(.candidate)
    switch message.body {
    case .requestVoteRequest:
      let continuesCampaign = wasCandidate && message.term.value == term.lowerBound
      guard enterTerm(ofSent: message, event, .ownCampaign) else { return }
      if !election.role.isKnown { election.assume(.candidate, as: event.server, isChange: false) }
      if !continuesCampaign, !statesRole { impliedCampaign = message.term.value }
    case .appendEntriesRequest, .installSnapshotRequest, .timeoutNow:
      let isNewTerm = message.term.value != term.lowerBound
      let winsImpliedCampaign = wasCandidate && impliedCampaign == message.term.value
      guard enterTerm(ofSent: message, event, .ownCampaign) else { return }
      // A role that a line has shown in this term outranks the message, which may have been sent late.
      let keepsRole = election.role.isKnown && !isNewTerm
      if keepsRole, statesRole || !winsImpliedCampaign { return }
      election.assume(.leader, as: event.server, isChange: false)
    case .requestVoteResponse(let response):
      guard enterTerm(ofSent: message, event, .unspecified) else { return }
      guard response.voteGranted == .known(true), let candidate = message.destination.value else { return }
      election.setVote(candidate)
    case .appendEntriesResponse, .installSnapshotResponse: _ = enterTerm(ofSent: message, event, .unspecified)
    case .preVoteRequest, .preVoteResponse, .readIndexRequest, .readIndexResponse: break
    }
  }

  /// Takes the term of a sent message, unless the line states the server's own.
  ///
  /// - Returns: whether the server is in that term, and did not only send the message late.
  @inline(__always)
  private mutating func enterTerm(
    ofSent message: Message, _ event: TraceEvent, _ source: ShownElectionState.TermSource
  ) -> Bool {
    guard let sent = message.term.value else { return false }
    if let own = event.observation.currentTerm.value {
      if own == sent { return true }
      // A term from before the step may have risen since.
      if event.termAfter != nil { return false }
    }
    return election.enterUnlessOlder(sent, source)
  }

  /// A line that states the role before a message is handled leaves open when that role or its term ends.
  private mutating func arrive(_ message: Message, _ event: TraceEvent, _ dialect: SourceDialect) {
    let stated = election
    receive(message, event, dialect)
    let precedesHandling = event.observation.moment == .before && event.observation.role.isKnown
    guard precedesHandling, !dialect.isComplete else { return }
    let changesRoleOrTerm = stated.role != election.role || stated.term != term
    guard changesRoleOrTerm else { return }
    election = stated
    election.forgetRole()
    election.doubtTerm()
  }

  /// A server adopts a later term from a leader or from an answer (Raft §5.1).
  ///
  /// It may ignore a vote request.
  private mutating func receive(_ message: Message, _ event: TraceEvent, _ dialect: SourceDialect) {
    guard let shown = message.term.value else { return }
    // If the source shows the server's own term, that is used instead: the server may ignore the message.
    let showsEachTerm = dialect.isComplete && event.observation.currentTerm.isKnown
    let showsEffect = showsEachTerm || event.termAfter != nil
    let leads = election.role == .known(.leader)
    let leadsInexactTerm = leads && !term.isExact
    switch message.body {
    case .appendEntriesRequest, .installSnapshotRequest:
      guard message.source != event.server else { return }
      // The request may be older than a leadership whose term is not known.
      let leadsUnknownTerm = leads && term == .unknown
      if !showsEffect, !leadsUnknownTerm { election.enterUnlessOlder(shown, .otherServer) }
      guard term == .exactly(shown), election.role != .known(.leader) else { return }
      election.follow(message.source, keepsRole: showsEffect && dialect.isComplete)
    case .requestVoteResponse(let response) where response.voteGranted == .known(true):
      guard !showsEffect else { return }
      // The vote can arrive after the campaign has ended.
      if leads || isCampaigning {
        election.enterUnlessOlder(shown, .ownCampaign)
      } else {
        election.reach(shown)
      }
    case .appendEntriesResponse(let response) where response.success == .known(true) && leadsInexactTerm:
      election.enterUnlessOlder(shown, .ownCampaign)
    case .requestVoteResponse, .appendEntriesResponse, .installSnapshotResponse:
      guard !showsEffect, term.lowerBound.isKnownBelow(shown) else { return }
      // An answer to a campaign or a leadership whose term is not known may be in that very term.
      if !term.isExact, leads || isCampaigning { return }
      election.enter(shown, .otherServer)
    case .requestVoteRequest, .preVoteRequest, .preVoteResponse, .timeoutNow, .readIndexRequest,
      .readIndexResponse:
      break
    }
  }
}

/// Two states are equal if they show the same values, whichever lines they come from.
extension ShownState: Hashable {
  package static func == (a: ShownState, b: ShownState) -> Bool {
    guard a.isRunning == b.isRunning,
      a.isRemoved == b.isRemoved,
      a.term == b.term,
      a.role == b.role,
      a.isCampaigning == b.isCampaigning,
      a.votedFor == b.votedFor,
      a.leader == b.leader,
      a.hasSameLog(as: b),
      a.configuration == b.configuration
    else { return false }
    return true
  }

  package func hash(into hasher: inout Hasher) {
    hasher.combine(term)
    hasher.combine(role)
    hasher.combine(votedFor)
    hasher.combine(lastLogIndex)
    hasher.combine(commitIndex)
  }

  private func hasSameLog(as other: ShownState) -> Bool {
    lastLogIndex == other.lastLogIndex && lastLogTerm == other.lastLogTerm && commitIndex == other.commitIndex
  }
}
