/// A statement of a tutorial specification, as the tutorial prints it.
package struct TutorialSourceLine: Equatable, Sendable {
  /// The server that runs the statement.
  package let server: Int
  package let text: String
}

/// The steps of the tutorial in the terms of its source, for a person who takes them by hand.
extension TutorialModel {
  /// The assignments, calls and returns that an enabled step runs, in order.
  package func sourceLines(of step: TutorialStep, in state: TutorialState) -> [TutorialSourceLine] {
    switch step {
    case .begin(let action, let server):
      guard let begun = beginning(action, at: server, in: state) else { return [] }
      return sourceLines(slot: Int(begun.current), in: begun, iterations: [])
    case .resume(let thread, let iterations):
      return sourceLines(slot: thread.slot, in: state, iterations: iterations.servers)
    case .end, .crash: return []
    }
  }

  /// The precondition that keeps a server from beginning an action; nil if it can begin.
  package func obstacle(to action: TutorialAction, at server: Int, in state: TutorialState) -> String? {
    guard perform(.begin(action, server: server), in: state) == nil else { return nil }
    guard let first = program.actions.first(where: { $0.action == action })?.first else {
      return "the specification has no action \(action.name)"
    }
    let mode = state.servers[server].mode
    switch program.places[Int(first)] {
    case .require(.isLeader, _) where mode != .leader:
      return "requires self.mode == Mode.Leader; it is \(mode)"
    case .require(.isNotLeader, _) where mode == .leader:
      return "requires self.mode != Mode.Leader; it is \(mode)"
    default: break
    }
    if state.runningCount >= bounds.concurrentMaximum {
      return "max_concurrent_actions is \(bounds.concurrentMaximum), and that many actions are running"
    }
    if let maximum = bounds.maximum(of: action), Int(state.begun[Int(action.rawValue)]) >= maximum {
      return "max_actions of \(action.name) is \(maximum), and that many have begun"
    }
    // The only remaining limit is `heartbeatsAtOnce`.
    return "the server is already running \(action.name)"
  }

  private func beginning(_ action: TutorialAction, at server: Int, in state: TutorialState) -> TutorialState?
  {
    guard state.runningCount < bounds.concurrentMaximum, mayBegin(action, at: server, in: state),
      let first = program.actions.first(where: { $0.action == action })?.first
    else { return nil }
    return begin(action, first, at: server, in: state)
  }

  private func sourceLines(slot: Int, in state: TutorialState, iterations: [Int]) -> [TutorialSourceLine] {
    guard state.threads[slot].isRunning else { return [] }
    let action = state.threads[slot].action
    var machine = TutorialMachine(program: program, state: state, slot: slot, keepsHistory: keepsHistory)
    var lines: [TutorialSourceLine] = []
    var iterations = iterations[...]
    while true {
      let outcome = machine.run { frame in
        guard let text = program.places[Int(frame.place)].source(in: action) else { return }
        lines.append(TutorialSourceLine(server: Int(frame.server), text: text))
      }
      guard outcome == .choosesIteration, let item = iterations.popFirst() else { return lines }
      machine.choose(item)
    }
  }
}

extension TutorialProgram.Place {
  /// The statement's text; nil for a place that only directs the flow of control.
  fileprivate func source(in action: TutorialAction) -> String? {
    switch self {
    case .run(.countAnswer, _) where action != .electionTimeout: "success_count += 1"
    case .run(let operation, _): operation.rawValue
    case .call(let function, _, _): function == .requestVote ? "node.RequestVote(…)" : "node.AppendEntries(…)"
    case .answer(let value): value ? "return True" : "return False"
    case .leaveLoop: "break"
    case .continueLoop: "continue"
    case .none, .require, .when, .atomic, .loop, .loopHeader, .loopEntry, .endOfBlock, .endOfAction: nil
    }
  }
}
