package import TraceCore

/// Events beyond the limit of what is kept of one server.
package struct IgnoredEvents: ServerFact {
  package var server: ServerID
  package var count: Int
  package var lines: [SourcePosition] = []

  package func sentence(_ words: any Wording) -> String {
    "\(words.count(count, "event")) from \(words.name(server)) \(count == 1 ? "was" : "were") ignored because the per-server history limit was reached."
  }
}
