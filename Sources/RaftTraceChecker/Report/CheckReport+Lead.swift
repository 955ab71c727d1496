extension CheckReport {
  /// The event that no step of Raft explains, if the report leads with it.
  ///
  /// If a filter has removed the cause, the next finding of its kind takes its place.
  package var leadingRefutation: Finding? {
    let refutations = conformance?.refutations ?? []
    if let cause, refutations.contains(cause) { return cause }
    let leadsWithViolation = cause?.isRefutation == false && !violations.isEmpty
    return leadsWithViolation ? nil : refutations.first
  }

  /// Makes a finding the one that the report is about.
  package mutating func lead(with finding: Finding) {
    cause = finding
    list(first: finding)
  }

  /// Moves a finding to the front of its list.
  mutating func list(first finding: Finding) {
    guard finding.isRefutation else { return violations = [finding] + violations.filter { $0 != finding } }
    let others = conformance?.refutations.filter { $0 != finding } ?? []
    conformance?.refutations = [finding] + others.prefix(ConformanceResult.refutationMaximum - 1)
  }
}
