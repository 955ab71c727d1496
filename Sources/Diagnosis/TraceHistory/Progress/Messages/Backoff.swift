import TraceEvents

/// The rejections of one follower in one leadership, each of a prevLogIndex that is one lower than the last.
///
/// Raft §5.3. Every new leader begins again at the end of its log, so a follower may never catch up although each leadership has
/// only a few.
struct Backoff {
  var leader: ServerID
  var term: Term
  var follower: ServerID
  var steps: Repetition
  /// The lowest prevLogIndex that was rejected.
  var index: LogIndex
  /// Whether the leader is in office when the trace ends.
  var isCurrent: Bool
}

extension [Backoff] {
  /// The failure that the backoffs of one follower add up to, if they are more than a burst.
  var failure: ProgressFailure? {
    let sorted = sorted { ($0.term, $0.leader) < ($1.term, $1.leader) }
    guard let first = sorted.first, let last = sorted.last else { return nil }
    let lengths = compactMap(\.steps.length)
    let duration = lengths.count == count ? lengths.reduce(.zero, +) : nil
    let total = reduce(0) { $0 + $1.steps.count }
    guard count == 1 ? last.steps.isLasting : Repetition.isLasting(count: total, length: duration) else {
      return nil
    }
    var failure = ProgressFailure(
      .slowBackoff, of: last.leader, peer: last.follower, in: last.term, count: total, duration: duration,
      lines: [first.steps.first.position, last.steps.last.position])
    failure.indices = [last.index]
    failure.leaderships = count
    return failure
  }
}
