import RaftTraceChecker
package import TraceFormat

/// Pairs the send and the receipt of each message in a trace.
///
/// Messages are paired by content, first sent with first received. If the trace shows no message at a voter, as in etcd's logs,
/// its decision stands for receiving the request and sending the response.
package struct MessagePairing {
  /// For each event, the index of the send of the message that it receives; nil if that was not seen.
  package private(set) var departures: [Int?]
  /// For each event, the index of the receipt of the message that it sends; for a broadcast, one of its receipts.
  package private(set) var arrivals: [Int?]
  /// For each duplication, the index of the original send.
  package private(set) var originals: [Int: Int] = [:]

  /// Pairs the messages in time that is nearly linear in the number of events.
  package init(_ events: [TraceEvent]) {
    departures = Array(repeating: nil, count: events.count)
    arrivals = Array(repeating: nil, count: events.count)
    let rounds = ElectionRounds(events)
    var index = MessageIndex()
    var latest: [Message: Int] = [:]
    for (i, event) in events.enumerated() {
      guard let message = event.departingMessage else { continue }
      index.send(message, at: i, moment: rounds.moment(of: event))
      if case .messageSent = event.kind { latest[message] = i } else { originals[i] = latest[message] }
    }
    let arriving = events.indices.compactMap { i in events[i].arrivingMessage.map { (i, $0) } }
    join(arriving, &index, rounds)

    // A vote decision stands for the receipt of its request, unless that receipt is logged, and for the
    // sending of any response that is still unpaired.
    let received = Set(
      arriving.filter { $0.1.body.replyType != nil && events[$0.0].kind != .messageDropped($0.1) }
        .flatMap { MessageIndex.Route.filing($0.1) })
    var requests: [(Int, Message)] = []
    var answers = MessageIndex()
    for (i, event) in events.enumerated() {
      guard case .voteDecided(let vote) = event.kind, vote.candidate != event.server else { continue }
      let request = vote.request(to: event.server)
      if !MessageIndex.Route.matching(request).contains(where: received.contains) {
        requests.append((i, request))
      }
      answers.send(vote.response(from: event.server), at: i, moment: rounds.moment(of: event))
    }
    join(requests, &index, rounds)
    join(arriving.filter { departures[$0.0] == nil && $0.1.body.isVoteAnswer }, &answers, rounds)
  }

  /// Pairs events that are in the order of display, and gives each arrival the latest of several equal sendings.
  ///
  /// The earlier ones may have been lost without a line, and a story must not show a delay that is not proven.
  init(withShortestDelays events: [TraceEvent]) {
    self.init(events)
    var inFlight: [Message: [Int]] = [:]
    arrivals = Array(repeating: nil, count: events.count)
    for (place, event) in events.enumerated() {
      if let message = event.departingMessage { inFlight[message, default: []].append(place) }
      guard let first = departures[place] else {
        // An earlier arrival, whose own sending is not among the events, may have taken this one's.
        join(event.arrivingMessage.flatMap { inFlight[$0]?.popLast() }, place)
        continue
      }
      guard let message = events[first].departingMessage, message.destination.isKnown,
        let sendings = inFlight[message], !sendings.isEmpty
      else {
        join(first, place)
        continue
      }
      let own = event.rpc == nil ? nil : sendings.lastIndex { events[$0].rpc == event.rpc }
      join(inFlight[message]?.remove(at: own ?? sendings.count - 1), place)
    }
  }

  /// Pairs the rows of a diagram as their script did, which also saw the equal messages that are not drawn.
  package init(rows: [SelectedEvent]) {
    self.init(rows.map(\.event))
    let copies = Set(originals.keys).union(originals.values)
    let sendings = rows.indices.filter { rows[$0].event.departingMessage != nil }
    let places = Dictionary(sendings.map { (rows[$0].ordinal, $0) }) { first, _ in first }
    for (place, row) in rows.enumerated() where row.event.arrivingMessage != nil {
      guard let cue = row.cue else { continue }
      if let sent = cue.sending.flatMap({ places[$0] }) {
        guard !copies.contains(sent) else { continue }
        separate(place)
        join(sent, place)
      } else if let other = departures[place], rows[other].displayKey > row.displayKey {
        // The message was sent before the first row.
        separate(place)
      }
    }
  }

  private mutating func separate(_ arrival: Int) {
    if let departure = departures[arrival], arrivals[departure] == arrival { arrivals[departure] = nil }
    departures[arrival] = nil
  }

  /// Joins arrivals with sendings: within their round if the content does not show it, and otherwise in the order of sending.
  ///
  /// Rounds are matched from the end, so that requests which waited for a paused server keep their order.
  private mutating func join(
    _ arriving: [(Int, Message)], _ index: inout MessageIndex, _ rounds: ElectionRounds
  ) {
    var others: [(Int, Message)] = []
    for (place, message) in arriving.reversed() {
      guard let period = rounds.period(ofSending: message, arrivingAt: place) else {
        others.append((place, message))
        continue
      }
      join(index.receive(message, sentIn: period), place)
    }
    for (place, message) in others.reversed() { join(index.receive(message), place) }
  }

  private mutating func join(_ departure: Int?, _ arrival: Int) {
    guard let departure else { return }
    departures[arrival] = departure
    arrivals[departure] = arrival
  }
}

extension TraceEvent {
  /// The message that the event sends.
  package var departingMessage: Message? {
    switch kind {
    case .messageSent(let message), .messageDuplicated(let message): message
    default: nil
    }
  }

  /// The message that the event receives or drops.
  package var arrivingMessage: Message? {
    switch kind {
    case .messageReceived(var message):
      message.destination = message.destination.or(.known(server))
      return message
    case .messageDropped(let message): return message
    default: return nil
    }
  }
}

extension VoteDecision {
  /// The request that was decided on.
  package func request(to voter: ServerID) -> Message {
    let index = lastLogIndex
    let term = lastLogTerm
    return Message(
      source: candidate, destination: .known(voter), term: self.term,
      body: isPreVote
        ? .preVoteRequest(PreVoteRequest(lastLogIndex: index, lastLogTerm: term))
        : .requestVoteRequest(RequestVoteRequest(lastLogIndex: index, lastLogTerm: term)))
  }

  /// The answer that follows from the decision.
  func response(from voter: ServerID) -> Message {
    Message(
      source: voter, destination: .known(candidate), term: term,
      body: isPreVote
        ? .preVoteResponse(PreVoteResponse(voteGranted: .known(isGranted)))
        : .requestVoteResponse(RequestVoteResponse(voteGranted: .known(isGranted))))
  }
}

extension MessageBody {
  /// Whether the message answers a candidate or a pre-candidate.
  package var isVoteAnswer: Bool { type == .requestVoteResponse || type == .preVoteResponse }
}
