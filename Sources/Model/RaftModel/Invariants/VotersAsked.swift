import TraceEvents

/// A candidate requests a vote from every voter in its configuration.
///
/// Raft §5.2, §6 and Figure 2 (Candidates).
///
/// It is not judged if the network is full, because a request may have been lost.
package enum VotersAsked: Invariant {
  package static let sentence = "a candidate requests a vote from every voter in its configuration"
  package static let reference = "Raft §5.2, Figure 2"
  package static let layer = InvariantLayer.progress
  package static let concerns: StepAspects = [.role, .term, .electionTimeout]

  package static func judge(
    before: ClusterState, _ action: Action, after: ClusterState, _ context: StepContext
  ) -> Judgement {
    guard let i = action.server else { return .notConcerned }
    let kind: Packet.Kind
    var term = after[i].currentTerm
    if after[i].role == .candidate, after[i].beginsCampaign(since: before[i]) {
      kind = .requestVoteRequest
    } else if after[i].role == .preCandidate, case .electionTimeout = action {
      kind = .preVoteRequest
      term = Term(term.rawValue + 1)
    } else {
      return .notConcerned
    }
    guard after.messageCount < Network.capacity else { return .notConcerned }
    var asked = ServerSet([i])
    for k in 0..<after.messageCount {
      let packet = after.message(at: k)
      if packet.kind == kind, packet.source == i, packet.term == term { asked.insert(packet.destination) }
    }
    let forgotten = after[i].membership.allVoters.subtracting(asked)
    return Judgement(
      forgotten.isEmpty,
      otherwise: "\(i.modelName) does not ask \(forgotten.modelNames) for a vote in term \(term)")
  }
}
