/// The rejections of one follower in one leadership, each of a prevLogIndex that is one lower than the last.
///
/// Raft §5.3. Every new leader begins again at the end of its log, so a follower may never catch up although each leadership has
/// only a few.
struct Backoff {
  var leader: ServerID
  var term: Term
  var follower: ServerID
  var steps: Streak
  /// The lowest prevLogIndex that was rejected.
  var index: LogIndex
  /// Whether the leader is in office when the trace ends.
  var isCurrent: Bool
}

extension [Backoff] {
  /// The stall that the backoffs of one follower add up to, if they are more than a burst.
  var stall: Finding? {
    let sorted = sorted { ($0.term, $0.leader) < ($1.term, $1.leader) }
    guard let first = sorted.first, let last = sorted.last else { return nil }
    let lengths = compactMap(\.steps.length)
    let duration = lengths.count == count ? lengths.reduce(.zero, +) : nil
    let total = reduce(0) { $0 + $1.steps.count }
    guard count == 1 ? last.steps.isLasting : Streak.isLasting(count: total, length: duration) else {
      return nil
    }
    var stall = Stall(
      .slowBackoff(leaderships: count), of: last.leader, peer: last.follower, in: last.term, count: total,
      duration: duration)
    stall.indices = [last.index]
    return Finding(stall, citing: [first.steps.first, last.steps.last])
  }
}
