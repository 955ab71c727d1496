import RaftModel
import TraceFormat

/// The responses that a server had when it won an election or committed an entry against Raft's rules.
///
/// Many bugs end in a decision without a quorum: a wrong majority, a learner that is counted, a response that is counted
/// twice. They differ only in these responses.
struct QuorumTally {
  private let membership: Membership
  /// The servers whose support is valid in this term, whether or not they are voters.
  private var supporters: ServerSet
  private(set) var possibleCauses: Set<PossibleCause> = []

  var hasQuorum: Bool { membership.hasQuorum(supporters) }

  var conditions: Set<FaultCondition> {
    var all: Set<FaultCondition> = [support(in: membership.voters, isOutgoing: false)]
    if membership.isJoint { all.insert(support(in: membership.outgoingVoters, isOutgoing: true)) }
    return all
  }

  /// Returns nil if the step makes no decision that needs a quorum, or only one that Raft makes too.
  init?(of step: ExaminedStep) {
    membership = step.after.membership
    supporters = ServerSet([step.server])
    let role = step.after.role
    let expected = step.expected.role
    if role == .leader, expected != .leader, step.before.role != .leader {
      countVotes(.requestVoteResponse, term: step.after.currentTerm, step)
    } else if role == .candidate, expected == .preCandidate {
      countVotes(.preVoteResponse, term: step.after.currentTerm, step)
    } else if step.commitsAsLeader {
      countAcknowledgements(of: step.after.commitIndex, step)
    } else {
      return nil
    }
    noteConfiguration(step)
  }

  private func support(in voters: ServerSet, isOutgoing: Bool) -> FaultCondition {
    .support(supporters.intersection(voters).count, of: voters.count, isOutgoing: isOutgoing)
  }

  private mutating func countVotes(_ kind: Packet.Kind, term: Term, _ step: ExaminedStep) {
    let responses = step.past.votes
    count(responses.filter { $0.packet.kind == kind }, term: term, step) { $0.voteGranted }
    let preVotes = responses.map(\.packet).filter { $0.kind != kind && $0.voteGranted && $0.term == term }
    if preVotes.contains(where: { !supporters.contains($0.source) }) { possibleCauses.insert(.preVote) }
  }

  private mutating func countAcknowledgements(of index: LogIndex, _ step: ExaminedStep) {
    let term = step.after.currentTerm
    let responses = step.past.acknowledgements
    count(responses.filter { $0.packet.matchIndex >= index || !$0.packet.acknowledges }, term: term, step) {
      $0.acknowledges
    }
    let previous = responses.map(\.packet).filter {
      $0.acknowledges && $0.term == term && $0.matchIndex >= index.previous
    }
    let holders = ServerSet(previous.map(\.source)).inserting(step.server)
    if index.previous <= step.before.commitIndex || membership.hasQuorum(holders) {
      possibleCauses.insert(.quorumForPreviousIndex)
    }
  }

  /// Finds the supporters, and notes the responses that the server may have counted by mistake.
  private mutating func count(
    _ responses: [ServerPast.Response], term: Term, _ step: ExaminedStep, isPositive: (Packet) -> Bool
  ) {
    for response in responses where isPositive(response.packet) && response.packet.term == term {
      if supporters.contains(response.packet.source) { possibleCauses.insert(.repeatedResponse) }
      supporters.insert(response.packet.source)
    }
    for response in responses where !supporters.contains(response.packet.source) {
      let isFromThisTerm = response.termAtArrival == step.before.currentTerm
      if isPositive(response.packet) {
        possibleCauses.insert(isFromThisTerm ? .lateResponse : .supportInEarlierTerm)
      } else if isFromThisTerm {
        possibleCauses.insert(.refusal)
      }
    }
  }

  private mutating func noteConfiguration(_ step: ExaminedStep) {
    let nonVoters = supporters.subtracting(membership.allVoters).removing(step.server)
    if !nonVoters.intersection(membership.learners).isEmpty { possibleCauses.insert(.supportOfLearner) }
    if !nonVoters.subtracting(membership.learners).isEmpty { possibleCauses.insert(.supportOfOutsider) }
    if !membership.learners.isEmpty { possibleCauses.insert(.configurationHasLearners) }
    if step.after.log.membershipIndex > step.before.commitIndex {
      possibleCauses.insert(.configurationIsUncommitted)
    }
    let previous =
      membership == step.before.membership ? step.past.previousMembership : step.before.membership
    if previous?.hasQuorum(supporters) == true { possibleCauses.insert(.quorumInPreviousConfiguration) }
  }
}

extension Packet {
  /// Whether a response to AppendEntries or InstallSnapshot reports success.
  var acknowledges: Bool { kind == .installSnapshotResponse ? matchIndex > .zero : success }
}
