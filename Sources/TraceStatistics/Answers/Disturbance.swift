import TraceCore

/// Tells which server disturbs the others: by campaigns, by wins, by refusals that it met.
///
/// Dissertation §4.2.3, §9.6.
struct Disturbance {
  private let group: GroupHistory

  init(_ group: GroupHistory) { self.group = group }

  var answer: StatisticsAnswer {
    guard !group.campaigns.isEmpty || !group.heardCampaigns.isEmpty else {
      return .notObservable(.disturbance, [.votes] + group.missingLogs)
    }
    let unnumbered = EarlierLeaders(group).findings.filter(\.others.isEmpty)
    let heard = Dictionary(grouping: group.heardCampaigns, by: \.server)
    var findings = group.participants.compactMap { server in
      finding(server, campaigns: group.campaigns(of: server) + (heard[server] ?? []), unnumbered)
    }
    findings.sort { a, b in
      let (x, y) = ((a.count ?? 0) - (a.total ?? 0), (b.count ?? 0) - (b.total ?? 0))
      return x != y ? x > y : (a.count ?? 0) > (b.count ?? 0)
    }
    return StatisticsAnswer(.disturbance, findings, missing: group.missingLogs)
  }

  /// - Parameter unnumbered: the leaderships of terms that no line shows, by their leaders' own lines.
  private func finding(_ server: ServerID, campaigns own: [Campaign], _ unnumbered: [Finding]) -> Finding? {
    guard let first = own.first, let last = own.last else { return nil }
    // What ended before its first campaign was not won by any.
    let ends = unnumbered.filter { $0.server == server }.compactMap(\.evidence.first)
    let won =
      group.leaderTerms(of: server).count
      + ends.count { $0.file != first.begin.position.file || $0 > first.begin.position }
    return Finding(.disturbs) {
      $0.server = server
      // Who is shown to have won has campaigned.
      $0.count = max(own.filter { !$0.isPreVote }.count, won)
      $0.total = won
      $0.index = LogIndex(UInt64(own.reduce(0) { $0 + $1.refused.count }))
      $0.earlierIndex = LogIndex(UInt64(own.filter(\.isPreVote).count))
      $0.evidence = [first.begin.position, last.begin.position].uniqued
    }
  }
}
