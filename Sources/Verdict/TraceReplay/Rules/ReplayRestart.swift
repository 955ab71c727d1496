import TraceCore

/// A server starts with what it had on disk: term, vote and log.
///
/// Raft Figure 2 (persistent state) · dissertation §3.8.
extension Replay {
  mutating func restart(_ line: ReplayLine) {
    let s = line.slot
    leaveLeadership(s)
    checkDurable(line)
    let before = servers[s]
    var server = ReplayedServer(group: before.group, server: before.server, input: before.input)
    let shown = line.event.observation
    server.seenSince = before.seenSince
    if let term = shown.currentTerm.value {
      server.enter(term, vote: shown.votedFor, role: shown.role.value)
    } else {
      server.loseTerm()
    }
    server.log = recoveredLog(before, line)
    server.answered = servers[s].answered
    if let end = shown.lastHeldIndex { server.log.noteHeard(through: min(end, before.log.heard)) }
    server.lines.heard = before.lines.heard
    server.commitIndex = shown.commitIndex.value
    server.commitFloor = shown.commitIndex.value ?? .zero
    server.commitMayBeOld = false
    server.restoredIndex = max(shown.lastApplied.value ?? .zero, shown.snapshotIndex.value ?? .zero)
    server.hasShownApplied = shown.lastApplied.isKnown
    server.configuration = shown.configuration.value
    server.lines.role = line.witness(.started(Recovered(shown)))
    server.lines.vote = server.lines.role
    server.lines.start = server.lines.role
    servers[s] = server
    if server.role == .leader, let term = server.term { leaders.begin(term, server.group, slot: s) }
  }

  /// The log after a restart: the committed entries, and the end if the start shows it.
  private func recoveredLog(_ before: ReplayedServer, _ line: ReplayLine) -> ReplayedLog {
    let shown = line.event.observation
    let end = shown.lastHeldIndex
    if end == .zero { return .empty }
    var log = before.log
    if line.dialect.durability == .atOnce, let end, end == log.last { return log }
    log.forget(after: before.commitFloor)
    if let end { log.learnEnd(end, term: shown.lastLogTerm.value) }
    return log
  }

  private mutating func checkDurable(_ line: ReplayLine) {
    let s = line.slot
    let shown = line.event.observation
    if line.dialect.reusesIdentities { return }
    guard line.dialect.durability == .atOnce else { return checkAnswers(line) }
    servers[s].withdrawAdoption(to: shown.currentTerm.value)
    guard let term = servers[s].term else { return checkLost(line) }
    var misses: [NearMiss] = []
    // A message that has no line may have raised the term, obtained the vote, or brought entries.
    let isFollowed = servers[s].isUpToDate && line.showsEveryCause
    if let recovered = shown.currentTerm.value,
      recovered < term || isFollowed && line.kinds.showsRoles && recovered > term,
      !servers[s].mayHaveRisen(to: recovered)
    {
      let miss = NearMiss(of: .restartKeepsTerm, expected: .term(term), found: .term(recovered))
      misses.append(miss.harmless(if: recovered > term))
    } else if shown.currentTerm == .known(term), case .known(let vote) = servers[s].vote,
      case .known(let recovered) = shown.votedFor, vote != recovered,
      vote != nil || isFollowed && line.kinds.showsVotes && !servers[s].mayHaveVoted(for: recovered)
    {
      misses.append(NearMiss(of: .restartKeepsVote, expected: .server(vote), found: .server(recovered)))
    }
    if line.kinds.showsLogs, let last = servers[s].log.last, let recovered = shown.lastHeldIndex,
      recovered < last || line.showsEveryCause && recovered > last,
      !servers[s].mayHaveStored(through: recovered)
    {
      misses.append(NearMiss(of: .restartKeepsLog, expected: .index(last), found: .index(recovered)))
    }
    findings.tested()
    refute(misses, line)
  }

  /// Checks a restart while the current term is unknown, against the last known term as a lower bound.
  private mutating func checkLost(_ line: ReplayLine) {
    guard let lost = servers[line.slot].lost, let recovered = line.event.observation.currentTerm.value else {
      return
    }
    findings.tested()
    if recovered < lost.stored {
      return refute(
        [NearMiss(of: .restartKeepsTerm, expected: .term(lost.stored), found: .term(recovered))], line)
    }
    guard recovered == lost.term, let vote = lost.givenVote,
      case .known(let candidate) = line.event.observation.votedFor, candidate != vote
    else { return }
    refute([NearMiss(of: .restartKeepsVote, expected: .server(vote), found: .server(candidate))], line)
  }

  private mutating func refute(_ misses: [NearMiss], _ line: ReplayLine) {
    guard !misses.isEmpty else { return }
    let lines = servers[line.slot].lines
    findings.refute(
      line, .started(Recovered(line.event.observation)), misses, because: [lines.vote, lines.log, lines.role])
  }
}
