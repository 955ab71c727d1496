package import TraceEvents

/// A server that is still trying to be elected when its log ends.
package struct OngoingElection: ServerFact {
  package var server: ServerID
  package var term: Term?
  package var attempts: Int
  package var duration: DurationBounds
  /// Whether the other voters are too few to have a leader.
  package var isWholeCluster = false
  /// The voter whose lines show the attempts; nil for the candidate's own lines.
  package var voter: ServerID?
  package var lines: [SourcePosition] = []
}

extension OngoingElection {
  /// The series of attempts with which a log ends, each soon after the one before: silence is not an outage.
  package init?(_ record: ServerRecord, _ group: GroupRecord) {
    guard let last = record.segments.last, last.isCampaigning,
      let since = record.segments.indices.reversed().prefix(while: record.isWithoutLeader).last
    else { return nil }
    let timeouts = record.milestones.filter(\.isCampaign)
    let failures = record.signs.filter { $0.trouble == .quorumMissing }.flatMap { [$0.first, $0.last] }
    let all = Set(group.campaigns(of: record.server).map(\.begin) + timeouts.map(\.stamp) + failures).filter {
      $0.position.file == record.last?.position.file && !$0.isAbove(record.segments[since].begin)
    }
    var series: [Stamp] = []
    for stamp in all.sorted(by: { $1.isAbove($0) }) {
      let pause = series.last.flatMap { stamp.duration(to: $0) }
      if pause.isOver(Thresholds.longestTimeout) { break }
      if pause.isUnder(Thresholds.instant) { series.removeLast() }
      series.append(stamp)
    }
    guard let first = series.last, let latest = series.first else { return nil }
    let isSoon = latest.duration(to: last.lastAlive).isAtMost(Thresholds.longestTimeout)
    self.init(record.server, attempts: series.count, from: first, to: isSoon ? last.lastAlive : latest)
    term = last.term
  }

  package init(_ server: ServerID, attempts: Int, from first: Stamp, to last: Stamp, voter: ServerID? = nil) {
    self.server = server
    self.attempts = attempts
    self.voter = voter
    duration = DurationBounds(least: first.bounds(to: last).least, clock: voter ?? server)
    lines = [first.position, last.position].uniqued
  }

  /// Whether it takes more attempts or more time than an ordinary election.
  package var isLasting: Bool {
    attempts > Thresholds.repetitions
      || duration.least ?? .zero >= Thresholds.usualTimeout * (attempts > 1 ? 1 : 2)
  }
}
