import TraceEvents

/// Judges a run that ends without a leader, and in which no term rises.
///
/// A follower that hears from no leader starts an election, whatever the network does (Raft §5.2). A server that asks for
/// pre-votes keeps its term while it is cut off, so it is blamed only if the test has failed.
extension RunEnd {
  /// The steps that an election timeout may take if no election has shown its length: 300 ms in ticks of 1 ms.
  private static let unmeasuredTimeout = 300

  /// The stall of a follower that outlasts its election timeout, while a quorum keeps taking steps.
  var lastingVacancy: ProgressFailure? {
    let quorum = leaderlessQuorum(afterSteps: Self.patience)
    let overdue = quorum.filter { !$0.wait.mayHaveCampaigned && outlastsTimeout($0.wait, at: $0.place) }
    return vacancyStall(of: overdue, among: quorum)
  }

  /// The same after one step of each, which is the probable cause of a failed test.
  var probableVacancy: ProgressFailure? {
    let quorum = leaderlessQuorum(afterSteps: 1)
    return vacancyStall(of: quorum, among: quorum)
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
    let timeout = steps.latestTerm == .zero ? Self.unmeasuredTimeout : steps.longestVacancy
    return isLasting(evidence, minimum: Self.caution * max(Self.patience, timeout))
  }

  /// One fact about the server that has waited for the most steps.
  private func vacancyStall(of waiting: [Waiting], among quorum: [Waiting]) -> ProgressFailure? {
    let stalls = waiting.map { stall($0.wait, at: $0.place) }
    guard var stall = stalls.max(by: { $0.count < $1.count }), let vacancy = steps.vacancy else { return nil }
    stall.lines = ([vacancy.position] + stall.lines.suffix(1)).uniqued
    stall.indices = []
    stall.voters = quorum.map { servers[$0.place].server }.sorted()
    return stall
  }
}
