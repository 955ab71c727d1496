import TraceCore

/// Commitment: a leader needs a quorum's acknowledgements, and a follower needs its leader's commit index.
///
/// Raft §5.3, §5.4.2 and Figure 2 (Leaders; AppendEntries RPC, receiver implementation 5).
extension Replay {
  mutating func settleCommit(_ shown: LogIndex?, _ line: ReplayLine) {
    let s = line.slot
    if servers[s].commitIndex == nil, line.roleBefore != servers[s].role { servers[s].commitMayBeOld = true }
    guard let shown else {
      if !line.isContinued { servers[s].commitIndex = nil }
      return
    }
    defer {
      if servers[s].commitIndex != shown { servers[s].lines.commit = line.witness(.commitIs(shown)) }
      servers[s].commitIndex = shown
      servers[s].commitFloor = shown
      servers[s].commitMayBeOld = false
    }
    let floor = servers[s].commitFloor
    findings.tested()
    if shown < floor {
      return refuteCommit(
        shown, [NearMiss(of: .commitDoesNotFall, expected: .index(floor), found: .index(shown))], line)
    }
    // If the previous commit index is unknown, this one may be old, unless the entry is the leader's own.
    let isOwn = commitsOwnEntry(shown, line)
    guard shown > floor, isOwn || servers[s].commitIndex != nil || floor > .zero else { return }
    // Without commit events, the advance may have happened in the previous term or role.
    if !line.kinds.showsCommits, line.termBefore != servers[s].term || line.roleBefore != servers[s].role {
      return
    }
    // An earlier snapshot explains the advance, or a faulty heartbeat for which the leader was blamed.
    if shown <= servers[s].lateSnapshotIndex { return }
    if shown <= servers[s].misreportedCommit, servers[s].role != .leader { return }
    if let last = servers[s].log.last, shown > last {
      return refuteCommit(
        shown, [NearMiss(of: .commitWithinLog, expected: .index(last), found: .index(shown))], line)
    }
    if servers[s].commitMayBeOld, !isOwn { return }
    switch servers[s].role {
    case .leader: checkLeader(shown, line)
    case .follower, .learner, .candidate, .preCandidate: checkFollower(shown, line)
    case nil: break
    }
  }

  /// Whether the event is a leader's commit of an entry of its current term.
  private func commitsOwnEntry(_ index: LogIndex, _ line: ReplayLine) -> Bool {
    let s = line.slot
    guard case .committed(let commit) = line.event.kind, commit.index == index, servers[s].role == .leader,
      let term = servers[s].term
    else { return false }
    return commit.entryTerm.value ?? servers[s].log.term(at: index) == term
  }

  /// The server's commit index at a line's event; nil if it may have risen since it was last shown.
  func commitIndex(at line: ReplayLine) -> LogIndex? {
    let isCurrent = line.kinds.showsCommits || line.event.observation.moment == .before
    return line.event.observation.commitIndex.value ?? (isCurrent ? servers[line.slot].commitIndex : nil)
  }

  private mutating func refuteCommit(
    _ shown: LogIndex, _ misses: [NearMiss], _ line: ReplayLine, _ more: [Witness] = []
  ) {
    let s = line.slot
    // A leader commits on acknowledgements, so any other last message is not a cause.
    let isCause = servers[s].role != .leader || servers[s].cause?.message.body.type == .appendEntriesResponse
    findings.refute(
      line, .commitIs(shown), misses,
      because: [servers[s].lines.role, servers[s].lines.commit, isCause ? causeWitness(s) : nil] + more)
  }

  private mutating func checkLeader(_ shown: LogIndex, _ line: ReplayLine) {
    let s = line.slot
    guard let term = servers[s].term else { return }
    var misses: [NearMiss] = []
    if let entry = servers[s].log.term(at: shown),
      !RaftCondition.isOfCurrentTerm(entryTerm: entry, currentTerm: term)
    {
      misses.append(NearMiss(of: .commitNeedsCurrentTerm, expected: .term(term), found: .term(entry)))
    }
    if let voters = votersWithoutQuorum(for: shown, in: term, line) {
      misses.append(NearMiss(of: .commitNeedsQuorum, voters: voters) { holds($0, shown, line) })
    }
    guard !misses.isEmpty else { return }
    let received = servers[s].leadership.acknowledgements.map { $0.acknowledgement(to: line.event.server) }
    refuteCommit(shown, misses, line, received)
  }

