import TraceEvents
import TraceHistory

extension DiagnosisRule {
  /// A server that asks for votes for seconds, and then finds a leader that was in office meanwhile, had been left out.
  static let aloneWithoutLeader = DiagnosisRule(name: "AloneWithoutLeader") { seen, ledger in
    for record in seen.group.servers where seen.seesErrors && !record.isComplete {
      for (first, found) in record.searchesForLeader {
        let during = Interval(seen.time(first, of: record.server), seen.time(found.begin, of: record.server))
        let leader = seen.leader(at: during.end - Thresholds.failure)
        guard during.length >= Thresholds.failure, leader == found.leader, leader != record.server else {
          continue
        }
        ledger.conclude(
          Proposition(
            .lacksLeader, [.server(record.server)], others: leader.map(Party.server).asList,
            duration: during.length), during: during, from: [],
          lines: [first.position, found.begin.position])
      }
    }
  }
}

extension ServerRecord {
  /// For each time that a process lost its leader and campaigned, its first attempt and the segment in which it has a leader again.
  fileprivate var searchesForLeader: [(first: Stamp, found: Segment)] {
    var searches: [(first: Stamp, found: Segment)] = []
    var hadLeader: Bool = false
    var first: Stamp? = nil
    for (place, segment) in zip(segments.indices, segments).suffix(Thresholds.detail) {
      if !segment.isUp || startsIncarnation(place) {
        hadLeader = false
        first = nil
      } else if segment.leader != nil {
        if let first, first.position.file == segment.begin.position.file { searches.append((first, segment)) }
        hadLeader = true
        first = nil
      } else if segment.isCampaigning {
        if hadLeader { first = first ?? segment.begin }
      } else if !segment.begin.duration(to: segment.end ?? segment.last).isAtMost(Thresholds.step) {
        // A follower that no longer campaigns may have a leader that it does not name.
        first = nil
      }
    }
    return searches
  }
}

extension Ledger {
  /// The past times in which a server had no leader although the others had one.
  package var timesAlone: [Claim] {
    all(.lacksLeader).filter { $0.rule?.name == DiagnosisRule.aloneWithoutLeader.name }
  }
}
