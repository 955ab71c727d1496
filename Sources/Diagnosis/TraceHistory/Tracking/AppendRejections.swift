package import TraceCore

/// Finds followers that keep rejecting AppendEntries while the leader does not go back any further in its log.
///
/// Raft §5.3: after a rejection the leader decrements nextIndex. Either side's lines can show this.
package struct AppendRejections {
  /// Consecutive rejections by one follower in one term.
  package struct Run: Hashable, Sendable {
    package var leader: ServerID
    package var follower: ServerID
    package var term: Term?
    /// The lowest prevLogIndex that was tried.
    package var previous: LogIndex?
    /// The follower's last index, if its own lines show it.
    package var lastIndex: LogIndex?
    package var rejections: Repetition
  }

  private static let runMaximum = 64

  /// The prevLogIndex of the latest request to each follower.
  private var requested: [ServerID: LogIndex] = [:]
  private var open: [ServerID: Run] = [:]
  /// Runs that a later term cut short; the follower has accepted nothing since.
  private var interrupted: [ServerID: Run] = [:]
  private var resolved: [Run] = []

  /// The runs that lasted long enough to report, in the order of their first lines.
  var runs: [Run] {
    let unresolved = interrupted.merging(open.filter(\.value.rejections.isLasting)) { $1 }
    return (resolved + unresolved.values).sorted {
      $0.rejections.first.position < $1.rejections.first.position
    }
  }

  /// Records the prevLogIndex of a request to a follower.
  mutating func request(to follower: ServerID, previous: LogIndex?) {
    // The index is stored only while a run is open, so a run may begin without one.
    if let previous, !open.isEmpty { requested[follower] = previous }
  }

  mutating func accept(by follower: ServerID) {
    guard !open.isEmpty else { return }
    let runs = [interrupted.removeValue(forKey: follower), open.removeValue(forKey: follower)]
    requested[follower] = nil
    for case let run? in runs where run.rejections.isLongAlthoughEnded && resolved.count < Self.runMaximum {
      resolved.append(run)
    }
  }

  mutating func reject(
    by follower: ServerID, of leader: ServerID, in term: Term?, lastIndex: LogIndex?, _ stamp: Stamp
  ) {
    let previous = requested[follower]
    var run = Run(leader: leader, follower: follower, term: term, rejections: Repetition(stamp))
    if let known = open[follower] {
      let wentBack = previous.flatMap { new in known.previous.map { new < $0 } } ?? false
      if known.term == term, !wentBack {
        run = known
      } else if known.term != term, known.rejections.isLasting {
        interrupted[follower] = known
      }
    }
    run.previous = run.previous ?? previous
    run.lastIndex = lastIndex
    run.rejections.add(stamp)
    open[follower] = run
  }
}
