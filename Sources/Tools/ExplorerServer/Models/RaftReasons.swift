import RaftModel
import TraceFormat

/// Says why a step of correct Raft has the result that it has, with the section of the paper.
///
/// The result comes from the model. This type only finds the condition that decided it.
struct RaftReasons {
  let rules: Raft
  let before: ClusterState
  let after: ClusterState

  func sentence(_ action: Action) -> String {
    switch action {
    case .receive(let packet, _):
      [adoption(of: packet), reply(to: packet)].compactMap { $0 }.joined(separator: " ")
    case .electionTimeout(let i):
      "\(i.modelName) has heard from no leader, so it asks for \(after[i].role == .preCandidate ? "pre-votes" : "votes") (§5.2). "
        + tally(of: i)
    case .clientAppend(let i): "Only the leader adds entries (§5.3). " + commitment(by: i)
    case .sendAppendEntries(let i, let j):
      before[i].nextIndex[j] > before[i].log.lastIndex
        ? "\(i.modelName) has no entry from nextIndex \(before[i].nextIndex[j]) on, so the request is a heartbeat (§5.2)."
        : "\(i.modelName) sends its entries from nextIndex \(before[i].nextIndex[j]) on, and names the entry before them so that "
          + "\(j.modelName) can check that their logs match (§5.3)."
    case .sendHeartbeat(_, let j):
      "A heartbeat keeps \(j.modelName) from starting an election, and carries the commit index (§5.2)."
    case .lose: "The sender is not told. Raft repeats its requests, so a loss only causes a delay (§5.5)."
    case .restart:
      "The term, the vote and the log are on disk, so they survive. The role and the commit index do not (Figure 2)."
    case .stepDown:
      "A leader that hears from no majority gives up, so that clients look for another (dissertation §6.2)."
    case .apply(let i): "Entry \(after[i].lastApplied) is committed, and entries are applied in order (§5.3)."
    case .takeSnapshot: "Applied entries are committed and never change, so a snapshot can replace them (§7)."
    case .sendInstallSnapshot(_, let j):
      "\(j.modelName) needs entries that the leader has already discarded (§7)."
    case .changeMembership(let i, _), .leaveJointMembership(let i):
      "A configuration is an entry, which a server uses as soon as it is in its log (§6). "
        + commitment(by: i)
    case .transferLeadership(_, let j):
      "The leader takes no more commands, and lets \(j.modelName) start an election once its log is complete (dissertation §3.10)."
    case .abortTransfer:
      "The transfer did not complete in time, so the leader takes commands again (dissertation §3.10)."
    case .requestRead:
      "A read is served only after a majority confirms that this server still leads (dissertation §6.4)."
    }
  }

  private func adoption(of packet: Packet) -> String? {
    let i = packet.destination
    let own = before[packet.destination].currentTerm
    guard packet.term > own, after[i].currentTerm == packet.term, packet.bindsReceiver else { return nil }
    return "Term \(packet.term) is higher than \(i.modelName)'s term \(own), so \(i.modelName) adopts it"
      + (before[i].role == .follower ? " (§5.1)." : " and becomes follower (§5.1).")
  }

  private func reply(to packet: Packet) -> String? {
    let i = packet.destination
    let own = before[packet.destination].currentTerm
    let isReply = [.requestVoteResponse, .preVoteResponse, .appendEntriesResponse, .installSnapshotResponse]
      .contains(packet.kind)
    if packet.term < own {
      let verb = isReply || packet.kind == .timeoutNow ? "ignores" : "refuses"
      return
        "\(i.modelName) \(verb) it, because term \(packet.term) is older than its own term \(own) (§5.1)."
    }
    // The receiver only adopts the higher term, which `adoption(of:)` has already explained.
    if isReply, packet.term > own, packet.bindsReceiver { return nil }
    switch packet.kind {
    case .requestVoteRequest, .preVoteRequest: return vote(on: packet)
    case .requestVoteResponse, .preVoteResponse: return count(packet)
    case .appendEntriesRequest: return append(packet)
    case .appendEntriesResponse, .installSnapshotResponse: return progress(packet)
    case .installSnapshotRequest:
      return after[i].log.snapshot.position == before[i].log.snapshot.position
        ? "\(i.modelName) already has what the snapshot covers (§7)."
        : "The snapshot covers committed entries, so it replaces those of \(i.modelName) (§7)."
    case .timeoutNow:
      return after[i].currentTerm > packet.term
        ? "The leader asked \(i.modelName) to start an election at once (dissertation §3.10)."
        : "\(i.modelName) may not start an election now (dissertation §3.10)."
    }
  }

