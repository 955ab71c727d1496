import TraceFormat

/// The sentences about how a behavior ends.
extension BehaviorSentences {
  /// The model checker's own verdict; nil if the input has none.
  package var statedFailure: String? {
    guard let failure = behavior.failure, behavior.origin != .rerun else { return nil }
    let checker = VisibleText.escaped(behavior.checker ?? "The model checker")
    let name = failure.name.map { VisibleText.escaped($0) }
    if behavior.isCutOff, let failureClause { return "\(checker) reports that \(failureClause)." }
    let place = finalState.map { "in state \($0.number)" } ?? "in a state"
    return switch failure.kind {
    case .invariant: "\(checker) stopped \(place), where \(name ?? "an invariant") fails."
    case .actionProperty:
      "\(checker) stopped \(place), after a step that violates \(name ?? "an action property")."
    case .temporalProperty: "\(checker) found that this behavior violates \(name ?? "a temporal property")."
    case .deadlock: "\(checker) found a deadlock \(place): no action is enabled."
    case .assertion: "\(checker) stopped \(place), because \(name ?? "an assertion") fails."
    case .error:
      "\(checker) stopped \(place)\(name.map { ", where it cannot evaluate \($0)" } ?? " with an error")."
    }
  }

  /// The model checker's verdict as a clause for the first line: `MatchGrows fails in state 55`.
  package var failureClause: String? {
    guard let failure = behavior.failure, behavior.origin != .rerun, let last = finalState?.number else {
      return nil
    }
    let name = failure.name.map { VisibleText.escaped($0) }
    let state = "state \(last)" + (behavior.isCutOff ? " or later" : "")
    return switch failure.kind {
    case .invariant: "\(name ?? "an invariant") fails in \(state)"
    case .actionProperty: "the step to \(state) violates \(name ?? "an action property")"
    case .temporalProperty: "the behavior violates \(name ?? "a temporal property")"
    case .deadlock: "\(state) is a deadlock"
    case .assertion: "\(name ?? "an assertion") fails after \(state)"
    case .error: "\(name ?? "an expression") cannot be evaluated in \(state)"
    }
  }

  var cut: String? { behavior.isCutOff && behavior.failure != nil ? "The output looks cut off." : nil }

  var uncheckedQuorums: String? {
    guard let unread = behavior.unreadMembership, resemblesRaft else { return nil }
    let period = unread.state > 1 ? " from state \(unread.state) on" : ""
    return
      "Quorums were not checked\(period): a value in \(VisibleText.escaped(unread.variable)) could be a configuration, and was not understood."
  }

  /// The states that the input omits.
  var gaps: String? {
    guard behavior.origin != .excerpt else { return nil }
    let spans = behavior.states.filter(\.followsGap).map { state in
      guard let first = predecessor(of: state).map({ $0.number + 1 }) else {
        return "those before \(state.number)"
      }
      return first == state.number - 1 ? "\(first)" : "\(first)–\(state.number - 1)"
    }
    guard !spans.isEmpty else { return nil }
    let listed = spans.prefix(3).joined(separator: ", ") + (spans.count > 3 ? " and more" : "")
    return
      "The behavior has \(spans.count == 1 ? "a gap" : "gaps"), where steps are not checked. States left out: \(listed)."
  }

  /// How the states relate to those that the model checker printed; nil if they are the same.
  package var origin: String? {
    switch behavior.origin {
    case .printed, .shortened: nil
    case .rerun:
      "minimize built this run from the steps of a counterexample. No model checker has checked it."
    case .excerpt: "This is an excerpt, which omits some states of the behavior."
    }
  }

  /// The state in which the behavior ends, if it was kept.
  var finalState: BehaviorState? { behavior.states.last }

  /// The loop or the stuttering that follows the last state.
  package var continuation: String? {
    guard let last = finalState?.number else { return nil }
    switch behavior.ending {
    case .finite: return nil
    case .stuttering: return "After state \(last), the behavior stutters: nothing happens any more."
    case .loop(let first, let action):
      let step = action.flatMap { Self.isSpecific($0) ? Self.label($0) : nil } ?? "the next step"
      return "After state \(last), \(step) leads back to state \(first), and this loop repeats forever."
    }
  }

  /// Where the last step is defined, and which variables it changes.
  var lastStep: String? {
    guard let last = finalState, behavior.failure?.action == nil, behavior.states.count > 1,
      !last.changedVariables.isEmpty, !last.followsGap,
      last.differences.isEmpty || definedAction(of: last.number) != nil
    else { return nil }
    let changed = last.changedVariables.map { VisibleText.escaped($0) }
    let names = changed.count > 4 ? "\(changed.count) variables" : Numerals.list(changed, "and")
    return "The last step\(definedAction(of: last.number).map { ", \($0)," } ?? "") changes \(names)."
  }

  /// Who leads in the last state, or else who campaigns; nil if a role is unknown.
  var finalRoles: String? {
    guard let last = finalState, !last.servers.isEmpty, last.servers.allSatisfy(\.observation.role.isKnown)
    else { return nil }
    let leaders = last.servers.filter { $0.observation.role == .known(.leader) }.map {
      "\(sentences.name($0.id)) leads" + ($0.observation.currentTerm.value.map { " term \($0)" } ?? "")
    }
    guard leaders.isEmpty else { return "In state \(last.number), \(Numerals.list(leaders, "and"))." }
    let neverLeads =
      behavior.origin != .excerpt && behavior.droppedStates == 0 && gaps == nil
      && behavior.states.allSatisfy {
        $0.servers.allSatisfy { $0.observation.role.value.isKnownToDiffer(from: .leader) }
      }
    let absence = neverLeads ? "No server ever leads." : "No server leads in state \(last.number)."
    let candidates = last.servers.filter { $0.observation.role == .known(.candidate) }.map { server in
      let votes = server.volatile?.votesGranted.value.map { " with \(Numerals.count($0.count, "vote"))" }
      return sentences.name(server.id) + sentences.phrase(server.observation.currentTerm, after: "in")
        + (votes ?? "")
    }
    return candidates.isEmpty
      ? absence : "\(absence) Still campaigning: \(candidates.joined(separator: ", "))."
  }
}
