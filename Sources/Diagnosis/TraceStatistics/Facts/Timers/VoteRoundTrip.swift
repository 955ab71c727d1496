package import TraceCore

/// The median time from a server's vote requests to their replies, in nanoseconds.
package struct VoteRoundTrip: ServerFact {
  package var server: ServerID
  package var count: Int
  package var median: Int64
  /// The election timeout, if the replies are too slow for it.
  package var tooShortTimeout: Int64?
  package var lines: [SourcePosition] = []

  package var isNotable: Bool { tooShortTimeout != nil }
}
