import RaftModel
import SafetyRules
import TraceEvents

/// What the servers of a model have shown so far, in the form that the six rules take.
struct WalkHistory {
  /// What the rules are told about the entries in a snapshot.
  enum Snapshots {
    /// The terms of all of them.
    case expanded
    /// Only the last one, as in a trace.
    case opaque
  }

  private struct ServerInTerm: Hashable {
    let server: ServerID
    let term: Term
  }

  private let snapshots: Snapshots
  /// The terms of the log that ends with each entry.
  private var branches: [LogPosition: [Term]] = [.zero: []]
  private var votes: [ServerInTerm: ServerID] = [:]
  private var campaignLogs: [ServerInTerm: LogPosition] = [:]
  /// The term in which each server first stored each entry.
  private var copies: [ServerID: [LogPosition: Term]] = [:]
  private(set) var leaders: [Term: TermLeader] = [:]

  init(snapshots: Snapshots) { self.snapshots = snapshots }

  func vote(of server: ServerID, in term: Term) -> ServerID? {
    votes[ServerInTerm(server: server, term: term)]
  }

  func campaignLog(of server: ServerID, in term: Term) -> LogPosition? {
    campaignLogs[ServerInTerm(server: server, term: term)]
  }

  func copy(of entry: LogPosition, at server: ServerID) -> LeaderCommit.Copy {
    copies[server]?[entry].map { .stored(in: $0) } ?? .absent
  }

  func known(_ log: ServerLog) -> KnownLog {
    guard snapshots == .opaque else { return KnownLog(terms: terms(of: log)) }
    var known = KnownLog(endingAt: log.snapshot.position.index, term: log.snapshot.position.term)
    while let entry = log[known.reach.next] {
      known.append(entry.term, from: known.reach.next, through: known.reach.next)
    }
    return known
  }

  mutating func record(_ step: WalkStep) {
    let key = ServerInTerm(server: step.server, term: step.term)
    if let vote = step.newVote { votes[key] = vote }
    if step.newVote == step.server { campaignLogs[key] = step.before.lastLog }
    if step.changesLog { recordEntries(step) }
    guard step.isLeaders else { return }
    // A restart ends the leadership with a lower commit index.
    let commitIndex = max(step.before.commitIndex, step.after.commitIndex)
    leaders[step.term] = TermLeader(
      term: step.term, log: known(step.after.log), commitIndex: commitIndex, isFinal: true)
  }

  private mutating func recordEntries(_ step: WalkStep) {
    var branch: [Term] = []
    for term in terms(of: step.after.log) {
      branch.append(term)
      let entry = LogPosition(term: term, index: LogIndex(UInt64(branch.count)))
      if branches[entry] == nil { branches[entry] = branch }
      if copy(of: entry, at: step.server) == .absent { copies[step.server, default: [:]][entry] = step.term }
    }
  }

  private func terms(of log: ServerLog) -> [Term] {
    guard let covered = branches[log.snapshot.position] else {
      preconditionFailure("a snapshot ends with an entry that no log has had")
    }
    return covered + (0..<UInt64(log.count)).compactMap { log[log.firstIndex.adding($0)]?.term }
  }
}
