package import TraceEvents

/// A candidate wins with one half of the votes of an even number of voters.
///
/// Raft §5.2.
package struct HalfIsEnough: Mutation {
  package static let description = MutationDescription(
    rule: "a majority is more than one half",
    reference: "Raft §5.2",
    serverCount: 4,
    bounds: Bounds(termMaximum: 1, logLengthMaximum: 1, messageMaximum: 6, restartMaximum: 0),
    expected: [.init("LeaderHasQuorum"), .init("ElectionSafety")])

  package var options = ModelOptions()

  package init() {}

  package func isElected(_ i: ServerID, in state: ClusterState) -> Bool {
    let voters = membershipInUse(by: i, in: state).voters
    return 2 * state[i].votesGranted.intersection(voters).count >= voters.count
  }
}
