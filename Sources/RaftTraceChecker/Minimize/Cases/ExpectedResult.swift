package import RaftModel

/// What correct Raft does on the "Given" and "When" of a failing case, where it differs from the wrong step.
package struct ExpectedResult {
  /// The effects of the wrong step that no outcome of one order of the inputs has.
  package struct Difference {
    package let effects: [ActualEffect]
    package let outcomes: [HandlerOutcome]

    /// A value that is the same in all outcomes, and so does not depend on what "Given" leaves open.
    package func common<Value: Equatable>(_ value: (HandlerOutcome) -> Value?) -> Value? {
      let first = outcomes.first.flatMap(value)
      return outcomes.allSatisfy { value($0) == first } ? first : nil
    }

    /// Whether more votes or acknowledgements would allow the effect.
    package func lacksQuorum(for effect: ActualEffect) -> Bool {
      outcomes.allSatisfy { outcome in
        let state = outcome.after
        switch effect {
        case .role(.leader): return state.role == .candidate
        case .commits(let entry): return state.role == .leader && !Self.isOld(entry, in: state)
        default: return false
        }
      }
    }

    /// Whether a leader may not commit the entry by counting its copies (§5.4.2).
    package static func isOld(_ entry: LogEntry, in state: HandlerOutcome.State) -> Bool {
      (entry.term.value ?? state.entryTerms[entry.index]).map { $0 < state.term } ?? false
    }
  }

  package let inputs: [CaseInput]
  /// One for each order in which a correct server may handle the inputs; a test must accept any of them.
  package let differences: [Difference]
  private let run: CaseRun

  /// The results for those alternatives of "When" on which a correct server does not do what the actual one did.
  static func ofAlternatives(in setting: CaseSetting, against actual: ActualEffects) -> [ExpectedResult] {
    setting.alternatives.compactMap { ExpectedResult(setting.given, $0, actual) }
  }

  private init?(_ given: GivenState, _ inputs: [CaseInput], _ actual: ActualEffects) {
    var effects = actual.effects(of: inputs)
    var orders = [inputs]
    if let place = inputs.lastIndex(where: \.isInterruption), place > 0 {
      // A correct server finishes one handler before it begins the other, in either order.
      orders.append(inputs)
      orders[1].swapAt(place - 1, place)
      effects += inputs[place].messages.compactMap(actual.effect(ofInterruption:))
    }
    guard let run = CaseRun(given, inputs, effects) else { return nil }
    let found = orders.compactMap { order in
      Self.difference(effects, run.outcomes(of: order) { Raft(options: $0) }, actual)
    }
    guard found.count == orders.count else { return nil }
    self.inputs = inputs
    self.run = run
    differences = found
  }

  /// Whether more votes or acknowledgements would make the step right.
  package var dependsOnTally: Bool {
    differences.contains { difference in difference.effects.contains(where: difference.lacksQuorum(for:)) }
  }

  /// The outcomes of the same case under other rules, such as a mutant's.
  package func outcomes(under rules: (ModelOptions) -> any RaftRules) -> [HandlerOutcome] {
    run.outcomes(of: inputs, under: rules)
  }

  private static func difference(
    _ effects: [ActualEffect], _ outcomes: [HandlerOutcome], _ actual: ActualEffects
  )
    -> Difference?
  {
    let absent = effects.filter { effect in
      let open = outcomes.filter(effect.isAhead(in:))
      return !open.isEmpty && !open.contains(where: effect.occurs(in:))
    }
    guard let first = absent.first else { return nil }
    // If no input explains the server's term, "When" lacks some of what has reached the server.
    let explainsTerm = outcomes.contains { $0.after.term >= actual.term ?? .zero }
    guard explainsTerm || first.isAboutCampaign else { return nil }
    return Difference(effects: actual.isRestart ? absent : [first], outcomes: outcomes)
  }
}

extension CaseInput {
  fileprivate var isInterruption: Bool { if case .interruption = self { true } else { false } }
}

extension ActualEffect {
  /// Whether the effect includes the rise of the term.
  fileprivate var isAboutCampaign: Bool {
    if case .termAtLeast = self { true } else { self == .role(.candidate) }
  }
}
