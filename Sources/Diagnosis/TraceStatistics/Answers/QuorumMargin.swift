import TraceEvents
import TraceHistory

/// Reports how many servers followed each leader, and how many more could have failed without losing the quorum.
///
/// A server counts if it voted for the leader or followed it at any point of the term. The count is a lower bound: the election
/// itself proves a quorum.
struct QuorumMargin {
  let group: GroupRecord
  let history: ClusterHistory

  var answer: StatisticsAnswer {
    let followers = followers()
    let stable = everybodysTerms(followers)
    let shown = Set(group.servers.flatMap(\.configurations).uniqued.map(group.voters(of:)))
    let order = Dictionary(uniqueKeysWithValues: zip(group.participants, 0...))
    let findings = group.leaderTerms.compactMap { leaderTerm -> TermParticipation? in
      guard group.leaders[leaderTerm.term]?.count == 1, let with = followers[leaderTerm.term],
        let voters = voters(of: leaderTerm, stable, shown: shown),
        // A single-voter configuration with other followers is out of date: members were added without a line.
        voters.count > 1 || with.isSubset(of: voters)
      else { return nil }
      let missing = voters.subtracting(with).subtracting([leaderTerm.leader])
      let count = voters.count - missing.count
      let absent = missing.compactMap { order[$0] }.sorted()
      return TermParticipation(
        server: leaderTerm.leader, term: leaderTerm.term, count: count, voters: voters.count,
        absent: absent.map { group.participants[$0] }, lines: [leaderTerm.begin.position])
    }
    let troubles = [any Fact](joining: group.troubles([.quorumMissing]), history.shortages)
    guard !findings.isEmpty || !troubles.isEmpty else {
      return .notObservable(.quorumMargin, [firstLack] + group.missingLogs)
    }
    let lacks: [Lack] = group.showsMembership ? [] : [.memberships]
    return StatisticsAnswer(.quorumMargin, troubles, findings, missing: lacks + group.missingLogs)
  }

  /// The most basic evidence that is missing if there is no answer.
  private var firstLack: Lack {
    if group.leaderTerms.isEmpty { return .leaders }
    return group.showsMembership ? .voters : .memberships
  }

  /// The servers that followed or voted for each term's leader; ambiguous if a term had two leaders, as after disk loss.
  private func followers() -> [Term: Set<ServerID>] {
    var followers: [Term: Set<ServerID>] = [:]
    for history in group.servers {
      for segment in history.segments where segment.isUp {
        guard let term = segment.term, segment.leaderTermIsShown || segment.leads else { continue }
        followers[term, default: []].formUnion([history.server] + segment.followers)
      }
      for case .decided(let vote, _) in history.milestones.lazy.map(\.kind) where vote.isGranted {
        guard !vote.isPreVote, let term = vote.term.value, group.hasLed(vote.candidate, term) else {
          continue
        }
        followers[term, default: []].insert(history.server)
      }
    }
    for campaign in group.campaigns {
      guard let term = campaign.electionTerm, group.hasLed(campaign.server, term) else { continue }
      followers[term, default: []].formUnion(campaign.granted)
    }
    return followers
  }

  /// The voters of a leader's term; nil if they changed during the term or are known only for other terms.
  ///
  /// A server that takes part at some time was not necessarily a voter then.
  ///
  /// - Parameter all: the voters of every membership that any server shows.
  private func voters(of leaderTerm: LeaderTerm, _ stable: ClosedRange<Term>?, shown all: Set<Set<ServerID>>)
    -> Set<ServerID>?
  {
    // Prefer the leader's own last configuration up to the end of its leadership.
    var latest: ConfigurationID?
    for milestone in group.history(of: leaderTerm.leader)?.memberships ?? [] {
      guard case .configuration(let id, _) = milestone.kind else { continue }
      if let term = milestone.term, term > leaderTerm.term { break }
      if let end = leaderTerm.end, end.isAbove(milestone.stamp) || end == milestone.stamp { break }
      if milestone.term == leaderTerm.term, let latest, group.voters(of: latest) != group.voters(of: id) {
        return nil
      }
      latest = id
    }
    // A start may show the membership of a snapshot, from before the leader was added.
    if let known = latest.map(group.voters(of:)) {
      return known.contains(leaderTerm.leader) || group.symbols.isNamedByFile(leaderTerm.leader) ? known : nil
    }
    if let only = all.first { return all.count == 1 ? only : nil }
    guard let stable, stable.contains(leaderTerm.term) else { return nil }
    return Set(group.participants)
  }

  /// The range from the first to the last term in which every participant supported the leader.
  ///
  /// If no line shows a configuration, the membership is assumed to be constant in this range.
  private func everybodysTerms(_ followers: [Term: Set<ServerID>]) -> ClosedRange<Term>? {
    let terms = followers.filter { $0.value.isSuperset(of: group.participants) }.keys
    // One or two servers are more often a part of a cluster than all of it.
    guard group.participants.count > 2, group.notices(.memberRemoved).isEmpty, let first = terms.min(),
      let last = terms.max()
    else { return nil }
    return first...last
  }
}

extension GroupRecord {
  /// Whether any line shows a configuration.
  var showsMembership: Bool { latest != nil }
}
