import TraceEvents

/// A leader counts acknowledgements from its earlier terms.
///
/// Raft §5.1.
package struct AnswerOfOtherTerm: Mutation {
  package static let description = MutationDescription(
    rule: "a response whose term is not the leader's is ignored",
    reference: "Raft §5.1",
    bounds: Bounds(termMaximum: 3, logLengthMaximum: 1, messageMaximum: 4, restartMaximum: 0),
    expected: [.init("MatchSound"), .init("CommitQuorum"), .init("LeaderCompleteness")])

  package var options = ModelOptions()

  package init() {}

  package func concernsLeadership(_ response: Packet, in state: ClusterState) -> Bool {
    state[response.destination].role == .leader
  }
}
