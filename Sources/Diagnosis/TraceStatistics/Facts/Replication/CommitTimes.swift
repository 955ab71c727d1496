package import TraceEvents
import TraceHistory

/// How long entries took from a leader's log to their commit.
package struct CommitTimes: ServerFact {
  package var server: ServerID
  package var count: Int
  package var median: Duration
  package var quantile99: Duration
  package var maximum: Duration
  package var slowestIndex: LogIndex
  package var lines: [SourcePosition] = []
}
