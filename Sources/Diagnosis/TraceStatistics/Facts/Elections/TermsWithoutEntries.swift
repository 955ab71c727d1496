package import TraceEvents
import TraceHistory

/// Consecutive terms that have no known leader and left no entry in several logs.
package struct TermsWithoutEntries: Fact {
  package var servers: [ServerID]
  package var first: Term
  package var last: Term
  package var lines: [SourcePosition] = []

  package var count: Int { Int(clamping: last.rawValue - first.rawValue + 1) }
}
