import TraceEvents

/// Finds a committed entry that a server does not apply.
///
/// Raft §5.3 and Figure 2 (All Servers). In a cluster's logs, applying has stalled if lastApplied stays below the commit index
/// for 1 s. In a recording, the commit index is the server's own leaderCommit, or follows from a request that it accepted.
struct ApplyWatch {
  private struct Commit {
    var index: LogIndex
    var term: Term
    /// Nil if the server is the leader.
    var leader: ServerID?
    var stamp: Stamp
  }

  /// The lines that show one lastApplied below the commit index, with the first and the latest of those commit indices.
  private struct Stall {
    var applied: LogIndex
    var commits: (first: LogIndex, latest: LogIndex)
    var term: Term
    var reports: Repetition
  }

  private static let keptMaximum = 16
  /// A stall that has ended needs this many lines.
  private static let reportMinimum = 3

  /// The latest runs of consecutive indices that the server has applied, without those of snapshots.
  private(set) var runs: [ClosedRange<LogIndex>] = []
  /// The highest index that the state machine may have reached, also in an earlier process.
  private(set) var applied = LogIndex.zero
  private var lastApplication: Stamp?
  /// The latest request that the server has sent or accepted and that commits an unapplied entry.
  private var lastRequest: Stamp?
  private var receivedSnapshot = LogIndex.zero
  /// The commit indices above `applied`, in rising order.
  private var pending: [Commit] = []
  private var current: Stall?
  private var longest: Stall?

  /// A new process may begin with any snapshot that an earlier one took or received.
  mutating func restart() {
    applied = max(applied, receivedSnapshot)
    pending = []
    current = nil
  }

  mutating func show(_ applied: LogIndex, behind commit: LogIndex, in term: Term, _ stamp: Stamp) {
    guard applied < commit else { return current = nil }
    if current?.applied != applied {
      current = Stall(applied: applied, commits: (commit, commit), term: term, reports: Repetition(stamp))
    }
    current?.reports.add(stamp)
    current?.commits.latest = commit
    if current?.reports.count ?? 0 >= longest?.reports.count ?? 0 { longest = current }
  }

  /// The longest pause in a cluster's logs, which is of interest to an operator even if it has ended.
  func longestStall(of server: ServerID) -> ProgressFailure? {
    guard let stall = longest, stall.reports.count >= Self.reportMinimum,
      !stall.reports.length.isUnder(Thresholds.step)
    else { return nil }
    return ProgressFailure(
      .applyStalled, of: server, peer: nil, in: stall.term, stall.reports,
      indices: [stall.applied, stall.commits.latest])
  }

  mutating func receive(_ message: Message) {
    guard case .installSnapshotRequest(let request) = message.body else { return }
    receivedSnapshot = max(receivedSnapshot, request.snapshot.lastIncludedIndex)
  }

  mutating func apply(_ index: LogIndex, _ stamp: Stamp) {
    if let run = runs.last, run.upperBound.next == index {
      runs[runs.count - 1] = run.lowerBound...index
    } else {
      runs = runs.suffix(Self.keptMaximum - 1) + [index...index]
    }
    advance(to: index, stamp)
  }

  mutating func advance(to index: LogIndex, _ stamp: Stamp) {
    applied = max(applied, index)
    lastApplication = stamp
    pending.removeAll { $0.index <= index }
  }

  /// Takes in an AppendEntries that the server has sent, or accepted from another server.
  mutating func commit(by message: Message, isOwn: Bool, _ stamp: Stamp) {
    guard case .appendEntriesRequest(let request) = message.body, let term = message.term.value,
      let announced = request.leaderCommit.value, let reach = isOwn ? announced : request.reach,
      case let index = min(announced, reach), index > applied
    else { return }
    lastRequest = stamp
    guard index > pending.last?.index ?? applied else { return }
    if pending.count == Self.keptMaximum { pending.removeLast() }
    pending.append(Commit(index: index, term: term, leader: isOwn ? nil : message.source, stamp: stamp))
  }

  /// Only the time in which the server kept replicating counts, because the next request may be all that it waits for.
  func failure(of server: ServerID) -> ProgressFailure? {
    guard let last = lastRequest else { return nil }
    func isOld(_ stamp: Stamp) -> Bool { stamp.duration(to: last).isAtLeast(Thresholds.step) }
    guard lastApplication.map(isOld) ?? true, let commit = pending.last(where: { isOld($0.stamp) })
    else { return nil }
    var failure = ProgressFailure(
      .entryNotApplied, of: server, peer: commit.leader, in: commit.term,
      duration: commit.stamp.duration(to: last), lines: [commit.stamp.position, last.position])
    failure.indices = [applied, commit.index]
    return failure
  }
}
