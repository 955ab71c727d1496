/// Judges a run that ends without a leader, and in which no term rises.
///
/// A follower that hears from no leader starts an election, whatever the network does (Raft §5.2). A server that asks for
/// pre-votes keeps its term while it is cut off, so it is blamed only if the test has failed.
///
/// Without timestamps, the earlier elections of the same run show how many steps a timeout takes, and the stall is only probable.
extension RunEnd {
  /// The steps of a usual timeout, if no election shows it: 300 ms in ticks of 1 ms.
  private static let unmeasuredTimeout = 300

  /// The stall of a follower that outlasts its election timeout, while a quorum keeps taking steps.
  var lastingVacancy: Finding? {
    let quorum = leaderlessQuorum(afterSteps: Self.patience)
    let overdue = quorum.filter { !$0.wait.mayHaveCampaigned && outlastsTimeout($0.wait, at: $0.place) }
    return vacancyStall(of: overdue, among: quorum) ?? restartLoop
  }

  /// The same after one step of each, which is the probable cause of a failed test.
  var probableVacancy: Finding? {
    let quorum = leaderlessQuorum(afterSteps: 1)
    return vacancyStall(of: quorum, among: quorum)
  }

  /// The stall of a quorum whose processes end again and again, each before it has started an election.
  private var restartLoop: Finding? {
    let restarting = leaderlessQuorum(afterSteps: 0).filter {
      servers[$0.place].idleRestartCount >= Self.patience
    }
    guard restarting.count >= steps.quorum, var found = vacancyStall(of: restarting, among: restarting) else {
      return nil
    }
    found.stall.restartCount = restarting.map { Int(servers[$0.place].idleRestartCount) }.min() ?? 0
    return found
  }

  /// The voters that have taken some steps without a leader; empty unless they are a quorum that the tester has not separated.
  private func leaderlessQuorum(afterSteps minimum: Int) -> [Waiting] {
    guard !steps.isTooLarge, !steps.hasUnseenVoter, servers.count > 1 else { return [] }
    let active: [Waiting] = servers.indices.compactMap { place in
      guard let wait = servers[place].wait(.elect), servers[place].isVoter, isRunning(place) else {
        return nil
      }
      return evidence(of: wait, at: place).count >= minimum ? (place, wait) : nil
    }
    let voters = servers.filter(\.isVoter).map(\.server)
    let connected = active.filter { test.reachesMajority(servers[$0.place].server, of: voters) }
    let mayHaveLeader = servers.contains { $0.term == steps.latestTerm && $0.role == nil }
    return connected.count >= steps.quorum && !mayHaveLeader ? connected : []
  }

  private func outlastsTimeout(_ wait: Wait, at place: Int) -> Bool {
    let evidence = evidence(of: wait, at: place)
    guard let vacancy = steps.vacancy, let last = wait.shownSteps?.last else { return false }
    if let length = evidence.length {
      // The lines of another file may have been read early.
      let vacantLength = vacancy.bounds(to: last).least ?? .zero
      return evidence.count >= stepMinimum && min(length, vacantLength) >= Thresholds.idle * 2
    }
    guard vacancy.position.file == last.position.file else { return false }
    let timeout = steps.longestVacancy ?? Self.unmeasuredTimeout
    return isLasting(evidence, minimum: Self.caution * max(Self.patience, timeout))
  }

  /// One finding about the server that has waited for the most steps.
  private func vacancyStall(of waiting: [Waiting], among quorum: [Waiting]) -> Finding? {
    let waits = waiting.map { (place: $0.place, evidence: evidence(of: $0.wait, at: $0.place)) }
    guard let (place, evidence) = waits.max(by: { $0.evidence.count < $1.evidence.count }),
      let vacancy = steps.vacancy
    else { return nil }
    var stall = Stall(
      .noElectionStarted, of: servers[place].server,
      in: servers[place].term, count: evidence.count, duration: evidence.length)
    stall.voters = quorum.map { servers[$0.place].server }.sorted()
    return Finding(stall, citing: [vacancy] + evidence.last.asList)
  }
}
