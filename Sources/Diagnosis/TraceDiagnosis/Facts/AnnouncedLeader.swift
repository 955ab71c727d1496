package import TraceEvents

/// A line in which a program names its new leader without a term, and perhaps by a name that Raft's lines never use.
package struct AnnouncedLeader: Sendable {
  package let name: String
  /// Nil unless the name is that of a known server.
  package let server: ServerID?
  /// On the common clock.
  package let time: WallTime
  package var line: SourcePosition
}
