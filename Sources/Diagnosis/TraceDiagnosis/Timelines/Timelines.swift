package import TraceEvents
package import TraceHistory

/// What the ledger ends in: one answer for each moment, about each server and about the cluster.
///
/// A server's periods do not overlap, and reach the last line of any log. Its own lines and its followers' give its roles,
/// and its faults cover them. After its last line it has a role, or is down, only if a claim says so. The cluster's timeline
/// says who leads, and whether a quorum is left and writes are possible at the end.
package struct Timelines: Sendable {
  package private(set) var servers: [ServerTimeline] = []
  package private(set) var cluster = ClusterTimeline()
  /// The time of the last line of any kind; nil without timestamps.
  package private(set) var end: WallTime?

  package init() {}

  /// - Parameter detail: how many of the latest roles of each server, and of the latest leaderships, get periods.
  init(_ ledger: Ledger, _ seen: Observations, _ analysis: HistoryAnalysis, detail: Int) {
    servers = (seen.group.participants.map(Party.server) + seen.coverage.writers).uniqued.map { party in
      let spans = party.server.map { analysis.spans(of: $0, last: detail) } ?? []
      return ServerTimelineBuilder(party, spans, ledger, seen).timeline
    }
    end = seen.coverage.lastTime
    cluster = ClusterTimeline(ledger, seen, self, detail: detail)
  }

  package subscript(party: Party) -> ServerTimeline? { servers.first { $0.party == party } }

  package mutating func relocate(_ move: (SourcePosition) -> SourcePosition) {
    for i in servers.indices { servers[i].periods.relocate(move) }
  }
}
