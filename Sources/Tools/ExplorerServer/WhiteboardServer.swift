// ExplorerServer serves the whiteboard of `explore --serve`. A request holds a `BoardAddress`, which names a
// model and its steps. The server executes them again and answers with a `Board` as JSON, so it keeps no
// state except running searches, and the page knows no rule of Raft. Start with `WhiteboardServer`, then read
// `Router`, which lists the requests, and `SteppableModel`.

import Dispatch
import FlyingSocks

/// The web server of `explore --serve`, which listens on the loopback interface only.
///
/// It serves the *whiteboard*, a page on which a user takes the steps of a model one by one.
package final class WhiteboardServer: Sendable {
  /// Further clients wait until a connection is closed.
  private static let connectionMaximum = 64

  private let router: Router
  private let task: Task<Void, Never>
  private let ended: DispatchGroup

  /// Starts to listen and to answer requests in the background.
  ///
  /// - Parameter port: 0 selects a free port.
  package init(port: UInt16, opening: Opening) throws(WhiteboardError) {
    let (socket, bound) = try WhiteboardServer.listen(on: port)
    let router = Router(port: bound, opening: opening)
    let ended = DispatchGroup()
    self.router = router
    self.ended = ended
    ended.enter()
    task = Task {
      try? await WhiteboardServer.serve(socket, router)
      try? socket.close()
      ended.leave()
    }
  }

  package var url: String { "http://127.0.0.1:\(router.port)/" }

  /// Waits for the server to end, and returns whether it has.
  package func wait(milliseconds: Int) -> Bool {
    ended.wait(timeout: .now() + .milliseconds(milliseconds)) == .success
  }

  /// Cancels the searches, and closes the connections and the port.
  package func stop() {
    router.searches.cancelAll()
    task.cancel()
    _ = wait(milliseconds: 2_000)
  }

  private static func listen(on port: UInt16) throws(WhiteboardError) -> (socket: Socket, port: UInt16) {
    do {
      let socket = try listen(at: .inet(ip4: "127.0.0.1", port: port))
      guard case .ip4(_, let bound) = try socket.sockname() else { throw SocketError.unsupportedAddress }
      return (socket, bound)
    } catch {
      var reason = "\(error)"
      if case SocketError.failed(_, _, let message) = error { reason = message }
      throw WhiteboardError("cannot listen on 127.0.0.1:\(port): \(reason)")
    }
  }

  private static func listen<Address: SocketAddress>(at address: Address) throws -> Socket {
    let socket = try Socket(domain: Int32(Address.family))
    do {
      try socket.setValue(true, for: .localAddressReuse)
      #if canImport(Darwin)
        try socket.setValue(true, for: .noSIGPIPE)
      #endif
      try socket.bind(to: address)
    } catch {
      try? socket.close()
      throw error
    }
    try socket.listen()
    return socket
  }

  private static func serve(_ socket: Socket, _ router: Router) async throws {
    let pool = SocketPool<Poll>.make()
    try await pool.prepare()
    let listener = try AsyncSocket(socket: socket, pool: pool)
    try await withThrowingTaskGroup(of: Void.self) { group in
      group.addTask { try await pool.run() }
      group.addTask { try await accept(from: listener, router) }
      defer { group.cancelAll() }
      try await group.next()
    }
  }

  private static func accept(from listener: AsyncSocket, _ router: Router) async throws {
    try await withThrowingTaskGroup(of: Void.self) { group in
      var started = 0
      for try await socket in listener.sockets {
        group.addTask { await Connection(socket: socket, router: router).serve() }
        started += 1
        // From the limit on, one connection must have ended for each new one that is accepted.
        if started >= connectionMaximum { try await group.next() }
      }
    }
  }
}
