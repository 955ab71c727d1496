/// Why a behavior fails: the first wrong step on which the failure depends, and the steps from there to the failure.
///
/// A step has the number of the state that it leads to. All lists are in ascending order.
package struct BehaviorStory: Sendable {
  /// What shows a step to be wrong.
  package enum Ground: Hashable, Sendable {
    case contradicted(FaultyStep)
    /// A finding of the replay that has no `RuleFault`; it has a near miss.
    case refuted(Finding)
    /// The step violates a property, and no rule is known to be broken.
    case violated(Finding)

    package var faulty: FaultyStep? { if case .contradicted(let step) = self { step } else { nil } }
    package var violation: Finding? { if case .violated(let violation) = self { violation } else { nil } }
  }

  /// A step that Raft does not allow, or else the one in which a violation shows.
  package struct WrongStep: Hashable, Sendable {
    package var state: Int
    package var server: ServerID
    package var ground: Ground
    /// The rule that is broken; nil for a violated property.
    package var rule: Rule?
    /// The earlier steps that show it to be wrong.
    package var evidence: [Int] = []
    /// The variables that were not read, and from which the step may have taken a wrong value.
    package var unreadTallies: [String] = []
    /// Whether the step may break no rule, and only show the damage of a wrong one that was not found.
    package var isSymptom = false
    /// Whether the states only suggest what the server did.
    package var isGuess = false

    /// Whether a correct action may take this step.
    package var onlyShowsFault: Bool { isSymptom || !unreadTallies.isEmpty }

    package var isCertain: Bool { !onlyShowsFault && !isGuess && rule != nil }

    /// The name of the rule or the property, which is equal for two faults of one kind.
    package var kind: String { ground.violation?.name ?? rule?.name ?? "" }
  }

  /// The behavior's key in `TraceSymbols.run.behaviors`.
  package private(set) var group = TraceSymbols.defaultGroup
  /// Nil if Raft's rules hold.
  package private(set) var wrongStep: WrongStep?
  /// False if the failure is not known to depend on `wrongStep`, which is then only the first of the wrong steps.
  package private(set) var explainsFailure = false
  /// The violation of Raft's safety that the wrong step leads to, and the state that completes it.
  package private(set) var outcome: (state: Int, violation: Finding)?
  /// The few steps that tell the story, with the wrong one and the last one.
  package private(set) var steps: [Int] = []
  /// All steps on which the failure depends; they include `steps`.
  package private(set) var dependencies: [Int] = []
  /// The first wrong step of each kind on which the failure does not depend; without `wrongStep`, they do no harm.
  package private(set) var unrelated: [WrongStep] = []

  /// False if a step departs from Raft's rules, even one that a variant allows, such as a commit without a majority.
  package private(set) var followsRules = true

  /// Whether the wrong step breaks a rule and explains the failure, so that the steps need no values beside them.
  package var namesCause: Bool {
    guard let wrongStep, !wrongStep.onlyShowsFault, !wrongStep.isGuess else { return false }
    let isGuarantee = wrongStep.ground.violation?.violatesGuarantee ?? false
    return explainsFailure && !isGuarantee
  }

  /// The most steps that a story tells.
  private static let stepMaximum = 8

  /// - Parameter report: the result of checking the behavior's events.
  package init(_ behavior: CheckedBehavior, report: CheckReport) {
    guard let tracer = BehaviorTracer(behavior, report) else { return }
    let index = tracer.index
    let last = behavior.states.count - 1
    group = index.group
    followsRules = tracer.findings.all.isEmpty && !index.changes.joined().contains(where: \.lowersCommitIndex)
    var told = [last]
    let explanation = tracer.explanation
    if report.verdict == .violates, let wrong = explanation?.cause ?? tracer.findings.firstFault {
      wrongStep = index.wrongStep(wrong)
      explainsFailure = explanation.map(tracer.isFailureExplained) ?? false
      unrelated = tracer.findings.unrelated(to: wrong).map(index.wrongStep)
      told.append(wrong.step)
      if let end = tracer.outcome, let violation = end.violation {
        outcome = (behavior.states[end.step].number, violation)
        told.append(end.step)
      }
      told += wrong.evidence
      if outcome != nil || wrong.step != last { told += explanation?.landmarks ?? [] }
    } else {
      unrelated = report.oddSteps[group] ?? []
      told += index.stepsThatSetLastState(behavior.ending)
    }
    // The first state is no step, unless it is wrong or the only one.
    let required = told.prefix(wrongStep == nil ? 1 : 2)
    told = Array((required + told.filter { $0 > 0 }).uniqued.prefix(Self.stepMaximum))
    steps = index.numbers(told)
    let past = index.causalPast(of: told + (explanation?.landmarks ?? [])).subtracting([0]).union(told)
    dependencies = index.numbers(
      tracer.isAboutLastState ? past : past.union(behavior.states.indices.dropFirst()))
  }

  /// The behavior that every command takes: the first with a wrong step, with a missing part, with a failure, or at all.
  package static func chosenGroup(of report: CheckReport, _ symbols: TraceSymbols) -> GroupID? {
    if let faulty = report.conformance?.refutations.first?.group ?? report.violations.first?.group {
      return faulty
    }
    let all = symbols.run.behaviors.sorted { $0.key < $1.key }
    let kept = all.filter { !$0.value.states.isEmpty }
    return
      (all.first { !$0.value.missingParts.isEmpty } ?? kept.first { $0.value.failure != nil } ?? kept.first
      ?? all.first)?.key
  }

  /// The story of that behavior; nil if the input is not a model's.
  package init?(_ report: CheckReport, symbols: TraceSymbols) {
    guard symbols.run.kind == .model, let group = Self.chosenGroup(of: report, symbols),
      let behavior = symbols.run.behaviors[group]
    else { return nil }
    self.init(behavior, report: report)
    self.group = group
  }
}

extension BehaviorIndex {
  fileprivate func numbers(_ steps: some Sequence<Int>) -> [Int] {
    Set(steps).sorted().map { states[$0].number }
  }

  func wrongStep(_ finding: BehaviorFinding) -> BehaviorStory.WrongStep {
    BehaviorStory.WrongStep(
      state: states[finding.step].number, server: finding.server, ground: finding.ground,
      rule: finding.violation == nil ? finding.rule : nil,
      evidence: numbers(finding.evidence.filter { $0 > 0 && $0 < finding.step }),
      unreadTallies: unreadTallies(behind: finding), isSymptom: finding.isSymptom, isGuess: !finding.isCertain
    )
  }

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
