import TraceEvents
import TraceHistory

extension DiagnosisRule {
  /// A voter that turns a candidate down for its leader has one.
  static let refusedForLeader = DiagnosisRule(name: "RefusedForLeader") { seen, ledger in
    var requests: [[ServerID]: (count: Int, first: Stamp, last: LeaderSighting)] = [:]
    for sighting in seen.group.looseSightings {
      guard case .refusal(let candidate?, let count) = sighting.kind, seen.stands(sighting) else { continue }
      let key = [sighting.witness, candidate]
      let pause = requests[key]?.last.stamp.duration(to: sighting.stamp) ?? .zero
      let earlier = pause <= Thresholds.longestTimeout ? requests[key] : nil
      requests[key] = ((earlier?.count ?? 0) + count, earlier?.first ?? sighting.stamp, sighting)
    }
    for (key, run) in requests.sorted(by: { $0.key.lexicographicallyPrecedes($1.key) }) {
      let voter = key[0]
      let last = run.last.stamp
      let period = Interval(seen.time(run.first, of: voter), seen.time(last, of: voter))
      guard seen.coverage.isNearEnd(period.end, within: Thresholds.retry) else { continue }
      let says = Proposition(.hasLeader, [.server(voter)], others: run.last.leader.asList.map(Party.server))
      let election = OngoingElection(key[1], attempts: run.count, from: run.first, to: last, voter: voter)
      let observed = ledger.observe(says, during: period, .open, lines: election.lines, fact: election)
      // Requests that were queued during a partition arrive all at once.
      guard run.count >= Thresholds.repetitions, period.length >= Thresholds.failure || !seen.hasTimestamps,
        !ledger.holds(.down, about: .server(voter))
      else { continue }
      ledger.conclude(
        says, during: Interval(period.begin, seen.end), .current, from: [observed],
        assuming: .noLaterElection, fact: election)
    }
  }
}
