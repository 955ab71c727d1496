package import TraceEvents

/// A server started with its stored state at another address.
package struct AddressChange: Sendable {
  package var server: ServerID
  /// The server that the new address was taken for.
  package let address: ServerID
  package let start: SourcePosition

  package init(server: ServerID, address: ServerID, start: SourcePosition) {
    self.server = server
    self.address = address
    self.start = start
  }
}
