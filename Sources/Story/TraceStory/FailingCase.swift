package import TraceCore

/// A wrong step as a unit test needs it: the server's state, what reached it, and what it did.
package struct FailingCase {
  package enum Input {
    case restart(SourcePosition)
    case timeout
    case call(ClientOperation, SourcePosition)
    /// `request` is the server's own, to which the message replies.
    case message(Message, request: Message?, SourcePosition)
    /// A message that arrives before the server has replied to the previous one.
    case interruption(Message, SourcePosition)
    /// No line shows the input, but the states imply that it was one of these messages.
    case impliedRequest([Message])
    /// No line shows the input, but the states allow only these replies to its requests.
    case impliedReplies([Message])

    package var isInferred: Bool {
      switch self {
      case .impliedRequest, .impliedReplies: true
      case .restart, .timeout, .call, .message, .interruption: false
      }
    }
  }

  /// What the server has promised and counted in its latest term.
  package struct Tally {
    package var acknowledged: LogIndex?
    package var voters: [ServerID] = []
    package var matches: [ServerID: LogIndex] = [:]
  }

  package let story: ViolationStory
  package let step: Witness
  package private(set) var inputs: [Input] = []
  /// The state before the first input, and the line after which it holds; nil if the server has no earlier line.
  package private(set) var given: (known: KnownState, line: SourcePosition)?
  package private(set) var tally = Tally()
  /// Nil if the step depends on no other server, or if recorded messages say all that it depends on.
  package private(set) var peers: StepSituation.Peers?
  package let result: KnownState
  /// The message that the step's line sends.
  package private(set) var sent: Message?
  /// The entry that the process applied last before the step's line, unless a snapshot has followed.
  package private(set) var lastApplied: LogIndex?

  /// Nil unless the story blames one step.
  ///
  /// - Parameter states: for each event, the state of its server after it.
  package init?(
    of story: ViolationStory, events: [TraceEvent], states: [KnownState], situation: StepSituation?
  ) {
    guard let found = StepInputs(of: story, among: events) else { return nil }
    let own = found.events
    let history = HistoryKey(own[0], input: 0)
    let ownStates = events.indices.filter { HistoryKey(events[$0], input: 0) == history }.map { states[$0] }
    self.story = story
    step = found.step
    result = ownStates[own.count - 1]
    if case .messageSent(let message)? = own.last?.kind { sent = message }
    for event in own where event.position != found.step.position {
      if case .applied(let entry) = event.kind { lastApplied = entry.index }
      if event.isStart || event.kind.name == .snapshotInstalled { lastApplied = nil }
    }

    let places = found.places
    let interruption = found.interruption
    inputs = places.map { place in
      guard let message = own[place].receivedMessage else { return .restart(own[place].position) }
      if place == interruption { return .interruption(message, own[place].position) }
      return .message(message, request: found.request(answeredAt: place), own[place].position)
    }
    var first = places.first ?? own.firstIndex { $0.position == step.position } ?? 0
    if let call = found.answeredCall, let operation = own[call].kind.operation {
      inputs.append(.call(operation, own[call].position))
      first = call
    }
    if found.followsTimeout {
      inputs.append(.timeout)
      let campaign = ownStates[...first].lastIndex {
        !$0.state.isCampaigning || $0.state.term != result.state.term
      }
      first = min(first, campaign.map { $0 + 1 } ?? 0)
    }
    if let situation, !places.contains(where: { own[$0].receivedMessage != nil }), !found.followsTimeout {
      imply(situation)
    }
    guard let before = Self.clearestState(before: first, own, ownStates) else { return }
    given = (ownStates[before], own[before].position)
    if let term = ownStates[before].state.term.lowerBound { count(found, before: first, in: term) }
  }

  private mutating func imply(_ situation: StepSituation) {
    peers = situation.peers
    switch situation.peers {
    case .voters, .holders: inputs.append(.impliedReplies(situation.messages))
    case .candidate, .leader, .unknownVoters:
      if !situation.messages.isEmpty { inputs.append(.impliedRequest(situation.messages)) }
    }
  }

  /// Sending and stopping change no state, but their lines may show less of it than the line before.
  private static func clearestState(before first: Int, _ events: [TraceEvent], _ states: [KnownState]) -> Int?
  {
    (0..<first).last { place in
      if events[place].kind == .stop || events[place].kind == .crash { return false }
      guard place > 0, events[place].observation.isEmpty, events[place].receivedMessage == nil else {
        return true
      }
      let earlier = states[place - 1]
      let confirmsTerm = states[place].state.term.isExact && !earlier.state.term.isExact
      return confirmsTerm || states[place].state.showsNews(since: earlier.state)
        || states[place].log != earlier.log
    }
  }

  private mutating func count(_ found: StepInputs, before first: Int, in term: Term) {
    let requests = found.requestPlaces
    for (place, event) in found.events[..<first].enumerated() {
      guard let reply = event.message, reply.term == .known(term), reply.body.isPositive == true else {
        continue
      }
      switch (event.kind.name, reply.body.type) {
      case (.messageReceived, .requestVoteResponse): tally.voters = (tally.voters + [reply.source]).uniqued
      case (.messageReceived, .appendEntriesResponse):
        let index = reply.body.reachedIndex ?? found.request(answeredAt: place)?.body.reachedIndex
        if let index, index > tally.matches[reply.source] ?? .zero { tally.matches[reply.source] = index }
      case (.messageSent, .appendEntriesResponse):
        let request = event.rpc == nil ? nil : requests[place].flatMap { found.events[$0].message }
        let index = reply.body.reachedIndex ?? request?.body.reachedIndex
        if let index, index > tally.acknowledged ?? .zero { tally.acknowledged = index }
      default: break
      }
    }
  }
}
