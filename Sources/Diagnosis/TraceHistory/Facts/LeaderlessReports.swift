package import TraceEvents

/// A server that repeatedly reported that it had no leader.
package struct LeaderlessReports: ServerFact {
  package var server: ServerID
  package var count: Int
  package var duration: DurationBounds
  package var lines: [SourcePosition] = []

  /// The reports since the server's last leader; also its failed requests, if the logs show no leader at all.
  package init?(_ record: ServerRecord, _ history: ClusterHistory) {
    var runs: [(first: Stamp, last: Stamp, count: Int)] = []
    if history.leaderships.isEmpty, history.unplacedLeaders.isEmpty, history.unnamedLeaders.isEmpty {
      runs = record.signs.filter { [.leaderUnknown, .readDropped, .proposalDropped].contains($0.trouble) }
        .map { ($0.first, $0.last, $0.reports) }
    } else if let denials = record.denials, denials.count > 1, record.segments.last?.isCampaigning == false {
      runs = [(denials.first, denials.last, denials.count)]
    }
    guard let first = runs.first?.first, let last = runs.last?.last else { return nil }
    server = record.server
    count = runs.reduce(0) { $0 + $1.count }
    duration = DurationBounds(least: first.bounds(to: last).least, clock: server)
    lines = [first.position, last.position].uniqued
  }
}
