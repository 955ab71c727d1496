package import TraceFormat

/// Finds the sending of a message among those that have not arrived, in constant time.
///
/// An equal message is preferred. The sender's and the receiver's lines can show different fields, so the
/// search then tries the sendings on the same route that are near the route's last match. A "place" is the
/// index of an event, and a "number" is an index into `sendings`.
package struct MessageIndex {
  /// The number of sendings that are tried on either side of the last one found.
  private static let reach = 100

  /// The fields that both ends of a message nearly always show.
  struct Route: Hashable {
    var source: ServerID
    var destination: Observed<ServerID>
    var type: MessageType
    /// Nil stands for any term.
    var term: Observed<Term>?

    /// The routes under which a message is filed.
    static func filing(_ message: Message) -> [Route] {
      [Route(message, message.destination, message.term), Route(message, message.destination, nil)]
    }

    /// The routes under which a message that agrees with this one may be filed.
    static func matching(_ message: Message) -> [Route] {
      let terms: [Observed<Term>?] = message.term.isKnown ? [message.term, .some(.unknown)] : [nil]
      return terms.flatMap { [Route(message, message.destination, $0), Route(message, .unknown, $0)] }
    }

    private init(_ message: Message, _ destination: Observed<ServerID>, _ term: Observed<Term>?) {
      source = message.source
      type = message.body.type
      self.destination = destination
      self.term = term
    }
  }

  private struct Queue {
    var numbers: [Int] = []
    /// Where the next search begins.
    var cursor = 0
  }

  private var sendings: [(message: Message, place: Int, moment: Int64, hasArrived: Bool)] = []
  /// For the number of each broadcast (a vote request without a destination), the servers that it reached.
  private var receivers: [Int: Set<ServerID>] = [:]
  private var byContent: [Message: Queue] = [:]
  private var byRoute: [Route: Queue] = [:]

  package init() {}

  /// - Parameter moment: when the message was sent (see `ElectionRounds`), for `receive(_:sentIn:)`.
  package mutating func send(_ message: Message, at place: Int, moment: Int64? = nil) {
    let number = sendings.count
    byContent[message, default: Queue()].numbers.append(number)
    for route in Route.filing(message) { byRoute[route, default: Queue()].numbers.append(number) }
    sendings.append((message, place, moment ?? .min, false))
  }

  /// Returns the place of the earliest sending that may be of this message, and marks it as arrived.
  package mutating func receive(_ message: Message) -> Int? {
    guard let number = takeEqual(message) ?? takeAgreeing(message) else { return nil }
    return take(number, for: message)
  }

  /// Returns the place of the latest sending in a period that may be of this message, and marks it as arrived.
  mutating func receive(_ message: Message, sentIn period: ClosedRange<Int64>) -> Int? {
    let found = Route.matching(message).compactMap { route -> Int? in
      guard let numbers = byRoute[route]?.numbers else { return nil }
      let end = numbers.partitioningIndex { sendings[$0].moment > period.upperBound }
      return numbers[..<end].suffix(Self.reach).last {
        period.contains(sendings[$0].moment) && isOpen($0, for: message)
      }
    }
    return found.max().map { take($0, for: message) }
  }

  private func isOpen(_ number: Int, for message: Message) -> Bool {
    if let receiver = message.destination.value, receivers[number]?.contains(receiver) == true {
      return false
    }
    return !sendings[number].hasArrived && sendings[number].message.agrees(with: message)
  }

  private mutating func take(_ number: Int, for message: Message) -> Int {
    let sent = sendings[number].message
    let isBroadcast =
      !sent.destination.isKnown && [.requestVoteRequest, .preVoteRequest].contains(sent.body.type)
    if isBroadcast, let receiver = message.destination.value {
      receivers[number, default: []].insert(receiver)
    } else {
      sendings[number].hasArrived = true
    }
    return sendings[number].place
  }

  private mutating func takeEqual(_ message: Message) -> Int? {
    guard let queue = byContent[message] else { return nil }
    let found = queue.numbers[queue.cursor...].firstIndex { !sendings[$0].hasArrived }
    byContent[message]?.cursor = found ?? queue.numbers.count
    return found.map { queue.numbers[$0] }
  }

  private mutating func takeAgreeing(_ message: Message) -> Int? {
    let found = Route.matching(message).compactMap { route -> (route: Route, offset: Int, number: Int)? in
      guard let queue = byRoute[route] else { return nil }
      let near = max(0, queue.cursor - Self.reach)..<min(queue.numbers.count, queue.cursor + Self.reach)
      let offset = near.first { isOpen(queue.numbers[$0], for: message) }
      return offset.map { (route, $0, queue.numbers[$0]) }
    }
    guard let earliest = found.min(by: { $0.number < $1.number }) else { return nil }
    byRoute[earliest.route]?.cursor = earliest.offset
    return earliest.number
  }
}
