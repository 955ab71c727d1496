/// Applies each step to the state of its server.
extension Stepper {
  mutating func advance(by step: Step, passingTo consumer: inout some StepConsumer) {
    states.wrappedValue.select(step.slot)
    changes.prepare(&states.wrappedValue, for: step.line)
    let correction = consumer.judge(step, before: &states.wrappedValue)
    switch (step.kind, correction) {
    case (.reportedVote, nil): break
    case (.possibleRestart, _): follow(step.line.event.unseenStart, in: step, passingTo: &consumer)
    case (_, nil): follow(step.line.event, in: step, passingTo: &consumer)
    case (_, let kind?):
      follow(step.line.event.with(kind), in: step, passingTo: &consumer)
      guard let entries = step.line.event.entriesWithoutTerm(removedIn: kind) else { return }
      show(entries, in: step, to: &consumer)
    }
  }

  private mutating func follow(
    _ event: TraceEvent, in step: Step, passingTo consumer: inout some StepConsumer
  ) {
    if let vote = step.earlierVote { show(vote.event, in: step, to: &consumer) }
    if states.wrappedValue.isWhole, changes.showsEmptyLogs(before: event) {
      states.wrappedValue.log.beginEmpty()
    }
    states.wrappedValue.follow(event, dialect: step.line.dialect)
    withContext(of: event, in: step) { consumer.take(step, as: event, $0) }
  }

  private mutating func show(_ fact: TraceEvent, in step: Step, to consumer: inout some StepConsumer) {
    states.wrappedValue.rest()
    withContext(of: fact, in: step) { consumer.take(fact: fact, $0) }
  }

  @inline(__always)
  private mutating func withContext(of event: TraceEvent, in step: Step, _ body: (EventContext) -> Void) {
    let context = EventContext(
      slot: step.slot, state: states, dialect: step.line.dialect, group: Int(event.group.rawValue),
      symbols: symbols)
    changes.consider(event, context)
    body(context)
  }
}

extension TraceEvent {
  /// The entries that a correction has removed from a sent request; they were in the sender's log, whatever its term was.
  fileprivate func entriesWithoutTerm(removedIn corrected: EventKind) -> TraceEvent? {
    guard case .messageSent(var message) = kind, case .appendEntriesRequest(var request) = message.body,
      case .messageSent(let rest) = corrected, case .appendEntriesRequest(let kept) = rest.body,
      kept.entries.entries.count < request.entries.entries.count
    else { return nil }
    request.leaderCommit = .unknown
    message.term = .unknown
    message.body = .appendEntriesRequest(request)
    return TraceEvent(group: group, server: server, position: position, kind: .messageSent(message))
  }

  fileprivate func with(_ kind: EventKind) -> TraceEvent {
    var event = self
    event.kind = kind
    return event
  }
}
