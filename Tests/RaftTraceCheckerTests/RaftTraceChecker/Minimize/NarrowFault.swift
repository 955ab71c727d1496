import RaftModel
import TraceFormat

/// A faulty Raft whose fault occurs only under some conditions, while a mutation of the catalogue has it under more.
struct NarrowFault: CustomStringConvertible, Sendable {
  let description: String
  private let rules: any RaftRules
  private let voterCount: Int
  private let learnerCount: Int

  static let all = [
    NarrowFault(VotesForShorterLogOfSameTerm()),
    NarrowFault(CandidateVotesAgain()), NarrowFault(ForgetsVoteForAnotherServer()),
    NarrowFault(CountsVoteOfLearner(), learnerCount: 1),
    NarrowFault(CountsAcknowledgementOfLearner(), learnerCount: 1),
    NarrowFault(CommitsWithHalf(), voterCount: 4), NarrowFault(AcknowledgesLogToHeartbeat()),
    NarrowFault(PreVoteIsVoteOfSecondVoter(), voterCount: 5),
  ]

  private init(_ rules: any RaftRules, voterCount: Int = 3, learnerCount: Int = 0) {
    description = "\(type(of: rules))"
    self.rules = rules
    self.voterCount = voterCount
    self.learnerCount = learnerCount
  }

  var model: RaftModel {
    let all = ServerSet(first: voterCount + learnerCount)
    let voters = ServerSet(first: voterCount)
    let membership = Membership(voters: voters, learners: all.subtracting(voters))
    return model(from: ClusterState(serverCount: all.count, membership: membership))
  }

  func model(from initialState: ClusterState) -> RaftModel {
    RaftModel(rules: rules, bounds: Bounds(), initialState: initialState)
  }
}

private struct VotesForShorterLogOfSameTerm: RaftRules {
  var options = ModelOptions()

  func isUpToDate(_ candidate: LogPosition, comparedWith voter: LogPosition) -> Bool {
    candidate.term >= voter.term
  }
}

private struct CandidateVotesAgain: RaftRules {
  var options = ModelOptions()

  func grantsVote(_ i: ServerID, to request: Packet, in state: ClusterState) -> Bool {
    request.term == state[i].currentTerm && [nil, i, request.source].contains(state[i].votedFor)
      && state[i].role != .leader && request.lastLog >= state[i].lastLog
  }
}

private struct ForgetsVoteForAnotherServer: RaftRules {
  var options = ModelOptions()

  func restart(_ i: ServerID, in state: inout ClusterState) throws(DisabledAction) {
    try Raft(options: options).restart(i, in: &state)
    if state[i].votedFor != i { state[i].votedFor = nil }
  }
}

/// A candidate asks the learners too, and counts their votes.
private struct CountsVoteOfLearner: RaftRules {
  var options = ModelOptions([.learners])

  func startElection(_ i: ServerID, isTransfer: Bool, in state: inout ClusterState) {
    Raft(options: options).startElection(i, isTransfer: isTransfer, in: &state)
    for j in state[i].membership.learners {
      state.network.send(
        .requestVoteRequest(from: i, to: j, term: state[i].currentTerm, lastLog: state[i].lastLog))
    }
  }

  func isElected(_ i: ServerID, in state: ClusterState) -> Bool {
    state[i].votesGranted.count > state[i].membership.voters.count / 2
  }
}

private struct CountsAcknowledgementOfLearner: RaftRules {
  var options = ModelOptions([.learners])

  func isCommitted(_ index: LogIndex, by i: ServerID, in state: ClusterState) -> Bool {
    let membership = state[i].membership
    let count = membership.members.count { $0 == i || state[i].matchIndex[$0] >= index }
    return state[i].log.term(at: index) == state[i].currentTerm && count > membership.voters.count / 2
  }
}

/// A leader rounds the majority down, which makes a difference only for an even number of voters.
private struct CommitsWithHalf: RaftRules {
  var options = ModelOptions()

  func isCommitted(_ index: LogIndex, by i: ServerID, in state: ClusterState) -> Bool {
    state[i].log.term(at: index) == state[i].currentTerm
      && 2 * holders(of: index, knownTo: i, in: state).count >= state[i].membership.voters.count
  }
}

private struct AcknowledgesLogToHeartbeat: RaftRules {
  var options = ModelOptions()

  func acknowledgedIndex(_ i: ServerID, of request: Packet, in state: ClusterState) -> LogIndex {
    request.entries.isEmpty ? state[i].log.lastIndex : request.lastNewIndex
  }
}

/// A candidate that has one real vote besides its own counts a late pre-vote as another.
private struct PreVoteIsVoteOfSecondVoter: RaftRules {
  var options = ModelOptions([.preVote])

  func handlePreVoteResponse(_ response: Packet, in state: inout ClusterState) throws(DisabledAction) {
    let i = response.destination
    guard state[i].role == .candidate, state[i].votesGranted.count == 2, response.voteGranted,
      response.term == state[i].currentTerm
    else { return try Raft(options: options).handlePreVoteResponse(response, in: &state) }
    state[i].votesGranted.insert(response.source)
    if isElected(i, in: state) { becomeLeader(i, in: &state) }
  }
}
