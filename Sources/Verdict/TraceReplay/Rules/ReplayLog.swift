import TraceCore

/// The log: a leader appends entries of its term, and a follower stores what its leader sends.
///
/// Raft §5.3 and Figure 2 (AppendEntries RPC; Leaders).
extension Replay {
  /// Takes in the end of the log that a line shows.
  mutating func settleLog(_ line: ReplayLine) {
    let s = line.slot
    guard let shown = line.event.observation.lastHeldIndex else {
      return line.showsEndOfLog ? () : loseEnd(line)
    }
    let term = line.event.observation.lastLogTerm.value
    defer {
      servers[s].lines.logEnd = (line.event.position, line.event.server, line.event.observation.logEnd)
    }
    // A follower's uncommitted entries may change unseen if the trace has neither messages nor log events.
    let isFollowed = line.dialect.showsMessages || line.kinds.showsLogs || servers[s].role == .leader
    if servers[s].hasUnknownEffect || !isFollowed { servers[s].log.forget(after: servers[s].commitFloor) }
    guard let last = servers[s].log.last else {
      servers[s].log.learnEnd(shown, term: term)
      return
    }
    findings.tested()
    if shown == last { return settleSameEnd(shown, term, line) }
    if servers[s].role == .leader { return settleLeader(shown, last, term, line) }
    settleFollower(shown, last, term, line)
  }

  /// Checks that a log of unchanged length is unchanged, unless a request or a snapshot replaced its end.
  private mutating func settleSameEnd(_ shown: LogIndex, _ term: Term?, _ line: ReplayLine) {
    let s = line.slot
    if let own = servers[s].log.term(at: shown), let term, own != term, !mayReplace(at: shown, by: term, line)
    {
      return refuteLog(line, [NearMiss(of: .entriesWereSent, expected: .term(own), found: .term(term))])
    }
    if let snapshot = servers[s].pendingSnapshot, snapshot.lastIncludedIndex == shown,
      servers[s].log.contains(snapshot.lastIncludedTerm.value, at: shown) != true
    {
      let installed = ReplayedLog(last: shown, term: snapshot.lastIncludedTerm.value)
      servers[s].log = servers[s].log.joined(with: installed)
    }
    if let term { servers[s].log.learn(term, at: shown) }
    if let pending = servers[s].pending, pending.mayEnd(at: shown), pending.conflict != .none {
      settleOverwritten(pending, term, line)
    }
  }

  /// Whether the last entry may have been replaced by one of another term.
  private func mayReplace(at index: LogIndex, by term: Term, _ line: ReplayLine) -> Bool {
    let server = servers[line.slot]
    if server.role == .leader { return false }
    if line.dialect.divergences.rollsBack { return server.pending != nil || server.pendingSnapshot != nil }
    if let snapshot = server.pendingSnapshot, snapshot.lastIncludedIndex == index,
      snapshot.lastIncludedTerm.value.map({ $0 == term }) ?? true
    {
      return true
    }
    guard let pending = server.pending, pending.mayEnd(at: index), pending.conflict != .none else {
      return false
    }
    return pending.log(endingAt: index).lastTerm.map { $0 == term } ?? true
  }

  /// Handles a request that may have overwritten entries without changing the length of the log.
  private mutating func settleOverwritten(_ pending: PendingAppend, _ term: Term?, _ line: ReplayLine) {
    let s = line.slot
    guard pending.reach == servers[s].log.last else { return }
    let after = pending.log(endingAt: pending.reach)
    if let term, let own = servers[s].log.lastTerm, let sent = after.lastTerm, own != sent {
      if term == sent {
        servers[s].log = after
        servers[s].pending?.advance(to: pending.reach)
      }
      return
    }
    servers[s].log = servers[s].log.joined(with: after)
    if let term { servers[s].log.learn(term, at: pending.reach) }
  }

  /// Handles a line without the end of the log, by forgetting what a request or an append may have changed.
  mutating func loseEnd(_ line: ReplayLine) {
    let s = line.slot
    if servers[s].hasUnknownEffect { return servers[s].log.forget(after: servers[s].commitFloor) }
    if let pending = servers[s].pending {
      if pending.isAcceptable != false,
        pending.conflict != .none || pending.reach > servers[s].log.last ?? .zero
      {
        servers[s].log.forget(after: pending.floor)
      }
    } else if servers[s].role == .leader || servers[s].role == nil || !line.dialect.showsMessages
      || servers[s].pendingSnapshot != nil
    {
      let isGrowing = servers[s].role == .leader
      servers[s].log.forget(after: isGrowing ? servers[s].log.last ?? .zero : servers[s].commitFloor)
    }
  }

  private mutating func settleLeader(_ shown: LogIndex, _ last: LogIndex, _ term: Term?, _ line: ReplayLine) {
    let s = line.slot
    if shown < last {
      if mayRollBack(to: shown, line) { return servers[s].log.truncate(to: shown) }
      return refuteLog(line, [NearMiss(of: .leaderKeepsLog, expected: .index(last), found: .index(shown))])
    }
    if let term, let own = servers[s].term, term != own {
      return refuteLog(line, [NearMiss(of: .entryOfCurrentTerm, expected: .term(own), found: .term(term))])
    }
    servers[s].log.append(shown.rawValue - last.rawValue, of: servers[s].term, after: last)
  }

