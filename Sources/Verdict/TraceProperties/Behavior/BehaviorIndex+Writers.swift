import TraceCore

/// Leads from a decision without a quorum to the step that wrote the value on which it relied.
extension BehaviorIndex {
  /// The step that gave a leader the wrong match index with which it committed; nil if the commit is wrong on its own.
  func writer(behind finding: BehaviorFinding) -> BehaviorFinding? {
    guard finding.breaks(.commitNeedsQuorum),
      let change = changes[finding.step].first(where: { $0.id == finding.server }),
      let act = act(of: change),
      let entry = change.newCommit.flatMap({ change.after.entry(at: $0.index) })?.position.value
    else { return nil }
    let counted = states[act.step].servers.map(\.id).filter { change.after.matchIndex(of: $0) >= entry.index }
    guard votersWithoutMajority(counted + [act.server], for: act) == nil else { return nil }
    let found = counted.filter { $0 != act.server }.compactMap {
      writer(ofMatch: $0, reaching: entry, at: act)
    }
    guard var first = found.min(by: { $0.step < $1.step }) else { return nil }
    first.evidence += [finding.step] + finding.evidence
    return first
  }

  private func writer(ofMatch follower: ServerID, reaching entry: LogPosition, at commit: Act)
    -> BehaviorFinding?
  {
    let write = lastChange(of: commit.server, through: commit.step) {
      $0.before.matchIndex(of: follower) < entry.index || !$0.before.has(.leader)
    }
    guard let write, isExact(write.step) else { return nil }
    if let copy = copies[entry]?.first(where: { $0.server == follower && $0.step <= commit.step }) {
      // The match index shows an acknowledgement, and it is the follower that must refuse an old leader.
      guard copy.term > commit.term else { return nil }
      let fault = BehaviorFault.acceptedFromOldLeader(entry, leader: commit.server, ownTerm: copy.term)
      return BehaviorFinding(step: copy.step, server: follower, fault: fault, evidence: [write.step])
    }
    let match = write.after.matchIndex(of: follower)
    let believes = write.received.contains { message in
      guard case .appendEntriesResponse(let response) = message.body else { return false }
      return message.source == follower && message.term == .known(commit.term)
        && response.success == .known(true) && response.matchIndex.value ?? .zero >= match
    }
    if believes, let reply = senders[write.step].first {
      let fault = BehaviorFault.acknowledgedUnheld(match, leader: commit.server)
      return BehaviorFinding(
        step: reply, server: follower, fault: fault, evidence: senders[reply] + [write.step])
    }
    let fault = BehaviorFault.matchOverstated(
      follower: follower, match, isKept: write.before.matchIndex(of: follower) == match)
    let lastCopy = lastChange(of: follower, through: write.step) { !$0.addedEntries.isEmpty }?.step
    return BehaviorFinding(
      step: write.step, server: commit.server, fault: fault,
      evidence: senders[write.step]
        + [lastCopy, unreadReplies(of: follower, before: write.step).last?.step].compactMap(\.self))
  }

  /// The server's variables that were not read, and in which an earlier step may have miscounted for this decision.
  func unreadTallies(behind finding: BehaviorFinding) -> [String] {
    if case .matchOverstated(let follower, _, false) = finding.fault {
      return unreadReplies(of: follower, before: finding.step).map(\.variable).uniqued
    }
    guard finding.lacksMajority, finding.step > 0, let server = states[finding.step - 1][finding.server]
    else { return [] }
    let isElection = finding.breaks(.leaderHasVotes)
    let isRead = isElection ? server.countedVotes != nil : server.volatile?.progress.isEmpty == false
    guard !isRead,
      let owner = states[finding.step].differences.first(where: { $0.part != nil && $0.part != "messages" })?
        .owner
    else { return [] }
    let part = isElection ? "votesGranted" : "matchIndex"
    return states[1..<finding.step].filter {
      $0[finding.server]?.has(isElection ? .candidate : .leader) == true
    }
    .flatMap(\.differences).filter { $0.owner == owner && $0.part ?? part == part && $0.variable != "pc" }
    .map(\.variable).uniqued
  }

  /// The earlier steps that may have sent the index which a step records, if no reply with an index was read.
  private func unreadReplies(of follower: ServerID, before step: Int) -> [(step: Int, variable: String)] {
    let isRead = changes[step].flatMap(\.received).contains { message in
      guard case .appendEntriesResponse(let reply) = message.body else { return false }
      return reply.matchIndex.isKnown || reply.success == .known(false)
    }
    guard !isRead else { return [] }
    let taken = states[step].differences.compactMap(\.removed)
    return (1..<step).flatMap { earlier in
      let isOfFollower = taken.isEmpty && changes[earlier].contains { $0.id == follower }
      return states[earlier].differences.filter { difference in
        guard let added = difference.added, difference.part ?? "messages" == "messages" else { return false }
        return taken.contains(added) || isOfFollower
      }.map { (earlier, $0.variable) }
    }
  }
}
