import TraceFormat

extension CheckReport {
  /// Whether a violation is proven or suspected.
  package var isSafetyInDoubt: Bool { findsViolation || suspicion != nil }

  /// What the verdict means for the state of the cluster, if some groups are left out.
  func safety(without omitted: Set<GroupID>) -> CheckedSafety {
    let ofProperties = violations.map { (group: $0.group, line: $0.witnesses.last?.position) }
    let ofSteps = ownRefutations.map { (group: $0.group, line: Optional($0.position)) }
    let found = (ofProperties + ofSteps).filter { !omitted.contains($0.group) }
    var safety = CheckedSafety()
    safety.isViolationSuspected = suspectsViolation && !found.isEmpty || suspicion != nil
    guard verdict == .violates else { return safety }
    safety.proofs = found.compactMap { group, line in line.map { .init(in: group, endingAt: $0) } }
    return safety
  }
}
