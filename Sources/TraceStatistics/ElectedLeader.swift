public import TraceCore

/// One leader's term: when it began, and why the previous leader was replaced.
public struct ElectedLeader: Hashable, Sendable {
  public var leader: ServerID
  public var term: Term
  /// The line that shows the election, or the first one that shows the leader.
  public var elected: SourcePosition
  /// The time without a leader before it, a finding of kind `noLeaderUntil`.
  public var gap: Finding
  /// How the previous leader lost leadership, a finding of kind `deposed`; nil for the first leader.
  public var change: Finding?
  /// What a server reported shortly before that, a finding of kind `troubleBefore`.
  public var precursor: Finding?
  /// The servers that are listed earlier as leaders of the same term.
  public var rivals: [ServerID] = []
  /// Whether the logs begin with a new cluster that had no leader before this one.
  public var isFirstOfCluster = false
}

extension GroupHistory {
  /// The leaders whose terms are known, in order; of a period, those elected in it and the one in office when it began.
  func leaderships(gaps: [Finding], changes: [Finding]) -> [ElectedLeader] {
    let causes = Dictionary(grouping: changes, by: \.term)
    var all: [ElectedLeader] = []
    for (leaderTerm, gap) in zip(leaderTerms, gaps.filter { $0.kind == .noLeaderUntil }) {
      var row = ElectedLeader(
        leader: leaderTerm.leader, term: leaderTerm.term, elected: leaderTerm.begin.position, gap: gap)
      let own = causes[leaderTerm.term] ?? []
      row.change = own.first { $0.kind == .deposed && $0.turn == gap.turn && $0.server == gap.others.first }
      row.precursor = own.first { $0.kind == .troubleBefore && $0.earlierTerm == gap.earlierTerm }
      row.isFirstOfCluster =
        all.isEmpty && gaps.first?.kind == .noLeaderUntil
        && history(of: leaderTerm.witness)?.clusterBegin(before: leaderTerm.term) != nil
      // Terms do not order two leaders of one term, so their timestamps do.
      var place = all.count
      while place > 0, all[place - 1].term == row.term, all[place - 1].gap.turn == gap.turn,
        let time = row.elected.time, let other = all[place - 1].elected.time, time < other
      {
        place -= 1
      }
      all.insert(row, at: place)
    }
    for i in all.indices {
      all[i].rivals = all[..<i].reversed().prefix { $0.term == all[i].term && $0.gap.turn == all[i].gap.turn }
        .map(\.leader)
    }
    let incumbent = all.lastIndex { row in
      row.elected.time.flatMap { time in period.since.map { time < $0 } } ?? false
    }
    return all.indices.filter { $0 == incumbent || period.overlaps([all[$0].elected]) }.map { all[$0] }
  }

  /// The starts, votes and elections of all servers, from which the story of a violation is selected.
  var keyEvents: [Witness] {
    let elections = leaderTerms.map { leaderTerm in
      Witness(
        position: leaderTerm.begin.position, server: leaderTerm.witness,
        statement: leaderTerm.witness == leaderTerm.leader
          ? .becameLeader(leaderTerm.term) : .followsLeader(leaderTerm.leader, leaderTerm.term))
    }
    return elections
      + servers.flatMap { history in
        history.milestones.compactMap { milestone in
          milestone.statement.map {
            Witness(position: milestone.stamp.position, server: history.server, statement: $0)
          }
        }
      }
  }
}

extension Milestone {
  fileprivate var statement: Statement? {
    switch kind {
    case .start(let recovered): .started(Recovered(recovered))
    case .decided(let vote, _) where vote.isGranted && !vote.isPreVote:
      vote.term.value.map { .voted(candidate: vote.candidate, $0) }
    default: nil
    }
  }
}
