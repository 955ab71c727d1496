/// An HTTP/1.1 request.
struct HTTPRequest {
  /// The maximum size of the request line and the headers together.
  static let headMaximum = 16 * 1024
  /// The maximum size of a body; the longest run needs about half of it.
  static let bodyMaximum = 128 * 1024

  let method: String
  /// The path without the query, as it was sent.
  let path: String
  /// The headers by lowercase name.
  private(set) var headers: [String: String] = [:]
  var body: [UInt8] = []

  /// Parses the request line and the headers.
  init(head: ArraySlice<UInt8>) throws(WhiteboardError) {
    let lines = head.split { $0 == UInt8(ascii: "\r") || $0 == UInt8(ascii: "\n") }
    let words = (lines.first ?? []).split(separator: UInt8(ascii: " "))
    guard words.count == 3, words[1].first == UInt8(ascii: "/"), words[2].starts(with: "HTTP/1.".utf8) else {
      throw WhiteboardError("The request must begin with a line such as 'GET / HTTP/1.1'.")
    }
    method = String(decoding: words[0], as: UTF8.self)
    path = String(decoding: words[1].prefix { $0 != UInt8(ascii: "?") }, as: UTF8.self)
    for line in lines.dropFirst() {
      guard let colon = line.firstIndex(of: UInt8(ascii: ":")) else {
        throw WhiteboardError("A header has no colon.")
      }
      let name = String(decoding: line[..<colon], as: UTF8.self).lowercased()
      var value = line[(colon + 1)...].drop { $0 <= 32 }
      while let last = value.last, last <= 32 { value.removeLast() }
      // Joining makes a repeated Host, Origin or Content-Length invalid.
      headers[name] = (headers[name].map { $0 + ", " } ?? "") + String(decoding: value, as: UTF8.self)
    }
  }

  /// The announced size of the body.
  func bodyLength() throws(WhiteboardError) -> Int {
    guard headers["transfer-encoding"] == nil else {
      throw WhiteboardError("Send the body with a Content-Length.", status: .lengthRequired)
    }
    guard let length = Int(headers["content-length"] ?? "0"), length >= 0 else {
      throw WhiteboardError("Content-Length must be a number.")
    }
    guard length <= Self.bodyMaximum else {
      throw WhiteboardError("The body is larger than \(Self.bodyMaximum) bytes.", status: .contentTooLarge)
    }
    return length
  }
}
