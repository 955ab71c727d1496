package import TraceCore

/// The median time from a server's vote requests to their replies.
package struct VoteRoundTrip: ServerFact {
  package var server: ServerID
  package var count: Int
  package var median: Duration
  /// The election timeout, if the replies are too slow for it.
  package var tooShortTimeout: Duration?
  package var lines: [SourcePosition] = []

  package var isNotable: Bool { tooShortTimeout != nil }
}
