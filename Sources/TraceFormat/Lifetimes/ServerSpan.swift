/// An election as a line shows it: a leader of a term, a leader of an unknown term, or one vote for a candidate.
///
/// Two servers that show the same election are probably in one lifetime, unless the election also occurs in another.
struct Election: Hashable, Comparable {
  /// Nil for a leadership in any term.
  var term: Term?
  var leader: ServerID
  var voter: ServerID?
  /// Whether the voter refused the vote.
  var isRefusal = false

  static func < (a: Self, b: Self) -> Bool {
    (a.term ?? .zero, a.leader, a.voter?.rawValue ?? .max, a.isRefusal ? 0 : 1)
      < (b.term ?? .zero, b.leader, b.voter?.rawValue ?? .max, b.isRefusal ? 0 : 1)
  }
}

/// What the lines of one process show about the cluster that it belongs to, within one group and one file.
struct ServerSpan {
  /// Whether any source of the input is a server's log.
  var isAmongServerLogs = false

  /// What the first line says about the server's persistent state.
  enum Beginning {
    /// The line is not a start.
    case unseen
    /// A start that does not show what it recovered.
    case silent
    /// A start with state that an election has produced.
    case recovered
    /// A start with empty state, or with only the configuration of a bootstrap.
    case blank
    /// A start in term 1 with more entries, which a restore writes without an election.
    case restored
    case forcedCluster
    case forcedMembership
    /// The server had deleted the group, so the name may denote another one.
    case groupReused
  }

  /// A line in a compact form, because a span keeps one for each election.
  struct Line {
    var number: UInt32
    /// The line's position among the span's events.
    var order: UInt32
    private var nanoseconds: Int64

    init(_ event: borrowing TraceEvent, order: UInt32) {
      number = event.position.line
      self.order = order
      nanoseconds = event.time.value?.nanoseconds ?? .min
    }

    var time: Int64? { nanoseconds == .min ? nil : nanoseconds }
  }

  let key: HistoryKey
  let dialect: SourceDialect
  let beginning: Beginning
  let first: Line
  /// The last line that the process certainly wrote; a diagnostic without a peer may come from the start of the next one.
  private(set) var last: Line
  private var earliest: Line { extras.first?.earliest ?? first }
  private var latest: Line
  /// The lines with the lowest and the highest timestamp.
  var extremes: [Line] { [earliest, latest] }
  private var count: UInt32 = 0
  /// Whether any line is more than a diagnostic, a start or an end.
  private(set) var hasSteps = false
  /// The group that the reader gave to the latest line, which shows the cluster ID that the server has logged.
  var loggedGroup: GroupID

  private(set) var hasStarted = false
  /// Whether any line shows a running process; one may log the contents of its disk before its start.
  private(set) var hasRun = false
  private(set) var hasStopped = false
  private(set) var hasDeletedGroup = false
  /// The first line at which the server reports its own removal from the cluster.
  var removal: Line? { extras.first?.removal }
  var isRemoved: Bool { removal != nil }
  /// Whether the server reports that it was added to an existing cluster.
  private(set) var isAdded = false
  /// False if its timestamps go back by more than a second, so that they measure no duration.
  private(set) var hasSteadyClock = true
  private(set) var displayName: NameID?

  var recoveredTerm: Term? { extras.first?.recoveredTerm }
  var recoveredIndex: LogIndex? { extras.first?.recoveredIndex }
  /// The first term after 0; nil if that line also shows entries of a later term, because the server then has kept its log.
  private(set) var firstTerm: Term?
  private(set) var highestTerm = Term.zero
  /// The highest term in which the server knew a leader, and which it therefore had on disk.
  private(set) var highestLedTerm = Term.zero
  private(set) var commit: (index: LogIndex, line: Line)?

  /// The first line of each election.
  private(set) var elections: [Election: Line] = [:]
  private var latestLeadership: Election?
  /// The line at which the server won an election before it knew of any other leader.
  private(set) var firstWin: Line?
  /// Whether any line shows a leader.
  private(set) var knowsLeader = false
  /// The leader that it has at its last line, which may be itself.
  private(set) var currentLeader: ServerID?
  /// The lowest term in which the server was a candidate or won.
  private(set) var firstCandidacy: Term?

