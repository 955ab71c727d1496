package import TraceCore

/// The requests that one server has received and not answered, each with a value of the caller's.
package struct PendingRequests<Value> {
  package struct Request {
    package let message: Message
    package var value: Value
    fileprivate let rpc: UInt64?
    /// Whether the server has answered another request since.
    fileprivate var isPassed = false
    /// For an answered request, whether the reply can belong to no other.
    package fileprivate(set) var isCertain = false
  }

  /// Older requests are forgotten, because a server need not answer.
  private static var maximum: Int { 32 }

  /// In the order of arrival.
  package private(set) var all: [Request] = []

  package init() {}

  package mutating func add(_ request: Message, rpc: UInt64?, _ value: Value) {
    if all.count == Self.maximum { all.removeFirst() }
    all.append(Request(message: request, value: value, rpc: rpc))
  }

  /// Removes the request that a reply answers: that of its `rpc` number, or else the latest that fits it best.
  package mutating func answer(with reply: Message, rpc: UInt64?) -> Request? {
    var best: (offset: Int, fit: Int)?
    for offset in all.indices {
      guard let fit = fit(ofRequestAt: offset, reply, rpc), fit >= best?.fit ?? 0 else { continue }
      best = (offset, fit)
    }
    if let offset = best?.offset {
      let isAlone = !all[offset].isPassed && all.indices.count { !all[$0].isPassed } == 1
      all[offset].isCertain = all[offset].rpc == rpc && (rpc != nil || isAlone)
    }
    for offset in all.indices { all[offset].isPassed = true }
    return best.map { all.remove(at: $0.offset) }
  }

  private func fit(ofRequestAt offset: Int, _ reply: Message, _ rpc: UInt64?) -> Int? {
    let request = all[offset].message
    guard .known(request.source) == reply.destination, request.body.replyType == reply.body.type else {
      return nil
    }
    if let rpc, let own = all[offset].rpc { return rpc == own ? 4 : nil }
    guard reply.body.isPositive == true else { return 0 }
    let hasTerm = request.term.agrees(with: reply.term)
    // A reply of another term more likely answers a request that has no line, unless it comes at once.
    guard hasTerm || offset == all.count - 1 && !all[offset].isPassed else { return nil }
    let hasIndex = reply.body.reachedIndex == request.body.reachedIndex
    return (hasTerm ? 2 : 0) + (hasIndex ? 1 : 0)
  }
}

extension PendingRequests: Sendable where Value: Sendable {}
extension PendingRequests.Request: Sendable where Value: Sendable {}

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
