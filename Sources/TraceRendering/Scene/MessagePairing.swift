import TraceFormat

/// Joins the two ends of each message that a trace shows twice.
///
/// Joined by content, first sent with first arrived. A voter's decision stands for the arrival of the request and the
/// departure of the answer where the trace shows no message there, as in etcd's logs.
struct MessagePairing {
  /// Where the message that arrives with an event was sent, by the event's place; nil where it was not seen.
  private(set) var departures: [Int?]
  /// Where the message that an event sends arrives, by the event's place; for a broadcast, one of its arrivals.
  private(set) var arrivals: [Int?]
  /// Where the message that the network duplicates with an event was sent, by the event's place.
  private(set) var originals: [Int: Int] = [:]

  /// Pairs the messages in time that is linear in the number of events.
  init(_ events: [TraceEvent]) {
    departures = Array(repeating: nil, count: events.count)
    arrivals = Array(repeating: nil, count: events.count)
    var index = MessageIndex()
    var latest: [Message: Int] = [:]
    for (i, event) in events.enumerated() {
      guard let message = event.departingMessage else { continue }
      index.send(message, at: i)
      if case .messageSent = event.kind { latest[message] = i } else { originals[i] = latest[message] }
    }
    for (i, event) in events.enumerated() {
      if let message = event.arrivingMessage { join(index.receive(message), i) }
    }
    joinDecisions(events, &index)
  }

  /// Joins decisions with requests that arrive nowhere else, and answers that depart nowhere else with decisions.
  private mutating func joinDecisions(_ events: [TraceEvent], _ index: inout MessageIndex) {
    var received: Set<MessageIndex.Route> = []
    var decisions: [(place: Int, vote: VoteDecision)] = []
    for (i, event) in events.enumerated() {
      if case .voteDecided(let vote) = event.kind, vote.candidate != event.server {
        decisions.append((i, vote))
      }
      if case .messageReceived = event.kind, let message = event.arrivingMessage,
        message.body.replyType != nil
      {
        received.formUnion(MessageIndex.Route.filing(message))
      }
    }
    for (i, vote) in decisions {
      let request = vote.request(to: events[i].server)
      if !MessageIndex.Route.matching(request).contains(where: received.contains) {
        join(index.receive(request), i)
      }
    }
    for (i, vote) in decisions { index.send(vote.response(from: events[i].server), at: i) }
    for (i, event) in events.enumerated() where departures[i] == nil {
      if let message = event.arrivingMessage, message.body.isVoteAnswer { join(index.receive(message), i) }
    }
  }

  private mutating func join(_ departure: Int?, _ arrival: Int) {
    guard let departure else { return }
    departures[arrival] = departure
    arrivals[departure] = arrival
  }
}

extension TraceEvent {
  /// The message that leaves with the event.
  var departingMessage: Message? {
    switch kind {
    case .messageSent(let message), .messageDuplicated(let message): message
    default: nil
    }
  }

  /// The message whose way ends with the event, at its receiver or on the way.
  var arrivingMessage: Message? {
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
  func request(to voter: ServerID) -> Message {
    let (index, term) = (lastLogIndex, lastLogTerm)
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
  var isVoteAnswer: Bool { type == .requestVoteResponse || type == .preVoteResponse }
}
