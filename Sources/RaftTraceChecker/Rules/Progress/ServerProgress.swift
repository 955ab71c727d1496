/// Where one server stands by its own lines, and the steps that it waits for.
struct ServerProgress {
  /// Some of a server's values.
  struct Values: OptionSet {
    let rawValue: UInt8

    /// The term, the role or the vote.
    static let office = Values(rawValue: 1)
    static let log = Values(rawValue: 2)
    static let commit = Values(rawValue: 4)
    static let applied = Values(rawValue: 8)
  }

  struct HeldLock {
    let line: SeenLine
    let duration: Duration
    var hasProcessEnded = false
  }

  /// The lines that state one lastApplied below the commit index, with the latest such commit index.
  struct ApplyPause {
    let applied: LogIndex
    var commit: LogIndex
    var statements: Streak
  }

  let server: ServerID
  private(set) var term = Term.zero
  private(set) var role: Role?
  private(set) var vote: ServerID?
  private(set) var isDown = false
  private(set) var lastIndex: LogIndex?
  private(set) var lastTerm: Term?
  private(set) var commit: LogIndex?
  private(set) var applied: LogIndex?
  /// The end of its log when its term or role last changed.
  private(set) var indexAtChange: LogIndex?
  /// The highest index that it has acknowledged in its term.
  private(set) var acknowledged = LogIndex.zero
  /// The file of its latest line, and whether that has a timestamp; nil if only its peers' messages name it.
  private(set) var latest: (file: FileID, isTimed: Bool)?
  /// The values that the latest line shows.
  private(set) var shown: Values = []
  /// Whether one of its states has had a role, so that a state without one does not continue the earlier role.
  private var statesRoles = false
  /// The lines that show it before the first election.
  private(set) var stepsInTermZero = 0
  /// Its steps before the first election that have no line.
  private(set) var skippedInTermZero = 0
  /// The report of a held lock, unless a later step of that process has released it.
  @OutOfLine private(set) var heldLock: HeldLock?
  /// The wait to apply that most lines have stated, even if it has ended.
  @OutOfLine private(set) var longestApplyPause: ApplyPause?
  /// What the latest leader has printed about it.
  @OutOfLine var progress: FollowerProgress?
  /// Its restarts since the cluster lost its leader, or since it last asked for votes.
  var idleRestartCount: UInt32 = 0
  var isVoter = true
  var isMember = true
  var waits: [Wait] = []

  init(_ server: ServerID) { self.server = server }

  func wait(_ kind: Wait.Kind) -> Wait? { waits.first { $0.kind == kind } }

  /// Begins a wait at the index where the server stands, continues it if that has not moved, or ends it if the index is nil.
  mutating func wait(_ kind: Wait.Kind, at index: LogIndex?, since line: SeenLine) {
    if let place = waits.firstIndex(where: { $0.kind == kind }) {
      if waits[place].index == index { return }
      waits.remove(at: place)
    }
    if let index { waits.append(Wait(kind, at: index, since: line)) }
  }

  /// Ends a wait, and frees its room, which a fleet would otherwise keep for each replica.
  mutating func endWait(_ kind: Wait.Kind) {
    waits.removeAll { $0.kind == kind }
    if waits.isEmpty { waits = [] }
  }

  /// Counts a line that shows both indices while it waits to apply.
  mutating func noteStatedApplyLag(_ line: SeenLine) {
    guard let place = waits.firstIndex(where: { $0.kind == .apply }), let commit else { return }
    var pause =
      waits[place].pause ?? ApplyPause(applied: waits[place].index, commit: commit, statements: Streak(line))
    pause.statements.add(line)
    pause.commit = commit
    waits[place].pause = pause
    if pause.statements.count >= longestApplyPause?.statements.count ?? 0 { longestApplyPause = pause }
  }

  /// Whether its log certainly lacks an entry of the leader's.
  func lacksEntry(of leader: ServerProgress) -> Bool {
    guard let own = lastIndex, let end = leader.lastIndex else { return false }
    guard commit ?? .zero < end, term != leader.term || acknowledged < end else { return false }
    guard own >= end else { return true }
    guard let lastTerm, let theirs = leader.lastTerm else { return false }
    return own == end ? lastTerm != theirs : lastTerm < theirs
  }

  /// Whether its log ends with an entry that the leader has created and not committed.
  func holdsUncommittedEntry(of leader: ServerProgress) -> Bool {
    guard term == leader.term, let lastIndex, let committed = leader.commit, lastIndex > committed else {
      return false
    }
    if let lastTerm { return lastTerm == term }
    guard let inherited = leader.indexAtChange else { return false }
    return lastIndex > inherited && lastIndex != indexAtChange
  }

  /// Whether the leader has committed an entry that this server has and has not committed.
  func lacksCommit(of leader: ServerProgress) -> Bool {
    guard let commit, let committed = leader.commit, commit < min(committed, lastIndex ?? committed) else {
      return false
    }
    guard let lastTerm, let theirs = leader.lastTerm else { return !lacksEntry(of: leader) }
    return lastTerm == theirs || lastTerm == leader.term
  }

