package import TraceEvents
import TraceHistory

/// Several terms in which the longest log grew by at most one entry per term.
package struct SlowLogGrowth: Fact {
  package var first: Term
  package var last: Term
  package var firstIndex: LogIndex
  package var lastIndex: LogIndex
  package var lines: [SourcePosition] = []

  package var growth: Int { Int(clamping: lastIndex.rawValue - firstIndex.rawValue) }
}
