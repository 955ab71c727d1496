import TraceEvents

/// Describes the sightings that belong to no leadership of the history, as at the beginning of an excerpt.
///
/// They cannot be ordered against other servers' leaderships, so each is described by the lines of its witness alone.
struct UnplacedLeaders {
  private let group: GroupRecord
  private(set) var all: [UnplacedLeader] = []

  init(_ group: GroupRecord) {
    self.group = group
    // A weaker sighting is left out if a stronger one explains it.
    for describe in [Self.own, Self.lost, Self.implied] {
      for seen in group.looseSightings {
        if let record = group.history(of: seen.witness), let led = describe(self)(seen, record) {
          all.append(led)
        }
      }
    }
    // For display only: the timestamps of different servers prove no order.
    if all.allSatisfy({ $0.lines[0].time != nil }) { all = all.sorted(byTime: \.lines[0].time) }
  }

  /// The leader that each server's last refusal shows without a name, at most one per term.
  var unnamed: [UnnamedLeader] {
    var terms: Set<Term> = []
    return group.servers.compactMap { record in
      group.looseSightings.last { $0.witness == record.server && $0.leader == nil }.flatMap(
        record.unnamedLeader)
    }.filter { terms.insert($0.term).inserted }
  }

  /// A leadership that the leader's own lines show.
  private func own(_ seen: LeaderSighting, _ record: ServerRecord) -> UnplacedLeader? {
    switch seen.kind {
    case .leading(let i) where group.termlessLeaders.isEmpty:
      let led = LeaderTerm(record, segment: i)
      let next = record.segments[(i + 1)...].first
      let report = next.flatMap { record.stepDown(in: record.segments[i], until: $0.begin) }
      var reason = report?.endReason ?? (led.isLeadershipTransfer ? .transfer : led.endReason)
      // A line that only shows the term may show the one that it leads.
      if reason == .steppedDown, next?.role == nil, next?.leader == nil { reason = nil }
      let peer = reason == .transfer ? led.transfer?.to : report?.peer
      return leadership(of: record, until: led.end ?? record.segments[i].last, reason, peer: peer)
    case .leaving(.transfer, let heir):
      // The application may log a transfer once more, and long after the step-down.
      guard !isListed(record.server) else { return nil }
      let hasFailed = record.signs.contains {
        $0.trouble == .transferFailed && seen.stamp.isAbove($0.last)
      }
      var led = leadership(of: record, until: seen.stamp, hasFailed ? nil : .transfer, peer: heir)
      led.doubt = .end
      return led
    case .leaving(let reason, let peer):
      let isKnown = record.segments.contains {
        $0.leads && $0.begin.isAtOrAbove(seen.stamp) && !$0.endsAbove(seen.stamp)
      }
      guard !isKnown else { return nil }
      var led = leadership(of: record, until: seen.stamp, reason, peer: peer)
      let terms = record.possibleTerms(ofLeadershipEndingAt: seen.stamp, for: reason)
      if terms?.lowerBound == terms?.upperBound {
        led.term = terms?.lowerBound
      } else {
        led.possibleTerms = terms
      }
      return led
    default: return nil
    }
  }

  /// A leader that the witness lost or took over from.
  private func lost(_ seen: LeaderSighting, _ record: ServerRecord) -> UnplacedLeader? {
    guard seen.kind == .lost || seen.kind == .handedOver, let leader = seen.leader,
      !group.termlessLeaders.contains(where: { $0.leader == leader })
    else { return nil }
    let earlier = record.segments.prefix { !seen.stamp.isAbove($0.begin) }
    let term = earlier.certainTerm
    // A known leadership explains the report, unless its term is certainly later than the witness's.
    guard !group.leaderTerms(of: leader).contains(where: { $0.term <= term ?? $0.term }),
      !hasFailed(leader, before: term, record)
    else { return nil }
    let known = all.filter { $0.server == leader }
    if leader == record.server {
      let led =
        deposition(of: record, at: seen.stamp) ?? leadership(of: record, until: seen.stamp, .steppedDown)
      if known.contains(where: { $0.witness == nil && $0.mayHaveTerm(of: led) }) { return nil }
      return led
    }
    if known.contains(where: { $0.witness == nil || $0.witnessTerm == term }) { return nil }
    // The heir of a transfer loses its leader as it campaigns.
    let isHeir = group.looseSightings.contains {
      $0.kind == .handedOver && $0.leader == leader && $0.stamp.isAtOrAbove(seen.stamp)
    }
    if isHeir, seen.kind == .lost { return nil }
    return UnplacedLeader(
      server: leader, witness: record.server, witnessTerm: earlier.last?.term,
      reason: isHeir ? .transfer : nil,
      timeWithoutLeader: withoutLeader(after: seen.stamp, record), lines: [seen.stamp.position])
  }

