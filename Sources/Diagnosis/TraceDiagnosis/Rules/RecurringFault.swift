import LoggedErrors
import TraceEvents
import TraceHistory

extension DiagnosisRule {
  /// A fault that recurs until the logs end is probably not over.
  static let recurringFault = DiagnosisRule(name: "RecurringFault") { seen, ledger in
    guard seen.seesDatedLogs else { return }
    let losses = (ledger.lostLeaders(seen) + ledger.stalledLeaders(seen)).series(until: seen.end)
    ledger.conclude(.keepsLosingLeader, from: losses, seen)
    let counted = Set(losses.flatMap(\.claims).map(\.id))
    let faults = ledger.all(.down, .unreachable).filter { !counted.contains($0.id) }
      .map { Occurrence(claims: [$0], during: $0.during, cause: ledger.reason(for: $0)) }
      .filter(\.isKnownFault)
    let searches = ledger.searchesForLeader
    for party in (faults + searches).map(\.party).uniqued where !ledger.holds(.removed, about: party) {
      // A server's own lines count its faults better than its peers' probes, which miss the short ones.
      let own = searches.filter { $0.party == party }.series(until: seen.end)
      let series = own.isEmpty ? faults.filter { $0.party == party }.series(until: seen.end) : own
      ledger.conclude(.keepsFailing, from: series, seen)
    }
    // A link counts in both directions, because either end may be the one that notices a break.
    let breaks = ledger.brokenLinks.filter { !counted.contains($0.claims[0].id) && $0.isKnownFault }
    for ends in breaks.map(\.endsOfLink).uniqued {
      let isExplained = ends.contains { ledger.holds(.keepsFailing, .removed, about: $0) }
      guard !isExplained else { continue }
      let series = breaks.filter { $0.endsOfLink == ends }.series(until: seen.end)
      ledger.conclude(.keepsFailing, from: series, seen)
    }
  }
}

/// One time at which a server or a link failed.
private struct Occurrence {
  var claims: [Claim]
  var during: Interval
  var cause: Cause?
  /// Nil unless the fault is that of one link.
  var link: (reporter: Party, unreached: Party)?

  var party: Party? { link?.unreached ?? claims[0].subject }
  var endsOfLink: Set<Party> { link.map { [$0.reporter, $0.unreached] } ?? [] }

  /// Whether its cause is known, and is not a request to stop.
  var isKnownFault: Bool { cause?.isRequestedStop == false }
}

extension [Occurrence] {
  /// The separate occurrences that follow each other closely until a time; empty if they are too few, or have stopped.
  fileprivate func series(until end: WallTime) -> [Occurrence] {
    var series: [Occurrence] = []
    var longest: Duration = .zero
    for next in sorted(by: { $0.during.begin < $1.during.begin }) {
      let gap = series.last.map { next.during.begin - $0.during.end } ?? .unbounded
      guard gap > Thresholds.jitter else {
        series[series.count - 1].claims += next.claims
        series[series.count - 1].during = series[series.count - 1].during.union(next.during)
        continue
      }
      if gap > Thresholds.recurrence {
        series = []
        longest = .zero
      } else {
        longest = Swift.max(longest, gap)
      }
      series.append(next)
    }
    guard series.count >= Thresholds.repetitions, let last = series.last?.during else { return [] }
    return end - last.end <= longest * 2 && last.length <= Thresholds.recurrence ? series : []
  }
}

extension Ledger {
  /// The unplanned ends of leaderships whose leaders kept running.
  fileprivate func lostLeaders(_ seen: Observations) -> [Occurrence] {
    let ends = all(.leadershipEnded)
    let areInTurn = Set(ends.suffix(Thresholds.repetitions).map(\.subject)).count > 1
    return ends.compactMap { claim in
      guard let reason = claim.leadershipEnd?.reason, let party = claim.subject,
        [.silent, .stalled, .quorumLost, .higherTerm].contains(reason),
        !has(.down, about: party, during: claim.during)
      else { return nil }
      let claims = [claim] + all(.unreachable, about: party, during: claim.during)
      let row = claims.lazy.compactMap(self.reason).first
      var occurrence = Occurrence(claims: claims, during: claim.during, cause: row)
      let fellSilent = reason == .silent && row == Cause.noAnswer
      if fellSilent, areInTurn, seen.record(of: party) != nil { occurrence.cause = Cause.paused }
      return occurrence
    }
  }

