import RaftTraceChecker
import TraceFormat

/// The rows of the servers that are affected when the logs end: the worst condition of each, and its reason.
///
/// It makes an `Entry` for each fault, culprit and server without a leader, in that order, and a server keeps its first. Entries that read
/// alike share a row. A condition that is a guess says "probably" (law 1). `ClusterScreenTests` tests it.
struct ServerRows {
  private struct Entry {
    let party: Party
    let condition: String
    var since: WallTime?
    /// Whether only its peers date the condition, and they notice it some seconds late.
    var isNoticedLate = false
    let reason: String
    let line: SourcePosition?
    var claims: [Claim] = []
    var incident: Incident?
  }

  @Indirect private(set) var course: ClusterCourse
  let words: StatisticsSentences
  let times: TimeWords

  /// Empty if a single row would only repeat the sentence about the state.
  var rows: [ClusterAccount.Row] {
    // The sides of a split miss each other, although both may work.
    guard !course.open.isAboutSplit else { return [] }
    // A stray server and the others know each other only by IDs that are no longer valid.
    let hasStray = course.open.incidents.contains(where: \.isStray)
    let running = course.clusters.filter { !$0.history.finalState.hasShutDown }
    let ledgers = hasStray ? [] : running.compactMap(\.ledger)
    let all =
      ledgers.flatMap(faults) + course.open.incidents.flatMap(culprits) + ledgers.flatMap(withoutLeader)
    let entries = all.uniqued { words.name($0.party) }
    guard entries.count > 1 || entries.contains(where: { times.span(since: $0.since) != nil }) else {
      return []
    }
    return entries.grouped { [$0.condition, $0.reason, times.span(since: $0.since)] }.map(row)
  }

  private func row(of alike: [Entry]) -> ClusterAccount.Row {
    let first = alike[0]
    let names = alike.map { name($0.party) }.sorted(by: NaturalOrder.isBefore)
    var condition = first.condition
    if let span = times.span(since: first.since) {
      let isLowerBound = first.isNoticedLate && course.open.isRecent(first.since, within: Thresholds.retry)
      condition += isLowerBound ? " for over \(span)" : " for \(span)"
    }
    return ClusterAccount.Row(
      servers: names.joined(separator: ", "), condition: condition, reason: first.reason, line: first.line,
      claims: alike.flatMap(\.claims), incident: first.incident)
  }

  private func name(_ party: Party) -> String {
    words.name(party) + (course.phase.learners.contains(party) ? " (learner)" : "")
  }

  private func faults(in ledger: Ledger) -> [Entry] {
    let removed = ledger.current(.removed).compactMap(\.subject)
    let absences = ledger.current(.down, .unreachable).sorted { $0.during.begin > $1.during.begin }.filter {
      $0.kind == .down || ledger.current(.down, about: $0.subject).isEmpty
    }
    let links = ledger.current(.cutOff).filter { link in
      link.says.count == nil && !absences.contains { $0.subject == link.subject }
    }
    let claims = absences + ledger.current(.absent, .cannotJoin, .failing, .keepsFailing) + links
    return claims.flatMap { claim in
      let isAboutPeers =
        claim.kind == .cutOff && ledger.cause(of: claim)?.says.subjects != claim.says.subjects
      let parties = isAboutPeers ? claim.says.others : claim.says.subjects
      return parties.filter { !removed.contains($0) }.map { entry($0, claim, ledger) }
    }
  }

  private func entry(_ party: Party, _ claim: Claim, _ ledger: Ledger) -> Entry {
    let condition =
      switch claim.kind {
      case .down: "down"
      case .absent: "absent"
      case .unreachable: "unreachable"
      case .cannotJoin: "unable to join"
      case .keepsFailing where claim.says.cause != nil: "left out \(Numerals.times(claim.says.count ?? 0))"
      case .keepsFailing where !claim.says.others.isEmpty:
        "lost a link \(Numerals.times(claim.says.count ?? 0))"
      case .keepsFailing: "failed \(Numerals.times(claim.says.count ?? 0))"
      case .cutOff: party == claim.subject ? "cut off" : "not reached"
      default: "failing"
      }
    let cause = ledger.cause(of: claim)
    let incident = course.open.incidents.first { $0.cause == cause?.says.cause && $0.culprits == [party] }
    let isGuess = claim.isGuess && [.down, .absent, .unreachable].contains(claim.kind)
    // One "probably" in a row is enough.
    let doubtsReason = !isGuess && incident?.isGuess ?? (cause?.isGuess == true)
    let reason = cause?.says.cause.map { IncidentSentences.reason($0, isGuess: doubtsReason, words) }
    let begin = (claim.fact as? ProcessStop)?.downSince ?? claim.during.begin
    let isProbablyKilled = cause?.says.cause == Cause.killed && cause?.isGuess == true
    let decidingLine = incident.flatMap { IncidentSentences($0, words).decidingLine?.position }
    return Entry(
      party: party,
      condition: isGuess ? "probably \(condition)" : condition,
      since: claim.kind == .keepsFailing ? nil : begin,
      isNoticedLate: claim.kind == .unreachable || isProbablyKilled,
      reason: reason ?? "",
      line: decidingLine ?? line(of: claim, ledger),
      claims: [claim] + cause.asList)
  }

  /// The servers that cause an incident although they take part.
  private func culprits(of incident: Incident) -> [Entry] {
    let sentences = IncidentSentences(incident, words)
    guard incident.isOngoing, !incident.isVague, let cause = incident.cause else { return [] }
    let isAboutWholeCluster = incident.impact == .split || incident.impact == .refusesWrites
    guard !isAboutWholeCluster else { return [] }
    let condition =
      switch incident.impact {
      case .removed: "removed"
      case .leaderChange: "unstable"
      case _ where incident.isStray: "on its own"
      case _ where cause.effect == .slows: "slow"
      default: cause.effect.isAboutLink ? "not reached" : "affected"
      }
    return incident.culprits.map {
      Entry(
        party: $0, condition: condition, reason: sentences.reason ?? "", line: sentences.line,
        incident: incident)
    }
  }

  private func withoutLeader(in ledger: Ledger) -> [Entry] {
    let campaigns = course.open.incidents.flatMap(\.evidence).all(FailedCampaign.self)
    return ledger.current(.lacksLeader).flatMap { claim in
      claim.says.subjects.filter { ledger.current(.removed, about: $0).isEmpty }.map { party in
        let campaign = campaigns.first { $0.server == party.server && $0.votes != nil }
        let votes = campaign?.asked.map {
          "had \(campaign?.votes ?? 0) of \($0) votes and needed \(Quorum.majority(of: $0))"
        }
        return Entry(
          party: party, condition: claim.isGuess ? "probably no leader" : "no leader", reason: votes ?? "",
          line: campaign?.mainLine ?? line(of: claim, ledger) ?? ledger.timelines[party]?.atEnd.line,
          claims: [claim])
      }
    }
  }

  private func line(of claim: Claim, _ ledger: Ledger) -> SourcePosition? {
    let error = ledger.derivation(of: [claim]).first { $0.fact is Problem }?.lines.first
    return (claim.kind == .down ? claim.lines.last : claim.lines.first) ?? error
  }
}

extension Array {
  /// The elements with equal keys, in the order of the first of each.
  func grouped<Key: Hashable>(inOrderBy key: (Element) -> Key) -> [[Element]] {
    let groups = Dictionary(grouping: self, by: key)
    return map(key).uniqued.compactMap { groups[$0] }
  }

  /// The first element with each key.
  func uniqued(by key: (Element) -> some Hashable) -> [Element] { grouped(inOrderBy: key).map { $0[0] } }
}
