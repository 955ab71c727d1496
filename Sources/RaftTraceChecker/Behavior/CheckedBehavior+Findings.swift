/// Gives the lines of a finding the model checker's numbers.
extension CheckedBehavior {
  /// The number of the state to which the wrong step leads, or that completes the violation.
  ///
  /// The first state stands for those that were dropped before it.
  package func state(of finding: Finding) -> Int {
    let line = finding.lastLine.position
    return (states.last { $0.position == line } ?? states.first)?.number ?? 1
  }

  /// The earlier steps that show a step to be wrong, in ascending order.
  package func evidence(for finding: Finding) -> [Int] {
    let lines = Set(finding.witnesses.map(\.position))
    let end = state(of: finding)
    return states.dropFirst().filter { $0.number < end && lines.contains($0.position) }.map(\.number)
  }
}

extension CheckReport {
  /// The behavior that every command takes: the first with a wrong step, with a missing part, with a failure, or at all.
  package var chosenBehavior: GroupID? {
    if let faulty = findings.first?.group { return faulty }
    let all = recording.behaviors.sorted { $0.key < $1.key }
    let kept = all.filter { !$0.value.states.isEmpty }
    return
      (all.first { !$0.value.missingParts.isEmpty } ?? kept.first { $0.value.failure != nil } ?? kept.first
      ?? all.first)?.key
  }

  /// Nil unless the group is a model's behavior that violates Raft.
  package func fault(ofBehavior group: GroupID) -> Fault? { verdict == .violates ? faults[group] : nil }
}
