extension GroupProgress {
  /// The warnings of a group that has no statistics.
  var warnings: [ClusterWarning] {
    var warnings = panics.isEmpty ? [] : [ClusterWarning(.panic, group: group, facts: panics)]
    addWarnings(to: &warnings, in: Period())
    return warnings
  }

  /// Adds one warning for each kind of stall in a period; a cluster's warning of the same kind keeps its facts after them.
  func addWarnings(to warnings: inout [ClusterWarning], in period: Period) {
    let ranked = stalls.enumerated().filter { period.overlaps($0.element.lines) }
    let measured = standstills.filter { warnsOfStandstills && period.overlaps($0.lines) && !isStated($0) }
    let findings = ranked.map(\.element) + measured
    for kind in findings.map(\.stall.warningKind).uniqued {
      let own = findings.filter { $0.stall.warningKind == kind }
      let place = warnings.firstIndex { $0.kind == kind }
      var warning = place.map { warnings.remove(at: $0) } ?? ClusterWarning(kind, group: group, facts: [])
      warning.facts = own + warning.facts.filter { !($0 is Finding) }
      warning.stallRank = ranked.first { $0.element.stall.warningKind == kind }?.offset
      warning.isAfterElectionFaults = own[0].stall.kind == .noLeaderElected
      let next = place ?? warnings.firstIndex { warning.stallRank == nil && kind < $0.kind }
      warnings.insert(warning, at: next ?? warnings.endIndex)
    }
  }

  /// Whether a stall already says what a standstill measures.
  private func isStated(_ standstill: Finding) -> Bool {
    stalls.contains { $0.stall.kind.name == standstill.stall.kind.name && $0.lines == standstill.lines }
  }
}

extension StatisticsReport {
  /// Adds the warnings about the stalls that the checker has found in the same events.
  package mutating func addWarnings(of progress: [GroupProgress]) {
    // A terminal may have made the line of a missing step unreadable.
    guard !progress.isEmpty, !hasWrappedLogs else { return }
    let byGroup = Dictionary(progress.map { ($0.group, $0) }) { first, _ in first }
    for i in groups.indices { byGroup[groups[i].group]?.addWarnings(to: &groups[i].warnings, in: period) }
  }
}

extension CheckedProgress {
  init(_ progress: GroupProgress) {
    self.init()
    isRecordedTest = progress.recording != nil
    stalls = progress.stalls.map { ($0.stall.term, $0) }
    standstills = progress.standstills.map { ($0.stall.warningKind, $0) }
  }
}

extension ClusterWarning {
  /// The finding of the step that did not happen, if the warning is about an implementer's run.
  package var stallFinding: Finding? { stallRank == nil ? nil : facts.first as? Finding }

  /// The values of that finding.
  package var missingStep: Stall? { stallFinding?.stall }
}
