import SafetyRules

/// Says which of the steps that the six rules contradict a variant of Raft may take.
///
/// A specification may have other quorums than majorities, state that is not yet durable, or followers that pull entries. So
/// most of these findings count only as the cause of a proven fault. A vote for a less up-to-date log, and an entry after
/// another predecessor than its leader had, are always wrong.
extension SpecificationRules {
  /// Nil if the step may be right even when damage follows it.
  func finding(_ found: Finding) -> Finding? {
    guard let step = index.step(at: found.step.position), index.isExact(step),
      let change = index.changes[step].first(where: { $0.id == found.step.server }),
      let act = index.act(of: change)
    else { return nil }
    return ofVote(found, change, act) ?? ofElection(found, change, act) ?? ofLog(found, change, act)
      ?? ofCommit(found, change, act)
  }

  /// - Parameter rule: the name under which the report lists it, if that is not the fault's own.
  private func finding(
    _ faulty: Finding, breaking rule: Rule? = nil, _ act: Act, _ shown: Statement, _ evidence: [Act?],
    isProven: Bool = false
  ) -> Finding {
    var finding = faulty
    finding.listedRule = rule
    let senders = finding.rule == .acceptNeedsPrevious ? index.senders[act.step] : []
    finding.witnesses = index.witnesses(at: evidence.map { $0?.step } + senders) + [index.witness(act, shown)]
    finding.needs = isProven ? [] : .harm
    return finding
  }

  private func ofVote(_ found: Finding, _ change: ServerChange, _ act: Act) -> Finding? {
    let earlier = index.votes[found.term]?.last { $0.act.server == act.server && $0.act.step < act.step }?.act
    switch found.values {
    case .lowersTerm:
      return finding(found, breaking: .termDoesNotFall, act, .inTerm(act.term), [earlier])
    case .votesTwice where earlier != nil: return finding(found, act, found.step.statement, [earlier])
    case .forgetsVote where earlier != nil:
      let next = index.votes[act.term]?.first { $0.act.server == act.server && $0.act.step > act.step }?.act
      return finding(found, act, .votedForNobody(act.term), [earlier, next])
    case .votesForStaleLog(let candidate, _, let own):
      // Some specifications record the leader that a server follows as its vote.
      guard index.election(of: candidate, in: act.term, through: act.step - 1) == nil else { return nil }
      let campaigns = index.campaigns(of: candidate, in: act.term, through: act.step)
      // CCF, for one, compares the last signed entries.
      let comparesOtherwise = change.received.contains {
        if case .requestVoteRequest(let request) = $0.body { !request.lastLog.isKnown } else { false }
      }
      return finding(
        found, act,
        found.step.statement,
        [campaigns.last, own.position.flatMap { copy(of: $0, at: act.server, act) }],
        isProven: !comparesOtherwise && !campaigns.isEmpty && campaigns.allSatisfy { index.isExact($0.step) })
    default: return nil
    }
  }

  private func ofElection(_ found: Finding, _ change: ServerChange, _ act: Act) -> Finding? {
    guard index.showsCampaign(before: act) || index.showsEachVote(before: act),
      !index.keepsOffice(change, act)
    else {
      return nil
    }
    switch found.values {
    case .fewVotes:
      let leavesTrace = change.after.observation.votedFor.isKnown || index.showsVoters
      guard leavesTrace, change.after.countedVotes?.isEmpty ?? true else { return nil }
      return finding(
        found, act,
        .becameLeader(act.term),
        [index.campaigns(of: act.server, in: act.term, through: act.step).last])
    case .winsWithStaleLog(_, let voter, let log):
      let arrival = index.arrivals[act.term]?.first { $0.server == voter }
      return finding(found, act, .becameLeader(act.term), [copy(of: log, at: voter, act), arrival])
    default: return nil
    }
  }

  private func ofLog(_ found: Finding, _ change: ServerChange, _ act: Act) -> Finding? {
    let added = change.addedEntries.first
    let origin = added?.position.value.flatMap { index.copies[$0]?.first }
    let createsAlone = origin?.step == act.step && index.changes[act.step].count == 1
    switch (found.values, added) {
    case (.createsInOtherTerm, let entry?) where createsAlone:
      return finding(found, act, .appended(entry), [])
    case (.storesForeignEntry, let entry?) where createsAlone && change.received.isEmpty:
      return finding(found, breaking: .entriesWereSent, act, .appended(entry), [])
    case (.keepsConflict(let own, _), let entry?):
      let lacksOwn = origin.flatMap { index[$0] }?.lacks(own) == true
      return finding(
        found, act, .appended(entry), [origin, copy(of: own, at: act.server, act)],
        isProven: lacksOwn)
    case (.removesEntry, _), (.forgetsEntry, _), (.removesAsLeader, _): return ofLoss(found, change, act)
    default: return nil
    }
  }

  /// The loss of an entry, unless a follower may have pulled the log of a leader that lacks it.
  private func ofLoss(_ found: Finding, _ change: ServerChange, _ act: Act) -> Finding? {
    guard let entry = change.removedEntries.first?.position.value else { return nil }
    let isOverruled = index.elections.values.joined().contains {
      $0.step <= act.step && $0.term > entry.term && index[$0]?.lacks(entry) == true
    }
    guard !isOverruled else { return nil }
    let stored = copy(of: entry, at: act.server, act)
    let isTruncation = !change.restarts && change.addedEntries.isEmpty
    if isTruncation {
      return finding(
        found, breaking: .truncateOnlyOnConflict, act, .truncated(from: entry.index), [stored])
    }
    guard let commit = index.firstCommits[entry], let stored, stored.step < commit.step else { return nil }
    return finding(
      found, breaking: .acknowledgedEntryIsKept, act, .truncated(from: entry.index), [stored])
  }

  private func ofCommit(_ found: Finding, _ change: ServerChange, _ act: Act) -> Finding? {
    guard let commit = change.newCommit, let entry = change.after.entry(at: commit.index)?.position.value,
      commit.entryTerm.agrees(with: .known(entry.term)), index.firstCommits[entry] == act
    else { return nil }
    let shown = Statement.committed(entry.index, entryTerm: .known(entry.term))
    let evidence = [
      index.copies[entry]?.first, index.election(of: act.server, in: act.term, through: act.step),
    ]
    switch found.values {
    case .commitsAhead where change.after.observation.role.isKnown && index.changes[act.step].count == 1:
      return finding(found, act, shown, [copy(of: entry, at: act.server, act)])
    case .commitsOldTerm, .fewCopies: return finding(found, act, shown, evidence)
    case .countsLaterTerm(_, let helper, let term):
      let late = [copy(of: entry, at: helper, act), index.arrivals[term]?.first { $0.server == helper }]
      return finding(
        found, act, shown,
        evidence + late)
    default: return nil
    }
  }

  private func copy(of entry: LogPosition, at server: ServerID, _ now: Act) -> Act? {
    index.copies[entry]?.last { $0.server == server && $0.step <= now.step }
  }
}
