package import TraceEvents

/// Entries that a server removed from the end of its log (Raft §5.3).
///
/// Losing uncommitted entries is safe, because their clients received no acknowledgement.
package struct Truncation: ServerFact {
  package var server: ServerID
  package var term: Term?
  package var first: LogIndex
  package var last: LogIndex?
  /// Whether the server had reported some of them as committed.
  package var wasCommitted: Bool
  package var lines: [SourcePosition] = []

  package var count: Int? {
    last.flatMap { $0 >= first ? Int(clamping: $0.rawValue - first.previous.rawValue) : nil }
  }
}
