/// Finds a committed entry that a server does not apply, in a recording that need not show its state.
///
/// Raft §5.3 and Figure 2 (All Servers). The commit index is the server's own leaderCommit, or follows from a request that it
/// accepted.
struct ApplyWatch {
  private struct Commit {
    var index: LogIndex
    var term: Term
    /// Nil if the server is the leader.
    var leader: ServerID?
    var line: SeenLine
  }

  private static let keptMaximum = 16

  /// The latest runs of consecutive indices that the server has applied, without those of snapshots.
  private(set) var runs: [ClosedRange<LogIndex>] = []
  /// The highest index that the state machine may have reached, also in an earlier process.
  private(set) var applied = LogIndex.zero
  private var lastApplication: SeenLine?
  /// The latest request that the server has sent or accepted and that commits an unapplied entry.
  private var lastRequest: SeenLine?
  private var receivedSnapshot = LogIndex.zero
  /// The commit indices above `applied`, in rising order.
  private var pending: [Commit] = []

  /// A new process may begin with any snapshot that an earlier one took or received.
  mutating func restart() {
    applied = max(applied, receivedSnapshot)
    pending = []
  }

  mutating func receive(_ message: Message) {
    guard case .installSnapshotRequest(let request) = message.body else { return }
    receivedSnapshot = max(receivedSnapshot, request.snapshot.lastIncludedIndex)
  }

  mutating func apply(_ index: LogIndex, _ line: SeenLine) {
    if let run = runs.last, run.upperBound.next == index {
      runs[runs.count - 1] = run.lowerBound...index
    } else {
      runs = runs.suffix(Self.keptMaximum - 1) + [index...index]
    }
    advance(to: index, line)
  }

  mutating func advance(to index: LogIndex, _ line: SeenLine) {
    applied = max(applied, index)
    lastApplication = line
    pending.removeAll { $0.index <= index }
  }

  /// Takes in an AppendEntries that the server has sent, or accepted from another server.
  mutating func commit(by message: Message, isOwn: Bool, _ line: SeenLine) {
    guard case .appendEntriesRequest(let request) = message.body, let term = message.term.value,
      let announced = request.leaderCommit.value, let reach = isOwn ? announced : request.reach,
      case let index = min(announced, reach), index > applied
    else { return }
    lastRequest = line
    guard index > pending.last?.index ?? applied else { return }
    if pending.count == Self.keptMaximum { pending.removeLast() }
    pending.append(Commit(index: index, term: term, leader: isOwn ? nil : message.source, line: line))
  }

  /// Only the time in which the server kept replicating counts, because the next request may be all that it waits for.
  func stall(of server: ServerID) -> Finding? {
    guard let last = lastRequest else { return nil }
    func isOld(_ line: SeenLine) -> Bool { line.duration(to: last).isAtLeast(Thresholds.step) }
    guard lastApplication.map(isOld) ?? true, let commit = pending.last(where: { isOld($0.line) })
    else { return nil }
    var stall = Stall(
      .entryNotApplied, of: server, peer: commit.leader, in: commit.term,
      duration: commit.line.duration(to: last))
    stall.indices = [applied, commit.index]
    return Finding(stall, citing: [commit.line, last])
  }
}
