package import TraceCore

/// A server whose lines have no timestamps, or only whole seconds.
package struct CoarseTimestamps: ServerFact {
  package var server: ServerID
  /// True for timestamps in whole seconds, false for none at all.
  package var hasSeconds: Bool
  package var lines: [SourcePosition] = []

  package func sentence(_ words: any Wording) -> String {
    hasSeconds
      ? "\(words.name(server))'s timestamps are whole seconds, so its durations are rounded."
      : "\(words.name(server))'s lines have no timestamps, so its durations are unknown."
  }
}
