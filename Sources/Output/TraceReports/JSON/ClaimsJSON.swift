import RaftTraceChecker
import TraceFormat
import TraceWording

/// Writes the ledgers of some groups as the member `claims` of a JSON report.
struct ClaimsJSON {
  let situation: SituationJSON

  private var symbols: TraceSymbols { situation.words.sentences.symbols }

  func write(_ statistics: StatisticsReport, to writer: inout JSONWriter) {
    let groups = statistics.groups + statistics.groupWithoutEvents.asList
    writer.array("claims") { list in
      for group in groups {
        for claim in group.ledger?.standing ?? [] { list.object { write(claim, of: group.group, to: &$0) } }
      }
    }
    let omitted = groups.reduce(0) { $0 + ($1.ledger?.omittedCount ?? $1.history.leaderships.count) }
    if omitted > 0, situation.words.recording.kind != .model { writer.member("omittedFromClaims", omitted) }
  }

  private func write(_ claim: Claim, of group: GroupID, to writer: inout JSONWriter) {
    writer.member("id", claim.id)
    writer.member("group", symbols[group])
    writer.member("kind", claim.kind.rawValue)
    writer.member("servers", claim.says.subjects.map(situation.name))
    writer.member("others", claim.says.others.map(situation.name))
    writer.member("cause", claim.says.cause?.name)
    writer.member("term", claim.says.term?.rawValue)
    writer.member("reason", (claim.fact as? ClusterHistory.LeadershipEnd)?.reason.rawValue)
    if claim.kind != .leadershipEnded { writer.member("count", claim.says.count) }
    let outage = claim.fact as? ClusterHistory.Outage
    if claim.kind == .clockOffset {
      writer.member("nanoseconds", claim.says.duration?.nanoseconds)
    } else {
      writer.member("atLeast", outage?.atLeast ?? claim.says.duration?.nanoseconds)
    }
    writer.member("atMost", outage?.atMost)
    writer.member("isCurrent", claim.isCurrent)
    writer.member("basis", claim.basisName)
    writer.member("rule", claim.rule?.name)
    writer.member("from", claim.premises)
    writer.member("assuming", claim.assumption?.text)
    writer.member("toConfirm", claim.assumption?.confirmation)
    writer.member("says", claim.clause(situation.words))
    writer.evidence(claim.lines, symbols)
  }
}

extension JSONWriter {
  /// Lists the keys of the current object whose values are only probable; nothing if there are none.
  mutating func guessed(_ keys: KeyValuePairs<String, Bool>) {
    let guessed = keys.filter(\.value).map(\.key)
    if !guessed.isEmpty { member("guessed", guessed) }
  }
}
