package import TraceCore

/// The median time between a leader's heartbeats.
package struct HeartbeatInterval: ServerFact {
  package var server: ServerID
  package var count: Int
  package var median: Duration
  /// The election timeout, if the heartbeats are too rare for it.
  package var tooShortTimeout: Duration?
  package var lines: [SourcePosition] = []

  package var isNotable: Bool { tooShortTimeout != nil }
}
