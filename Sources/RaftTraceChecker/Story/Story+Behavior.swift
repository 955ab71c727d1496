/// Chooses the steps that tell a model checker's behavior.
///
/// The steps stay in the order of their states. Each has a rank, and an output that lacks room keeps the lowest ranks, so the wrong step
/// must come first. `BehaviorFaultTests` and `BehaviorReportTests` test it.
extension Story {
  /// The most steps that are chosen by their values.
  private static let relatedMaximum = 14
  /// The most steps that prove a story.
  private static let keyMaximum = 8

  /// The story of a model checker's behavior.
  package init(of behavior: CheckedBehavior, in group: GroupID, _ report: CheckReport) {
    let fault = report.fault(ofBehavior: group)
    self.init(group: group, steps: [], blame: fault.map(Self.blame) ?? .nobody)
    guard !behavior.states.isEmpty else { return }
    findDependencies(in: behavior, fault, report)
    let isCorrect = report.verdict == .conforms && behavior.failure == nil && behavior.ending == .finite
    let lines = isCorrect ? report.chapters[group]?.lines ?? [] : []
    let numbers = Dictionary(behavior.states.map { ($0.position, $0.number) }) { first, _ in first }
    let told = lines.compactMap { numbers[$0] }.uniqued
    // A correct run is told by its chapters, if they have enough states.
    let ranked = told.count > 2 ? told : rankedStates(of: behavior, fault, report)
    let ranks = Dictionary(zip(ranked, 0...)) { first, _ in first }
    let wrong = fault.map { behavior.state(of: $0.finding) }
    let damage = fault?.damage.map(behavior.state(of:))
    steps = behavior.states.compactMap { state -> Step? in
      guard let rank = ranks[state.number] else { return nil }
      var step = Step(position: state.position, state: state.number, rank: rank)
      if state.number == wrong {
        step.part = .wrongStep
      } else if state.number == damage, wrong.isKnownBelow(state.number) {
        step.part = .damage
        step.harm = fault?.damage
      }
      return step
    }
  }

  private static func blame(for fault: Fault) -> Blame {
    if fault.finding.onlyShowsFault { return .nobody }
    return fault.finding.isInferred ? .probablyWrong : .wrong
  }

  private mutating func findDependencies(in behavior: CheckedBehavior, _ fault: Fault?, _ report: CheckReport)
  {
    let index = BehaviorIndex(behavior, configurations: report.configurations)
    let last = behavior.states.count - 1
    let chain = (fault?.chain ?? []).compactMap { index.step(at: $0.position) }
    var told = [last]
    if let fault {
      told += ([fault.finding] + fault.damage.asList).map(index.step(of:))
      told += fault.finding.witnesses.compactMap { index.step(at: $0.position) }
      if fault.damage != nil || index.step(of: fault.finding) != last { told += chain }
    } else {
      told += index.stepsThatSetLastState(behavior.ending)
    }
    // The first state is no step, unless it is wrong or the only one.
    let required = told.prefix(fault == nil ? 1 : 2)
    told = Array((required + told.filter { $0 > 0 }).uniqued.prefix(Self.keyMaximum))
    var past = index.causalPast(of: told + chain).subtracting([0]).union(told)
    if !behavior.failure.isAboutLastState { past.formUnion(behavior.states.indices.dropFirst()) }
    keyStates = told.sorted().map { behavior.states[$0].number }
    dependencies = past.sorted().map { behavior.states[$0].number }
  }

  /// The wrong step, the last, the violation, the evidence, and then the steps that wrote related values.
  ///
  /// Without a wrong step they include those of a loop, and the last restarts.
  private func rankedStates(of behavior: CheckedBehavior, _ fault: Fault?, _ report: CheckReport) -> [Int] {
    let wrong = fault.map { behavior.state(of: $0.finding) }
    let damage = fault?.damage.map(behavior.state(of:))
    let related = fault?.namesCause == true ? [] : ValueSlice(behavior, count: Self.relatedMaximum).ranked
    let numbers = behavior.states.dropFirst().map(\.number)
    var told = Set(keyStates)
    if wrong == nil {
      if case .loop(let first, _) = behavior.ending { told.formUnion(numbers.filter { $0 >= first }) }
      let isScant = told.count < 2 && related.count < 2
      if isScant || behavior.ending == .stuttering { told.formUnion(numbers.suffix(4)) }
      let restarts = behavior.states.dropFirst().filter { $0.events.contains { $0.kind == .crash } }
      told.formUnion(restarts.suffix(2).map(\.number))
    }
    if let crash = Self.lateCrash(in: behavior, after: damage), crash != wrong { told.remove(crash) }

    let first = [wrong, told.max(), damage].compactMap(\.self)
    let evidence = fault.map { behavior.evidence(for: $0.finding) } ?? []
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
  private static func lateCrash(in behavior: CheckedBehavior, after damage: Int?) -> Int? {
    guard behavior.checker == "FizzBee", let last = behavior.states.last else { return nil }
    guard last.action?.name.hasPrefix("crash") == true, let damage else { return nil }
    return damage < last.number ? last.number : nil
  }
}

extension BehaviorState {
  fileprivate var hasDecision: Bool { events.contains { $0.isElection || $0.kind.name == .committed } }
}

extension BehaviorIndex {
  /// The steps of the loop, or else those that made the last state's leaders and candidates, and the latest commit.
  fileprivate func stepsThatSetLastState(_ ending: CheckedBehavior.Ending) -> [Int] {
    if case .loop(let first, _) = ending { return states.indices.filter { states[$0].number >= first } }
    let last = states.count - 1
    let roles = states[last].servers.filter { $0.has(.leader) || $0.has(.candidate) }.map { server in
      lastChange(of: server.id, through: last) {
        !$0.keepsTerm || $0.before.observation.role != server.observation.role
      }?.step
    }
    return (roles + [firstCommits.values.map(\.step).max()]).compactMap(\.self)
  }
}
