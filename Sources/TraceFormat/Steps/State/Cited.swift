/// A value with the line that set it; it becomes a `Witness` only when a proof needs one.
package struct Cited<Value> {
  package var value: Value
  package let position: SourcePosition
  package let server: ServerID

  package init(_ value: Value, by event: TraceEvent) {
    self.init(value, at: event.position, of: event.server)
  }

  package init(_ value: Value, at position: SourcePosition, of server: ServerID) {
    self.value = value
    self.position = position
    self.server = server
  }

  package func witness(_ statement: Statement) -> Witness {
    Witness(position: position, server: server, statement: statement)
  }
}

extension Cited: Sendable where Value: Sendable {}

extension Cited<LogIndex> {
  package var commitWitness: Witness { witness(.committed(value, entryTerm: .unknown)) }
}
