package import TraceCore
package import TraceEvidence

/// A server that repeatedly reported that it had no leader.
package struct LeaderlessReports: ServerFact {
  package var server: ServerID
  package var count: Int
  package var duration: DurationBounds
  package var lines: [SourcePosition] = []

  package func sentence(_ words: any Wording) -> String {
    "\(words.name(server)) reported \(words.times(count))\(words.duration(duration, after: "over")) that it had no leader."
  }
}
