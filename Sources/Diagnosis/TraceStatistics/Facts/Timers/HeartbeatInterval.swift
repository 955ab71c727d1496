package import TraceCore

/// The median time between a leader's heartbeats, in nanoseconds.
package struct HeartbeatInterval: ServerFact {
  package var server: ServerID
  package var count: Int
  package var median: Int64
  /// The election timeout, if the heartbeats are too rare for it.
  package var tooShortTimeout: Int64?
  package var lines: [SourcePosition] = []

  package var isNotable: Bool { tooShortTimeout != nil }
}