  /// The other servers that its lines mention.
  private(set) var peers: [ServerID] = []
  /// The first line at which it heard from each peer.
  private(set) var contacts: [(peer: ServerID, line: Line)] = []
  /// The first line at which it failed to reach each peer.
  var failures: [(peer: ServerID, line: Line)] { extras.first?.failures ?? [] }
  /// The configuration that it showed last.
  private(set) var configuration: ConfigurationID?
  /// The first line with a commit index beyond the log, which a leader sends only if it remembers the lost entries.
  var commitBeyondLog: Line? { extras.first?.commitBeyondLog }
  /// The last report of a message that was meant for another cluster or server.
  var misdirection: Line? { extras.first?.misdirection }

  /// What most spans lack; it is stored out of line, because a process may have thousands of groups.
  private struct Extra {
    var recoveredTerm: Term?
    var recoveredIndex: LogIndex?
    var commitBeyondLog: Line?
    var misdirection: Line?
    var removal: Line?
    var earliest: Line?
    var failures: [(peer: ServerID, line: Line)] = []
  }

  /// At most one element.
  private var extras: [Extra] = []
  private var extra: Extra {
    get { extras.first ?? Extra() }
    set { extras = [newValue] }
  }

  init(_ event: borrowing TraceEvent, key: HistoryKey, dialect: SourceDialect, beginning: Beginning) {
    self.key = key
    self.dialect = dialect
    self.beginning = beginning
    loggedGroup = event.group
    first = Line(event, order: 0)
    last = first
    latest = first
  }

  /// Whether the source records what is on disk, so that its starts are never those of a new lifetime.
  var isDurable: Bool { dialect.durability != .onEvidence || dialect.isComplete }

  func position(of line: Line) -> SourcePosition {
    var position = SourcePosition(file: key.file, line: line.number)
    position.time = line.time.map { WallTime(nanoseconds: $0) }
    return position
  }

  mutating func consider(_ event: TraceEvent, _ symbols: TraceSymbols) {
    count &+= 1
    let line = Line(event, order: count)
    if let time = line.time, let before = last.time, before &- time > 1_000_000_000 { hasSteadyClock = false }
    if let time = line.time {
      if time < earliest.time ?? .max { extra.earliest = line }
      if time >= latest.time ?? .min { latest = line }
    }
    switch event.kind {
    case .reported(let report):
      consider(report, in: event.observation.currentTerm.value, line)
      if report.peer.isKnown { last = line }
      if event.observation.isEmpty { return }
    case .start:
      hasStarted = true
      hasRun = true
      extra.recoveredTerm = event.observation.currentTerm.value
      extra.recoveredIndex = event.observation.lastHeldIndex
    case .stop, .crash: hasStopped = true
    case .serverNamed(let name): displayName = name
    case .observed: hasSteps = true
    // A process logs this at the instant of its start, so an export may list it first.
    case .roleChanged(.follower) where !event.observation.currentTerm.isKnown: hasSteps = true
    default:
      hasRun = true
      hasSteps = true
    }
    last = line
    considerProgress(event, line)
    considerElections(event, line)
    considerPeers(event, line, symbols)
  }

  private mutating func consider(_ report: Diagnostic, in term: Term?, _ line: Line) {
    switch report.topic {
    case .notice(.groupDeleted): hasDeletedGroup = true
    case .notice(.memberRemoved):
      if !report.peer.isKnown, !report.index.isKnown { extra.removal = removal ?? line }
    case .notice(.memberAdded): if !report.peer.isKnown, !report.index.isKnown { isAdded = true }
    case .trouble(.misdirected): extra.misdirection = line
    case .trouble(.peerUnreachable):
      guard let peer = report.peer.value, !failures.contains(where: { $0.peer == peer }) else { break }
      extra.failures.append((peer, line))
    case .notice(.stopRequested): hasStopped = true
    case .notice(.leaderAssumed):
      guard let leader = report.peer.value else { break }
      mention(leader)
      note(leader: leader, in: term, line)
    default: break
    }
  }

  private mutating func considerProgress(_ event: TraceEvent, _ line: Line) {
    if let term = event.observation.currentTerm.value, term > highestTerm {
      if highestTerm == .zero, !event.observation.showsEntriesOfLaterTerm { firstTerm = term }
      highestTerm = term
    }
    guard let index = event.shownCommit else { return }
    if let last = event.observation.lastLogIndex.value, index > last, !event.isStart {
      extra.commitBeyondLog = commitBeyondLog ?? line
    }
    if index > commit?.index ?? .zero { commit = (index, line) }
  }

