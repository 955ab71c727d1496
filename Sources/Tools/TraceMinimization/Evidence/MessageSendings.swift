import TraceFormat

/// For each message that arrives in a trace, the line of its sending: the latest before it, or else the first after it.
///
/// Lines of different servers need not be in causal order, so a sending may come later.
struct MessageSendings {
  private(set) var sendings: [Int?]

  init(_ trace: RecordedTrace) {
    sendings = Array(repeating: nil, count: trace.lines.count)
    // `early` holds the receipts whose sending has not appeared yet, so its `send` records a receipt.
    var (sent, early) = (MessageLedger<Int>(), MessageLedger<Int>())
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
}
