import TraceFormat

extension ViolationStory {
  /// The damage of the story's fault, or else the first that follows it or is in its group; nil if that is its subject.
  ///
  /// Logs that only differ count if nothing worse follows. A fault has damage only if the six rules can trace it.
  func firstDamage(in report: CheckReport) -> Subject? {
    let ofGroup = report.violations.filter { $0.group == group }
    let own = subject.violation.asList + (fault?.damage).asList
    let violations = own + damage.map(\.violation) + consequences + ofGroup
    let step = report.conformance?.refutations.first { step in
      step.group == group && step.nearMisses.first.flatMap { Damage($0.rule) } != nil
    }
    let grave = violations.first { Damage($0) != nil }
    if grave == nil, let step { return .refutation(step) }
    return (grave ?? violations.first(where: \.isSymptom)).flatMap {
      $0 == subject.violation ? nil : .violation($0)
    }
  }
}

extension ViolationTarget {
  init(_ violation: Violation) { self = .property(violation.kind, clash: violation.clash.name) }

  init?(about subject: ViolationStory.Subject) {
    let step = subject.refutation?.nearMisses.first.map { ViolationTarget.step($0.rule) }
    guard let target = step ?? subject.violation.map(ViolationTarget.init(_:)) else { return nil }
    self = target
  }
}

extension Violation {
  /// Whether it is what a wrong step leads to.
  var isHarm: Bool { isSymptom || Damage(kind) != nil }
}