  private mutating func considerElections(_ event: TraceEvent, _ line: Line) {
    if event.name == .roleChanged { currentLeader = nil }
    if case .known(nil) = event.observation.leader { currentLeader = nil }
    if case .roleChanged(let role) = event.kind, role == .candidate || role == .leader {
      firstCandidacy = firstCandidacy ?? event.observation.currentTerm.value
      if role == .leader, !knowsLeader { firstWin = line }
    }
    event.forEachLeadership { note(leader: $0.leader, in: $0.term, line) }
    if event.isElection { note(leader: event.server, in: nil, line) }
    if case .leaderObserved(let leader) = event.kind { note(leader: leader, in: nil, line) }
    let (before, after) = event.ownVotes
    if let vote = before { note(voter: event.server, for: vote.candidate, in: vote.term, line) }
    if let vote = after { note(voter: event.server, for: vote.candidate, in: vote.term, line) }
    if case .voteDecided(let vote) = event.kind, !vote.isGranted, !vote.isPreVote, let term = vote.term.value
    {
      let refusal = Election(term: term, leader: vote.candidate, voter: event.server, isRefusal: true)
      if elections[refusal] == nil { elections[refusal] = line }
    }
    if let vote = event.countedVote { note(voter: vote.voter, for: vote.candidate, in: vote.term, line) }
  }

  private mutating func note(leader: ServerID, in term: Term?, _ line: Line) {
    currentLeader = leader
    let election = Election(term: term, leader: leader)
    guard election != latestLeadership else { return }
    latestLeadership = election
    knowsLeader = true
    highestLedTerm = max(highestLedTerm, term ?? .zero)
    for shown in [election, Election(leader: leader)] where elections[shown] == nil {
      elections[shown] = line
    }
    contact(leader, line)
  }

  private mutating func note(voter: ServerID, for candidate: ServerID, in term: Term, _ line: Line) {
    let election = Election(term: term, leader: candidate, voter: voter)
    if voter != candidate, elections[election] == nil { elections[election] = line }
  }

  private mutating func considerPeers(_ event: TraceEvent, _ line: Line, _ symbols: TraceSymbols) {
    event.forEachOther { mention($0) }
    event.forEachConfiguration { id in
      guard id != configuration else { return }
      configuration = id
      for member in symbols[id].voters + symbols[id].outgoingVoters + symbols[id].learners { mention(member) }
    }
    if case .messageReceived(let message) = event.kind {
      // A program may log a failed call as a refused vote.
      switch message.body {
      case .requestVoteResponse(let response) where response.voteGranted == .known(false): break
      case .preVoteResponse(let response) where response.voteGranted == .known(false): break
      default: contact(message.source, line)
      }
    }
    if case .voteDecided(let vote) = event.kind { contact(vote.candidate, line) }
  }

  private mutating func mention(_ peer: ServerID) {
    if peer != key.server, !peers.contains(peer) { peers.append(peer) }
  }

  private mutating func contact(_ peer: ServerID, _ line: Line) {
    if peer != key.server, !contacts.contains(where: { $0.peer == peer }) { contacts.append((peer, line)) }
  }
}

extension ServerSpan.Beginning {
  /// What a start shows.
  ///
  /// Term 1 has no leader in a cluster that is bootstrapped with a prepared log: the configuration alone, or a restored backup.
  init(recovered state: Observation) {
    guard let term = state.currentTerm.value else {
      self = state.lastHeldIndex == .zero ? .blank : .silent
      return
    }
    let isLong = state.lastHeldIndex ?? .zero > LogIndex(1)
    let isPrepared =
      term == Term(1) && (state.lastLogTerm == .known(Term(1)) || state.lastHeldIndex != nil && !isLong)
    // Some implementations elect their first leader in term 0, and its entries are no backup.
    let hasOwnEntries = isLong && state.lastLogTerm == .known(.zero)
    guard term == .zero && !state.showsEntriesOfLaterTerm && !hasOwnEntries || isPrepared else {
      self = .recovered
      return
    }
    self = isLong ? .restored : .blank
  }

  var isForced: Bool { self == .forcedCluster || self == .forcedMembership }

  /// Whether the process does not continue a state that Raft has produced.
  var isReset: Bool { self == .blank || self == .restored || isForced }
}

extension Observation {
  /// Whether the log has entries of a higher term than the server's current term.
  fileprivate var showsEntriesOfLaterTerm: Bool {
    guard let term = currentTerm.value, let last = lastLogTerm.value else { return false }
    return last > term
  }
}
