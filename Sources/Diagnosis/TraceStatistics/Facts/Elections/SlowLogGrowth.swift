package import TraceCore

/// Several terms in which the longest log grew by at most one entry per term.
package struct SlowLogGrowth: Fact {
  package var first: Term
  package var last: Term
  package var firstIndex: LogIndex
  package var lastIndex: LogIndex
  package var lines: [SourcePosition] = []

  var growth: Int { Int(clamping: lastIndex.rawValue - firstIndex.rawValue) }

  package func sentence(_ words: any Wording) -> String {
    "The log grew by only \(words.entries(growth)) in terms \(first) to \(last) (index \(firstIndex) to \(lastIndex)). "
      + "They may all be no-op entries of new leaders."
  }
}
