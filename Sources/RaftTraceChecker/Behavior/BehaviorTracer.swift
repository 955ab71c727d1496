/// Gives `DamageTracer` the suspected steps of a behavior, and relates its choice to the model checker's failure.
struct BehaviorTracer {
  /// A finding that explains a failure, and the other steps that a reader needs to see.
  struct Explanation {
    var cause: BehaviorFinding
    var landmarks: [Int] = []
    /// False if the step only happens before the failure.
    var isOnChain = true
  }

  /// A step as the tracer sees it, and the finding that reports it.
  private typealias Suspect = (step: FaultyStep, finding: BehaviorFinding)

  let findings: BehaviorFindings
  /// The violation of safety that is closest to the model checker's failure.
  let outcome: BehaviorFinding?
  private let report: CheckReport
  private let failure: CheckedBehavior.Failure?
  private let lastStep: LastStep

  var index: BehaviorIndex { findings.index }

  /// Nil if the behavior has no states.
  init?(_ behavior: CheckedBehavior, _ report: CheckReport) {
    guard !behavior.states.isEmpty else { return nil }
    self.report = report
    failure = behavior.failure
    findings = BehaviorFindings(BehaviorIndex(behavior, configurations: report.configurations), report)
    lastStep = LastStep(findings, fails: behavior.failure != nil)
    outcome = lastStep.outcome
  }

  /// Whether the failure concerns the last state, and not what can or cannot follow it.
  var isAboutLastState: Bool { failure?.kind != .temporalProperty && failure?.kind != .deadlock }

  /// The first wrong step on which the outcome depends, or else the last step.
  var explanation: Explanation? {
    guard let outcome else { return explanationOfLastStep }
    let outcomes = [outcome] + findings.all.filter { $0.isOutcome && $0.ground != outcome.ground }
    var found =
      outcomes.lazy.compactMap(tracedInStates).first ?? outcomes.lazy.compactMap(tracedInEvents).first
      ?? earlierFault(than: outcome.evidence + [outcome.step]) ?? Explanation(cause: outcome)
    found.landmarks += landmarks(of: outcome) + outcome.evidence
    return found
  }

  /// Whether the model checker's failure is known to depend on the step.
  func isFailureExplained(by explanation: Explanation) -> Bool {
    guard isAboutLastState, explanation.isOnChain else { return false }
    guard let outcome, outcome.step < lastStep.lastAction else { return true }
    return index.causalPast(of: [lastStep.step]).contains(explanation.cause.step)
  }

  private var explanationOfLastStep: Explanation? {
    let related = lastStep.suspects
    let sources = related.flatMap(findings.record.writers)
    func first(_ suspects: [BehaviorFinding]) -> BehaviorFinding? {
      let chosen = DamageTracer.firstWrongStep(among: suspects.compactMap(\.faulty))
      return suspects.first { $0.faulty == chosen }
    }
    let cause = first((sources + related).filter(\.isDecisive)) ?? first(related.filter { !$0.isSymptom })
    guard let cause else {
      return earlierFault(than: [lastStep.step]) ?? related.first.map { Explanation(cause: $0) }
    }
    return tracedInEvents(cause) ?? Explanation(cause: findings.refined(cause), landmarks: lastStep.landmarks)
  }

  private func tracedInStates(_ damage: BehaviorFinding) -> Explanation? {
    guard let violation = damage.violation, let dependence = Dependence(violation, findings.record.judge)
    else { return nil }
    let split = SplitQuorums(dependence.decisions, in: index)
    // Once two quorums have decided apart, correct servers contradict each other.
    var suspects = suspects.filter { $0.finding.step <= min(damage.step, split?.step ?? .max) }
    // If a server was in both quorums and voted wrongly, their size is not the cause.
    let quorumsOverlap = suspects.contains { $0.finding.isWrongVote && dependence.includes($0.step) }
    if quorumsOverlap { suspects.removeAll { $0.finding.lacksMajority } }
    let traced = DamageTracer(findings.record.judge, suspecting: suspects.map(\.step)).cause(of: violation)
    let chosen = suspects.first { $0.step.step == traced?.step && $0.step.fault == traced?.fault }
    if let chosen { return Explanation(cause: findings.refined(chosen.finding)) }
    let changes = split?.suspects(among: findings.all) ?? []
    let change = DamageTracer.firstWrongStep(among: changes.compactMap(\.faulty))
    return changes.first { $0.faulty == change }.map { Explanation(cause: $0) }
  }

  /// The findings of the states, the steps that wrote their values, and the steps that only the replay proves wrong.
  private var suspects: [Suspect] {
    let own = findings.all.flatMap(findings.record.writers) + findings.all
    let confirmed = findings.record.contradicted.compactMap { step -> Suspect? in
      let proof = findings.all.first { finding in
        let isSameStep =
          index.states[finding.step].position == step.step.position && finding.server == step.step.server
        return isSameStep && finding.faulty == nil && finding.isDecisive
      }
      return proof.map { (step, $0) }
    }
    let stated = own.compactMap { finding in finding.faulty.map { (step: $0, finding: finding) } }
    return (stated + confirmed).filter { !isSpareVote($0.step) }
  }

  /// Whether a candidate has won without counting this vote.
  private func isSpareVote(_ step: FaultyStep) -> Bool {
    switch step.fault {
    case .votesForStaleLog(let candidate, _, _), .votesTwice(_, let candidate):
      let election = index.elections[step.term]?.first { $0.server == candidate }
      return election.map { !index.supporters(of: $0).contains(step.step.server) } ?? false
    default: return false
    }
  }

  /// The record of the events has the commands, and the requests that a call interrupts.
  private func tracedInEvents(_ damage: BehaviorFinding) -> Explanation? {
    guard let violation = damage.violation, let cause = report.tracedCause(of: violation),
      !cause.restsOnAbsence, cause.clash != violation.clash, let step = index.step(at: cause.step.position)
    else { return nil }
    // The events take a campaign for a vote, and show one configuration where the states allow several.
    if index.asksItself, violation.property == .electionSafety { return nil }
    if case .disjointQuorums = cause.fault { return nil }
    let finding = BehaviorFinding(
      step: step, server: cause.step.server, ground: .contradicted(cause), rule: cause.fault.rule,
      evidence: cause.evidence.compactMap { index.step(at: $0.position) }, isProven: false,
      isCertain: cause.isCertain)
    return Explanation(cause: findings.refined(finding))
  }

  /// A proven fault that is one of these steps, or else the first that happens before them.
  private func earlierFault(than steps: [Int]) -> Explanation? {
    let faults = findings.all.filter { $0.isProven && $0.isDecisive }
    if let own = faults.first(where: { steps.contains($0.step) }) { return Explanation(cause: own) }
    let past = index.causalPast(of: steps)
    return faults.first { past.contains($0.step) }.map { Explanation(cause: $0, isOnChain: false) }
  }

  /// The decisions that clash, the creation of their entries, and the changes of configuration between them.
  private func landmarks(of damage: BehaviorFinding) -> [Int] {
    let decisions = damage.violation.flatMap { Dependence($0, findings.record.judge) }?.decisions ?? []
    let committed = (decisions + (damage.violation?.witnesses ?? [])).compactMap(\.committedEntry)
    let added = index.changes[damage.step].compactMap { $0.addedEntries.first?.position.value }
    let creations = (committed + added).compactMap { index.copies[$0]?.first?.step }
    let changes = SplitQuorums(decisions, in: index)?.changes.map(\.step) ?? []
    let steps = decisions.compactMap { index.step(at: $0.position) } + creations + changes
    return steps.filter { $0 <= damage.step }
  }
}