  private func vote(on request: Packet) -> String {
    let i = request.destination
    let isPreVote = request.kind == .preVoteRequest
    let voter = i.modelName
    let candidate = request.source.modelName
    if isPreVote, request.term == before[i].currentTerm {
      return "\(voter) refuses, because it is already in term \(request.term) (dissertation §9.6)."
    }
    if !isPreVote, let vote = after[i].votedFor, vote != request.source {
      return
        "\(voter) refuses, because it has already voted for \(vote == i ? "itself" : vote.modelName) in term \(request.term) (§5.2)."
    }
    guard rules.isUpToDate(request.lastLog, comparedWith: before[i].lastLog) else {
      return "\(voter) refuses, because its log is more up-to-date: it \(Self.ending(before[i].lastLog)), "
        + "and \(candidate)'s \(Self.ending(request.lastLog)) (§5.4.1)."
    }
    return isPreVote
      ? "\(voter) would vote for \(candidate), whose log is at least as up-to-date as its own. A pre-vote changes no term (dissertation §9.6)."
      : "\(voter) grants its vote, because it has voted for no other server in term \(request.term), "
        + "and \(candidate)'s log is at least as up-to-date as its own (§5.2, §5.4.1)."
  }

  private func count(_ response: Packet) -> String {
    let i = response.destination
    let isPreVote = response.kind == .preVoteResponse
    let isAwaited =
      before[i].role == (isPreVote ? .preCandidate : .candidate)
      && (!isPreVote || !response.voteGranted || response.term == before[i].currentTerm.next)
    guard isAwaited else {
      return before[i].role == .leader
        ? "\(i.modelName) is already leader, so the reply no longer matters."
        : "\(i.modelName) no longer waits for this reply, so it ignores it."
    }
    let votes =
      response.voteGranted ? before[i].votesGranted.inserting(response.source) : before[i].votesGranted
    guard after[i].role != before[i].role else {
      return (response.voteGranted ? "" : "A refusal does not count. ") + tally(of: i)
    }
    return
      "\(i.modelName) has \(share(votes, at: i, isPreVote ? "pre-votes" : "votes")), which is a majority, so it "
      + (isPreVote
        ? "starts a real election (dissertation §9.6)." : "leads term \(after[i].currentTerm) (§5.2).")
  }

  /// A sentence on the votes or pre-votes that a server has so far.
  private func tally(of i: ServerID) -> String {
    guard after[i].role != .leader else { return "Its own vote is a majority, so it leads at once." }
    let noun = after[i].role == .preCandidate ? "pre-votes" : "votes"
    return "\(i.modelName) has \(share(after[i].votesGranted, at: i, noun)), which is not yet a majority."
  }

