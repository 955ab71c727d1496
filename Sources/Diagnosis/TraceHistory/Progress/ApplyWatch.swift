import TraceCore

/// Finds a committed entry that a server does not apply, in a trace that shows what is applied but no commit index.
///
/// Raft §5.3 and Figure 2 (All Servers). The commit index is the server's own leaderCommit, or the one that follows from a request
/// that it accepted.
struct ApplyWatch {
  private struct Commit {
    var index: LogIndex
    var term: Term
    /// Nil if the server is the leader.
    var leader: ServerID?
    var stamp: Stamp
  }

  private static let keptMaximum = 16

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

  /// A new process may begin with any snapshot that an earlier one took or received.
  mutating func restart() { (applied, pending) = (max(applied, receivedSnapshot), []) }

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
    (applied, lastApplication) = (max(applied, index), stamp)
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
    func isOld(_ stamp: Stamp) -> Bool { stamp.duration(to: last).value ?? 0 >= Thresholds.step }
    guard lastApplication.map(isOld) ?? true, let commit = pending.last(where: { isOld($0.stamp) })
    else { return nil }
    var failure = ProgressFailure(
      .entryNotApplied, of: server, peer: commit.leader, in: commit.term,
      duration: commit.stamp.duration(to: last).value, lines: [commit.stamp.position, last.position])
    failure.indices = [applied, commit.index]
    return failure
  }
}
