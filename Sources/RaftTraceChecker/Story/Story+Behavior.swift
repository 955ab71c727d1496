/// Chooses the steps that tell a model checker's behavior.
///
/// The steps stay in the order of their states. Each has a rank, and an output that lacks room keeps the lowest ranks, so the wrong step
/// must come first. `BehaviorStoryTests` and `BehaviorReportTests` test it.
extension Story {
  /// The most steps that are chosen by their values.
  private static let relatedMaximum = 14

  /// The story of a model checker's behavior.
  package init(of behavior: CheckedBehavior, _ found: BehaviorStory, _ report: CheckReport) {
    let wrong = report.verdict == .violates ? found.wrongStep : nil
    let isCorrect = report.verdict == .conforms && behavior.failure == nil && behavior.ending == .finite
    let lines = isCorrect ? report.chapters[found.group]?.lines ?? [] : []
    let numbers = Dictionary(behavior.states.map { ($0.position, $0.number) }) { first, _ in first }
    let told = lines.compactMap { numbers[$0] }.uniqued
    // A correct run is told by its chapters, if they have enough states.
    let ranked = told.count > 2 ? told : Self.rankedStates(of: behavior, found, wrong, report)
    let ranks = Dictionary(zip(ranked, 0...)) { first, _ in first }
    let steps = behavior.states.compactMap { state -> Step? in
      guard let rank = ranks[state.number] else { return nil }
      var step = Step(position: state.position, state: state.number, rank: rank)
      if state.number == wrong?.state {
        step.part = .wrongStep
      } else if let wrong, state.number > wrong.state, state.number == found.outcome?.state {
        step.part = .damage
        step.harm = found.outcome?.violation.clash
      }
      return step
    }
    self.init(group: found.group, steps: steps, blame: wrong.map(Self.blame) ?? .nobody)
  }

  private static func blame(for step: BehaviorStory.WrongStep) -> Blame {
    if step.onlyShowsFault { return .nobody }
    guard let violation = step.ground.violation else {
      return step.isCertain ? .wrong : .probablyWrong
    }
    return Damage(violation.property) == nil ? .wrong : .nobody
  }

  /// The wrong step, the last, the violation, the evidence, and then the steps that wrote related values.
  ///
  /// Without a wrong step they include those of a loop, and the last restarts.
  private static func rankedStates(
    of behavior: CheckedBehavior, _ found: BehaviorStory, _ wrong: BehaviorStory.WrongStep?,
    _ report: CheckReport
  ) -> [Int] {
    let isExplained = wrong != nil && found.namesCause
    let related = isExplained ? [] : ValueSlice(behavior, count: relatedMaximum).ranked
    let numbers = behavior.states.dropFirst().map(\.number)
    var told = Set(found.steps)
    if wrong == nil {
      if case .loop(let first, _) = behavior.ending { told.formUnion(numbers.filter { $0 >= first }) }
      let isScant = told.count < 2 && related.count < 2
      if isScant || behavior.ending == .stuttering { told.formUnion(numbers.suffix(4)) }
      let restarts = behavior.states.dropFirst().filter { $0.events.contains { $0.kind == .crash } }
      told.formUnion(restarts.suffix(2).map(\.number))
    }
    if let crash = lateCrash(in: behavior, found), crash != wrong?.state { told.remove(crash) }

    let first = [wrong?.state, told.max(), found.outcome?.state].compactMap(\.self)
    let evidence = wrong?.evidence ?? []
    let proof = (first + evidence.reversed()).filter(told.contains)
    let isFinite = behavior.ending == .finite
    var tiers = [proof]
    if wrong != nil {
      let decisions = behavior.states.reversed().filter { told.contains($0.number) && $0.hasDecision }
      tiers.append(decisions.map(\.number))
    } else if isFinite {
      tiers.append(Array(related.prefix(3)))
    }
    tiers.append(told.sorted(by: >))
    if isFinite {
      let hasOnlyValues = behavior.hasNoServers || report.verdict == .inconclusive
      tiers.append(Array(related.prefix(hasOnlyValues ? .max : 8)))
    }
    // TLC needs every step of a run that it has shortened.
    if behavior.origin == .shortened { tiers.append(numbers.reversed()) }
    return Array(tiers.joined()).uniqued
  }

  /// The last state, if it is a crash that FizzBee prints after the state that fails.
  private static func lateCrash(in behavior: CheckedBehavior, _ found: BehaviorStory) -> Int? {
    guard behavior.checker == "FizzBee", let last = behavior.states.last else { return nil }
    guard last.action?.name.hasPrefix("crash") == true, let outcome = found.outcome else { return nil }
    return outcome.state < last.number ? last.number : nil
  }
}

extension BehaviorState {
  fileprivate var hasDecision: Bool { events.contains { $0.isElection || $0.kind.name == .committed } }
}
