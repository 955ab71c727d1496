/// The wrong step that a report is about: its rule, its values, and the chain that leads to the damage.
///
/// Reports, JSON, SARIF, pictures and `minimize` all show this one value.
package struct Fault: Sendable {
  /// The finding that proves the step wrong, or the damage that was traced back to it.
  package let finding: Finding
  /// The step as the six rules contradict it in the record of terms; nil if they do not.
  package let recorded: Finding?
  /// Nil if the step only completes a violation of a property that no rule states.
  package let rule: Rule?
  package let step: Witness
  /// Nil if the rule is none of the six, or if only the proof has the values.
  package let values: Values?
  package let isCertain: Bool
  /// The commit, the elections and the last line through which the step has done damage.
  package private(set) var chain: [Witness] = []
  /// Nil if no damage is known to depend on the step.
  package private(set) var damage: Finding?
  /// Whether the model checker's own failure is known to depend on the step.
  package private(set) var explainsFailure = false
  /// The first wrong step of each kind in a model's behavior that does not follow from this one.
  package internal(set) var others: [Finding] = []

  /// The fault of a step in a model's behavior, or the damage that shows if no step is known to be wrong.
  init(at cause: Finding, chain: [Witness], damage: Finding?, explainsFailure: Bool) {
    finding = cause
    recorded = cause.isRecorded ? cause : nil
    rule = cause.isRefutation ? cause.rule : nil
    step = cause.lastLine
    values = cause.fault
    isCertain = cause.isRefutation && !cause.onlyShowsFault && !cause.isInferred
    self.chain = chain
    self.damage = damage
    self.explainsFailure = explainsFailure
  }

  /// Whether the step breaks a rule and explains a model checker's failure, so that the steps need no values beside them.
  package var namesCause: Bool {
    explainsFailure && !finding.onlyShowsFault && !finding.isInferred && !finding.violatesGuarantee
  }

  /// The fault of a line that the replay or the six rules have refuted.
  package init?(_ refutation: Finding, in report: CheckReport) {
    guard refutation.isRefutation, let broken = refutation.rule else { return nil }
    recorded = report.faultyStep(at: refutation.position, in: refutation.group)
    finding = refutation
    rule = broken
    step = refutation.step
    values = refutation.fault
    isCertain = true
    if let found = Chain(in: refutation.group, report), found.includes(refutation) {
      follow(found.cause.links, to: found.damage, report.lineOrder)
    } else if !refutation.isSymptom, let harm = report.damage(provenBy: step) {
      follow([], to: harm, report.lineOrder)
    }
  }

  /// The fault behind a violation; nil if no step is to blame, or if no rule states the property.
  ///
  /// - Parameter traced: the cause that the report has found for it.
  package init?(behind violation: Finding, traced: Finding?, in report: CheckReport) {
    finding = violation
    let isOwnStep = !violation.isSymptom && traced?.step.position == violation.firstUnexplained
    if let traced, !traced.values.isGuessedInterruption {
      recorded = traced
      rule = traced.rule
      step = traced.step
      values = traced.values
      isCertain = traced.isCertain || isOwnStep
      guard isOwnStep else {
        follow(traced.links, to: violation, report.lineOrder)
        return
      }
    } else {
      guard !violation.isSymptom, let own = violation.rule,
        let line = violation.witnesses.last(where: { $0.position == violation.firstUnexplained })
      else { return nil }
      recorded = nil
      rule = own
      step = line
      values = nil
      isCertain = true
    }
    guard let found = Chain(in: violation.group, report), found.cause.step.position == step.position else {
      return
    }
    follow(found.cause.links, to: found.damage, report.lineOrder)
  }

  private mutating func follow(_ links: [Witness], to harm: Finding, _ order: LineOrder) {
    let end = harm.witnesses.last { line in
      !harm.witnesses.contains { order.isLater($0.position, than: line.position) }
    }
    var seen = Set([step.position])
    let lines = (links + end.asList).filter { seen.insert($0.position).inserted }
    let isOneFile = lines.allSatisfy { $0.position.file == step.position.file }
    chain = isOneFile ? lines.sorted { order.isLater($1.position, than: $0.position) } : lines
    damage = harm
  }
}

extension Finding {
  /// The step, and the decisions through which it has done damage.
  fileprivate var links: [Witness] { [step] + circumstances.decisions }
}

extension CheckReport {
  /// The first damage whose proof has a step as a premise, as two leaders have each of their elections.
  fileprivate func damage(provenBy step: Witness) -> Finding? {
    violations.first { $0.isSymptom && $0.witnesses.contains(step) }
  }
}

extension Values {
  /// Whether it only guesses how a step came about that is wrong in itself.
  package var isGuessedInterruption: Bool {
    switch self {
    case .commitsOutOfOrder, .appendsAfterSteppingDown: true
    default: false
    }
  }
}
