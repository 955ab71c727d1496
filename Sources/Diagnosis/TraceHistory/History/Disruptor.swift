package import TraceEvents

/// The server whose higher term made a leader step down.
package struct Disruptor: Hashable, Sendable {
  package var server: ServerID
  /// The server's voting status as the leader logged it, such as "Nonvoter".
  package var suffrage: NameID?
}
