import TraceFormat

/// For each message that arrives in a trace, the line of its sending: the latest before it, or else the first after it.
///
/// Lines of different servers need not be in causal order, so a sending may come later.
struct MessageSendings {
  private(set) var sendings: [Int?]

  init(_ trace: RecordedTrace) {
    sendings = Array(repeating: nil, count: trace.lines.count)
    // `early` holds the receipts whose sending has not appeared yet, so its `send` records a receipt.
    var sent = MessageLedger<Int>()
    var early = MessageLedger<Int>()
    for (place, line) in trace.lines.enumerated() {
      let group = line.event.group
      switch line.event.kind {
      case .messageSent(let message) where message.source == line.event.server:
        sent.send(message, in: group, place)
        while let receipt = early.receive(message, in: group) { sendings[receipt] = place }
      case .messageReceived(let message) where message.source != line.event.server:
        sendings[place] = sent.latestSending(of: message, in: group)
        if sendings[place] == nil { early.send(message, in: group, place) }
      default: break
      }
    }
  }

  /// For each response that is sent, the receipt of its request; without `rpc` numbers, that of the peer's latest.
  static func requests(in trace: RecordedTrace) -> [Int: Int] {
    struct Call: Hashable {
      let ends: [ServerID?]
      let reply: MessageType?
      let rpc: UInt64?
    }
    var latest: [Call: Int] = [:]
    var requests: [Int: Int] = [:]
    for (place, event) in trace.lines.lazy.map(\.event).enumerated() {
      switch event.kind {
      case .messageReceived(let request) where !request.body.isResponse:
        latest[Call(ends: [request.source, event.server], reply: request.body.replyType, rpc: event.rpc)] =
          place
      case .messageSent(let reply) where reply.body.isResponse:
        let call = Call(
          ends: [reply.destination.value, event.server], reply: reply.body.type, rpc: event.rpc)
        requests[place] = latest[call]
      default: break
      }
    }
    return requests
  }
}
