import TraceCore

extension CheckReport {
  /// Withdraws the findings that compare logs of separate periods; the check is inconclusive if no other remains.
  mutating func withdraw(across periods: [LogPeriods], _ symbols: TraceSymbols) {
    var first: Reservation?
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
    withdraw(forWantOf: ServerNames.clusterNeed) { spansGap($0.witnesses, $0.group, $0.kind) }
    conformance?.withdraw(
      refutations: { spansGap($0.causes + [$0.witness], $0.group, nil) }, deviations: { _ in false })
    guard let first else { return }
    reservation = first
    decide()
  }

  /// Turns the result of comparing all events of each lifetime into the result of comparing only those of one scope.
  ///
  /// A property that only the wider comparison violates is not observable. If that depends on a restart that may or may not have
  /// begun a lifetime, the check is inconclusive.
  mutating func keep(provenBy proven: CheckReport, _ lifetimes: ClusterLifetimes, _ symbols: TraceSymbols) {
    let possible = self
    let late = lifetimes.groupsDecidedLate
    let united = lifetimes.groupsUnitedLate.subtracting(late)
    violations =
      proven.violations.map { violation in
        var violation = violation
        violation.group = symbols.group(ofScope: violation.group)
        return violation
      }.filter { !late.contains($0.group) && !united.contains($0.group) }
      + possible.violations.filter { united.contains($0.group) }
    if var replay = proven.conformance, conformance?.status == .violates,
      conformance?.refutations.allSatisfy({ united.contains($0.group) }) == false
    {
      for i in replay.refutations.indices {
        replay.refutations[i].group = symbols.group(ofScope: replay.refutations[i].group)
      }
      replay.withdraw(refutations: { late.contains($0.group) }, deviations: { _ in false })
      replay.deviations = conformance?.deviations ?? []
      conformance = replay
    }
    for i in properties.indices {
      let kind = properties[i].kind
      if violations.contains(where: { $0.kind == kind }) {
        if united.isEmpty { properties[i] = proven.properties[i] }
      } else if properties[i].status == .violated {
        properties[i] = PropertyResult(
          kind: kind, status: .notObservable, facts: 0, violationCount: 0, missing: [ServerNames.clusterNeed])
      }
    }
    decide()
    guard verdict != .violates else { return }
    let doubted: [(group: GroupID, property: PropertyKind?)] =
      possible.violations.map { ($0.group, $0.kind) }
      + (possible.conformance?.refutations ?? []).map { ($0.group, nil) }
    for (group, property) in doubted {
      guard let restart = lifetimes.undecided.first(where: { $0.group == group }) else { continue }
      reservation = .undecidedRestart(restart, violates: property)
      return decide()
    }
    if doubted.contains(where: { late.contains($0.group) }) { reservation = .lifetimesDecidedLate }
    decide()
  }
}
