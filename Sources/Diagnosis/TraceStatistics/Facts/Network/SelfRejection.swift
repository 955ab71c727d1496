package import TraceCore

/// A server that received its own vote requests, as if they came from a peer.
package struct SelfRejection: ServerFact {
  package var server: ServerID
  package var count: Int
  package var lines: [SourcePosition] = []
}
