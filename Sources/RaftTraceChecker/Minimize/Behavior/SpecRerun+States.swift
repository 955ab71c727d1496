import TraceFormat

extension SpecRerun.Run {
  /// The states of the run, which begins in the printed initial state; a state's line is its number.
  func states(from initial: BehaviorState, in group: GroupID, _ symbols: TraceSymbols) -> [BehaviorState] {
    let file = symbols.file("rerun")
    var state = initial
    state.number = 1
    state.position = SourcePosition(file: file, line: 1)
    for k in state.events.indices { state.events[k].position = state.position }
    // The new run computes only Raft's variables, which `servers` holds.
    state.differences = []
    var states = [state]
    var begun: [ServerID: Message] = [:]
    for (move, step) in zip(moves, steps) {
      state.number += 1
      state.position.line += 1
      state.action = step.action(like: move.precedent.printed, symbols)
      state.changedVariables = move.precedent.state.changedVariables
      state.servers = state.servers.map { $0.id == move.server ? step.after.server : $0 }
      let arrives = !step.onlyAdoptsTerm && begun[move.server] != step.message
      begun[move.server] = step.kind == .read && !step.onlyAdoptsTerm ? step.message : nil
      state.events = step.events(messageArrives: arrives, group, state.position)
      if step.after.leads, !state.events.isEmpty, let shown = move.precedent.state.events.last?.volatileState
      {
        state.events[state.events.count - 1].volatileState = step.after.server.volatile?.progress(like: shown)
      }
      states.append(state)
    }
    return states
  }
}

extension VolatileState {
  /// The leader's indices, without a `nextIndex` that has fallen back unless the reader reported such a one too.
  fileprivate func progress(like printed: VolatileState) -> VolatileState {
    func hasFallen(_ one: FollowerProgress) -> Bool {
      one.nextIndex.number ?? .max <= one.matchIndex.number ?? 0
    }
    var shown = progress
    for k in shown.indices where hasFallen(shown[k]) && !printed.progress.contains(where: hasFallen) {
      shown[k].nextIndex = .unknown
    }
    return VolatileState(progress: shown)
  }
}

extension SpecStep {
  /// The printed action with this step's servers, or without arguments if the value of one is not known.
  fileprivate func action(like printed: SpecStep, _ symbols: TraceSymbols) -> BehaviorState.Action? {
    guard var action else { return nil }
    let arguments = action.arguments.compactMap { argument -> String? in
      let name = argument.filter { $0 != "\"" }
      if name == symbols[printed.before.id] { return symbols[before.id] }
      if name == printed.peer.map({ symbols[$0] }) { return peer.map { symbols[$0] } }
      return kind == .local && !isElection && after.log != before.log ? argument : nil
    }
    action.arguments = arguments.count == action.arguments.count ? arguments : []
    return action
  }

  fileprivate func events(messageArrives: Bool, _ group: GroupID, _ position: SourcePosition) -> [TraceEvent]
  {
    let old = before.server
    let new = after.server
    func event(_ kind: EventKind, _ moment: Observation.Moment) -> TraceEvent {
      var observation = (moment == .before ? old : new).observation
      observation.moment = moment
      return TraceEvent(
        group: group, server: old.id, position: position, kind: kind, observation: observation)
    }
    var events: [TraceEvent] = []
    if let message {
      if kind == .duplicate { return [event(.messageDuplicated(message), .before)] }
      if kind == .drop { return [event(.messageDropped(message), .before)] }
      if messageArrives { events.append(event(.messageReceived(message), .before)) }
    }
    events += old.events(
      to: new, restarts: kind == .restart, handling: onlyAdoptsTerm ? nil : message, group, position)
    return events + sent.map { event(.messageSent($0), .after) }
  }
}
