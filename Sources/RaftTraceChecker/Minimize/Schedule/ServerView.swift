import RaftModel
import TraceFormat

/// A server's state as the lines so far show it, with the most likely values for the rest.
struct ServerView {
  var currentTerm = Term.zero
  var votedFor: ServerID?
  var role = Role.follower
  var log: ReadLog
  var commitIndex = LogIndex.zero
  var lastApplied = LogIndex.zero
  /// The fields that lines show; the others are guesses.
  var known: ShownServer.Fields = []

  /// The end of the log as the latest line shows it, unless the log has changed since.
  private var shownLastIndex: LogIndex?
  private var shownLastTerm: Term?

  /// A leader's latest round of heartbeats.
  var heartbeatRound: UInt8 = 0
  /// The index that each member has acknowledged; it starts at the leader's last index, like nextIndex - 1.
  var acknowledged = ServerTable()
  var transferTarget: ServerID?
  /// Whether the configuration that lines show is that of the log.
  var showsMembership = false
  /// The configuration in use, if the latest line shows it.
  private var membership: Membership?
  /// The servers that are shown to have granted their votes.
  var votesGranted = ServerSet()

  init(membership: Membership) { log = ReadLog(membership: membership) }

  var shown: ShownServer {
    var state = ServerState(membership: log.snapshot.membership)
    state.currentTerm = currentTerm
    state.votedFor = votedFor
    state.role = role
    state.commitIndex = commitIndex
    state.lastApplied = lastApplied
    var known = known
    if let modelled = log.modelled { state.log = modelled }
    if isLogKnown { known.insert(.log) } else { known.remove(.log) }
    return ShownServer(state, known: known, membership: membership)
  }

  private var isLogKnown: Bool {
    log.isKnown && log.entries.count <= ServerLog.capacity
      && (shownLastIndex == nil || shownLastIndex == log.lastIndex)
      && (shownLastTerm == nil || shownLastTerm == log.lastTerm)
  }

  mutating func absorb(_ shown: Observation, _ numbers: ServerNumbers) {
    if let term = shown.currentTerm.value { setTerm(term) }
    if let vote = shown.votedFor.value { absorb(vote: vote, numbers) }
    if let role = shown.role.value { set(role) }
    if let index = shown.commitIndex.value { set(commitIndex: index) }
    if let index = shown.lastApplied.value { set(lastApplied: index) }
    if let index = shown.lastLogIndex.value {
      shownLastIndex = index
      if index == .zero { log.truncate(from: LogIndex(1)) }
    }
    if let term = shown.lastLogTerm.value { shownLastTerm = term }
    membership = showsMembership ? shown.configuration.value.map { numbers.membership($0) } : nil
  }

  private mutating func absorb(vote: ServerID?, _ numbers: ServerNumbers) {
    guard let vote else { return set(vote: nil) }
    if let number = numbers[vote] { set(vote: number) }
  }

  /// Forgets the shown end of the log, which a change has outdated.
  mutating func logChanges() {
    shownLastIndex = nil
    shownLastTerm = nil
  }

  mutating func setTerm(_ term: Term) {
    if term != currentTerm { raise(to: term) }
    known.insert(.currentTerm)
  }

  /// Changes the term, possibly without a line; the vote in the new term is unknown.
  mutating func raise(to term: Term) {
    currentTerm = term
    votedFor = nil
    votesGranted = ServerSet()
    known.subtract([.currentTerm, .votedFor])
  }

  mutating func set(vote: ServerID?) {
    votedFor = vote
    known.insert(.votedFor)
  }

  mutating func set(_ role: Role) {
    if role != self.role { forgetLeadership() }
    self.role = role
    known.insert(.role)
  }

  mutating func set(commitIndex index: LogIndex) {
    commitIndex = index
    known.insert(.commitIndex)
  }

  mutating func set(lastApplied index: LogIndex) {
    lastApplied = index
    known.insert(.lastApplied)
  }

  mutating func forgetLeadership() {
    heartbeatRound = 0
    transferTarget = nil
    acknowledged = ServerTable(repeating: log.lastIndex)
  }

  /// Resets the volatile state.
  mutating func restart() {
    set(Role.follower)
    forgetLeadership()
    votesGranted = ServerSet()
    commitIndex = log.snapshot.position.index
    lastApplied = commitIndex
    known.subtract([.commitIndex, .lastApplied])
    logChanges()
  }

  /// Advances the heartbeat round; 1 follows 255.
  mutating func beginRound() { heartbeatRound = heartbeatRound == .max ? 1 : heartbeatRound + 1 }
}
