/// Follows which steps are due at each server of a group.
///
/// A wait ends as soon as its step happens or is no longer due, so a lag that the run repairs leaves nothing behind.
struct DueSteps {
  /// A larger group is not followed, because each change of its leader concerns every server.
  private static let serverMaximum = 64
  /// A pause in applying that may have ended needs this many lines.
  private static let statementMinimum = 3

  private(set) var servers: [ServerProgress] = []
  private(set) var elections = VainElections()
  /// The place of the server that leads the latest term with a leader, until it steps down.
  private(set) var leader: Int?
  private(set) var latestTerm = Term.zero
  /// The line from which that term is known to have no leader; nil while it has one, or may have one without lines.
  private(set) var vacancy: SeenLine?
  /// The most steps that a server has taken without a leader before a new term or a leader did appear; nil if none has.
  private(set) var longestVacancy: Int?
  /// The values whose changes have lines of their own, so that they stand still while no such line appears.
  private(set) var loggedByFollowers: ServerProgress.Values = []
  private(set) var loggedByLeaders: ServerProgress.Values = []
  /// Whether the trace shows the replies that a leader receives.
  private(set) var showsReplies = false
  /// Whether some line shows that a server has applied entries and done nothing else.
  private(set) var showsApplying = false
  /// The most steps that a server has taken before it did apply an entry.
  private(set) var longestApplyLag = 0
  private(set) var isTooLarge = false
  /// Whether the source declares that it has every message, so that one without a line was lost.
  let showsMessages: Bool
  private let mayOmitEvents: Bool
  /// Whether only the end of the run counts, so that a lag in a state is no pause; a server's own complaint still is.
  private let isOwnRun: Bool
  private var configuration: ConfigurationID?
  private var isJoint = false
  private var voterCount: Int?

  init(_ dialect: SourceDialect, voters: DeclaredVoters?, isOwnRun: Bool) {
    self.isOwnRun = isOwnRun
    showsMessages = dialect.showsMessages
    mayOmitEvents = dialect.isGuess || dialect.coverage == .partial
    switch voters {
    case .count(let count): voterCount = count
    case .names(let names): voterCount = names.count
    case nil: break
    }
  }

  /// Without a configuration, the servers that take part are the voters.
  var quorum: Int { Quorum.majority(of: max(voterCount ?? servers.count, 1)) }

  /// Whether a server that has no lines may be the leader.
  var hasUnseenVoter: Bool {
    servers.count { $0.isVoter && $0.latest != nil } < voterCount ?? servers.count
  }

  /// Each server's longest pause in applying, which is of interest to an operator even if it has ended.
  var longestApplyPauses: [Finding] {
    servers.compactMap { own in
      guard let pause = own.longestApplyPause, pause.statements.count >= Self.statementMinimum,
        !pause.statements.length.isUnder(Thresholds.step)
      else { return nil }
      return Finding(
        Stall(.applyStalled, of: own.server, in: pause.statements.first.term), during: pause.statements,
        indices: [pause.applied, pause.commit])
    }
  }

  func follows(_ place: Int) -> Bool {
    guard let leader, servers[place].isMember else { return false }
    return servers[place].role == .follower && servers[place].term == servers[leader].term
  }

  mutating func consider(_ event: TraceEvent, _ shown: ConfigurationID?, _ symbols: TraceSymbols) {
    guard let place = place(of: event.server, symbols) else { return }
    let wasLeader = place == leader
    var changed = servers[place].consider(event, carriesLog: loggedByFollowers.contains(.log))
    let line = SeenLine(event, in: servers[place].term)
    // A recorder may notice the end of a process long after it.
    guard !servers[place].isDown else {
      if wasLeader, servers[place].term == latestTerm { beginVacancy(line) }
      return
    }
    noteHabits(of: event, at: place, changed)
    addStep(event, of: place, line)
    if event.isStart { changed.insert(.office) }
    if event.isStart, vacancy != nil { servers[place].idleRestartCount += 1 }
    if changed.contains(.office) {
      noteOffice(of: place, line)
      reviseVacancy(at: place, wasLeader: wasLeader, line)
    }
    if let shown, shown != configuration, leader.mayEqual(place) {
      use(shown, symbols)
      changed.insert(.office)
    }
    if !changed.isEmpty { revise(after: changed, at: place, line) }
    let mayStatePause = !isOwnRun || event.name == .troubleReported
    if mayStatePause, event.shownApplication != nil { servers[place].noteStatedApplyLag(line) }
    if place == leader, let state = event.volatileState { note(state, line, symbols) }
    switch event.kind {
    case .messageSent(let message): note(sent: message, symbols)
    case .messageReceived(let message): note(received: message, by: place, line, symbols)
    default: break
    }
  }

