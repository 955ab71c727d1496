/// Answers the page's requests, and rejects all others.
///
/// | request | answer |
/// |---|---|
/// | `GET /` and the embedded files | the page |
/// | `GET /api/catalogue` | the models and scenarios |
/// | `POST /api/board` | the board of the address in the body; `origin` is where the latest move began |
/// | `POST /api/export/FORMAT` | the run up to the address's position, as a file |
/// | `POST /api/search` | starts a search from the address, with `target` and `seconds` |
/// | `GET /api/search/N`, `DELETE /api/search/N` | its status; `DELETE` cancels it first |
struct Router: Sendable {
  let port: UInt16
  let opening: Opening
  /// A cancelled search counts toward the limit until its thread notices.
  let searches = SearchRegistry()

  func respond(to request: HTTPRequest) -> HTTPResponse {
    do {
      try requireOwnOrigin(request)
      let handlers = try handlers(for: request.path)
      let method = request.method == "HEAD" ? "GET" : request.method
      if let handler = handlers.first(where: { $0.method == method }) { return try handler.respond(request) }
      let allowed = handlers.map(\.method).joined(separator: ", ")
      var response = HTTPResponse(
        WhiteboardError("This path takes only \(allowed).", status: .methodNotAllowed))
      response.headers = ["Allow: \(allowed)"]
      return response
    } catch {
      return HTTPResponse(error as? WhiteboardError ?? WhiteboardError("\(error)"))
    }
  }

  /// Keeps other web sites out: the Host check defeats DNS rebinding, and the Origin check cross-site requests.
  private func requireOwnOrigin(_ request: HTTPRequest) throws(WhiteboardError) {
    let names = ["127.0.0.1", "localhost"]
    let hosts = names.map { "\($0):\(port)" } + (port == 80 ? names : [])
    guard let host = request.headers["host"]?.lowercased(), hosts.contains(host) else {
      throw WhiteboardError("The Host header must be \(hosts[0]) or \(hosts[1]).", status: .forbidden)
    }
    guard let origin = request.headers["origin"], origin != "http://\(host)" else { return }
    throw WhiteboardError("Requests from other origins are not allowed.", status: .forbidden)
  }

  private struct Handler {
    let method: String
    let respond: (HTTPRequest) throws -> HTTPResponse
  }

  private func handlers(for path: String) throws(WhiteboardError) -> [Handler] {
    if let file = EmbeddedFiles.response(for: path) { return [Handler(method: "GET") { _ in file }] }
    switch path {
    case "/api/catalogue":
      return [Handler(method: "GET") { _ in HTTPResponse(json: CatalogueJSON(opening: opening).bytes) }]
    case "/api/board": return [Handler(method: "POST", respond: board)]
    case "/api/search": return [Handler(method: "POST", respond: startSearch)]
    default: break
    }
    if let format = ExportFormat.allCases.first(where: { path == "/api/export/\($0.rawValue)" }) {
      return [Handler(method: "POST") { try export($0, as: format) }]
    }
    let prefix = "/api/search/"
    guard path.hasPrefix(prefix), let id = Int(path.dropFirst(prefix.count)), let search = searches.search(id)
    else {
      throw WhiteboardError("There is nothing at \(WhiteboardError.quote(path)).", status: .notFound)
    }
    return [
      Handler(method: "GET") { _ in HTTPResponse(json: search.json(id: id)) },
      Handler(method: "DELETE") { _ in
        search.cancel()
        return HTTPResponse(json: search.json(id: id))
      },
    ]
  }

  private func board(_ request: HTTPRequest) throws -> HTTPResponse {
    var fields = try Self.fields(of: request)
    let origin = try fields.takeNumber("origin", in: 0...BoardAddress.stepMaximum)
    let board = try Board(BoardAddress(fields), origin: origin)
    return HTTPResponse(json: BoardJSON(board: board).bytes)
  }

  private func export(_ request: HTTPRequest, as format: ExportFormat) throws -> HTTPResponse {
    let board = try Board(BoardAddress(Self.fields(of: request)))
    return HTTPResponse(type: "application/octet-stream", body: try format.bytes(of: board.trace))
  }

  private func startSearch(_ request: HTTPRequest) throws -> HTTPResponse {
    var fields = try Self.fields(of: request)
    let target = fields.take("target")
    let seconds = try fields.takeNumber("seconds", in: Search.secondsRange) ?? 10
    let search = try Search(from: BoardAddress(fields), target: target, seconds: seconds)
    return HTTPResponse(json: search.json(id: try searches.start(search)))
  }

  private static func fields(of request: HTTPRequest) throws(WhiteboardError) -> FormFields {
    try FormFields(parsing: String(decoding: request.body, as: UTF8.self))
  }
}
