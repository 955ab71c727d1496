import TraceFormat

extension RecordedTrace {
  /// The lines of all inputs as one, in an order in which no message arrives before it is sent.
  ///
  /// - Returns: nil if they are already in such an order, or if their sources omit lines that are needed to find one.
  func inOrderOfMessages() -> RecordedTrace? {
    guard gaps.isEmpty, dialects.allSatisfy({ $0.isComplete && $0.showsMessages }),
      !dialects.allSatisfy(\.isOrdered) || dialects.count > 1, var joined = joined()
    else { return nil }
    // A server's lines in two files have no order.
    var files: [ServerID: FileID] = [:]
    for event in lines.lazy.map(\.event)
    where files.updateValue(event.position.file, forKey: event.server) ?? event.position.file
      != event.position.file
    {
      return nil
    }
    let order = CausalLineOrder(joined)
    guard order.isWhole else { return nil }
    joined.lines = order.places.map { joined.lines[$0] }
    joined.dialects[0].isOrdered = true
    return joined
  }
}

/// An order of a trace's lines in which each server's stay in order and no message arrives before it is sent.
///
/// It stays close to the original order: the earliest of the servers' next lines that need not wait comes next.
struct CausalLineOrder {
  private(set) var places: [Int] = []
  /// Whether every receipt could be placed after its sending.
  private(set) var isWhole = true
  /// The indices of each server's lines; `heads` holds how many of each queue are already placed.
  private var queues: [[Int]] = []
  private var heads: [Int] = []
  /// How often each message is sent in lines that are still to come, and how often it was sent and not received.
  private var coming: [Message: Int] = [:]
  private var inFlight: [Message: Int] = [:]

  init(_ trace: RecordedTrace) {
    var numbers: [ServerID: Int] = [:]
    for (place, line) in trace.lines.enumerated() {
      let server = line.event.server
      let queue = numbers[server] ?? queues.count
      if queue == queues.count {
        numbers[server] = queue
        queues.append([])
      }
      queues[queue].append(place)
      if case .messageSent(let message) = line.event.kind { coming[message, default: 0] += 1 }
    }
    heads = Array(repeating: 0, count: queues.count)
    places.reserveCapacity(trace.lines.count)
    while let queue = next(trace) { take(queue, trace) }
  }

  /// The queue whose next line comes first among those that need not wait, or among all if every line waits.
  private mutating func next(_ trace: RecordedTrace) -> Int? {
    let waiting = queues.indices.filter { heads[$0] < queues[$0].count }
      .sorted { queues[$0][heads[$0]] < queues[$1][heads[$1]] }
    if let next = waiting.first(where: { !mustWait(trace.lines[queues[$0][heads[$0]]].event) }) {
      return next
    }
    if !waiting.isEmpty { isWhole = false }
    return waiting.first
  }

  private func mustWait(_ event: TraceEvent) -> Bool {
    guard case .messageReceived(let message) = event.kind else { return false }
    return inFlight[message, default: 0] == 0 && coming[message, default: 0] > 0
  }

  private mutating func take(_ queue: Int, _ trace: RecordedTrace) {
    let place = queues[queue][heads[queue]]
    heads[queue] += 1
    places.append(place)
    switch trace.lines[place].event.kind {
    case .messageSent(let message):
      coming[message, default: 0] -= 1
      inFlight[message, default: 0] += 1
    case .messageReceived(let message):
      if inFlight[message, default: 0] > 0 { inFlight[message, default: 0] -= 1 }
    case .start, .stop, .crash, .serverNamed, .roleChanged, .campaignStarted, .voteDecided, .leaderObserved,
      .messageDropped, .messageDuplicated, .entriesAppended, .logTruncated, .persisted, .committed, .applied,
      .snapshotTaken, .snapshotInstalled, .configurationProposed, .configurationInUse, .clientCalled,
      .clientReturned, .leaseHeld, .reported, .observed:
      break
    }
  }
}
