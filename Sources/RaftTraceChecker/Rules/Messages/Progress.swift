/// A leader's `nextIndex` and `matchIndex` for each follower.
///
/// Raft §5.3 and Figure 2 (Volatile state on leaders).
///
/// Implementations move `nextIndex` in many ways: optimistically when they send, back by a whole term after a rejection, or to
/// a snapshot. Only its relation to `matchIndex` is required.
struct Progress: StepReader {
  let step: ReplayedStep
  private var ledTerms: LedTerms { LedTerms(step: step) }

  /// Tests the state that only leaders and candidates have, once the term, the role and the log have been taken in.
  func followVolatileState() {
    guard let role = implied.role, role.isActive,
      let k = implied.term.flatMap({ lasting.campaigns.findOrAdd($0) })
    else {
      return
    }
    // A server that is removed and added again starts without progress.
    if implied.configuration != prior.configuration { lasting.campaigns[k].shownMatches = [] }
    guard let shown = event.volatileState else { return }
    if role == .candidate, let voters = shown.votesGranted.value {
      Elections(step: step).checkCounted(voters, k)
    }
    guard role == .leader else { return }
    for progress in shown.progress where progress.follower != event.server { check(progress, k) }
    if case .known(let target) = shown.transferTarget { Handovers(step: step).checkHandover(to: target, k) }
  }

  private func check(_ progress: FollowerProgress, _ k: Int) {
    guard let match = progress.matchIndex.value, needs.grants(.exactProgress) else { return }
    recorder.tested()
    let follower = progress.follower
    let earlier = lasting.campaigns[k].shownMatches[follower]?.index
    var misses: [Values] = []
    // An unchanged matchIndex was already tested.
    if match != earlier {
      lasting.campaigns[k].shownMatches.update(follower, through: match, at: event)
      if let (rule, bound) = brokenBound(of: match, for: follower, earlier: earlier, k) {
        misses.append(Values.breaks(rule, expected: .index(bound), found: .index(match), follower: follower))
      }
    }
    if let next = progress.nextIndex.value, next <= match {
      misses.append(
        Values.breaks(.nextAboveMatch, expected: .index(match), found: .index(next), follower: follower))
    }
    guard !misses.isEmpty else { return }
    var shown = Statement.leads(lasting.campaigns[k].term)
    if case .messageReceived(let message) = event.kind { shown = .received(message) }
    let cause = process.handling.cause?.value.source == follower ? process.handling.receipt : nil
    let acknowledgement = acknowledgementLine(of: follower, k).flatMap {
      $0.position == cause?.position ? nil : $0
    }
    recorder.refute(shown, misses, because: [process.lastLines.role, acknowledgement, cause])
  }

  private func brokenBound(of match: LogIndex, for follower: ServerID, earlier: LogIndex?, _ k: Int) -> (
    Rule, LogIndex
  )? {
    if let earlier, match < earlier {
      // The follower may have a new disk, or may have been added again in a change that the trace does not show.
      // A leader may also drop the progress of a server that is not a member.
      let mayBeNew = dialect.reusesIdentities || match == .zero && !Configurations(step: step).isCertain
      return mayBeNew || Configurations(step: step).excludes(follower) ? nil : (.matchDoesNotFall, earlier)
    }
    if showsEveryCause, let acknowledged = ledTerms.acknowledgement(of: follower, below: match, k) {
      return (.matchWasAcknowledged, acknowledged)
    }
    return process.ownLog.last.flatMap { match > $0 ? (.matchWithinLog, $0) : nil }
  }

  /// Tests a heartbeat that makes its receiver commit without a consistency check, as etcd's heartbeats do.
  func checkHeartbeat(_ request: AppendEntriesRequest, _ message: Message) {
    guard has(.heartbeatsShowMatch), request.reach == .zero, implied.role == .leader,
      let k = ledTerms.leadership,
      let commit = request.leaderCommit.value, let follower = message.destination.value,
      let acknowledged = ledTerms.acknowledgement(of: follower, below: commit, k)
    else { return }
    let miss = Values.breaks(
      .heartbeatCommitWithinMatch, expected: .index(acknowledged), found: .index(commit),
      follower: follower)
    recorder.refute(
      sentStatement, miss, because: process.lastLines.role, acknowledgementLine(of: follower, k))
    for other in group.slots[follower] ?? [] {
      step.run.processes[other].commitState.note(misreported: commit)
    }
  }

  private func acknowledgementLine(of follower: ServerID, _ k: Int) -> Witness? {
    guard !lasting.campaigns[k].hasBareReplies else { return nil }
    return lasting.campaigns[k].acknowledgements[follower]?.acknowledgement(to: event.server)
  }
}
