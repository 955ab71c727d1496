/// Pairs one server's replies with the requests that it has received, each with a value of the caller's.
///
/// Handlers may overlap, so a reply without an `rpc` number may answer any open request of its peer. A picture takes the
/// likeliest one. A proof must hold for each, so they stay open until the peer has had as many replies as requests.
package struct PendingRequests<Value> {
  package struct Request {
    package let message: Message
    package var value: Value
    package let rpc: UInt64?
    /// Its place in `links`.
    fileprivate let link: Int
    /// Whether it is never given as a candidate.
    fileprivate let isUntracked: Bool
    /// Whether the server has answered another request since.
    fileprivate var isPassed = false
    fileprivate var isProbablyAnswered = false
    /// For an answered request, whether the reply can belong to no other.
    package fileprivate(set) var isCertain = false
  }

  /// The exchanges of one kind with one peer.
  private struct Link: Sendable {
    let peer: ServerID
    let replyType: MessageType
    /// The number of requests less that of replies.
    var balance = 0
    /// Whether `open` has each request that a reply without a number may answer.
    var isWhole = true
  }

  /// Older requests are forgotten, because a server need not answer.
  private let maximum: Int

  /// Those that may be unanswered, in the order of arrival.
  package var open: [Request] = []
  private var links: [Link] = []

  package init(maximum: Int = 64) { self.maximum = maximum }

  /// Those that are probably unanswered, in the order of arrival.
  package var all: [Request] { open.filter { !$0.isProbablyAnswered } }

  /// Adds a request, and returns those that `candidates` will not give although they may be unanswered.
  @discardableResult
  package mutating func add(_ request: Message, rpc: UInt64?, _ value: Value) -> [Message] {
    var untracked = open.count == maximum ? forgetOldest() : []
    let type = (request.body.replyType ?? request.body.type).pairingType
    let link = link(to: request.source, type) ?? links.count
    if link == links.count { links.append(Link(peer: request.source, replyType: type)) }
    let isTracked = request.term.isKnown && (rpc != nil || links[link].isWhole)
    if !isTracked {
      links[link].isWhole = false
      untracked.append(request)
    }
    links[link].balance += 1
    open.append(Request(message: request, value: value, rpc: rpc, link: link, isUntracked: !isTracked))
    return untracked
  }

  /// The requests that a reply may answer; none if the right one may be unknown.
  package func candidates(for reply: Message, rpc: UInt64?) -> [Request] {
    guard let link = link(of: reply), rpc != nil || links[link].isWhole else { return [] }
    let found = places(answeredBy: reply, rpc: rpc)
    // A peer that has restarted may use a number again.
    let isKnown = rpc == nil || found.count == 1 && !open[found[0]].isUntracked
    return isKnown ? found.map { open[$0] } : []
  }

  /// Takes in a reply, and returns its likeliest request: that of its `rpc` number, or else the latest that fits it best.
  @discardableResult
  package mutating func answer(with reply: Message, rpc: UInt64?) -> Request? {
    let link = link(of: reply)
    var best: (offset: Int, fit: Int)?
    for offset in open.indices where open[offset].link == link && !open[offset].isProbablyAnswered {
      guard let fit = fit(ofRequestAt: offset, reply, rpc), fit >= best?.fit ?? 0 else { continue }
      best = (offset, fit)
    }
    if let offset = best?.offset {
      let isAlone = !open[offset].isPassed && open.indices.count { !open[$0].isPassed } == 1
      open[offset].isCertain = open[offset].rpc == rpc && (rpc != nil || isAlone)
      open[offset].isProbablyAnswered = true
    }
    for offset in open.indices { open[offset].isPassed = true }
    let likeliest = best.map { open[$0.offset] }
    if let link { close(on: link, rpc, likeliest: best?.offset) }
    return likeliest
  }

  /// The places in `open` of the requests that a reply may answer, even if the right one may be forgotten.
  package func places(answeredBy reply: Message, rpc: UInt64?) -> [Int] {
    link(of: reply).map { link in open.indices.filter { isCandidate($0, on: link, rpc) } } ?? []
  }

  /// Removes the oldest of those, whatever the reply says; a caller uses either this or `answer`.
  package mutating func answerOldest(with reply: Message, rpc: UInt64?) -> Request? {
    places(answeredBy: reply, rpc: rpc).first.map { open.remove(at: $0) }
  }

  /// Removes the requests that no later reply needs.
  private mutating func close(on link: Int, _ rpc: UInt64?, likeliest: Int?) {
    if rpc != nil {
      guard open.indices.count(where: { isCandidate($0, on: link, rpc) }) == 1,
        let offset = open.indices.first(where: { isCandidate($0, on: link, rpc) })
      else { return }
      open.remove(at: offset)
    } else if let likeliest, open[likeliest].isUntracked {
      open.remove(at: likeliest)
    }
    links[link].balance = max(links[link].balance - 1, 0)
    guard links[link].balance == 0 else { return }
    links[link].isWhole = true
    open.removeAll { $0.link == link }
  }

  /// Drops the oldest request, and with it those of its link that are probably answered.
  private mutating func forgetOldest() -> [Message] {
    let oldest = open.removeFirst()
    links[oldest.link].isWhole = false
    var forgotten = [oldest.message]
    for offset in open.indices.reversed()
    where open[offset].link == oldest.link && open[offset].isProbablyAnswered {
      forgotten.insert(open.remove(at: offset).message, at: 1)
    }
    return forgotten
  }

  private func isCandidate(_ offset: Int, on link: Int, _ rpc: UInt64?) -> Bool {
    open[offset].link == link && (rpc == nil || open[offset].rpc == rpc)
  }

  private func link(of reply: Message) -> Int? {
    reply.destination.value.flatMap { link(to: $0, reply.body.type.pairingType) }
  }

  private func link(to peer: ServerID, _ type: MessageType) -> Int? {
    links.firstIndex { $0.peer == peer && $0.replyType == type }
  }

  private func fit(ofRequestAt offset: Int, _ reply: Message, _ rpc: UInt64?) -> Int? {
    let request = open[offset].message
    guard request.body.replyType == reply.body.type else { return nil }
    if let rpc, let own = open[offset].rpc { return rpc == own ? 4 : nil }
    guard reply.body.isPositive == true else { return 0 }
    let hasTerm = request.term.agrees(with: reply.term)
    // A reply of another term more likely answers a request that has no line, unless it comes at once.
    guard hasTerm || offset == open.count - 1 && !open[offset].isPassed else { return nil }
    let hasIndex = reply.body.reachedIndex == request.body.reachedIndex
    return (hasTerm ? 2 : 0) + (hasIndex ? 1 : 0)
  }
}

