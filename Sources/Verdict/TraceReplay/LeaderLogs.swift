import TraceCore

/// The logs of the latest leaders, which supply what a message does not show of its entries.
///
/// Raft §5.3: a leader only appends to its log, so the entry that it sends at an index is the one that it holds there.
struct LeaderLogs {
  private struct Leader {
    var group: GroupID
    var term: Term
    var slot: Int
    /// Nil while the server still leads, when its current log applies.
    var log: ReplayedLog?
  }

  /// The most leaderships that are remembered.
  private static let leaderMaximum = 64

  private var leaders: [Leader] = []

  mutating func begin(_ term: Term, _ group: GroupID, slot: Int) {
    if let known = leaders.firstIndex(where: { $0.term == term && $0.group == group && $0.slot == slot }) {
      leaders[known].log = nil
      return
    }
    leaders.append(Leader(group: group, term: term, slot: slot, log: nil))
    if leaders.count > Self.leaderMaximum { leaders.removeFirst() }
  }

  /// Keeps the log with which a leadership ended.
  mutating func end(slot: Int, log: ReplayedLog) {
    for k in leaders.indices where leaders[k].slot == slot && leaders[k].log == nil { leaders[k].log = log }
  }

  /// The slot and the log of a term's leader; nil if none is known.
  func leader(of term: Term, _ group: GroupID, _ servers: [ReplayedServer]) -> (slot: Int, log: ReplayedLog)?
  {
    for leader in leaders.reversed() where leader.term == term && leader.group == group {
      return (leader.slot, leader.log ?? servers[leader.slot].log)
    }
    return nil
  }
}
