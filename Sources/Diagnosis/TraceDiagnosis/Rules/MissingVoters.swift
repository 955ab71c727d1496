import TraceCore

extension Rule {
  /// A cause explains a missing leader only if it takes away the majority.
  static let missingVoters = Rule(name: "MissingVoters") { seen, ledger in
    for effect in ledger.current(.noLeader, .noQuorum, .lacksLeader) {
      let search = MissingVoters(effect: effect, seen: seen, ledger: ledger)
      let candidates = search.faultsOfPeers.asList + search.ownFaults
      let best = candidates.map(\.cause).mostSpecific
      guard let chosen = candidates.first(where: { $0.cause.id == best?.id }) ?? search.fallback else {
        continue
      }
      ledger.explain(effect, by: chosen.cause, with: chosen.support, assuming: chosen.assumption)
    }
  }
}

/// The search for the cause of one missing leader or quorum.
private struct MissingVoters {
  struct Candidate {
    var cause: Claim
    var support: [Claim] = []
    var assumption: Assumption?
  }

  let effect: Claim
  let seen: Observations
  let ledger: Ledger

  /// The servers that have no leader.
  private var leaderless: [Party] {
    effect.kind == .lacksLeader ? effect.says.subjects : ledger.current(.lacksLeader).compactMap(\.subject)
  }

  /// Whether a server without a leader had led, and reported that the peers that it could reach were too few.
  private var hasLostQuorum: Bool {
    leaderless.compactMap(seen.record).contains { $0.troubles.contains { $0.trouble == .quorumLost } }
  }

  /// The faults that have not ended and that came first, each with the peers that it takes away.
  private var faults: [(claim: Claim, lost: [Party])] {
    let since = min(ledger.outageBegin, effect.kind == .lacksLeader ? effect.during.begin : .distantFuture)
    return ledger.all(.down, .unreachable, .cutOff).filter { $0.extent != .ended && $0.says.count == nil }
      .compactMap { claim in
        guard let subject = claim.subject else { return nil }
        if claim.kind == .cutOff { return leaderless.contains(subject) ? (claim, claim.says.others) : nil }
        // A log of a server that is down does not end with its lack of a leader, so its own earlier attempts count too.
        let attempts = min(since, seen.leaderlessSince(subject) ?? .distantFuture)
        let isLate =
          claim.kind == .down && effect.kind != .noQuorum
          && claim.during.begin - Thresholds.staleReport > attempts && !repeatsFailure(claim, at: attempts)
        return isLate || effect.kind == .lacksLeader && leaderless.contains(subject)
          ? nil : (claim, [subject])
      }
  }

  /// Whether the server was already down at an earlier time for the same fault, as in a crash loop.
  private func repeatsFailure(_ down: Claim, at time: WallTime) -> Bool {
    guard let cause = ledger.cause(of: down)?.says.cause, !cause.isEndOfProcess else { return false }
    return ledger.all(.down).contains {
      $0.subject == down.subject && $0.during.contains(time, slack: Thresholds.staleReport)
        && ledger.cause(of: $0)?.says.cause == cause
    }
  }

  /// The cause of the faults of peers, if they leave no majority.
  var faultsOfPeers: Candidate? {
    guard
      effect.kind != .lacksLeader || !ledger.holds(.leads)
        || faults.contains(where: { $0.claim.kind == .cutOff })
    else { return nil }
    let voters = ledger.current(.voters).first
    var faults = faults.sorted { $0.claim.during.begin < $1.claim.during.begin }
    let named = (seen.group.participants.map(Party.server) + leaderless + faults.flatMap(\.lost)).uniqued
    let members = voters?.says.subjects ?? named
    func isEnough(_ faults: [(claim: Claim, lost: [Party])]) -> Bool {
      let lost = Set(faults.flatMap(\.lost))
      // An address stands for a voter that no fault names.
      let count = lost.count { members.contains($0) || $0.server == nil }
      let size = voters == nil && !hasLostQuorum ? max(members.count, Thresholds.usualVoters) : members.count
      return size - count < Quorum.majority(of: size)
    }
    faults.removeAll { !$0.lost.contains { members.contains($0) || $0.server == nil } }
    let causes = faults.compactMap { ledger.cause(of: $0.claim) }
    let sufficient = causes.filter { cause in
      isEnough(faults.filter { ledger.cause(of: $0.claim)?.says.cause == cause.says.cause })
    }
    if sufficient.isEmpty, case let lasting = faults.filter(\.claim.isCurrent), isEnough(lasting) {
      faults = lasting
    }
    // If no cause is enough by itself, it is that of the fault which took the majority away.
    guard let last = faults.indices.first(where: { isEnough(Array(faults[...$0])) }),
      let cause = sufficient.mostSpecific ?? faults[...last].compactMap({ ledger.cause(of: $0.claim) }).last
    else { return nil }
    let own = faults.filter { ledger.cause(of: $0.claim)?.says.cause == cause.says.cause }
    let used = sufficient.isEmpty ? faults : own
    let isNamed = voters != nil && used.allSatisfy { $0.lost.allSatisfy { $0.server != nil } }
    return Candidate(
      cause: cause,
      support: used.map(\.claim) + own.compactMap { ledger.explanation(of: $0.claim) } + voters.asList,
      assumption: !isNamed ? .noOtherVoters : used.allSatisfy(\.claim.isCurrent) ? nil : .noRecovery)
  }

