package import TraceEvents

/// The server that logged an error, or that an error is about.
package enum Party: Hashable, Sendable {
  case server(ServerID)
  /// A peer that is known only by its address.
  case address(String)
  /// The writer of a log that names no server.
  case file(FileID)

  package var server: ServerID? { if case .server(let server) = self { server } else { nil } }
}
