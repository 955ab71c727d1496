import TraceCore

/// A request that a server has received and not answered yet.
struct OpenRequest {
  let message: Message
  let position: SourcePosition
  let rpc: UInt64?
  /// What the server had promised when the request arrived, and so before it was handled.
  var promises = Promises()
  /// Whether `PossibleLog` includes the request's entries.
  var isOffered = false

  var term: Term { message.term.value ?? .zero }

  var append: AppendEntriesRequest? {
    if case .appendEntriesRequest(let request) = message.body { request } else { nil }
  }
}

/// Pairs a server's responses with the requests that it has received.
///
/// Handlers may overlap, so a response without an `rpc` number may answer any open request of its peer. A conclusion must
/// then hold for each of them.
struct OpenRequests {
  /// The requests of one peer, either for votes or about the log.
  struct Link {
    let peer: ServerID
    let isAboutVotes: Bool
    var requests: [OpenRequest] = []
    /// The number of responses that could not be paired with one request.
    var answeredCount = 0
    /// The number of requests that may be open although `requests` lacks them.
    var untrackedCount = 0

    var isPartial: Bool { untrackedCount > 0 }
  }

  private static let requestMaximum = 64

  var links: [Link] = []

  /// Adds a request, and returns the requests that are no longer tracked as a result.
  mutating func add(_ request: OpenRequest) -> [OpenRequest] {
    let k = link(request.message.source, request.message.body)
    guard request.message.term.isKnown, request.rpc != nil || !links[k].isPartial else {
      links[k].untrackedCount += 1
      return [request]
    }
    links[k].requests.append(request)
    guard links[k].requests.count > Self.requestMaximum else { return [] }
    links[k].untrackedCount += 1
    return [links[k].requests.removeFirst()]
  }

  /// Passes the requests that a response may answer to a closure, and closes the request if it is certain which one it is.
  ///
  /// The closure gets no request if the right one may be unknown.
  mutating func answer(
    _ response: Message, to peer: ServerID, rpc: UInt64?, _ body: (ArraySlice<OpenRequest>) -> Void
  ) {
    let k = link(peer, response.body)
    if let rpc, let i = links[k].requests.firstIndex(where: { $0.rpc == rpc }) {
      // A peer that has restarted may use a number again.
      let isUnique = !links[k].requests[(i + 1)...].contains { $0.rpc == rpc }
      body(isUnique ? links[k].requests[i...i] : [])
      if isUnique { links[k].requests.remove(at: i) }
      return
    }
    guard rpc == nil else { return body([]) }
    body(links[k].isPartial ? [] : links[k].requests[...])
    links[k].answeredCount += 1
    guard links[k].answeredCount >= links[k].requests.count + links[k].untrackedCount else { return }
    links[k].requests.removeAll(keepingCapacity: true)
    (links[k].answeredCount, links[k].untrackedCount) = (0, 0)
  }

  private mutating func link(_ peer: ServerID, _ body: MessageBody) -> Int {
    let isAboutVotes = body.type == .requestVoteRequest || body.type == .requestVoteResponse
    if let k = links.firstIndex(where: { $0.peer == peer && $0.isAboutVotes == isAboutVotes }) { return k }
    links.append(Link(peer: peer, isAboutVotes: isAboutVotes))
    return links.count - 1
  }
}

extension MessageBody {
  /// Whether the message grants a vote or acknowledges entries.
  var isConsent: Bool {
    switch self {
    case .requestVoteResponse(let response): response.voteGranted == .known(true)
    case .appendEntriesResponse(let response): response.success == .known(true)
    case .installSnapshotResponse(let response): response.success != .known(false)
    case .requestVoteRequest, .preVoteRequest, .preVoteResponse, .appendEntriesRequest,
      .installSnapshotRequest, .timeoutNow, .readIndexRequest, .readIndexResponse:
      false
    }
  }
}
