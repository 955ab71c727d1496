import TraceEvents
import TraceHistory

/// Reports disruptive servers by their campaigns, wins and rejections.
///
/// Dissertation §4.2.3, §9.6.
struct DisruptiveServers {
  let group: GroupRecord
  let history: ClusterHistory

  var answer: StatisticsAnswer {
    guard !group.campaigns.isEmpty || !group.heardCampaigns.isEmpty else {
      return .notObservable(.disturbance, [.votes] + group.missingLogs)
    }
    let heard = Dictionary(grouping: group.heardCampaigns, by: \.server)
    let leaderships = Dictionary(grouping: history.leaderships.lazy.map(\.leader)) { $0 }
    let activities = group.participants.compactMap { server in
      activity(
        of: server, group.campaigns(of: server) + heard[server, default: []], leaderships[server]?.count ?? 0)
    }.sorted { ($0.losses, $0.elections) > ($1.losses, $1.elections) }
    return StatisticsAnswer(.disturbance, activities, missing: group.missingLogs)
  }

  private func activity(of server: ServerID, _ campaigns: [Campaign], _ leaderships: Int)
    -> CandidateActivity?
  {
    let lines = campaigns.map(\.begin.position).firstAndLast
    guard let first = lines.first else { return nil }
    // A leadership that ended before the first campaign was not won by any of them.
    let ends = history.unplacedLeaders.filter { $0.server == server && $0.witness == nil }.compactMap(
      \.lines.first)
    let wins = leaderships + ends.count { $0.file != first.file || $0 > first }
    return CandidateActivity(
      server: server, elections: max(campaigns.count { !$0.isPreVote }, wins),
      preVoteRounds: campaigns.count(where: \.isPreVote), wins: wins,
      rejections: campaigns.reduce(0) { $0 + $1.refused.count }, lines: lines)
  }
}
