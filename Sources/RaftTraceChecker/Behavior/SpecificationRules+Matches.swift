import SafetyRules

/// Leads from a commit without a quorum to the steps that wrote the values on which it relied.
extension SpecificationRules {
  /// The steps that gave a leader a wrong match index, or a copy that must not count; none if the commit is wrong on its own.
  func writers(behind finding: Finding) -> [Finding] {
    guard finding.breaks(.commitNeedsQuorum),
      let change = index.change(of: finding),
      let commit = index.act(of: change),
      let entry = change.newCommit.flatMap({ change.after.entry(at: $0.index) })?.position.value
    else { return [] }
    let servers = index.states[commit.step].servers.map(\.id)
    let counted = servers.filter { $0 != commit.server && change.after.matchIndex(of: $0) >= entry.index }
    guard index.support(forCommit: commit, storedBy: counted + [commit.server]) != .contradicted else {
      return []
    }
    return counted.compactMap { writer(ofMatch: $0, reaching: entry, at: commit) }.map {
      act, fault, evidence in
      // Damage depends on this step if it depends on the commit.
      let inTerm = Act(step: act.step, server: act.server, term: commit.term)
      var writing = faultyStep(fault, inTerm, .inTerm(act.term), because: evidence).needing(.harm)
      writing.circumstances.indices = finding.circumstances.indices ?? entry.index...entry.index
      writing.circumstances.decisions = [finding.lastLine]
      writing.causes += [finding.lastLine] + finding.witnesses
      return writing
    }
  }

  private func writer(ofMatch follower: ServerID, reaching entry: LogPosition, at commit: Act)
    -> (act: Act, fault: Values, evidence: [Int])?
  {
    let write = index.lastChange(of: commit.server, through: commit.step) {
      $0.before.matchIndex(of: follower) < entry.index || !$0.before.has(.leader)
    }
    guard let write, index.isExact(write.step), let act = index.act(of: write) else { return nil }
    if let copy = index.copies[entry]?.first(where: { $0.server == follower && $0.step <= commit.step }) {
      // The match index shows an acknowledgement, and it is the follower that must refuse an old leader.
      guard copy.term > commit.term else { return nil }
      return (copy, .acceptsFromOldLeader(entry, leader: commit.server, ownTerm: copy.term), [write.step])
    }
    let match = write.after.matchIndex(of: follower)
    let believes = write.received.contains { message in
      guard case .appendEntriesResponse(let response) = message.body else { return false }
      return message.source == follower && message.term == .known(commit.term)
        && response.success == .known(true) && response.matchIndex.value ?? .zero >= match
    }
    if believes, let reply = index.senders[write.step].first {
      return (
        Act(step: reply, server: follower, term: commit.term),
        .acknowledgesUnheld(match, leader: commit.server),
        index.senders[reply] + [write.step]
      )
    }
    let isKept = write.before.matchIndex(of: follower) == match
    let lastCopy = index.lastChange(of: follower, through: write.step) { !$0.addedEntries.isEmpty }?.step
    let unreadReply = index.unreadReplies(of: follower, before: write.step).last?.step
    return (
      act, .overstatesMatch(follower: follower, match, isKept: isKept),
      index.senders[write.step] + [lastCopy, unreadReply].compactMap(\.self)
    )
  }
}

extension BehaviorIndex {
  /// The server's variables that were not read, and in which an earlier step may have miscounted for this decision.
  func unreadTallies(behind finding: Finding) -> [String] {
    let step = step(of: finding)
    let id = finding.lastLine.server
    if case .overstatesMatch(let follower, _, isKept: false) = finding.values {
      return unreadReplies(of: follower, before: step).map(\.variable).uniqued
    }
    guard finding.lacksMajority, step > 0, let server = states[step - 1][id] else { return [] }
    let isElection = finding.breaks(.leaderHasVotes)
    let isRead = isElection ? server.countedVotes != nil : server.volatile?.progress.isEmpty == false
    guard !isRead,
      let owner = states[step].differences.first(where: { $0.part != nil && $0.part != "messages" })?.owner
    else { return [] }
    let part = isElection ? "votesGranted" : "matchIndex"
    return states[1..<step].filter { $0[id]?.has(isElection ? .candidate : .leader) == true }
      .flatMap(\.differences).filter { $0.owner == owner && $0.part.mayEqual(part) && $0.variable != "pc" }
      .map(\.variable).uniqued
  }

  /// The earlier steps that may have sent the index which a step records, if no reply with an index was read.
  fileprivate func unreadReplies(of follower: ServerID, before step: Int) -> [(step: Int, variable: String)] {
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

extension Finding {
  /// The commit that has relied on the match index or the copy of this step.
  var misledCommit: Witness? {
    switch values {
    case .overstatesMatch, .acknowledgesUnheld, .acceptsFromOldLeader: circumstances.decisions.first
    default: nil
    }
  }
}
