package import TraceEvents

/// The start of a server's process that is not its first.
package struct ServerRestart: ServerFact {
  package var server: ServerID
  package var earlierTerm: Term?
  /// The term that it recovered.
  package var term: Term?
  package var lastIndex: LogIndex?
  /// How the previous process ended.
  package var earlierEnd: ClusterHistory.ProcessEnd.Manner?
  /// The time from the start until the server led or followed a leader.
  package var timeToRejoin: DurationBounds?
  /// Whether the process ended with an error before it had worked.
  package var hasFailed = false
  package var lines: [SourcePosition] = []

  package var datingLines: [SourcePosition] { Array(lines.prefix(1)) }
}
