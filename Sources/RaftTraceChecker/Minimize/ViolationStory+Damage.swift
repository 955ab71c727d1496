import TraceFormat

extension ViolationStory {
  /// The damage of the story's fault, or else the first that follows it or is in its group; nil if that is its subject.
  ///
  /// Logs that only differ count if nothing worse follows. A fault has damage only if the six rules can trace it.
  func firstDamage(in report: CheckReport) -> Finding? {
    let ofGroup = report.violations.filter { $0.group == group }
    let own = (subject.isRefutation ? [] : [subject]) + (fault?.damage).asList
    let violations = own + damage.map(\.violation) + consequences + ofGroup
    let step = report.conformance?.refutations.first { $0.group == group && Damage($0) != nil }
    let grave = violations.first { Damage($0) != nil }
    if grave == nil, let step { return step }
    return (grave ?? violations.first(where: \.isSymptom)).flatMap {
      $0 == subject ? nil : $0
    }
  }
}

extension ViolationTarget {
  init?(_ finding: Finding) {
    let ofProperty = finding.property.map { Self.property($0, clash: finding.values.name) }
    guard let target = ofProperty ?? finding.rule.map(Self.step) else { return nil }
    self = target
  }
}