  /// A leader that is only followed or answered.
  private func implied(_ seen: LeaderSighting, _ record: ServerRecord) -> UnplacedLeader? {
    switch seen.kind {
    case .followed:
      guard let leader = seen.leader, group.termlessLeaders.isEmpty, !isListed(leader) else { return nil }
      return UnplacedLeader(
        server: leader, witness: record.server, isLost: false, lines: [seen.stamp.position])
    case .answered(let term):
      guard !hasListedLeader(term), var led = deposition(of: record, at: seen.stamp), led.term == term else {
        return nil
      }
      // The reply may be a late one, to entries of an earlier term.
      led.doubt = .leadership
      led.timeWithoutLeader = nil
      return led
    default: return nil
    }
  }

  private func hasListedLeader(_ term: Term) -> Bool {
    group.leaders[term] != nil || all.contains { $0.term == term }
  }

  private func isListed(_ server: ServerID) -> Bool {
    !group.leaderTerms(of: server).isEmpty || all.contains { $0.server == server }
      || group.termlessLeaders.contains { $0.leader == server }
  }

  /// Whether a server raised the witness's term in an election that it did not win.
  ///
  /// Old versions of etcd treat such a candidate as the leader. The election must be for `term` or the term
  /// before it, and an election without a known outcome does not count.
  private func hasFailed(_ server: ServerID, before term: Term?, _ witness: ServerRecord) -> Bool {
    witness.milestones.contains { rise in
      guard case .termRaised(server, _) = rise.kind, let brought = rise.term, let term,
        term.rawValue &- brought.rawValue <= 1, let place = group.campaign(of: server, in: brought)
      else { return false }
      switch group.campaigns[place].outcome {
      case .won, .open: return false
      case .again, .another, .gaveUp, .higherTerm, .restarted, .stopped: return true
      }
    }
  }

  /// A server's leadership of the term before the one that it has at a line, if another server raised that term.
  private func deposition(of record: ServerRecord, at stamp: Stamp) -> UnplacedLeader? {
    let terms = record.segments.filter { $0.begin.isAtOrAbove(stamp) }.compactMap(\.term)
    guard let now = terms.last, let term = terms.last(where: { $0 < now }) else { return nil }
    for rise in record.milestones.reversed() where rise.term == now && rise.stamp.isAtOrAbove(stamp) {
      guard case .termRaised(let peer, _) = rise.kind else { continue }
      var led = leadership(of: record, until: stamp, .higherTerm, peer: peer)
      led.term = term
      return led
    }
    return nil
  }

  private func leadership(
    of record: ServerRecord, until end: Stamp, _ reason: EndReason?, peer: ServerID? = nil
  ) -> UnplacedLeader {
    var led = UnplacedLeader(
      server: record.server, reason: reason, timeWithoutLeader: withoutLeader(after: end, record),
      lines: [end.position])
    switch reason {
    case .higherTerm?: led.disruptor = peer.map(record.disruptor)
    case .transfer?: led.heir = peer
    case .quorumLost?: led.silence = record.silence(before: end)
    default: break
    }
    return led
  }

  /// The least time for which the witness had no leader after a line; unknown if another leader may have led meanwhile.
  private func withoutLeader(after stamp: Stamp, _ witness: ServerRecord) -> DurationBounds {
    let segments = witness.segments
    let later = segments.indices.filter { stamp.isAbove(segments[$0].begin) }
    let next = later.lazy.map { segments[$0] }.first { $0.leader != nil }
    let lost = segments.last { $0.begin.isAtOrAbove(stamp) }?.term ?? .zero
    // Silence is no evidence: a follower may have a leader that it does not log.
    let led = later.first { !witness.isWithoutLeader(in: $0) }
    guard !mayHaveHadLeader(since: lost, until: next, of: witness.server),
      let end = led.map({ segments[$0].begin }) ?? later.last.map({ segments[$0].last }),
      let lower = stamp.bounds(to: end).least, lower > .zero
    else { return DurationBounds(clock: witness.server) }
    return DurationBounds(least: lower, clock: witness.server)
  }

