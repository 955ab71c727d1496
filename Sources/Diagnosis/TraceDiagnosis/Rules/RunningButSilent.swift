import TraceCore

extension Rule {
  /// A server that runs while its links time out is probably partitioned.
  static let runningButSilent = Rule(name: "RunningButSilent") { seen, ledger in
    let reports = ledger.reports.filter { $0.problem.effect == .silent && $0.problem.isWithinCluster }
    for effect in ledger.all(.unreachable, .cutOff) {
      guard let party = effect.subject, let cause = ledger.premises(of: effect).first?.says.cause,
        cause.effect == .silent,
        effect.during.length >= Thresholds.failure || effect.kind == .cutOff && effect.isCurrent,
        effect.kind == .unreachable || effect.says.others.count > 1 && cause == Cause.noAnswer,
        ledger.all(.suffers, about: party, during: effect.during).allSatisfy({ $0.says.cause != Cause.paused }
        )
      else { continue }
      let areOthersAtFault = effect.says.others.allSatisfy { other in
        ledger.has(.down, about: other, during: effect.during)
          || ledger.reports.contains {
            $0.problem.reporter == other && $0.problem.cause == Cause.paused
              && $0.problem.delays.contains { $0.overlaps(effect.during) }
          }
      }
      // A server that still reaches a majority is not the one that is cut off.
      let voters = seen.voters(at: effect.during.begin)?.count ?? seen.group.servers.count
      let hasMajority = voters > 2 * effect.says.others.count
      if effect.kind == .cutOff, !effect.says.others.isEmpty, areOthersAtFault || hasMajority { continue }
      // A server that was paused logs its timeouts only when it resumes.
      let early = Interval(
        effect.during.begin - Thresholds.staleReport, effect.during.end - Thresholds.reaction)
      let recovery =
        seen.errors.contacts(with: party).first { $0.time > effect.during.begin }?.time ?? .distantFuture
      let own = reports.filter {
        $0.problem.reporter == party && $0.during.overlaps(early)
          && $0.during.begin < recovery - Thresholds.reaction
          && ($0.during.length >= Thresholds.failure || effect.kind == .unreachable)
      }
      let campaigns = (party.server.map(seen.group.campaigns) ?? []).filter {
        let time = seen.time($0.begin, of: $0.server)
        return time >= effect.during.begin && time <= min(early.end, recovery - Thresholds.reaction)
      }
      // A server that was paused does not also ask for votes when it resumes.
      let isCandidate = effect.kind == .cutOff && effect.isCurrent && seen.endsInCampaign(party)
      guard !own.isEmpty || campaigns.count > 1 || isCandidate,
        !seen.wasHeard(party, during: Interval(effect.during.begin, early.end))
      else { continue }
      ledger.conclude(
        Proposition(.suffers, [party], others: effect.says.others, cause: .partition), during: effect.during,
        min(effect.extent, .open), from: [effect] + own.map(\.observed), assuming: .networkAtFault,
        lines: campaigns.prefix(1).map(\.begin.position))
    }
  }
}

extension Observations {
  /// Whether another server logged a vote request of a party in a period.
  func wasHeard(_ party: Party, during period: Interval) -> Bool {
    group.servers.contains { record in
      record.milestones.contains { milestone in
        let candidate = milestone.comparison?.candidate
        guard let candidate, candidate == party.server, candidate != record.server else { return false }
        let time = time(milestone.stamp, of: record.server)
        return time > period.begin + Thresholds.reaction && time < period.end - Thresholds.staleReport
      }
    }
  }
}