  /// The faults that keep all leaderless servers from taking part.
  var ownFaults: [Candidate] {
    guard effect.kind != .noQuorum else { return [] }
    let own = leaderless.map { party -> [Candidate] in
      let conditions = ledger.all(.removed, .unreachable, .failing, .cannotJoin, .lostState).filter {
        $0.subject == party && ($0.extent != .ended || $0.kind == .lostState || setsOff($0))
      }
      return conditions.compactMap { condition in
        guard let cause = ledger.cause(of: condition), let explanation = ledger.explanation(of: condition),
          cause.extent != .ended || setsOff(condition), condition.kind != .failing || mayStopRaft(cause)
        else { return nil }
        let isDirect = condition.isCurrent && (condition.kind == .removed || condition.kind == .unreachable)
        return Candidate(
          cause: cause, support: [condition, explanation],
          assumption: isDirect && effect.kind == .lacksLeader ? nil : .sameFault)
      }
    }
    return (own.first ?? []).filter { candidate in
      own.allSatisfy { $0.contains { $0.cause.says.cause == candidate.cause.says.cause } }
    }
  }

  /// Whether a server's own error came just before it lost its leader or its leadership.
  private func setsOff(_ condition: Claim) -> Bool {
    condition.kind == .failing
      && (.zero...Thresholds.step).contains(effect.during.begin - condition.during.end)
  }

  /// Whether a server's own fault is at the time of the effect, and grave; one that it only warns of is often repaired.
  private func mayStopRaft(_ cause: Claim) -> Bool {
    let levels = ledger.premises(of: cause).compactMap { ($0.fact as? Problem)?.level }
    return (cause.says.cause?.effect != .stops || levels.max() != .warning)
      && (cause.isCurrent || cause.during.overlaps(effect.during, slack: Thresholds.staleReport))
  }

  /// A lasting fault whose servers are not identified, or one of the leader that a server cannot follow.
  var fallback: Candidate? {
    guard effect.kind != .noQuorum else { return nil }
    let leader = ledger.current(.leads).first?.subject
    let causes = ledger.all(.suffers).filter { cause in
      guard let row = cause.says.cause, cause.extent != .ended else { return false }
      if row == Cause.partition, cause.premises.contains(effect.id) { return true }
      if let leader { return row.effect == .stops && cause.says.subjects == [leader] }
      return row.effect == .cuts && cause.says.subjects.allSatisfy { $0.server == nil }
        && cause.says.others.contains(where: leaderless.contains)
        && !seen.hasContact(leaderless, since: effect.during.begin)
    }
    return causes.mostSpecific.map {
      Candidate(cause: $0, assumption: $0.assumption ?? (leader == nil ? .onlyVisibleFault : .sameFault))
    }
  }
}

extension Ledger {
  /// Since when servers lack a leader, apart from those that were left out while the others still had one.
  var outageBegin: WallTime {
    let lastLed = self.all(.leadershipEnded).last?.during.begin
    let (all, absent) = (current(.lacksLeader), current(.unreachable, .removed).map(\.subject))
    let others = all.filter {
      !absent.contains($0.subject) && $0.during.begin + Thresholds.retry >= lastLed ?? .distantPast
    }
    return (others.isEmpty ? all : others).map(\.during.begin).min() ?? .distantFuture
  }
}

extension Observations {
  /// When a server began the campaigns with which its last process ended.
  fileprivate func leaderlessSince(_ party: Party) -> WallTime? {
    guard let record = record(of: party) else { return nil }
    let last = record.segments.reversed().drop { !$0.isUp }.prefix { $0.isUp && $0.leader == nil }
    return last.filter(\.isCampaigning).last.map { time($0.begin, of: record.server) }
  }

  /// Whether one of some servers has received a peer's message since about a time.
  func hasContact(_ parties: [Party], since time: WallTime) -> Bool {
    parties.compactMap(record).contains { record in
      record.contacts.received.contains {
        $0.key != record.server && self.time($0.value.last, of: record.server) >= time - Thresholds.reaction
      }
    }
  }
}
