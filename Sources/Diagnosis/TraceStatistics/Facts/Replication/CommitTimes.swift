package import TraceCore

/// How long entries took from a leader's log to their commit, in nanoseconds.
package struct CommitTimes: ServerFact {
  package var server: ServerID
  package var count: Int
  package var median: Int64
  package var quantile99: Int64
  package var maximum: Int64
  package var slowestIndex: LogIndex
  package var lines: [SourcePosition] = []
}
