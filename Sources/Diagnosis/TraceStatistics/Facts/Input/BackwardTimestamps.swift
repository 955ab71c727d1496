package import TraceCore

/// Lines of a server that are dated before the preceding line.
package struct BackwardTimestamps: ServerFact {
  package var server: ServerID
  package var count: Int
  /// In nanoseconds.
  package var largestStep: Int64
  package var lines: [SourcePosition] = []

  package var isNotable: Bool { largestStep >= Thresholds.drift }

  package func sentence(_ words: any Wording) -> String {
    "\(words.name(server))'s timestamps go backwards \(words.times(count)), by at most \(words.duration(atMost: largestStep))."
  }
}