  /// Takes in one of its lines, and returns the values that it changes.
  ///
  /// - Parameter carriesLog: whether every change of the log has a line, so that the log is known in the next term.
  mutating func consider(_ event: TraceEvent, carriesLog: Bool) -> Values {
    let before = (
      term: term, role: role, vote: vote, last: lastIndex, lastTerm: lastTerm, commit: commit,
      applied: applied
    )
    let state = event.observation
    latest = (event.position.file, event.time.isKnown)
    shown = []
    if state.currentTerm == .known(.zero) { stepsInTermZero += 1 }
    if term == .zero { skippedInTermZero += Int(event.skippedSteps) }
    followLock(event)
    if event.name == .observed, state.currentTerm.isKnown {
      if statesRoles { role = nil }
      if state.role.isKnown { statesRoles = true }
    }
    if state.moment == .before { observe(state, carriesLog: carriesLog) }
    follow(event.kind, carriesLog: carriesLog)
    if state.moment == .after {
      observe(state, carriesLog: carriesLog)
      // The event's term was not yet known.
      if case .roleChanged(let new) = event.kind { role = new }
    }
    if event.name == .troubleReported, let lag = event.shownApplication {
      applied = lag.applied
      commit = lag.commit
      shown.insert(.applied)
    }
    var changed: Values = []
    if term != before.term || role != before.role {
      changed = .office
      indexAtChange = lastIndex
    }
    if vote != before.vote { changed.insert(.office) }
    if lastIndex != before.last || lastTerm != before.lastTerm { changed.insert(.log) }
    if commit != before.commit { changed.insert(.commit) }
    if applied != before.applied { changed.insert(.applied) }
    return changed
  }

  private mutating func followLock(_ event: TraceEvent) {
    guard event.name == .troubleReported || heldLock?.hasProcessEnded == false else { return }
    switch event.kind {
    case .reported(let report):
      guard report.trouble == .lockHeld, heldLock == nil else { return }
      let duration = Duration.nanoseconds(Int64(clamping: report.duration.value ?? 0))
      heldLock = HeldLock(line: SeenLine(event, in: term), duration: duration)
    case .start, .stop, .crash: heldLock?.hasProcessEnded = true
    default: heldLock = nil
    }
  }

  private mutating func enter(_ new: Term, carriesLog: Bool) {
    guard new != term else { return }
    term = new
    role = nil
    vote = nil
    acknowledged = .zero
    if !carriesLog {
      lastIndex = nil
      lastTerm = nil
    }
  }

  private mutating func observe(_ state: Observation, carriesLog: Bool) {
    if let new = state.currentTerm.value { enter(new, carriesLog: carriesLog) }
    role = state.role.value ?? role
    if state.currentTerm.isKnown, state.role.isKnown { shown.insert(.office) }
    if case .known(let candidate) = state.votedFor { vote = candidate }
    if let index = state.lastLogIndex.value {
      endLog(at: index, in: state.lastLogTerm.value ?? (index == lastIndex ? lastTerm : nil))
      shown.insert(.log)
    }
    if let index = state.commitIndex.value {
      commit = index
      shown.insert(.commit)
    }
    if let index = state.lastApplied.value {
      applied = max(index, state.snapshotIndex.value ?? .zero)
      if state.commitIndex.isKnown { shown.insert(.applied) }
    }
  }

  /// Some programs give the entry that stands for a snapshot term 0.
  private mutating func endLog(at index: LogIndex?, in term: Term?) {
    lastIndex = index
    lastTerm = term == .zero && index != .zero ? nil : term
  }

  private mutating func follow(_ kind: EventKind, carriesLog: Bool) {
    switch kind {
    case .start:
      isDown = false
      role = .follower
      acknowledged = .zero
      waits = []
      lastIndex = nil
      lastTerm = nil
      commit = nil
      applied = nil
    case .stop, .crash: isDown = true
    case .roleChanged(let new): role = new
    case .campaignStarted: role = .candidate
    case .messageSent(let message) where message.source == server: send(message, carriesLog: carriesLog)
    case .entriesAppended(let batch):
      guard batch.isWhole, let last = batch.entries.last else { return endLog(at: nil, in: nil) }
      // A follower may log the entries of a duplicated request again.
      let isNew = last.index > lastIndex ?? .zero || last.term.value ?? .zero > lastTerm ?? .zero
      if isNew { endLog(at: last.index, in: last.term.value) }
    case .logTruncated(let first): endLog(at: first.previous, in: nil)
    case .committed(let advance): commit = max(commit ?? .zero, advance.index)
    case .applied(let entry): applied = max(applied ?? .zero, entry.index)
    case .snapshotInstalled(let snapshot):
      let index = snapshot.lastIncludedIndex
      if index >= lastIndex ?? .zero { endLog(at: index, in: snapshot.lastIncludedTerm.value) }
      commit = commit.map { max($0, index) }
      applied = applied.map { max($0, index) }
    default: break
    }
  }

  private mutating func send(_ message: Message, carriesLog: Bool) {
    guard let sent = message.term.value, sent >= term else { return }
    let implied: Role
    switch message.body {
    case .appendEntriesRequest: implied = .leader
    case .requestVoteRequest: implied = .candidate
    case .requestVoteResponse, .appendEntriesResponse, .installSnapshotResponse: implied = .follower
    default: return
    }
    enter(sent, carriesLog: carriesLog)
    // A request may be logged after the server has stepped down.
    if role == nil || role == .candidate && implied == .leader { role = implied }
    if case .appendEntriesResponse(let response) = message.body, response.success == .known(true) {
      acknowledged = max(acknowledged, response.matchIndex.value ?? .zero)
    }
  }
}

extension TraceEvent {
  /// Whether the line has its server's term, its role and a position in its log, which a program records once per step.
  var showsState: Bool {
    let showsPosition = observation.lastLogIndex.isKnown || observation.commitIndex.isKnown
    return observation.currentTerm.isKnown && observation.role.isKnown && showsPosition
  }
}
