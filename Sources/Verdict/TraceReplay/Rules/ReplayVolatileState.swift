import TraceCore

/// The state that only leaders and candidates have, for the events that show it.
///
/// Raft Figure 2 (Candidates; Volatile state on leaders) · dissertation §3.10, §6.4.
extension Replay {
  /// Tests an event once its term, role and log have been taken in.
  mutating func followVolatileState(_ line: ReplayLine) {
    followTimeoutNow(line)
    switch servers[line.slot].role {
    case .leader:
      // A server that is removed and added again starts without progress.
      if servers[line.slot].configuration != line.configurationBefore {
        servers[line.slot].leadership.shownMatches = []
      }
      followReads(line)
      guard let state = line.event.volatileState else { return }
      for progress in state.progress where progress.follower != line.event.server { check(progress, line) }
      if case .known(let target) = state.transferTarget { checkTransferTarget(to: target, line) }
    case .candidate:
      if let voters = line.event.volatileState?.votesGranted.value { checkCounted(voters, line) }
    case .follower, .preCandidate, .learner, nil: break
    }
  }

  private mutating func checkCounted(_ voters: [ServerID], _ line: ReplayLine) {
    let s = line.slot
    guard line.showsEveryCause, servers[s].election.isWhole, let term = servers[s].term else { return }
    findings.tested()
    let arrived = Set(servers[s].election.votes.map(\.server) + [line.event.server])
    guard let voter = voters.first(where: { !arrived.contains($0) }) else { return }
    let miss = NearMiss(
      of: .countedVotesArrived, expected: .servers(arrived.sorted()), found: .servers(voters))
    findings.refute(
      line, .countedVote(voter: voter, term), [miss], because: [servers[s].lines.role, causeWitness(s)])
    servers[s].election.isWhole = false
  }
}
