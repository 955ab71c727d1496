import LoggedErrors
import TraceEvents
import TraceHistory

extension DiagnosisRule {
  /// A server that runs while its links time out is probably partitioned.
  static let runningButSilent = DiagnosisRule(name: "RunningButSilent") { seen, ledger in
    let reports = ledger.reports.filter { $0.problem.effect == .silent && $0.problem.isWithinCluster }
    for effect in ledger.all(.unreachable, .cutOff) {
      guard let party = effect.subject, ledger.isLastingSilence(effect), !seen.isStranded(party),
        !ledger.isPaused(party, during: effect.during), !ledger.isFaultOfPeers(effect, seen)
      else { continue }
      // A server that was paused logs its timeouts only when it resumes.
      let early = Interval(
        effect.during.begin - Thresholds.staleReport, effect.during.end - Thresholds.reaction)
      let recovery =
        seen.errors.contacts(with: party).first { $0.time > effect.during.begin }?.time ?? .distantFuture
      let meanwhile = reports.filter { $0.problem.reporter == party && $0.during.overlaps(early) }
      let own = meanwhile.filter {
        $0.during.begin < recovery - Thresholds.reaction
          && ($0.during.length >= Thresholds.failure || effect.kind == .unreachable)
      }
      let campaigns = party.server.asList.flatMap(seen.group.campaigns).filter {
        let time = seen.time($0.begin, of: $0.server)
        return time >= effect.during.begin && time <= min(early.end, recovery - Thresholds.reaction)
      }
      // A server that was paused does not also ask for votes when it resumes.
      let isCandidate = effect.isCutOffAtEnd && seen.endsInCampaign(party)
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

extension Claim {
  fileprivate var isCutOffAtEnd: Bool { kind == .cutOff && isCurrent }
}

extension Ledger {
  /// Whether links time out for long; a server that is cut off must get no answer from several peers.
  fileprivate func isLastingSilence(_ effect: Claim) -> Bool {
    guard let cause = premises(of: effect).first?.says.cause, cause.effect == .silent,
      effect.during.length >= Thresholds.failure || effect.isCutOffAtEnd
    else { return false }
    if effect.kind == .unreachable { return true }
    return effect.says.others.count > 1 && cause == Cause.noAnswer
  }

  /// Whether the peers that a server cannot reach are a minority, or were all down or paused.
  fileprivate func isFaultOfPeers(_ effect: Claim, _ seen: Observations) -> Bool {
    let peers = effect.says.others
    guard effect.kind == .cutOff, !peers.isEmpty else { return false }
    // A server that still reaches a majority is not the one that is cut off.
    let voters = seen.voters(at: effect.during.begin)?.count ?? seen.group.servers.count
    if voters > 2 * peers.count { return true }
    let pauses = reports.map(\.problem).filter {
      $0.cause == Cause.paused && $0.delays.contains { $0.overlaps(effect.during) }
    }
    return peers.allSatisfy {
      has(.down, about: $0, during: effect.during) || pauses.map(\.reporter).contains($0)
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
