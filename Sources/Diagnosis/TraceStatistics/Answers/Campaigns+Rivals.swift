import TraceEvents
import TraceHistory

/// The other candidates of a campaign's term.
///
/// After a term regression, term numbers are ambiguous, so only the candidate's own lines identify the winner.
extension Campaigns {
  /// The other server that won the term, if the logs show one.
  func winner(of campaign: Campaign) -> ServerID? {
    guard let term = campaign.electionTerm,
      let winner = group.leaders[term]?.first(where: { $0 != campaign.server })
    else { return nil }
    guard group.termsWentBack else { return winner }
    if case .another(let leader) = campaign.outcome, group.hasLed(leader, term) { return leader }
    return nil
  }

  /// The other servers that campaigned in the same term; empty for a pre-vote or after a term regression.
  func rivals(of campaign: Campaign) -> [ServerID] {
    guard !campaign.isPreVote, !group.termsWentBack, let term = campaign.term else { return [] }
    return rivals[term, default: []].filter { $0 != campaign.server }
  }
}
