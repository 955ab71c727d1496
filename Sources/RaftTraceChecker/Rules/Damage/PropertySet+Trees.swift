/// Ends the properties with the trees of entries, and with what the replay has found for them.
extension PropertySet {
  /// The findings of every property, in the order of the catalogue.
  ///
  /// A tree is judged with all its facts. If that gives a violation, or if lines are shown to be missing, it is judged again without
  /// the carried ones, because a proof that needs no assumption is the better one.
  mutating func finish(
    _ trees: TreeRecorder, _ changes: RecordedChanges, _ replay: ReplayResult, _ names: ServerNames
  ) -> [Findings] {
    let ofSteps = finish(names)
    var findings = ofSteps
    var proven = replay
    for group in changes.groupIDs {
      let paths = trees.paths(of: group, changes[group])
      judge(paths, names, &findings)
      proven.contradictions.removeAll(where: paths.explains)
    }
    let omitsLines = changes.omission != nil
    if omitsLines || findings.contains(where: \.hasAssumption) {
      var stated = ofSteps.map(\.stated)
      for group in changes.groupIDs {
        judge(trees.paths(of: group, changes[group], assuming: []), names, &stated)
      }
      findings = zip(findings, stated).map {
        $0.preferring($1, omitsLines: omitsLines, refuting: changes.refutes)
      }
    }
    let hasUnknownOffice = proven.contradictions.count < replay.contradictions.count
    for i in findings.indices {
      for violation in findings[i].violations {
        names.nameless.identify(voterOf: violation, names.symbols)
      }
      findings[i].add(proven, assuming: omitsLines ? [] : .everyChange, names)
      guard hasUnknownOffice, findings[i].property == .commitCurrentTerm else { continue }
      findings[i].retract(findings[i].facts, forWantOf: Needs.everyStepDown.evidence)
    }
    return findings
  }
}

extension TreePaths {
  /// Whether a leader may have stepped down without a line, and learned of its commit from a later leader.
  fileprivate func explains(_ found: Finding) -> Bool {
    guard found.premises.contains(.everyStepDown), found.group == group,
      case .commitsOldTerm(let entry, _) = found.values
    else { return false }
    return mayBeLearned(entry, since: found.term.next, basis: .office)
  }
}
