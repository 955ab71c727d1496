package import TraceCore

/// Entries that a server truncated because they conflict with a leader's log.
///
/// Raft §5.3. Losing uncommitted entries is safe, because their clients received no acknowledgement.
package struct LogCut {
  package var first: LogIndex
  /// The last index before the truncation, if known.
  package var last: LogIndex?
  /// The server's term at that line.
  package var term: Term?
  /// The highest index that the server had committed or applied before.
  package var commit: LogIndex?
  package var stamp: Stamp
}