  private mutating func place(of name: ServerID, _ symbols: TraceSymbols) -> Int? {
    for place in servers.indices where servers[place].server == name { return place }
    let server = symbols.canonical(name)
    if let place = servers.firstIndex(where: { symbols.canonical($0.server) == server }) { return place }
    guard servers.count < Self.serverMaximum else {
      isTooLarge = true
      return nil
    }
    servers.appendSparingly(ServerProgress(name))
    if let configuration { use(configuration, symbols) }
    return servers.count - 1
  }

  private mutating func use(_ shown: ConfigurationID, _ symbols: TraceSymbols) {
    let voters = symbols[shown].voters.map(symbols.canonical)
    let members = symbols[shown].members.map(symbols.canonical)
    configuration = shown
    isJoint = symbols[shown].isJoint
    voterCount = voters.count
    for place in servers.indices {
      let server = symbols.canonical(servers[place].server)
      servers[place].isVoter = voters.contains(server)
      servers[place].isMember = members.contains(server)
    }
  }

  private mutating func noteHabits(of event: TraceEvent, at place: Int, _ changed: ServerProgress.Values) {
    if changed == .applied { showsApplying = true }
    guard !mayOmitEvents else { return }
    let value: ServerProgress.Values
    switch event.kind {
    case .entriesAppended: value = .log
    case .committed: value = .commit
    case .applied: value = .applied
    default: return
    }
    if servers[place].role == .leader { loggedByLeaders.insert(value) }
    if servers[place].role == .follower { loggedByFollowers.insert(value) }
  }

  private mutating func addStep(_ event: TraceEvent, of place: Int, _ line: SeenLine) {
    guard !servers[place].waits.isEmpty else { return }
    let shown = servers[place].shown
    let isState = event.showsState && event.messageType == nil
    let asksForPreVote = event.name == .messageSent && event.messageType == .preVoteRequest
    let mayCampaign = servers[place].role != .follower || asksForPreVote
    for i in servers[place].waits.indices {
      if servers[place].waits[i].kind == .copyFromAnyLeader, !follows(place) { continue }
      servers[place].waits[i].addStep(line, showing: shown, isState: isState, after: Int(event.skippedSteps))
      if mayCampaign { servers[place].waits[i].mayHaveCampaigned = true }
    }
    if mayCampaign { servers[place].idleRestartCount = 0 }
  }

  private mutating func noteOffice(of place: Int, _ line: SeenLine) {
    let term = servers[place].term
    let role = servers[place].role
    if role == .leader, term >= elections.ledTerm {
      if term > elections.ledTerm || leader != place { beginLeadership() }
      leader = place
      elections.noteLeader(in: term)
    } else if leader == place {
      leader = nil
    }
    elections.note(servers[place], line)
  }

  /// Follows whether the latest term has a leader, after a server's term, role or vote has changed.
  private mutating func reviseVacancy(at place: Int, wasLeader: Bool, _ line: SeenLine) {
    let term = servers[place].term
    let role = servers[place].role
    if term > latestTerm {
      latestTerm = term
      endVacancy()
    }
    guard term == latestTerm else { return }
    guard role != .leader else { return endVacancy() }
    let hasResigned = wasLeader && role != nil && term == elections.ledTerm
    let isContested = role == .candidate && term > elections.ledTerm
    let precedesElections = term == .zero && leader == nil && role != nil
    if hasResigned || isContested || precedesElections { beginVacancy(line) }
    if vacancy != nil { servers[place].wait(.elect, at: .zero, since: line) }
  }

  private mutating func beginVacancy(_ line: SeenLine) {
    guard vacancy == nil else { return }
    vacancy = line
    for place in servers.indices where servers[place].term == latestTerm {
      servers[place].wait(.elect, at: .zero, since: line)
    }
  }

  private mutating func endVacancy() {
    guard vacancy != nil else { return }
    vacancy = nil
    let counts = servers.compactMap { $0.wait(.elect)?.steps?.count }
    // A server that is cut off may wait longer than its timeout for news of an election.
    longestVacancy = max(longestVacancy ?? 0, counts.min() ?? 0)
    for place in servers.indices {
      servers[place].endWait(.elect)
      servers[place].idleRestartCount = 0
    }
  }

  private mutating func beginLeadership() {
    for place in servers.indices {
      servers[place].progress = nil
      servers[place].waits.removeAll { ![.elect, .apply, .copyFromAnyLeader].contains($0.kind) }
    }
  }

  /// Begins and ends the waits that a server's change concerns.
  private mutating func revise(after changed: ServerProgress.Values, at place: Int, _ line: SeenLine) {
    reviseApply(at: place, line)
    guard changed != .applied else { return }
    if changed.contains(.log) { noteLog(of: place) }
    // A leader's last requests may still arrive, and reset the election timer.
    if !changed.isDisjoint(with: [.log, .commit]) { renewWaits(for: .office, at: place, line) }
    // A follower that commits its own entries is being sent them again, on the way to the first one that it lacks.
    let commitsOwnEntry = servers[place].commit ?? .zero <= servers[place].lastIndex ?? .zero
    if changed.contains(.commit), commitsOwnEntry { renewWaits(for: .log, at: place, line) }
    if place == leader || changed.contains(.office) {
      for other in servers.indices { reviseFollower(at: other, line) }
    } else {
      reviseFollower(at: place, line)
    }
    if place == leader || changed != .commit { reviseCommit(line) }
  }

