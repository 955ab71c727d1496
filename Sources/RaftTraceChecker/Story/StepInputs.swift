/// Finds what reached a server before its wrong step.
package struct StepInputs {
  /// The server's events up to and including the step.
  package let events: [TraceEvent]
  package let step: Witness
  private let cited: Set<SourcePosition>
  private let trigger: SourcePosition?
  /// Whether the step ends work that began earlier, so that the latest message does not explain it.
  private let endsEarlierWork: Bool

  /// Nil unless the story blames one of these events.
  package init?(of story: ViolationStory, among all: some Sequence<TraceEvent>) {
    guard let step = story.wrongStep else { return nil }
    let own = Array(all.lazy.filter { $0.server == step.server && $0.position.file == step.position.file })
    guard let last = own.lastIndex(where: { $0.position == step.position }) else { return nil }
    events = own[...last].filter { $0.group == own[last].group }
    self.step = step
    // A restart is only the context of a step that the six rules blame for another reason than a lost promise.
    let ignoresRestarts =
      story.traced.map { $0.values.rule != .voteIsKept && !$0.values.isInRestart } ?? false
    cited = Set(story.steps.filter { !ignoresRestarts || $0.statement?.isStart != true }.map(\.position))
    trigger = story.subject.trigger?.position
    switch (story.traced?.values, own[last].kind) {
    case (.commitsOutOfOrder?, _), (.appendsAfterSteppingDown?, _), (_, .clientReturned):
      endsEarlierWork = true
    default: endsEarlierWork = false
    }
  }

  /// The places in `events` of the restart and of the messages that led to the step, in order.
  package var places: [Int] {
    guard !events[last].isStart else { return [last] }
    guard !endsEarlierWork else { return [] }
    let restart = events.indices.dropFirst().last {
      events[$0].isStart && cited.contains(events[$0].position)
    }
    let isBetweenFacts = restart.map { events[..<$0].contains { cited.contains($0.position) } } ?? false
    let named = events.lastIndex { $0.position == trigger && $0.receivedMessage != nil }
    let handled = answeredRequest ?? named ?? latestReceipt
    let inputs = [isBetweenFacts ? restart : nil, citedSnapshot, named, handled, interruption]
    return Set(inputs.compactMap(\.self) + citedReceipts).sorted()
  }

  /// The place of a message of a later term that arrived between a request and the step that replies to it.
  package var interruption: Int? {
    guard let request = answeredRequest, let term = events[request].message?.term.value else { return nil }
    return (request..<last).first { (events[$0].receivedMessage?.term.value).isKnownAbove(term) }
  }

  /// The place of the client's call that the step answers.
  package var answeredCall: Int? {
    guard case .clientReturned(let answer) = events[last].kind else { return nil }
    return events.lastIndex {
      guard case .clientCalled(let call) = $0.kind else { return false }
      return call.client == answer.client && call.request == answer.request
    }
  }

  /// Whether the step belongs to a campaign that the election timer began.
  package var followsTimeout: Bool { events[last].isCampaignStep && latestReceipt == nil }

  /// The server's own request to which the message at a place replies, if their lines have one `rpc` number.
  package func request(answeredAt place: Int) -> Message? {
    guard let reply = events[place].receivedMessage, let rpc = events[place].rpc else { return nil }
    return events[..<place].last { event in
      guard event.rpc == rpc, case .messageSent(let request) = event.kind else { return false }
      return request.destination == .known(reply.source) && request.body.replyType == reply.body.type
    }?.message
  }

  /// For the place of each reply that the server sent, that of its likeliest request.
  package var requestPlaces: [Int: Int] {
    var pending = PendingRequests<Int>()
    var places: [Int: Int] = [:]
    for (place, event) in events.enumerated() {
      switch event.kind {
      case .start: pending = PendingRequests()
      case .messageReceived(let request) where request.body.replyType != nil:
        pending.add(request, rpc: event.rpc, place)
      case .messageSent(let reply) where reply.body.isResponse:
        places[place] = pending.answer(with: reply, rpc: event.rpc)?.value
      default: break
      }
    }
    return places
  }

  private var last: Int { events.count - 1 }
  private var answeredRequest: Int? { requestPlaces[last] }

  /// The request that brought a snapshot whose installation the report cites.
  private var citedSnapshot: Int? {
    let installed = events.lastIndex { $0.kind.name == .snapshotInstalled && cited.contains($0.position) }
    return events[..<(installed ?? 0)].lastIndex { $0.receivedMessage?.body.type == .installSnapshotRequest }
  }

  /// The requests that the report cites since the server's last cited action; their effect may show only at the step.
  private var citedReceipts: [Int] {
    let earlier = (0..<last).filter { cited.contains(events[$0].position) }
    guard let action = earlier.last(where: { events[$0].receivedMessage == nil }) else { return [] }
    return earlier.filter { $0 > action && events[$0].receivedMessage?.body.isResponse == false }
  }

  /// Nil if the server has restarted or timed out since.
  private var latestReceipt: Int? {
    let showsEarlierState = events[last].receivedMessage != nil && events[last].observation.moment == .before
    let earlier = events.dropLast(showsEarlierState ? 1 : 0)
    guard
      let place = earlier.lastIndex(where: { $0.receivedMessage != nil || $0.isStart || $0.summarizes != nil }
      ),
      let type = events[place].message?.body.type
    else { return nil }
    let mayBeginCampaign = type == .timeoutNow || type == .preVoteResponse
    return mayBeginCampaign || !earlier[place...].contains(where: \.isCampaignStep) ? place : nil
  }
}

extension TraceEvent {
  package var receivedMessage: Message? {
    if case .messageReceived(let message) = kind { message } else { nil }
  }

  fileprivate var isCampaignStep: Bool {
    switch kind {
    case .campaignStarted, .roleChanged(.candidate): true
    case .messageSent(let message): message.body.type == .requestVoteRequest
    default: false
    }
  }
}
