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

  package func sentence(_ words: any Wording) -> String {
    "From append to commit at \(words.name(server)): median \(words.duration(median)), p99 \(words.duration(quantile99)), "
      + "maximum \(words.duration(maximum)) (\(words.count(count, "append")))."
  }
}
