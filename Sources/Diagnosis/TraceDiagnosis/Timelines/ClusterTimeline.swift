import TraceCore

/// Who leads a group, whether it has a quorum and whether it accepts writes.
///
/// Each answer has its own basis, and so its own periods. What no period covers is unknown.
package struct ClusterTimeline: Sendable {
  package enum Leader: Hashable, Sendable {
    case nobody
    case server(Party)
  }

  package enum Margin: Sendable { case lost, bare }

  package enum Writes: Sendable { case refused, accepted }

  /// The answers when the logs end; nil is unknown.
  package struct Condition: Sendable {
    package var leader: TimelinePeriod<Leader>?
    package var quorum: TimelinePeriod<Margin>?
    package var writes: TimelinePeriod<Writes>?
    /// How many more voters may fail; negative if the quorum is lost.
    package var toleratedFailures: TimelinePeriod<Int>?
  }

  package internal(set) var leaders: [TimelinePeriod<Leader>] = []
  package private(set) var atEnd = Condition()

  init() {}

  init(_ ledger: Ledger, _ seen: Observations, _ servers: Timelines, detail: Int) {
    atEnd = Condition(ledger, servers, at: seen.end)
    for leadership in seen.history.leaderships.suffix(detail) { add(leadership, seen, servers) }
    if let last = atEnd.leader { leaders.cover(with: last) }
  }

  /// Adds the certain part of the outage before a leadership, and its time in office.
  private mutating func add(
    _ leadership: ClusterHistory.Leadership, _ seen: Observations, _ servers: Timelines
  ) {
    let (leader, outage) = (Party.server(leadership.leader), leadership.outageBefore)
    if let end = seen.evidence.clock.time(of: outage.end), leadership.rivals.isEmpty {
      let during = Interval(end - (outage.least ?? .zero), end)
      leaders.cover(
        with: .init(condition: .nobody, during: during, isGuess: outage.isGuess, line: outage.end))
    }
    let office = Interval(seen.time(leadership.start), leadership.end?.moment.commonLatest ?? seen.end)
    for led in servers[leader]?.periods.overlapping(office) ?? [] where led.condition == .leader {
      let period = TimelinePeriod<Leader>(
        condition: .server(leader), during: led.during, isGuess: led.isGuess, term: led.term, line: led.line)
      leaders.cover(with: period.part(to: office.end))
    }
  }
}

extension ClusterTimeline.Condition {
  fileprivate init(_ ledger: Ledger, _ servers: Timelines, at end: WallTime) {
    leader = ledger.current(.leads, .noLeader).first.map { claim in
      TimelinePeriod(claim.kind == .leads ? .server(claim.says.subjects[0]) : .nobody, by: claim)
    }
    let claims = ledger.current(.refusesWrites, .noQuorum, .noLeader, .acceptsWrites)
    writes = (claims.first { !$0.isGuess } ?? claims.first).map {
      TimelinePeriod($0.kind == .acceptsWrites ? .accepted : .refused, by: $0)
    }
    quorum = ledger.current(.noQuorum, .bareMajority).first.map {
      TimelinePeriod($0.kind == .noQuorum ? .lost : .bare, by: $0)
    }

    guard let claim = ledger.current(.voters).first else { return }
    let voters = claim.says.subjects.compactMap { servers[$0]?.health }.filter { $0.condition != .unknown }
    guard !voters.isEmpty, voters.count == claim.says.subjects.count else { return }
    let spare = voters.count { $0.condition == .up } - Quorum.majority(of: voters.count)
    toleratedFailures = TimelinePeriod(
      condition: spare, during: Interval(at: end),
      isGuess: claim.isGuess || voters.contains(where: \.isGuess))
  }
}
