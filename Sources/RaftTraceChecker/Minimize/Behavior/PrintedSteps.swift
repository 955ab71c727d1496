import TraceFormat

/// The steps of a behavior that one server takes, each with the message that it handles.
struct PrintedSteps {
  struct Step {
    var step: SpecStep
    var state: BehaviorState
    /// The number of the state in which the handled message was sent.
    var origin: Int?
    var overtakes: Bool
  }

  private(set) var steps: [Step] = []
  private var network = SpecFlights()
  private let handlesInSteps: Bool

  init(_ states: [BehaviorState], dialect: SourceDialect) {
    handlesInSteps = dialect.divergences.contains(.handlesInSteps)
    for (before, state) in zip(states, states.dropFirst()) {
      guard let step = step(from: before, to: state) else { continue }
      let origin = network.all.first { $0.message == step.message }?.origin
      steps.append(Step(step: step, state: state, origin: origin, overtakes: network.isOvertaken(by: step)))
      network.apply(step, as: state.number)
    }
  }

  private func step(from earlier: BehaviorState, to state: BehaviorState) -> SpecStep? {
    var kind = SpecStep.Outline.Kind.local
    var handled = [Message]()
    var sent = [Message]()
    for event in state.events {
      switch event.kind {
      case .messageSent(let message): sent.append(message)
      case .messageReceived(let message):
        kind = .receive
        handled = handled + [message]
      case .messageDropped(let message):
        kind = .drop
        handled = handled + [message]
      case .messageDuplicated(let message):
        kind = .duplicate
        handled = handled + [message]
      case .crash: kind = .restart
      default: break
      }
    }
    let changed = state.servers.filter { earlier[$0.id] != $0 }.map(\.id)
    let actors = Set(changed + sent.map(\.source) + handled.compactMap(\.destination.value))
    guard actors.count == 1, handled.count <= 1, let id = actors.first,
      let before = earlier[id].flatMap(SpecNode.init), let after = state[id].flatMap(SpecNode.init)
    else { return nil }
    var step = SpecStep(
      kind: kind, action: state.action, before: before, after: after,
      others: state.servers.map(\.id).filter { $0 != id }.sorted(), message: handled.first)
    step.sent = sent.sorted { $0.destination.value ?? id < $1.destination.value ?? id }
    if after.leads, after.log != before.log { step.payload = after.log.last?.payload ?? .unknown }
    if kind == .local, sent.first?.body.isResponse == true,
      let begun = steps.last(where: { $0.step.before.id == id })?.step, begun.kind == .read,
      !begun.onlyAdoptsTerm
    {
      step.kind = .receive
      step.message = begun.message
    }
    if step.kind == .local, let message = onlyCause(of: step) {
      step.kind = .receive
      step.message = message
    }
    findMessageLeftInFlight(&step)
    step.peer = step.message?.source ?? (sent.count == 1 ? sent[0].destination.value : nil)
    return step
  }

  /// The one message that a step can have answered or counted, in a network that never removes any.
  private func onlyCause(of step: SpecStep) -> Message? {
    let before = step.before
    let after = step.after
    let causes = network.all.map(\.message).filter { message in
      let peer = message.source
      guard message.destination == .known(before.id) else { return false }
      let answer = step.sent.first { $0.destination == .known(peer) }?.body.type
      return switch message.body.type {
      case .requestVoteRequest: answer == .requestVoteResponse
      case .appendEntriesRequest: answer == .appendEntriesResponse
      case .requestVoteResponse: before.votes?.contains(peer) == false && after.votes?.contains(peer) == true
      case .appendEntriesResponse:
        before.leads && (before.match[peer] != after.match[peer] || before.next[peer] != after.next[peer])
      default: false
      }
    }
    return Set(causes).count == 1 ? causes.first : nil
  }

  /// raft.tla adopts a term, steps down and changes a log in steps that do not yet consume their message.
  private func findMessageLeftInFlight(_ step: inout SpecStep) {
    let before = step.before
    let after = step.after
    guard step.kind == .local || step.kind == .receive && handlesInSteps && step.request != nil,
      step.sent.isEmpty,
      after.shown.role == .known(.follower),
      before.term != after.term || before.log != after.log || before.shown.role != after.shown.role
    else { return }
    step.message =
      step.message
      ?? network.all.map(\.message).first { message in
        guard message.destination == .known(before.id), message.term.number == after.term else {
          return false
        }
        if before.term != after.term { return true }
        guard case .appendEntriesRequest(let request) = message.body else { return false }
        if after.log.count > before.log.count { return request.entries.entries.last == after.log.last }
        return after.log == before.log || !request.entries.entries.allSatisfy(before.log.contains)
      }
    if step.message != nil { step.kind = .read }
  }
}

/// The messages in flight, the oldest first, each with the step that sent it.
struct SpecFlights {
  private(set) var all: [(message: Message, origin: Int)] = []

  mutating func apply(_ step: SpecStep, as origin: Int) {
    if let place = all.firstIndex(where: { $0.message == step.message }) {
      if step.kind == .duplicate {
        all.append(all[place])
      } else if step.kind != .read {
        all.remove(at: place)
      }
    }
    all += step.sent.map { ($0, origin) }
  }

  /// Whether a step sends a request while an exchange of its term with that peer is open, which some specifications forbid.
  func isOvertaken(by step: SpecStep) -> Bool {
    guard step.kind == .local, step.sent.count == 1, let request = step.sent.first else { return false }
    return all.contains { other, _ in
      other.term == request.term
        && (other.source == request.source && other.destination == request.destination
          || other.source == step.peer && other.destination.value == request.source)
        && (other.body.isReplication || other.body.type == .appendEntriesResponse)
          == request.body.isReplication
    }
  }
}
