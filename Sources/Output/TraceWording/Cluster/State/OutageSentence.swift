import RaftTraceChecker
import TraceFormat

/// The first sentence of a `StateParagraph` whose cluster does not work as a whole.
///
/// It takes the claims among the phase's faults, and the open incident that has one of them as its effect.
/// `ClusterStateTests` tests it.
struct OutageSentence: ParagraphPart {
  let facts: ParagraphFacts

  /// The faults of the whole cluster, such as a missing leader or quorum.
  var claims: [Claim] {
    phase.faults.compactMap { if case .claim(let claim, _) = $0.evidence { claim } else { nil } }
  }

  /// The incident that explains one of the claims.
  var incident: Incident? {
    let ids = claims.map(\.id)
    return open.incidents.first { $0.effects.contains { ids.contains($0.id) } }
  }

  /// Whether the cluster has one voter, so that the sentence about any incident implies the outage.
  var isStatedByLossOfOnlyVoter: Bool {
    ledger.current(.noQuorum).first?.says.count == 1 && !open.incidents.isEmpty
  }

  /// The incident of the outage, and those that are only about its missing voters.
  func incidents(coveredBy incident: Incident) -> [Incident] {
    let missing = incident.missingVoters.map(\.party)
    let ofVoters = open.incidents.filter { !$0.culprits.isEmpty && $0.culprits.allSatisfy(missing.contains) }
    return [incident] + ofVoters
  }

  /// "The cluster has no quorum, because n2 and n3 are down."; nil if the incident's own sentence says more.
  func sentence(stating claim: Claim, byMissingVotersOf incident: Incident) -> ClaimedSentence? {
    let voters = incident.missingVoters
    guard !voters.isEmpty else { return nil }
    // A failed link does not show which of its ends is out.
    guard !voters.contains(where: { $0.fault.kind == .cutOff }) else { return nil }
    // A cause that all missing voters share is worth naming, unless it is only that they were killed.
    let isOneCause = voters.allSatisfy { incident.culprits.contains($0.party) }
    if isOneCause, incident.cause != Cause.killed { return nil }

    let isOnlyCauseGuess = !claim.isGuess && voters.contains { $0.fault.isGuess }
    let because = Grammar.because(isGuess: isOnlyCauseGuess)
    let named = words.missingVoters(of: incident)
    let are = Grammar.form(for: named.count, "is", "are")
    let condition = voters.allSatisfy { $0.fault.kind == .down } ? "down" : "out"
    return ClaimedSentence(
      "\(effect(claim)), \(because) \(words.names(named)) \(are) \(condition).",
      [claim] + incident.explanations)
  }

  private func effect(_ claim: Claim) -> String {
    let begin = claim.during.begin
    // A leader may stay in office for some time after it has lost its quorum.
    let steppedDown = ledger.all(.leadershipEnded).last?.during.begin ?? .distantPast
    let isLeaderless = claim.kind == .noLeader && steppedDown <= begin + Thresholds.present
    let lacking = isLeaderless ? "leader" : "quorum"
    let probably = Grammar.probably(if: claim.isGuess)
    // Without an earlier leader, the outage may be older than the logs.
    let isDated = !group.history.leaderships.isEmpty && times.span(since: begin) != nil
    guard isDated else { return "The cluster \(probably)has no \(lacking)" }
    return "The cluster has \(probably)had no \(lacking) since \(times.moment(begin))"
  }
}
