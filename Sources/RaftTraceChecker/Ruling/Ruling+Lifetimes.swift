/// Objects to the findings that may compare two lifetimes of a cluster.
extension Ruling {
  /// A finding must not compare logs of separate periods; the check is inconclusive if no other remains.
  mutating func object(across periods: [LogPeriods]) {
    guard !periods.isEmpty else { return }
    let symbols = symbols
    var first: CheckReport.Reservation?
    func spansGap(_ witnesses: [Witness], _ scope: GroupID, _ property: PropertyKind?) -> Bool {
      let group = symbols.group(ofScope: scope)
      let lines = witnesses.map { ServerLine(symbols.canonical($0.server), $0.position) }
      guard let gap = periods.first(where: { $0.groups.contains(group) })?.gap(in: lines) else {
        return false
      }
      let restart = UndecidedRestart(
        group: group, restarts: [gap.later.first], kind: .unseen(gap), withoutLog: [],
        withShortLog: gap.earlier.servers)
      first = first ?? .undecidedRestart(restart, violates: property)
      return true
    }

    // The reservation names a property if it can.
    leaveOpen(.oneCluster) { !$0.isRefutation && spansGap($0.witnesses, $0.group, $0.property) }
    leaveOpen(.oneCluster) { spansGap($0.witnesses, $0.group, nil) }
    frame.reservation = first ?? frame.reservation
  }

  /// Prefers the findings from comparing only the events of one scope to those from comparing all events of each lifetime.
  ///
  /// A property that only the wider comparison violates is not observable. If that depends on a restart that may or may not have
  /// begun a lifetime, the check is inconclusive.
  mutating func prefer(_ narrower: Ruling, _ lifetimes: ClusterLifetimes) {
    let late = lifetimes.groupsDecidedLate
    let united = lifetimes.groupsUnitedLate.subtracting(late)
    let doubted = standing.filter { !$0.isRefutation } + standing.filter(\.isRefutation)
    let needsSteps = doubted.contains { $0.isRefutation && !united.contains($0.group) }
    var preferred = narrower.standing.filter { needsSteps || !$0.isRefutation }
    // The support that a step lacks in its own scope may have its line in another.
    preferred.removeAll { finding in
      finding.rule?.needsSupport == true && !doubted.contains { $0.position == finding.position }
    }
    for i in preferred.indices { preferred[i].group = symbols.group(ofScope: preferred[i].group) }
    leaveOpen(.oneCluster, coversSort: true) { !united.contains($0.group) }
    let decided = late.union(united)
    add(preferred.filter { !decided.contains($0.group) })
    let violated = Set(standing.compactMap(\.property))
    for i in frame.properties.indices where united.isEmpty && violated.contains(frame.properties[i].kind) {
      frame.properties[i].facts = narrower.frame.properties[i].facts
    }
    guard !hasProof else { return }
    for finding in doubted {
      guard let restart = lifetimes.undecided.first(where: { $0.group == finding.group }) else { continue }
      return frame.reservation = .undecidedRestart(restart, violates: finding.property)
    }
    if doubted.contains(where: { late.contains($0.group) }) { frame.reservation = .lifetimesDecidedLate }
  }
}
