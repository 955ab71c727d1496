import RaftModel
import TraceEvents

/// Terms, votes and roles.
extension StepStory {
  /// A higher term in a message is adopted before the message is handled (§5.1).
  mutating func emitNewTerm(_ received: Packet?, _ after: ServerState, _ sent: [Packet]) {
    guard let received, received.term > view.currentTerm, received.term <= after.currentTerm,
      received.bindsReceiver || after.role == .follower
    else { return }
    view.currentTerm = received.term
    // A vote that this step casts is left to the events of `emitVote` or `emitCampaign`.
    let isVoteOfThisStep = after.votedFor == received.source && sent.contains { $0.isGrant }
    let hasCampaigned = after.currentTerm > received.term
    view.votedFor = hasCampaigned || isVoteOfThisStep ? nil : after.votedFor
    memory.leader = nil
    // Only a mutant remains candidate or leader after it adopts a higher term.
    let keepsRole = !hasCampaigned && after.role == view.role && after.role != .follower
    if keepsRole { emit(.observed) } else { change(to: .follower) }
  }

  /// Records the decision on a vote or pre-vote request, as the response shows it.
  mutating func emitVote(_ received: Packet?, _ after: ServerState, _ sent: [Packet]) {
    guard let received, received.kind == .requestVoteRequest || received.kind == .preVoteRequest else {
      return
    }
    let isPreVote = received.kind == .preVoteRequest
    let isGranted = sent.contains { $0.isAnswer(to: received) && $0.voteGranted }
    guard isGranted || sent.contains(where: { $0.isAnswer(to: received) }) else { return }
    if isGranted, !isPreVote { view.votedFor = after.votedFor }
    emit(
      .voteDecided(
        VoteDecision(
          candidate: words[received.source], term: .known(received.term), isGranted: isGranted,
          isPreVote: isPreVote, lastLogIndex: .known(received.lastLog.index),
          lastLogTerm: .known(received.lastLog.term))))
  }

  /// Records a campaign or a pre-vote, which a timeout, a TimeoutNow or a quorum of pre-votes starts.
  mutating func emitCampaign(_ action: Action, _ after: ServerState, _ sent: [Packet]) {
    let asks = sent.contains { $0.kind == .requestVoteRequest }
    let becomesCandidate =
      asks || after.role == .candidate && view.role != .candidate
      || (after.role == .candidate || after.role == .leader) && after.currentTerm > view.currentTerm
    if becomesCandidate {
      if action.received?.kind == .timeoutNow { emit(.campaignStarted, .before) }
      view.currentTerm = after.currentTerm
      view.votedFor = after.votedFor
      memory.leader = nil
      change(to: .candidate)
      if after.votedFor == server { emitOwnVote(term: after.currentTerm, isPreVote: false) }
      return
    }
    guard case .electionTimeout = action, after.role == .preCandidate else { return }
    memory.leader = nil
    change(to: .preCandidate)
    if after.votesGranted.contains(server) {
      emitOwnVote(term: Term(after.currentTerm.rawValue + 1), isPreVote: true)
    }
  }

  private mutating func emitOwnVote(term: Term, isPreVote: Bool) {
    emit(
      .voteDecided(
        VoteDecision(
          candidate: words[server], term: .known(term), isGranted: true, isPreVote: isPreVote,
          lastLogIndex: .known(view.log.lastIndex), lastLogTerm: .known(view.log.lastTerm))))
  }

  /// Records a role change within a term, unless a leader commits its removal: that commit must come first.
  mutating func emitRole(_ after: ServerState) {
    guard view.role != after.role, view.currentTerm == after.currentTerm else { return }
    if view.role == .leader, after.commitIndex != view.commitIndex { return }
    change(to: after.role)
  }

  mutating func change(to role: Role) {
    if role == .leader { memory.leader = server } else if view.role == .leader { memory.leader = nil }
    view.role = role
    emit(.roleChanged(role))
  }

  /// Records the sender of entries or of a snapshot as the leader of the term.
  mutating func emitLeader(_ received: Packet?) {
    guard let received, received.kind == .appendEntriesRequest || received.kind == .installSnapshotRequest,
      received.term == view.currentTerm, view.role == .follower, memory.leader != received.source
    else { return }
    memory.leader = received.source
    emit(.leaderObserved(words[received.source]))
  }
}

extension Packet {
  fileprivate var isGrant: Bool { kind == .requestVoteResponse && voteGranted }

  fileprivate func isAnswer(to request: Packet) -> Bool {
    destination == request.source
      && kind == (request.kind == .preVoteRequest ? .preVoteResponse : .requestVoteResponse)
  }
}
