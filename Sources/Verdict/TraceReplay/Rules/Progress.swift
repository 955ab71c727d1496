import TraceCore

/// A leader's `nextIndex` and `matchIndex` for each follower.
///
/// Raft §5.3 and Figure 2 (Volatile state on leaders).
///
/// Implementations move `nextIndex` in many ways: optimistically when they send, back by a whole term after a rejection, or to
/// a snapshot. Only its relation to `matchIndex` is required.
extension Step {
  /// Tests the state that only leaders and candidates have, once the term, the role and the log have been taken in.
  func followVolatileState() {
    guard let role = implied.role, role.isActive, let k = implied.term.flatMap({ server.campaign($0) }) else {
      return
    }
    // A server that is removed and added again starts without progress.
    if implied.configuration != prior.configuration { server.campaigns[k].shownMatches = [] }
    guard let shown = event.volatileState else { return }
    if role == .candidate, let voters = shown.votesGranted.value { checkCounted(voters, k) }
    guard role == .leader else { return }
    for progress in shown.progress where progress.follower != event.server { check(progress, k) }
    if case .known(let target) = shown.transferTarget { checkHandover(to: target, k) }
  }

  private func check(_ progress: FollowerProgress, _ k: Int) {
    guard let match = progress.matchIndex.value else { return }
    tested()
    let follower = progress.follower
    let earlier = server.campaigns[k].shownMatches[follower]?.index
    var misses: [NearMiss] = []
    // An unchanged matchIndex was already tested.
    if match != earlier {
      server.campaigns[k].shownMatches.update(follower, through: match, at: event)
      if let (rule, bound) = brokenBound(of: match, for: follower, earlier: earlier, k) {
        misses.append(NearMiss(of: rule, expected: .index(bound), found: .index(match), follower: follower))
      }
    }
    if let next = progress.nextIndex.value, next <= match {
      misses.append(
        NearMiss(of: .nextAboveMatch, expected: .index(match), found: .index(next), follower: follower))
    }
    guard !misses.isEmpty else { return }
    var shown = Statement.leads(server.campaigns[k].term)
    if case .messageReceived(let message) = event.kind { shown = .received(message) }
    let cause = process.cause?.value.source == follower ? causeWitness : nil
    let acknowledgement = acknowledgementLine(of: follower, k).flatMap {
      $0.position == cause?.position ? nil : $0
    }
    refute(shown, misses, because: [process.lines.role, acknowledgement, cause])
  }

  private func brokenBound(of match: LogIndex, for follower: ServerID, earlier: LogIndex?, _ k: Int) -> (
    RuleTable, LogIndex
  )? {
    if let earlier, match < earlier {
      // The follower may have a new disk, or may have been added again in a change that the trace does not show.
      // A leader may also drop the progress of a server that is not a member.
      let mayBeNew = dialect.reusesIdentities || match == .zero && !showsConfiguration
      return mayBeNew || isOutsideConfiguration(follower) ? nil : (.matchDoesNotFall, earlier)
    }
    if showsEveryCause, let acknowledged = acknowledgement(of: follower, below: match, k) {
      return (.matchWasAcknowledged, acknowledged)
    }
    return process.log.last.flatMap { match > $0 ? (.matchWithinLog, $0) : nil }
  }

  /// Tests a heartbeat that makes its receiver commit without a consistency check, as etcd's heartbeats do.
  func checkHeartbeat(_ request: AppendEntriesRequest, _ message: Message) {
    guard has(.heartbeatsShowMatch), request.reach == .zero, implied.role == .leader, let k = leadership,
      let commit = request.leaderCommit.value, let follower = message.destination.value,
      let acknowledged = acknowledgement(of: follower, below: commit, k)
    else { return }
    let miss = NearMiss(
      of: .heartbeatCommitWithinMatch, expected: .index(acknowledged), found: .index(commit),
      follower: follower)
    refute(sentStatement, miss, because: process.lines.role, acknowledgementLine(of: follower, k))
    for slot in group.slots[follower] ?? [] {
      withProcess(slot) { $0.misreportedCommit = max($0.misreportedCommit, commit) }
    }
  }

  /// The highest index that a follower has acknowledged, if that is certainly lower than another.
  func acknowledgement(of follower: ServerID, below index: LogIndex, _ k: Int) -> LogIndex? {
    guard dialect.showsMessages, server.campaigns[k].counts(index), !server.campaigns[k].hasBareReplies else {
      return nil
    }
    let acknowledged = server.campaigns[k].acknowledgements[follower]?.index ?? .zero
    return acknowledged < index ? acknowledged : nil
  }

  private func acknowledgementLine(of follower: ServerID, _ k: Int) -> Witness? {
    guard !server.campaigns[k].hasBareReplies else { return nil }
    return server.campaigns[k].acknowledgements[follower]?.acknowledgement(to: event.server)
  }
}