  /// Whether any line shows a leader that may have led after the witness lost one.
  ///
  /// - Parameter next: the witness's next segment with a leader.
  private func mayHaveHadLeader(since lost: Term, until next: Segment?, of witness: ServerID) -> Bool {
    // The witness's followers learn of its own next leadership only after it does.
    func isOwnNext(_ leader: ServerID, in term: Term?) -> Bool {
      guard leader == witness, let next, next.leads else { return false }
      return term == nil || term == next.term
    }
    func followsOtherInUnknownTerm(_ segment: Segment) -> Bool {
      guard !segment.leaderTermIsShown, let leader = segment.leader else { return false }
      return !isOwnNext(leader, in: nil)
    }
    for led in group.leaderTerms where led.term >= lost {
      if led.begin != next?.begin, !isOwnNext(led.leader, in: led.term) { return true }
    }
    return group.servers.contains {
      $0.server != witness && $0.segments.contains(where: followsOtherInUnknownTerm)
    }
  }
}

extension UnplacedLeader {
  /// Whether the two terms are equal, or one of them is unknown.
  fileprivate func mayHaveTerm(of other: UnplacedLeader) -> Bool {
    Observed(term).agrees(with: Observed(other.term))
  }
}

extension ServerRecord {
  /// A peer that had a higher term, with what the server said about it.
  func disruptor(_ peer: ServerID) -> Disruptor {
    Disruptor(server: peer, suffrage: signs.last { $0.trouble == .laterTerm && $0.peer == peer }?.detail)
  }

  /// The shortest time without contact that the server reported just before a line; that peer was the last of its quorum.
  fileprivate func silence(before end: Stamp) -> Duration? {
    signs.filter { spell in
      spell.trouble == .peerUnreachable && spell.longestAt.position < end.position
        && spell.longestAt.duration(to: end).isUnder(Thresholds.step)
    }.compactMap(\.longest).min()
  }

  /// The terms that the server may have led when a line shows that it lost leadership, and no line shows its election.
  ///
  /// The term is at least that of its last campaign, and at most the next one that it logs.
  fileprivate func possibleTerms(ofLeadershipEndingAt stamp: Stamp, for reason: EndReason) -> ClosedRange<
    Term
  >? {
    // A leader that loses its quorum steps down in its own term.
    if reason == .quorumLost, let next = milestones.first(where: { stamp.isAbove($0.stamp) }),
      case .role(.follower) = next.kind, let term = next.term,
      segments.last(where: { $0.begin.isAtOrAbove(next.stamp) })?.termIsShown == true
    {
      return term...term
    }
    let earlier = milestones.filter { $0.stamp.isAbove(stamp) }.reversed().prefix { !$0.isStart }
    let campaigns = earlier.compactMap { milestone -> Term? in
      if case .campaign(let term, let next) = milestone.kind { term ?? next } else { milestone.term }
    }
    let next = segments.first { $0.termIsShown && stamp.isAbove($0.begin) }
    guard let lowest = campaigns.max(), let highest = next?.term, lowest <= highest else { return nil }
    return lowest...highest
  }

  /// A vote for itself does not make the server that leader; if it campaigns next, it was a follower.
  fileprivate func unnamedLeader(_ seen: LeaderSighting) -> UnnamedLeader? {
    guard case .refusal(let candidate, _) = seen.kind,
      let place = milestones.lastIndex(where: { $0.stamp == seen.stamp }), let term = milestones[place].term
    else { return nil }
    var leader = UnnamedLeader(server: server, term: term, candidate: candidate, lines: [seen.stamp.position])
    guard let next = milestones[(place + 1)...].first, case .campaign = next.kind, next.term == term
    else { return leader }
    leader.campaignedNext = true
    leader.lines.append(next.stamp.position)
    let ends = milestones[...place].filter { $0.term == term }.compactMap { milestone in
      milestone.comparison?.ownLog.index.value.map { (index: $0, stamp: milestone.stamp) }
    }
    if let grown = Array(zip(ends, ends.dropFirst())).last(where: { $0.index < $1.index })?.1.stamp {
      let (lower, upper) = grown.bounds(to: next.stamp)
      leader.sinceLastEntry = DurationBounds(least: lower, most: upper, clock: server)
      leader.lines.append(grown.position)
    }
    return leader
  }
}
