package import TraceCore

/// Whether one server's messages reached another.
package struct MessageFlow: ServerFact {
  package var server: ServerID
  package var destination: ServerID
  package var sent: Int
  /// Nil if the logs do not show whether any arrived.
  package var arrived: Int?
  package var lines: [SourcePosition] = []

  /// Whether at least three messages were sent and none arrived; fewer may still have been in flight.
  package var isNotable: Bool { arrived == 0 && sent >= 3 }

  package func sentence(_ words: any Wording) -> String {
    let (name, other) = (words.name(server), words.name(destination))
    guard let arrived else { return "The logs do not show whether \(name) can reach \(other)." }
    return arrived > 0
      ? "Messages from \(name) reached \(other) \(words.times(arrived))."
      : "\(name) sent \(words.count(sent, "message")) to \(other), and no line shows that any arrived."
  }
}
