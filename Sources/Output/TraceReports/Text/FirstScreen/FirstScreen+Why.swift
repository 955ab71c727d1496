import RaftTraceChecker

/// The derivation of each sentence that the first screen has room for.
extension FirstScreen {
  var derivations: TextPage {
    section { page in
      func remark(_ text: String) {
        page.blank()
        page.paragraph(text)
      }
      guard diagnosis.story == nil else {
        return remark("The lines above are the proof of the violation. --details shows every step.")
      }
      for derivation in shownDerivations where !derivation.steps.isEmpty {
        DerivationText(rows: rows).write(derivation, to: &page)
      }
      let omitted = groups.reduce(0) { $0 + ($1.ledger?.omittedCount ?? 0) }
      if omitted > 0 {
        remark("\(Numerals.count(omitted, "older event")) of the history have no derivation.")
      }
      remark(
        page.height == 0
          ? "The report states nothing about the cluster beyond the verdict."
          : "raft-trace explain NAME describes a rule.")
    }
  }

  private var shownDerivations: [Derivation] {
    var builder = DerivationBuilder(words)
    var all: [Derivation] = []
    if let cluster = diagnosis.cluster {
      all += (cluster.state(words)?.sentences ?? []).map {
        builder.derive($0.text, from: $0.claims, in: cluster)
      }
      all += (incident.asList + otherIncidents.prefix(limits.incidents)).map {
        builder.derive($0, in: cluster)
      }
    }
    all += warningList.chosen(shownWarnings).map { builder.derive($0, facts: limits.findings, in: groups) }
    for group in shownGroups
    where group.ledger != nil && (incident == nil || limits.showsLeadersBesideIncident) {
      let table = LeaderTable(group: group, words: words, rows: rows, limits: limits)
      all += table.chosen.map { builder.derive(leadership: $0, in: group) }
      guard incident == nil else { continue }
      let changes = [any Fact](
        joining: group.facts(.membership, ClusterHistory.MembershipChange.self).suffix(limits.notes).map {
          $0
        },
        group.facts(.restarts, ServerRestart.self).suffix(limits.notes).map { $0 })
      all.append(builder.list("Membership changes and restarts", changes, basis: "observed"))
    }
    return all
  }
}
