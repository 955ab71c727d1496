import FlyingSocks

#if canImport(FoundationEssentials)
  import FoundationEssentials
#else
  import Foundation
#endif

/// Reads one request from a client and answers it.
///
/// FlyingFox's `HTTPServer` is not used above its sockets: it reads headers of any length, and closes the connection without
/// an answer if a request is malformed.
struct Connection: Sendable {
  /// How long a client may take to send its request, and again to read the answer.
  private static let patience = Duration.seconds(10)

  let socket: AsyncSocket
  let router: Router

  func serve() async {
    defer { try? socket.close() }
    do {
      let request = try await Self.within(Self.patience) { try await readRequest() }
      let response = router.respond(to: request)
      try await send(response.head + (request.method == "HEAD" ? [] : response.body))
    } catch let error as WhiteboardError {
      let response = HTTPResponse(error)
      try? await send(response.head + response.body)
      await discardInput()
    } catch {
      // The client has gone, or the server is stopping.
    }
  }

  private func readRequest() async throws -> HTTPRequest {
    var bytes = [UInt8]()
    var headLength = 0
    while !bytes[..<headLength].endsWithEmptyLine {
      guard headLength < HTTPRequest.headMaximum else {
        throw WhiteboardError(
          "The request line and headers are larger than \(HTTPRequest.headMaximum) bytes.",
          status: .headersTooLarge)
      }
      if headLength == bytes.count { bytes += try await socket.read(atMost: 4096) }
      headLength = bytes[headLength...].firstIndex(of: UInt8(ascii: "\n")).map { $0 + 1 } ?? bytes.count
    }
    var request = try HTTPRequest(head: bytes[..<headLength])
    let length = try request.bodyLength()
    let received = bytes[headLength...].prefix(length)
    request.body = Array(received) + (try await socket.read(bytes: length - received.count))
    return request
  }

  private func send(_ bytes: [UInt8]) async throws {
    try await Self.within(Self.patience) { try await socket.write(Data(bytes)) }
  }

  /// Reads the rest of a rejected request.
  ///
  /// Closing with unread input would reset the connection and lose the answer.
  private func discardInput() async {
    try? await Self.within(.seconds(1)) { while true { _ = try await socket.read(atMost: 4096) } }
  }

  private static func within<Value: Sendable>(
    _ limit: Duration, _ work: @escaping @Sendable () async throws -> Value
  ) async throws -> Value {
    try await withThrowingTaskGroup(of: Value?.self) { group in
      group.addTask { try await work() }
      group.addTask {
        try await Task.sleep(for: limit)
        return nil
      }
      defer { group.cancelAll() }
      guard let value = try await group.next() ?? nil else {
        throw WhiteboardError("The request was not completed in time.", status: .requestTimeout)
      }
      return value
    }
  }
}

extension ArraySlice<UInt8> {
  fileprivate var endsWithEmptyLine: Bool {
    suffix(2).elementsEqual("\n\n".utf8) || suffix(3).elementsEqual("\n\r\n".utf8)
  }
}