  private func append(_ request: Packet) -> String {
    let i = request.destination
    let previous = request.prevLog
    let name = i.modelName
    guard before[i].log.contains(previous) else {
      let found =
        before[i].log.term(at: previous.index).map {
          "its entry \(previous.index) is of term \($0), not \(previous.term)"
        }
        ?? "it has no entry \(previous.index)"
      return
        "\(name) rejects the request, because \(found), so its log does not match the leader's there (§5.3)."
    }
    var sentences = [
      previous.index == .zero
        ? "\(name) accepts, because the request starts at the beginning of the log (§5.3)."
        : "\(name) accepts, because its entry \(previous.index) matches the leader's (§5.3)."
    ]
    let sent = (0..<request.entries.count).map { LogIndex(previous.index.rawValue + UInt64($0) + 1) }
    if let conflict = sent.first(where: {
      before[i].log[$0].map { $0.term } ?? after[i].log[$0]?.term != after[i].log[$0]?.term
    }) {
      sentences.append(
        "Its entry \(conflict) is of another term than the leader's, so it deletes that entry and all after it."
      )
    }
    if after[i].commitIndex > before[i].commitIndex {
      sentences.append("The request shows that the entries up to \(after[i].commitIndex) are committed.")
    }
    return sentences.joined(separator: " ")
  }

  private func progress(_ response: Packet) -> String {
    let i = response.destination
    let follower = response.source
    guard rules.concernsLeadership(response, in: before) else {
      return "\(i.modelName) no longer leads, so it ignores the reply."
    }
    guard response.success || response.kind == .installSnapshotResponse else {
      return
        "The logs did not match, so \(i.modelName) will try again from entry \(after[i].nextIndex[follower]) (§5.3)."
    }
    return commitment(by: i, acknowledgedBy: follower, upTo: response.matchIndex)
  }

  /// Why the latest commit happened, or else why the next one has not.
  private func commitment(
    by i: ServerID, acknowledgedBy follower: ServerID? = nil, upTo match: LogIndex = .zero
  )
    -> String
  {
    let leader = after[i]
    let name = i.modelName
    func copies(of index: LogIndex) -> ServerSet {
      // A leader that has committed its own removal has forgotten its followers.
      let known = rules.holders(of: index, knownTo: i, in: before)
      return follower.map { index <= match ? known.inserting($0) : known } ?? known
    }
    if leader.commitIndex > before[i].commitIndex {
      let earlier =
        leader.commitIndex > before[i].commitIndex.next ? " That also commits the entries before it." : ""
      return
        "Entry \(leader.commitIndex) is committed, because \(share(copies(of: leader.commitIndex), at: i, "voters")) "
        + "have it, and it is of \(name)'s current term (§5.3, §5.4.2).\(earlier)"
    }
    guard leader.commitIndex < leader.log.lastIndex else {
      return
        "\(name) has no uncommitted entry, so the reply only shows that the follower's log matches (§5.3)."
    }
    let index =
      follower == nil ? leader.log.lastIndex : max(min(match, leader.log.lastIndex), leader.commitIndex.next)
    let holders = share(copies(of: index), at: i, "voters")
    guard rules.membershipInUse(by: i, in: after).hasQuorum(copies(of: index)),
      let term = leader.log.term(at: index)
    else {
      return
        "Entry \(index) is not committed yet, because \(name) knows of it on only \(holders), which is no majority (§5.3)."
    }
    return
      "Entry \(index) is not committed although \(holders) have it, because it is of term \(term). A leader counts copies only "
      + "of entries of its own term, since a later leader could still overwrite an older one (§5.4.2, Figure 8)."
  }

  /// "2 of 3 votes"; in a joint configuration, the share of each set of voters.
  private func share(_ servers: ServerSet, at i: ServerID, _ noun: String) -> String {
    let membership = rules.membershipInUse(by: i, in: after)
    func part(_ voters: ServerSet) -> String { "\(servers.intersection(voters).count) of \(voters.count)" }
    return membership.isJoint
      ? "\(part(membership.outgoingVoters)) old and \(part(membership.voters)) new \(noun)"
      : "\(part(membership.voters)) \(noun)"
  }

  private static func ending(_ last: LogPosition) -> String {
    last.index == .zero ? "is empty" : "ends with entry \(last.index) of term \(last.term)"
  }
}
