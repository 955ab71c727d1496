import TraceEvents

/// Emits the messages of calls between servers, and the servers' changes that lie between those messages.
///
/// Raft's handlers are atomic, but a called function may be interrupted after any statement. Therefore:
///
/// - A request of a later term is received when the function adopts that term or returns, and never if its thread dies first.
/// - A response shows no state if another step has changed the sender's term since the function last acted.
struct CallInterpreter {
  /// Whether the messages would mislead a check that expects to see every step.
  var hidesSteps: Bool { hidesLeadership || hasAppendRequest && hasOtherReplication }

  /// A call that has not returned.
  private struct Request {
    let message: Message
    var isReceived = false
    /// The callee's term when the function last acted.
    var handlingTerm: Observed<Term> = .unknown
  }

  private var translator = CallTranslator()
  private var requests: [UInt64: Request] = [:]
  private var hasAppendRequest = false
  /// Whether a call changed a log or a commit index without a request of the callee's term.
  private var hasOtherReplication = false
  /// Whether a server may have taken office and lost it within one step.
  private var hidesLeadership = false

  /// Emits a step's calls, and advances `step.before` past the changes that it has emitted.
  mutating func emit(_ step: inout StepInterpreter, _ reading: SpecReading, to events: inout [TraceEvent]) {
    let calls = step.state.calls.filter(step.isBetweenServers)
    let running = step.state.runningCall.flatMap { step.isBetweenServers($0) ? $0 : nil }
    guard !calls.isEmpty || running != nil else { return }
    translator.noteLogs(of: step.before + step.after)
    for call in calls { noteReplication(by: call, step) }
    if let running { noteReplication(by: running, step) }
    for (offset, call) in calls.enumerated() {
      guard let sender = step.after[call.sender] else { continue }
      let message = translator.message(of: call, from: sender, reading)
      let isCalledAgain = calls[(offset + 1)...].contains { $0.callee == call.sender && !$0.isReturn }
      if call.isReturn {
        handle(call, isCalledAgain: isCalledAgain, &step, &events)
        if let message { respond(message, call, step, &events) }
        requests[call.number] = nil
      } else if let message {
        send(message, call, &step, &events)
      }
    }
    if let running, !awaitsTerm(running, step) { handle(running, isCalledAgain: false, &step, &events) }
  }

  private mutating func noteReplication(by call: SpecCall, _ step: StepInterpreter) {
    guard let old = step.before[call.callee], let new = step.after[call.callee] else { return }
    let type = step.vocabulary.messageType(ofFunction: call.function)
    let commits = old.commitIndex != new.commitIndex
    if type == .appendEntriesRequest { hasAppendRequest = true }
    if type == nil, commits || old.log != new.log { hasOtherReplication = true }
    if commits, isOvertaken(call, step) { hasOtherReplication = true }
  }

  private mutating func send(
    _ message: Message, _ call: SpecCall, _ step: inout StepInterpreter, _ events: inout [TraceEvent]
  ) {
    guard let old = step.before[call.caller], let new = step.after[call.caller] else { return }
    let sender = old.sending(message, before: new)
    let isDeposedCandidate = sender.role == .known(.candidate) && sender.role != new.role
    if message.body.type == .appendEntriesRequest, isDeposedCandidate { hidesLeadership = true }
    step.advance(call.caller, to: sender, received: [], &events)
    let isLateResponse = message.body.isResponse && message.term != sender.currentTerm
    step.emit(.messageSent(message), of: call, at: call.caller, isLateResponse ? nil : .after, &events)
    requests[call.number] = Request(message: message)
    if !awaitsTerm(call, step) { receive(call, step, &events) }
  }

  private mutating func receive(_ call: SpecCall, _ step: StepInterpreter, _ events: inout [TraceEvent]) {
    guard let request = requests[call.number], !request.isReceived else { return }
    step.emit(.messageReceived(request.message), of: call, at: call.callee, .before, &events)
    requests[call.number]?.isReceived = true
    requests[call.number]?.handlingTerm = step.before[call.callee]?.currentTerm ?? .unknown
  }

  /// Emits the callee's changes; those of its log belong to the last of several calls in one step.
  private mutating func handle(
    _ call: SpecCall, isCalledAgain: Bool, _ step: inout StepInterpreter, _ events: inout [TraceEvent]
  ) {
    receive(call, step, &events)
    guard let old = step.before[call.callee], let new = step.after[call.callee], old != new,
      let request = requests[call.number]
    else { return }
    let callee = isCalledAgain ? old.withElectionState(of: new) : new
    step.advance(call.callee, to: callee, received: [request.message], &events)
    if old.withElectionState(of: new) != old { requests[call.number]?.handlingTerm = new.currentTerm }
  }

  private func respond(
    _ message: Message, _ call: SpecCall, _ step: StepInterpreter, _ events: inout [TraceEvent]
  ) {
    step.emit(
      .messageSent(message), of: call, at: call.callee, isOvertaken(call, step) ? nil : .after, &events)
    step.emit(.messageReceived(message), of: call, at: call.caller, .before, &events)
  }

  /// Whether the callee is still in an earlier term than the request after the step.
  private func awaitsTerm(_ call: SpecCall, _ step: StepInterpreter) -> Bool {
    guard let term = requests[call.number]?.message.term.value,
      let own = step.after[call.callee]?.currentTerm.value
    else { return false }
    return own < term
  }

  /// Whether another step has changed the callee's term since the function last acted.
  private func isOvertaken(_ call: SpecCall, _ step: StepInterpreter) -> Bool {
    guard let request = requests[call.number], request.isReceived else { return false }
    return request.handlingTerm != step.before[call.callee]?.currentTerm
  }
}

extension StepInterpreter {
  fileprivate func isBetweenServers(_ call: SpecCall) -> Bool {
    call.caller != call.callee && before[call.caller] != nil && before[call.callee] != nil
  }

  fileprivate mutating func advance(
    _ name: String, to server: SpecServer, received: [Message], _ events: inout [TraceEvent]
  ) {
    guard let index = before.firstIndex(where: { $0.name == name }) else { return }
    var story = StateStory(of: symbols.server(name), as: before[index].server, group, state.position)
    story.emitChanges(to: server, received: received, &events)
    before[index].server = server
  }

  /// - Parameter moment: nil for an event that shows no state.
  fileprivate func emit(
    _ kind: EventKind, of call: SpecCall, at name: String, _ moment: Observation.Moment?,
    _ events: inout [TraceEvent]
  ) {
    let shown = moment == nil ? nil : before[name]
    StateStory(of: symbols.server(name), as: shown ?? SpecServer(), group, state.position)
      .emit(kind, &events, moment ?? .after)
    events[events.count - 1].rpc = call.number
  }
}
