enum HTTPStatus: Int {
  case ok = 200
  case badRequest = 400
  case forbidden = 403
  case notFound = 404
  case methodNotAllowed = 405
  case requestTimeout = 408
  case lengthRequired = 411
  case contentTooLarge = 413
  case tooManyRequests = 429
  case headersTooLarge = 431

  fileprivate var phrase: String {
    switch self {
    case .ok: "OK"
    case .badRequest: "Bad Request"
    case .forbidden: "Forbidden"
    case .notFound: "Not Found"
    case .methodNotAllowed: "Method Not Allowed"
    case .requestTimeout: "Request Timeout"
    case .lengthRequired: "Length Required"
    case .contentTooLarge: "Content Too Large"
    case .tooManyRequests: "Too Many Requests"
    case .headersTooLarge: "Request Header Fields Too Large"
    }
  }
}

/// An HTTP/1.1 response, after which the connection is closed.
struct HTTPResponse {
  /// Allows the page its own scripts, styles and requests, and nothing else.
  private static let policy =
    "default-src 'none'; script-src 'self'; style-src 'self'; connect-src 'self'; img-src data:; "
    + "base-uri 'none'; form-action 'none'; frame-ancestors 'none'"

  var status = HTTPStatus.ok
  var type: String
  var body: [UInt8]
  /// Further header lines.
  var headers: [String] = []

  init(type: String, body: [UInt8]) {
    self.type = type
    self.body = body
  }

  init(json: [UInt8]) { self.init(type: "application/json", body: json) }

  init(_ error: WhiteboardError) {
    self.init(type: "text/plain", body: Array("\(error)\n".utf8))
    status = error.status
  }

  /// The status line and the headers.
  var head: [UInt8] {
    let lines = [
      "HTTP/1.1 \(status.rawValue) \(status.phrase)", "Content-Type: \(type); charset=utf-8",
      "Content-Length: \(body.count)", "Connection: close", "Cache-Control: no-store",
      "Content-Security-Policy: \(Self.policy)", "X-Content-Type-Options: nosniff",
      "Cross-Origin-Resource-Policy: same-origin",
    ]
    return Array(((lines + headers).joined(separator: "\r\n") + "\r\n\r\n").utf8)
  }
}
