import RaftTraceChecker
package import TraceFormat

/// The sentences about what a step does: in Raft's terms where it is understood, and otherwise as values.
extension BehaviorSentences {
  /// How much an effect says about the variables that are not understood.
  package enum Detail: Sendable {
    /// Only if Raft's terms say nothing but that a message arrived.
    case brief
    case values
    /// Nearly without a limit on the length.
    case whole
  }

  /// What the step into a state did, without a full stop: `n2 campaigns in term 2`.
  package func effect(of state: BehaviorState) -> String { parts(of: state).text }

  /// The effect with a full stop, unless it ends in a value, of which the stop would seem to be a part.
  package func sentence(of state: BehaviorState) -> String {
    let effect = parts(of: state)
    return effect.endsInValue ? effect.text : effect.text + "."
  }

  /// What one server does in the step into a state, in a few words; nil unless Raft's terms say that.
  package func caption(of state: BehaviorState, actor: ServerID) -> String? {
    guard !state.followsGap else { return nil }
    let before = predecessor(of: state)
    if before == nil, state.number <= 1 { return "The run begins" }
    guard state.differences.isEmpty || resemblesRaft && before?.servers.isEmpty != true else { return nil }
    return StepEffect(before: before, after: state, configurationEntries, sentences: sentences).caption(
      preferring: actor)
  }

  /// The differences of a step that say most about it, the most telling first.
  package func tellingDifferences(of state: BehaviorState) -> [StateDifference] {
    let telling = rates.telling(state.differences)
    let rare = telling.filter { !isRoutine($0) }
    return ranked(rare.isEmpty ? telling : rare)
  }

  /// Each difference as its path and its change: `commitPoint[n1].term` and `0 → 2`.
  package func changes(_ differences: [StateDifference], valueMaximum: Int) -> [(
    path: String, change: String
  )] {
    DifferenceWords(valueMaximum: valueMaximum, lengthMaximum: valueMaximum).rows(differences)
  }

  private func parts(of state: BehaviorState) -> (text: String, endsInValue: Bool) {
    let before = predecessor(of: state)
    if state.followsGap { return (effect(acrossGapTo: state, from: before), before != nil) }
    if before == nil, state.number <= 1 {
      let isOnlyState = behavior.states.count == 1
      guard detail == .whole || isOnlyState, !state.differences.isEmpty else {
        return ("The run begins", false)
      }
      return ("The run begins with \(words(for: state).text(state.differences))", true)
    }
    let effect = StepEffect(before: before, after: state, configurationEntries, sentences: sentences)
    // After a state that could not be read, the events only start the servers again.
    let isUnderstood = state.differences.isEmpty || resemblesRaft && before?.servers.isEmpty != true
    guard isUnderstood, let deeds = effect.text else {
      let text = values(state.differences, of: state)
      if !text.isEmpty { return (text, true) }
      let names = state.changedVariables.map { VisibleText.escaped($0) }
      return (names.isEmpty ? "Nothing changes" : "The step changes \(Numerals.list(names, "and"))", false)
    }
    if detail == .brief, !effect.onlyReceives { return (deeds, false) }
    let untold = state.differences.filter { effect.omits($0) && (detail == .whole || !isRoutine($0)) }
    let text = values(untold, of: state, isAside: !effect.onlyReceives)
    return text.isEmpty ? (deeds, false) : ("\(deeds); \(text)", true)
  }

  /// Whether a difference adds nothing to a step that is understood, as PlusCal's program counter or a clock does.
  private func isRoutine(_ difference: StateDifference) -> Bool {
    let isScalar = difference.kind == .value && difference.owner == nil
    return difference.variable == "pc"
      || behavior.states.count > 3 && rates[difference.variable] >= 0.8
        && (isScalar || rates.counters.contains(difference.variable))
  }

  private func effect(acrossGapTo state: BehaviorState, from before: BehaviorState?) -> String {
    guard let before else { return "The earlier states are left out" }
    let text = values(state.differences, of: state)
    return "Since state \(before.number), across the gap: \(text.isEmpty ? "nothing differs" : text)"
  }

  private func values(_ differences: [StateDifference], of state: BehaviorState, isAside: Bool = false)
    -> String
  {
    words(for: state, isAside: isAside).text(
      ranked(detail == .whole ? differences : rates.telling(differences)))
  }

  /// The differences, those of the variables that change least often first, and counters last.
  private func ranked(_ differences: [StateDifference]) -> [StateDifference] {
    func rank(_ difference: StateDifference) -> (Int, Double) {
      (
        rates.counters.contains(difference.variable) ? 2 : difference.part == nil ? 0 : 1,
        rates[difference.variable]
      )
    }
    return differences.sorted { rank($0) < rank($1) }
  }

  private func words(for state: BehaviorState, isAside: Bool = false) -> DifferenceWords {
    if detail == .whole { return DifferenceWords(valueMaximum: 400, lengthMaximum: 2000) }
    if state.number == finalState?.number { return DifferenceWords(valueMaximum: 100, lengthMaximum: 160) }
    return DifferenceWords(valueMaximum: isAside ? 44 : 80, lengthMaximum: isAside ? 70 : 110)
  }
}