  /// The times in which one server did not reach one other.
  fileprivate var brokenLinks: [Occurrence] {
    all(.cutOff, .unreachable).compactMap { claim in
      guard claim.says.count == nil, let why = cause(of: claim)?.says else { return nil }
      let isOneLink = why.subjects.count == 1 && why.others.count == 1 && why.subjects != why.others
      guard isOneLink else { return nil }
      return Occurrence(
        claims: [claim], during: claim.during, cause: reason(for: claim),
        link: (reporter: why.others[0], unreached: why.subjects[0]))
    }
  }

  /// The times in which a server was the only one without a leader, each with what its peers logged meanwhile.
  fileprivate var searchesForLeader: [Occurrence] {
    let ongoing = current(.leads).isEmpty ? [] : current(.lacksLeader)
    return (timesAlone + ongoing).compactMap { claim in
      guard let party = claim.subject else { return nil }
      let seenByPeers = all(.unreachable, about: party, during: claim.during)
      let logged = seenByPeers.compactMap { reason(for: $0) }.first { $0.effect != .silent }
      return Occurrence(claims: [claim] + seenByPeers, during: claim.during, cause: logged ?? .partition)
    }
  }

  /// The times at which a follower gave up a leader that reports a delay, even if that leader stayed in office.
  fileprivate func stalledLeaders(_ seen: Observations) -> [Occurrence] {
    let slow = reports.filter(\.problem.mayCostLeadership)
    guard !slow.isEmpty else { return [] }
    return seen.group.servers.flatMap { record in
      let segments = record.segments.suffix(Thresholds.detail)
      return zip(segments, segments.dropFirst()).compactMap { before, after -> Occurrence? in
        guard let leader = before.leader, after.isCampaigning else { return nil }
        let during = Interval(
          seen.time(after.begin, of: record.server), seen.time(after.last, of: record.server))
        return slow.first {
          $0.problem.reporter == .server(leader) && $0.problem.delays.contains { $0.overlaps(during) }
        }
        .map { Occurrence(claims: [$0.observed], during: during, cause: $0.problem.cause) }
      }
    }
  }

  fileprivate mutating func conclude(
    _ kind: Proposition.Kind, from series: [Occurrence], _ seen: Observations
  ) {
    guard let first = series.first else { return }
    let period = Interval(first.during.begin, seen.end)
    let isAlone = first.claims[0].kind == .lacksLeader
    let says = Proposition(
      kind, kind == .keepsFailing ? first.party.asList : [], others: (first.link?.reporter).asList,
      cause: isAlone ? .noLeader : nil, count: series.count)
    let effect = conclude(
      says, during: period, .current, from: series.flatMap(\.claims), assuming: .recursAgain)
    let groups = Dictionary(grouping: series) { $0.cause }.values
    guard let most = groups.first(where: { 2 * $0.count > series.count }), let row = most[0].cause else {
      return
    }
    let shown = most.flatMap(\.claims).compactMap { $0.kind == .reported ? $0 : cause(of: $0) }
    let assumption: Assumption? =
      switch kind {
      case .keepsFailing where row == Cause.partition: .networkAtFault
      case .keepsFailing: nil
      default: .sameFault
      }
    // Of a link's two directions, the cause states one.
    let sufferers = first.link == nil ? most.compactMap(\.party).uniqued : most[0].party.asList
    let reporters = most[0].link.map { [$0.reporter] } ?? shown.flatMap(\.says.others).uniqued
    let common = conclude(
      Proposition(.suffers, sufferers, others: reporters, cause: row),
      during: period, .open,
      from: shown + most.flatMap(\.claims).compactMap(explanation) + (isAlone ? [effect] : []),
      assuming: assumption)
    explain(effect, by: common)
  }
}