  private mutating func noteLog(of place: Int) {
    // A log that was forgotten at a change of term has not changed.
    guard servers[place].lastIndex != nil else { return }
    servers[place].waits.removeAll { $0.kind.value == .log }
    // Only a leader creates entries, even if no line shows it in office.
    guard let term = servers[place].lastTerm, term > elections.ledTerm, term <= servers[place].term else {
      return
    }
    elections.noteLeader(in: term)
    leader = nil
    if term == latestTerm { endVacancy() }
  }

  private mutating func reviseApply(at place: Int, _ line: SeenLine) {
    let applied = servers[place].applied
    if let wait = servers[place].wait(.apply), applied ?? .zero > wait.index {
      longestApplyLag = max(longestApplyLag, wait.steps?.count ?? 0)
    }
    let isDue = applied ?? LogIndex(.max) < servers[place].commit ?? .zero
    servers[place].wait(.apply, at: isDue ? applied : nil, since: line)
  }

  private mutating func reviseFollower(at place: Int, _ line: SeenLine) {
    var lacksEntry = false
    var lacksCommit = false
    let lastIndex = servers[place].lastIndex
    let commit = servers[place].commit
    if let leader, follows(place) {
      lacksEntry = servers[place].lacksEntry(of: servers[leader])
      lacksCommit = servers[place].lacksCommit(of: servers[leader])
      servers[place].wait(.copyFromAnyLeader, at: lacksEntry ? lastIndex : nil, since: line)
    }
    servers[place].wait(.copy, at: lacksEntry ? lastIndex : nil, since: line)
    servers[place].wait(.learn, at: lacksCommit ? commit : nil, since: line)
  }

  private mutating func reviseCommit(_ line: SeenLine) {
    // A joint configuration needs two majorities, so one of them makes no commit due.
    let isDue = !isJoint && servers.indices.count { isHolder($0) } >= quorum
    let commit = isDue ? leader.flatMap { servers[$0].commit } : nil
    for place in servers.indices {
      let waits = commit != nil && (place == leader || isHolder(place))
      servers[place].wait(.commit, at: waits ? commit : nil, since: line)
    }
  }

  /// Whether a server counts toward the quorum of an entry that is not yet committed.
  func isHolder(_ place: Int) -> Bool {
    guard let leader, servers[place].isVoter, place == leader || follows(place) else { return false }
    return servers[place].holdsUncommittedEntry(of: servers[leader])
  }

  private mutating func note(_ state: VolatileState, _ line: SeenLine, _ symbols: TraceSymbols) {
    for progress in state.progress {
      guard let place = place(of: progress.follower, symbols) else { continue }
      servers[place].progress = progress.credible(inLogEndingAt: leader.flatMap { servers[$0].lastIndex })
      if let nextIndex = progress.nextIndex.value { note(nextIndex: nextIndex, of: place, line) }
    }
  }

  /// A leader that goes back in its log makes progress, although the follower stands still.
  private mutating func note(nextIndex: LogIndex, of place: Int, _ line: SeenLine) {
    guard let i = servers[place].waits.firstIndex(where: { $0.kind == .copy }),
      servers[place].waits[i].backsOff(to: nextIndex)
    else { return }
    renewWaits(for: .log, at: place, line)
  }

  private mutating func renewWaits(for value: ServerProgress.Values, at place: Int, _ line: SeenLine) {
    for i in servers[place].waits.indices where servers[place].waits[i].kind.value == value {
      servers[place].waits[i] = servers[place].waits[i].renewed(at: line)
    }
  }

  /// A candidate's requests name the voters that have no lines.
  private mutating func note(sent message: Message, _ symbols: TraceSymbols) {
    guard message.body.type == .requestVoteRequest, let voter = message.destination.value else { return }
    _ = place(of: voter, symbols)
  }

  private mutating func note(
    received message: Message, by receiver: Int, _ line: SeenLine, _ symbols: TraceSymbols
  ) {
    let isOfOwnTerm = message.term.value == servers[receiver].term
    switch message.body {
    case .requestVoteResponse: elections.note(reply: message, to: servers[receiver])
    case .appendEntriesRequest(let request) where isOfOwnTerm:
      if let previous = request.prevLogIndex.value { note(nextIndex: previous.next, of: receiver, line) }
    case .installSnapshotRequest(let request) where isOfOwnTerm:
      if request.isDone == .known(false) { renewWaits(for: .log, at: receiver, line) }
    case .appendEntriesResponse, .installSnapshotResponse:
      showsReplies = true
      guard receiver == leader, isOfOwnTerm, let sender = place(of: message.source, symbols) else { return }
      for i in servers[sender].waits.indices { servers[sender].waits[i].replies += 1 }
    default: break
    }
  }
}
