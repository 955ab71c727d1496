import TraceCore

/// A request that a server has received and not answered yet.
struct OpenRequest {
  let line: Cited<Message>
  let rpc: UInt64?
  /// What the server had promised when the request arrived, and so before it was handled.
  let entered: EnteredTerm?
  let acknowledged: Promises.Entry?
  /// Whether `OfferedEntries` includes the request's entries.
  var isOffered = false

  var message: Message { line.value }
  var term: Term { line.value.term.value ?? .zero }
  var append: AppendEntriesRequest? { line.value.body.append }
  var hasEntries: Bool { append?.entries.count.value ?? 0 > 0 }
}

/// Finds all requests that a response may answer.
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
  }

  private static let requestMaximum = 64

  var links: [Link] = []

  /// Adds a request, and returns the one that is no longer tracked as a result.
  mutating func add(_ request: OpenRequest) -> OpenRequest? {
    let k = link(request.message.source, request.message.body)
    let isTracked = request.message.term.isKnown && (request.rpc != nil || links[k].untrackedCount == 0)
    if isTracked { links[k].requests.append(request) }
    if isTracked, links[k].requests.count <= Self.requestMaximum { return nil }
    links[k].untrackedCount += 1
    return isTracked ? links[k].requests.removeFirst() : request
  }

  /// Closes the request of a response if that is certain, and returns the candidates; none if the right one may be unknown.
  mutating func answer(_ response: Message, to peer: ServerID, rpc: UInt64?) -> [OpenRequest] {
    let k = link(peer, response.body)
    if let rpc {
      guard let i = links[k].requests.firstIndex(where: { $0.rpc == rpc }) else { return [] }
      // A peer that has restarted may use a number again.
      let isUnique = !links[k].requests[(i + 1)...].contains { $0.rpc == rpc }
      return isUnique ? [links[k].requests.remove(at: i)] : []
    }
    let candidates = links[k].untrackedCount > 0 ? [] : links[k].requests
    links[k].answeredCount += 1
    let areAllAnswered = links[k].answeredCount >= links[k].requests.count + links[k].untrackedCount
    if areAllAnswered { links[k] = Link(peer: peer, isAboutVotes: links[k].isAboutVotes) }
    return candidates
  }

  private mutating func link(_ peer: ServerID, _ body: MessageBody) -> Int {
    let isAboutVotes = body.type == .requestVoteRequest || body.type == .requestVoteResponse
    if let k = links.firstIndex(where: { $0.peer == peer && $0.isAboutVotes == isAboutVotes }) { return k }
    links.append(Link(peer: peer, isAboutVotes: isAboutVotes))
    return links.count - 1
  }
}
