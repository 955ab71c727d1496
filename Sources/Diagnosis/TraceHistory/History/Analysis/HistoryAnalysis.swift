// TraceHistory takes events and hands on a `ClusterHistory`: the processes, membership, leaders and outages
// of a group. While the trace is read, `TrackRecorder` keeps a bounded `ServerTrack` of each server's lines.
// Afterwards a `GroupRecord` joins the tracks, and `HistoryAnalysis` derives the history from it; start here.
// It uses timestamps, so no verdict depends on it.

package import TraceEvents

/// Builds the history of a group from what was kept of its servers' lines.
///
/// The diagnosis adds the state at the end, and marks which parts are guesses.
package struct HistoryAnalysis {
  package let evidence: GroupEvidence
  package var history = ClusterHistory()
  package private(set) var outages: OutageAnalysis
  /// For each leadership, the last moment at which followers are shown to follow it.
  private(set) var lastFollowed: [Sighting?] = []

  /// The last leadership, unless a line shows its end, a rival or a possible successor.
  package private(set) var incumbent: ClusterHistory.Leadership?

  private var group: GroupRecord { evidence.group }

  /// - Parameter lines: what the table of causes found about the processes of each server.
  package init(_ group: GroupRecord, _ hosts: HostEvidence, _ lines: [ServerID: ProcessLines]) {
    evidence = GroupEvidence(group, hosts, lines)
    let unplaced = UnplacedLeaders(group)
    history.unplacedLeaders = unplaced.all
    outages = OutageAnalysis(evidence, hasUnplacedLeaders: !history.unplacedLeaders.isEmpty)
    history.restarts = evidence.restarts
    history.initialMembers = evidence.membership.initialMembers
    history.membershipChanges = evidence.membership.changes.map(\.change)
    let last = readLeaderships()
    if history.leaderships.isEmpty, history.unplacedLeaders.isEmpty {
      history.unnamedLeaders = unplaced.unnamed
    }
    history.finalOutage = outages.finalOutage(after: last)
    history.servers = group.participants.map { server in
      ClusterHistory.Server(id: server, files: group.history(of: server)?.files ?? [])
    }
    if let only = last.sole, only.reason == nil, !group.mayHaveSuccessor(only.led) {
      incumbent = history.leaderships.last
    }
  }

  /// Adds all leaderships to the history, and returns those of the last term.
  private mutating func readLeaderships() -> [LeaderEndAnalysis] {
    let candidates = group.candidatesByTerm().mapValues { Set($0) }
    let all = group.leaderTerms.isEmpty ? group.termlessLeaders : group.leaderTerms
    var earlier: [LeaderEndAnalysis] = []
    var rest = all[...]
    history.leaderships.reserveCapacity(all.count)
    while let rank = rest.first?.rank {
      let rivals = Self.inOrderOfTime(Array(rest.prefix { $0.rank == rank }))
      rest = rest.dropFirst(rivals.count)
      let predecessor = history.leaderships.indices.last
      let analyses = rivals.map { LeaderEndAnalysis($0, next: rest.first, evidence, candidates: candidates) }
      for (i, analysis) in analyses.enumerated() {
        let led = analysis.led
        var leadership = ClusterHistory.Leadership(
          reference: led.reference, start: led.begin.position, end: analysis.end,
          outageBefore: outages.outage(before: led, after: earlier.last),
          predecessor: predecessor, rivals: rivals[..<i].reversed().map(\.leader))
        leadership.isFirstOfCluster =
          history.leaderships.isEmpty && history.unplacedLeaders.isEmpty
          && group.history(of: led.witness)?.clusterBegin(before: led.term) != nil
        history.leaderships.append(leadership)
        lastFollowed.append(analysis.lastFollowed)
      }
      earlier = analyses
    }
    return earlier
  }

  /// Terms do not order two leaders of one term, so their timestamps do.
  private static func inOrderOfTime(_ rivals: [LeaderTerm]) -> [LeaderTerm] {
    guard rivals.count > 1, rivals.allSatisfy(\.begin.time.isKnown) else { return rivals }
    return rivals.sorted(byTime: \.begin.time.value)
  }
}
