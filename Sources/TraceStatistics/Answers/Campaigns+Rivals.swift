import TraceCore

/// Who else was after a campaign's term.
///
/// Where terms went back, one number stands for several terms: then only a server's own lines tell whom it lost to.
extension Campaigns {
  /// Who else is shown to have won the term.
  func winner(of campaign: Campaign) -> ServerID? {
    guard !campaign.isPreVote, let term = campaign.term,
      let winner = group.leaders[term]?.first(where: { $0 != campaign.server })
    else { return nil }
    guard termsWentBack else { return winner }
    if case .another(let leader) = campaign.outcome, group.hasLed(leader, term) { return leader }
    return nil
  }

  /// Who else campaigned for the term.
  func rivals(of campaign: Campaign) -> [ServerID] {
    guard !campaign.isPreVote, !termsWentBack, let term = campaign.term else { return [] }
    return (rivals[term] ?? []).filter { $0 != campaign.server }.uniqued
  }

  private var termsWentBack: Bool { group.leaderTerms.last?.turn ?? 0 > 0 }
}
