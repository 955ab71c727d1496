package import TraceEvents
import TraceHistory

/// The median time between a leader's heartbeats, or from a server's vote requests to their replies.
package struct MessageTiming: ServerFact {
  package enum Kind: Comparable { case heartbeatInterval, voteRoundTrip }

  package var kind: Kind
  package var server: ServerID
  package var count: Int
  package var median: Duration
  /// The election timeout, if that time is too long for it.
  package var tooShortTimeout: Duration?
  package var lines: [SourcePosition] = []

  package var isNotable: Bool { tooShortTimeout != nil }
}
