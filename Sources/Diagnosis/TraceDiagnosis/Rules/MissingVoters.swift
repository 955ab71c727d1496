import LoggedErrors
import TraceEvents
import TraceHistory

extension DiagnosisRule {
  /// A cause explains a missing leader only if it takes away the majority.
  static let missingVoters = DiagnosisRule(name: "MissingVoters") { seen, ledger in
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

  /// A claim that some servers are down or cannot be reached, with the peers that it takes away.
  typealias Fault = (claim: Claim, lost: [Party])

  let effect: Claim
  let seen: Observations
  let ledger: Ledger

  /// The servers that have no leader.
  private var leaderless: [Party] {
    effect.kind == .lacksLeader ? effect.says.subjects : ledger.current(.lacksLeader).compactMap(\.subject)
  }

  /// Whether a server without a leader had led, and reported that the peers that it could reach were too few.
  private var hasLostQuorum: Bool {
    leaderless.compactMap(seen.record).contains { $0.signs.contains { $0.trouble == .quorumLost } }
  }

  /// The faults that have not ended and that came first.
  private var faults: [Fault] {
    var since = ledger.outageBegin
    if effect.kind == .lacksLeader { since = min(since, effect.during.begin) }
    return ledger.all(.down, .absent, .unreachable, .cutOff).compactMap { claim -> Fault? in
      if claim.kind == .absent, ledger.holds(.unreachable, about: claim.subject) { return nil }
      guard claim.extent != .ended, claim.says.count == nil, let subject = claim.subject else { return nil }
      if claim.kind == .cutOff { return leaderless.contains(subject) ? (claim, claim.says.others) : nil }
      if effect.kind == .lacksLeader, leaderless.contains(subject) { return nil }
      return wentDownLater(subject, claim, than: since) ? nil : (claim, [subject])
    }
  }

  /// Whether a server went down only after the leader was missing, so that its downtime is not the cause.
  private func wentDownLater(_ party: Party, _ claim: Claim, than outageBegin: WallTime) -> Bool {
    guard claim.kind == .down, effect.kind != .noQuorum else { return false }
    // A log of a server that is down does not end with its lack of a leader, so its own earlier attempts count too.
    let attempts = min(outageBegin, seen.leaderlessSince(party) ?? outageBegin)
    return claim.during.begin - Thresholds.staleReport > attempts && !repeatsFailure(claim, at: attempts)
  }

  /// Whether the server was already down at an earlier time for the same fault, as in a crash loop.
  private func repeatsFailure(_ down: Claim, at time: WallTime) -> Bool {
    guard let cause = ledger.reason(for: down), !cause.isEndOfProcess else { return false }
    return ledger.all(.down).filter { $0.subject == down.subject }.contains {
      $0.during.contains(time, slack: Thresholds.staleReport) && ledger.reason(for: $0) == cause
    }
  }

  /// The cause of the faults of peers, if they leave no majority.
  var faultsOfPeers: Candidate? {
    // While another server leads, only a server that is cut off can lack a majority.
    let isLeftOut = effect.kind == .lacksLeader && ledger.holds(.leads)
    if isLeftOut, !faults.contains(where: { $0.claim.kind == .cutOff }) { return nil }
    let voters = ledger.current(.voters).first
    var faults = faults.sorted(byTime: \.claim.during.begin)
    let named = (seen.group.participants.map(Party.server) + leaderless + faults.flatMap(\.lost)).uniqued
    let members = voters?.says.subjects ?? named
    // An address stands for a voter that no fault names.
    func mayVote(_ party: Party) -> Bool { members.contains(party) || party.server == nil }
    func isEnough(_ faults: [Fault]) -> Bool {
      let count = Set(faults.flatMap(\.lost)).count(where: mayVote)
      let size = voters == nil && !hasLostQuorum ? max(members.count, Thresholds.usualVoters) : members.count
      return size - count < Quorum.majority(of: size)
    }
    faults.removeAll { !$0.lost.contains(where: mayVote) }
    let causes = faults.compactMap { ledger.cause(of: $0.claim) }
    let sufficient = causes.filter { cause in
      isEnough(faults.filter { ledger.reason(for: $0.claim) == cause.says.cause })
    }
    if sufficient.isEmpty, case let lasting = faults.filter(\.claim.isCurrent), isEnough(lasting) {
      faults = lasting
    }
    // If no cause is enough by itself, it is that of the fault which took the majority away.
    guard let last = faults.indices.first(where: { isEnough(Array(faults[...$0])) }),
      let cause = sufficient.mostSpecific ?? faults[...last].compactMap({ ledger.cause(of: $0.claim) }).last
    else { return nil }
    let own = faults.filter { ledger.reason(for: $0.claim) == cause.says.cause }
    let used = sufficient.isEmpty ? faults : own
    return Candidate(
      cause: cause,
      support: used.map(\.claim) + own.compactMap { ledger.explanation(of: $0.claim) } + voters.asList,
      assumption: doubt(about: used, voters: voters))
  }

  /// What must be assumed for some faults to take the majority away; nil if the logs prove it.
  private func doubt(about faults: [Fault], voters: Claim?) -> Assumption? {
    guard voters != nil, faults.flatMap(\.lost).allSatisfy({ $0.server != nil }) else {
      return .noOtherVoters
    }
    return faults.allSatisfy(\.claim.isCurrent) ? nil : .noRecovery
  }

  /// The faults that keep all leaderless servers from taking part.
  var ownFaults: [Candidate] {
    guard effect.kind != .noQuorum else { return [] }
    let conditions = ledger.all(.removed, .unreachable, .failing, .cannotJoin, .lostState)
    let own = leaderless.map { party in conditions.filter { $0.subject == party }.compactMap(candidate) }
    return (own.first ?? []).filter { candidate in
      own.allSatisfy { $0.contains { $0.cause.says.cause == candidate.cause.says.cause } }
    }
  }

  /// The cause of a server's condition, if it may keep that server from taking part.
  private func candidate(for condition: Claim) -> Candidate? {
    guard let cause = ledger.cause(of: condition), let explanation = ledger.explanation(of: condition) else {
      return nil
    }
    let isOver = cause.extent == .ended || condition.extent == .ended && condition.kind != .lostState
    if isOver, !setsOff(condition) { return nil }
    if condition.kind == .failing, !mayStopRaft(cause) { return nil }
    let isDirect = condition.isCurrent && [.removed, .unreachable].contains(condition.kind)
    return Candidate(
      cause: cause, support: [condition, explanation],
      assumption: isDirect && effect.kind == .lacksLeader ? nil : .sameFault)
  }

  /// Whether a server's own error came just before it lost its leader or its leadership.
  private func setsOff(_ condition: Claim) -> Bool {
    condition.kind == .failing
      && (.zero...Thresholds.step).contains(effect.during.begin - condition.during.end)
  }

  /// Whether a server's own fault is at the time of the effect, and grave; one that it only warns of is often repaired.
  private func mayStopRaft(_ cause: Claim) -> Bool {
    let levels = ledger.premises(of: cause).compactMap { ($0.fact as? Problem)?.level }
    if cause.says.cause?.effect == .stops, levels.max() == .warning { return false }
    return cause.isCurrent || cause.during.overlaps(effect.during, slack: Thresholds.staleReport)
  }

  /// A lasting fault whose servers are not identified, or one of the leader that a server cannot follow.
  var fallback: Candidate? {
    guard effect.kind != .noQuorum else { return nil }
    let leader = ledger.current(.leads).first?.subject
    let causes = ledger.all(.suffers).filter { cause in
      guard let row = cause.says.cause, cause.extent != .ended else { return false }
      if row == Cause.partition, cause.premises.contains(effect.id) { return true }
      if let leader { return row.effect == .stops && cause.says.subjects == [leader] }
      guard cause.isRejectionOfUnnamedPeers, cause.says.others.contains(where: leaderless.contains) else {
        return false
      }
      return !seen.hasContact(leaderless, since: effect.during.begin)
    }
    return causes.mostSpecific.map {
      Candidate(cause: $0, assumption: $0.assumption ?? (leader == nil ? .onlyVisibleFault : .sameFault))
    }
  }
}

extension Claim {
  /// Whether its cause cuts links to peers that the lines identify only by address.
  fileprivate var isRejectionOfUnnamedPeers: Bool {
    says.cause?.effect == .cuts && says.subjects.allSatisfy { $0.server == nil }
  }
}

extension Ledger {
  /// Since when servers lack a leader, apart from those that were left out while the others still had one.
  var outageBegin: WallTime {
    let lastLed = self.all(.leadershipEnded).last?.during.begin
    let all = current(.lacksLeader)
    let absent = current(.unreachable, .removed).map(\.subject)
    let others = all.filter {
      !absent.contains($0.subject) && !lastLed.isAfter($0.during.begin + Thresholds.retry)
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
