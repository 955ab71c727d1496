package import TraceEvents
import TraceHistory

/// How many terms have no known leader, and how fast the term rose.
package struct LeaderlessTerms: Fact {
  /// The server that saw the most terms.
  package var subject: ServerID?
  package var count: Int
  package var total: Int
  package var first: Term
  package var last: Term
  package var termsPerMinute: Double?
  package var duration: DurationBounds?
  /// False if the terms are few, or may only be those that a server missed while it was away.
  package var isNotable: Bool
  package var lines: [SourcePosition] = []

}
