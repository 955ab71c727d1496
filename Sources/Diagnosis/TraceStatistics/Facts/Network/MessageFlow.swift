package import TraceEvents
import TraceHistory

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
}