extension PendingRequests: Sendable where Value: Sendable {}
extension PendingRequests.Request: Sendable where Value: Sendable {}

extension MessageType {
  /// Some servers answer a snapshot as they answer entries.
  fileprivate var pairingType: MessageType {
    self == .installSnapshotResponse ? .appendEntriesResponse : self
  }
}

extension MessageBody {
  /// The type of the message that answers this one, if it is a request.
  package var replyType: MessageType? {
    switch self {
    case .requestVoteRequest: .requestVoteResponse
    case .preVoteRequest: .preVoteResponse
    case .appendEntriesRequest: .appendEntriesResponse
    case .installSnapshotRequest: .installSnapshotResponse
    case .readIndexRequest: .readIndexResponse
    case .requestVoteResponse, .preVoteResponse, .appendEntriesResponse, .installSnapshotResponse,
      .readIndexResponse, .timeoutNow:
      nil
    }
  }

  /// Whether a reply grants a vote, or accepts entries or a snapshot; nil if the message does not say.
  package var isPositive: Bool? {
    switch self {
    case .requestVoteResponse(let response): response.voteGranted.value
    case .preVoteResponse(let response): response.voteGranted.value
    case .appendEntriesResponse(let response): response.success.value
    case .installSnapshotResponse(let response): response.success.value
    default: nil
    }
  }

  /// The end of the sender's log in a request for votes or pre-votes.
  package var candidateLogEnd: LogEnd? {
    switch self {
    case .requestVoteRequest(let request): LogEnd(index: request.lastLogIndex, term: request.lastLogTerm)
    case .preVoteRequest(let request): LogEnd(index: request.lastLogIndex, term: request.lastLogTerm)
    default: nil
    }
  }

  /// The last index that a leader's request covers, or that a reply acknowledges.
  package var reachedIndex: LogIndex? {
    switch self {
    case .appendEntriesRequest(let request): request.reach ?? request.entries.entries.last?.index
    case .installSnapshotRequest(let request): request.snapshot.lastIncludedIndex
    case .appendEntriesResponse(let response): response.matchIndex.value
    case .installSnapshotResponse(let response): response.matchIndex.value
    default: nil
    }
  }
}
