package import TraceCore
package import TraceEvidence

/// A server that is known to have led, but whose election is not logged, so it cannot be ordered among the other leaders.
package struct UnplacedLeader: ServerFact {
  package enum Doubt: Sendable { case leadership, end }

  package var server: ServerID
  /// The follower that names the leader, or nil if the leader's own lines show it.
  package var witness: ServerID?
  /// Whether the witness logged that it lost contact with the leader; false if it only followed the leader.
  package var isLost = true
  /// The witness's own term when it lost contact.
  package var witnessTerm: Term?
  /// The term that the server led.
  package var term: Term?
  /// The range of that term, if it is not known exactly.
  package var possibleTerms: ClosedRange<Term>?
  /// Why the leadership ended.
  package var reason: ClusterHistory.EndReason?
  package var disruptor: Disruptor?
  /// The target of a transfer.
  package var heir: ServerID?
  /// What is only probable.
  package var doubt: Doubt?
  /// How long the leader had no contact with a quorum, in nanoseconds.
  package var silence: Int64?
  package var timeWithoutLeader: DurationBounds?
  package var lines: [SourcePosition] = []

  package func sentence(_ words: any Wording) -> String {
    let leader = words.name(server)
    let rest =
      timeWithoutLeader.flatMap { words.duration($0) }.map { " It then had no leader for \($0)." } ?? ""
    if let witness {
      guard isLost else { return "\(words.name(witness)) followed leader \(leader) in an unknown term." }
      if reason == .transfer { return "\(leader) was leader, and told \(words.name(witness)) to take over." }
      let when = witnessTerm.map { ", in term \($0)" } ?? ""
      return "\(words.name(witness)) lost contact with its leader, \(leader)\(when).\(rest)"
    }
    let range = possibleTerms.map { "a term between \($0.lowerBound) and \($0.upperBound)" }
    let led =
      "\(leader) was \(doubt == .leadership ? "probably " : "")leader in \(range ?? words.term(term))."
    guard let reason else { return led }
    let lease = silence.map { " after \(words.duration($0)) without contact" } ?? ""
    // A process may go on without its Raft group.
    if reason == .shutdown { return "\(led) It then stopped Raft.\(rest)" }
    let peer = disruptor?.phrase(words) ?? heir.map { " to \(words.name($0))" } ?? ""
    return "\(led) It \(doubt == .end ? "probably " : "")\(reason.phrase)\(peer)\(lease).\(rest)"
  }
}