  /// The set of voters in which no majority can have acknowledged an index; nil if a quorum may have.
  private mutating func votersWithoutQuorum(for index: LogIndex, in term: Term, _ line: ReplayLine)
    -> [ServerID]?
  {
    let s = line.slot
    let isFollowed = line.dialect.isOrdered && line.kinds.showsLogs
    guard line.dialect.showsMessages ? servers[s].leadership.isWhole : isFollowed else { return nil }
    let shown = line.event.observation.configuration.value
    let known = [line.configurationBefore ?? servers[s].configuration, shown].compactMap { $0 }
    findings.add(
      Backing(
        .commit(index), at: line.event, in: term, configurations: known,
        supporters: servers[s].leadership.acknowledgements.filter { $0.index >= index }))
    if known.isEmpty { findings.note(.unknownConfiguration, line) }
    guard !known.isEmpty, line.kinds.showsCommits || Set(known).count == 1 else { return nil }
    findings.tested()
    return QuorumCount(in: known, symbols) { holds($0, index, line) }.votersWithoutMajority
  }

  /// Whether a server may have acknowledged the leader's entry at an index.
  private func holds(_ server: ServerID, _ index: LogIndex, _ line: ReplayLine) -> Bool {
    let s = line.slot
    if server == line.event.server { return true }
    if line.dialect.showsMessages {
      return servers[s].leadership.match(of: server).map { $0 >= index } ?? false
    }
    guard let peer = peer(server, of: s), let term = peer.term,
      let own = servers[s].term
    else { return true }
    // Without messages the peer's log decides, unless a later leader may have replaced the entry.
    return term > own || peer.log.contains(servers[s].log.term(at: index), at: index) != false
  }

  private mutating func checkFollower(_ shown: LogIndex, _ line: ReplayLine) {
    let s = line.slot
    let following = servers[s].following
    guard line.dialect.showsMessages, following.isWhole else { return }
    findings.tested()
    let bound = RaftCondition.followerCommitBound(
      leaderCommit: following.leaderCommit, verified: following.verified)
    if shown <= bound || shown <= following.heartbeatCommit { return }
    if line.has(.commitsByOwnLog), shown <= following.leaderCommit { return }
    let requirement: RuleTable = bound == .zero ? .commitNeedsCause : .followerCommitBound
    refuteCommit(shown, [NearMiss(of: requirement, expected: .index(bound), found: .index(shown))], line)
  }

  /// Entries are applied one by one, in the order of the log.
  mutating func apply(_ entry: LogEntry, _ line: ReplayLine) {
    let s = line.slot
    defer {
      servers[s].lastApplied = entry.index
      servers[s].lastAppliedShown = entry.index
    }
    let isRepeated = servers[s].lastAppliedShown.map { entry.index <= $0 } ?? false
    guard let applied = servers[s].lastApplied ?? servers[s].lastAppliedShown else { return }
    findings.tested()
    // An installed snapshot skips entries.
    let isSkipping = servers[s].lastApplied.map { entry.index > $0.next && line.kinds.showsLogs } ?? false
    guard isSkipping || isRepeated || entry.index < applied else { return }
    findings.refute(
      line, .applied(entry),
      [NearMiss(of: .appliedInOrder, expected: .index(applied.next), found: .index(entry.index))])
  }

  /// Checks that only committed entries are applied.
  mutating func settleApplied(_ line: ReplayLine) {
    let s = line.slot
    if line.isContinued, !line.event.observation.lastApplied.isKnown { return }
    let before = servers[s].lastApplied
    servers[s].lastApplied = line.event.observation.lastApplied.value
    if let before, let applied = servers[s].lastApplied { checkApplied(from: before, to: applied, line) }
    guard let applied = servers[s].lastApplied else { return }
    if !servers[s].hasShownApplied, servers[s].lastAppliedShown == nil {
      servers[s].restore(through: applied)
    }
    servers[s].hasShownApplied = true
    guard let commit = servers[s].commitIndex else { return }
    findings.tested()
    guard applied > max(commit, servers[s].restoredIndex) else { return }
    findings.refute(
      line, .appliedThrough(applied),
      [NearMiss(of: .appliedWithinCommit, expected: .index(commit), found: .index(applied))],
      because: [servers[s].lines.commit])
  }

  /// Checks that lastApplied never decreases, and rises only with an `applied` event if the trace has those.
  private mutating func checkApplied(from before: LogIndex, to applied: LogIndex, _ line: ReplayLine) {
    var mayRise = !(line.kinds.showsApplied && line.kinds.showsLogs)
    if case .snapshotInstalled = line.event.kind { mayRise = true }
    guard applied < before || applied > before && !mayRise else { return }
    findings.refute(
      line, .appliedThrough(applied),
      [NearMiss(of: .appliedInOrder, expected: .index(before), found: .index(applied))])
  }
}
