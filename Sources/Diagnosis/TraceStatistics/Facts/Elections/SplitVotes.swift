package import TraceEvents
import TraceHistory

/// Several terms in which candidates divided the votes.
package struct SplitVotes: Fact {
  package var count: Int
  package var first: Term
  package var last: Term
  /// Whether lines show that the candidates rejected each other, and not only that they ran.
  package var showsRejections: Bool
  package var lines: [SourcePosition] = []
}