  private mutating func settleFollower(_ shown: LogIndex, _ last: LogIndex, _ term: Term?, _ line: ReplayLine)
  {
    let s = line.slot
    if let pending = servers[s].pending, pending.mayEnd(at: shown) {
      let log = pending.log(endingAt: shown)
      if let term, let sent = log.lastTerm, sent != term, shown > .zero {
        return refuteLog(line, [NearMiss(of: .logAfterAccept, expected: .term(sent), found: .term(term))])
      }
      servers[s].log = log
      if let term { servers[s].log.learn(term, at: shown) }
      servers[s].pending?.advance(to: shown)
      return
    }
    if let snapshot = servers[s].pendingSnapshot, snapshot.lastIncludedIndex == shown {
      if shown < last, servers[s].log.contains(snapshot.lastIncludedTerm.value, at: shown) == true {
        return refuteLog(
          line, [NearMiss(of: .installKeepsWhatFollows, expected: .index(last), found: .index(shown))])
      }
      servers[s].log = ReplayedLog(last: shown, term: term ?? snapshot.lastIncludedTerm.value)
      return
    }
    if mayRollBack(to: shown, line) { return servers[s].log.truncate(to: shown) }
    if let misses = missesOfChange(shown, last, term, line) { return refuteLog(line, misses) }
    servers[s].log.forget(after: min(servers[s].commitFloor, shown))
    servers[s].log.learnEnd(shown, term: term)
  }

  /// Whether an implementation that drops uncommitted entries at an election or step-down may have truncated to this index.
  private func mayRollBack(to shown: LogIndex, _ line: ReplayLine) -> Bool {
    let s = line.slot
    guard line.dialect.divergences.rollsBack, let last = servers[s].log.last else { return false }
    return shown < last && shown >= servers[s].commitFloor
  }

  /// The requirements that a follower's new log end fails; nil if it is legal or too little is known.
  private func missesOfChange(
    _ shown: LogIndex, _ last: LogIndex, _ term: Term?, _ line: ReplayLine
  ) -> [NearMiss]? {
    let s = line.slot
    guard servers[s].role != nil, servers[s].term != nil, !servers[s].hasUnknownEffect else { return nil }
    guard line.dialect.showsMessages else { return missesOfSeenChange(shown, last, term, line) }
    if let pending = servers[s].pending {
      if shown < last, pending.refutesEntries(from: shown.next, in: servers[s].log),
        servers[s].log.contains(term, at: shown) != false, shown >= servers[s].commitFloor
      {
        return [
          NearMiss(of: .truncateOnlyOnConflict, expected: .index(last), found: .index(shown)).harmless()
        ]
      }
      if pending.isAcceptable == false {
        return [
          NearMiss(
            of: .acceptNeedsPrevious, expected: .position(pending.previousEntry),
            found: servers[s].log.term(at: pending.previous).map { .term($0) } ?? .index(last))
        ]
      }
      if shown < last {
        return [NearMiss(of: .truncateOnlyOnConflict, expected: .index(last), found: .index(shown))]
      }
      return [NearMiss(of: .logAfterAccept, expected: .index(max(pending.reach, last)), found: .index(shown))]
    }
    let requirement: RuleTable = shown < last ? .truncateOnlyOnConflict : .entriesWereSent
    return [
      NearMiss(of: requirement, expected: .index(last), found: .index(shown)),
      NearMiss(of: .onlyLeaderAppends, expected: .role(.leader), found: servers[s].role.map { .role($0) }),
    ]
  }

  /// In a trace without messages, checks the change against the log of the term's leader.
  private func missesOfSeenChange(
    _ shown: LogIndex, _ last: LogIndex, _ term: Term?, _ line: ReplayLine
  ) -> [NearMiss]? {
    let s = line.slot
    guard line.dialect.isOrdered, line.kinds.showsLogs, let own = servers[s].term else { return nil }
    guard let leader = leaders.leader(of: own, servers[s].group, servers) else {
      guard isLeaderSeen(by: s, line) else { return nil }
      return [
        NearMiss(of: .onlyLeaderAppends, expected: .role(.leader), found: servers[s].role.map { .role($0) })
      ]
    }
    if shown > last, let miss = missOfEntry(term, at: shown, leaderLog: leader.log) { return [miss] }
    if shown < last, let removed = servers[s].log.term(at: shown.next),
      leader.log.term(at: shown.next) == removed
    {
      return [NearMiss(of: .truncateOnlyOnConflict, expected: .term(removed), found: .index(shown))]
    }
    return nil
  }

  /// Rejects the end of the log that a line shows, and continues from that end.
  private mutating func refuteLog(_ line: ReplayLine, _ misses: [NearMiss]) {
    let (s, shown) = (line.slot, line.event.observation)
    findings.refute(
      line, .logEnd(shown.logEnd), misses,
      because: [servers[s].lines.log, causeWitness(s), servers[s].lines.role])
    servers[s].pending = nil
    servers[s].log = .unknown
    if let last = shown.lastHeldIndex { servers[s].log.learnEnd(last, term: shown.lastLogTerm.value) }
  }
}

extension DivergenceSet {
  /// Whether a server may drop its uncommitted entries at an election or a step-down.
  var rollsBack: Bool { contains(.rollsBackAtElection) || contains(.rollsBackAtStepDown) }
}
