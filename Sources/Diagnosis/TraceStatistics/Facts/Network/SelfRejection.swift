package import TraceCore

/// A server that received its own vote requests, as if they came from a peer.
package struct SelfRejection: ServerFact {
  package var server: ServerID
  package var count: Int
  package var lines: [SourcePosition] = []

  package func sentence(_ words: any Wording) -> String {
    "\(words.name(server)) received and rejected its own vote request \(words.times(count)). "
      + "A peer's address points back to it, or two servers have the same ID."
  }
}
