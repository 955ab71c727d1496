package import TraceEvents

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
  package var reason: EndReason?
  package var disruptor: Disruptor?
  /// The target of a transfer.
  package var heir: ServerID?
  /// What is only probable.
  package var doubt: Doubt?
  /// How long the leader had no contact with a quorum.
  package var silence: Duration?
  package var timeWithoutLeader: DurationBounds?
  package var lines: [SourcePosition] = []
}
