package import TraceEvents

/// A learner campaigns when it hears nothing from a leader.
///
/// Dissertation §4.2.1.
package struct LearnerCampaigns: Mutation {
  package static let description = MutationDescription(
    rule: "a learner does not campaign",
    reference: "dissertation §4.2.1",
    serverCount: 2, memberCount: 1,
    bounds: Bounds(termMaximum: 2, logLengthMaximum: 2, messageMaximum: 3, restartMaximum: 0),
    expected: [.init("LearnerPassive")])

  package var options = ModelOptions([.oneServer, .learners])

  package init() {}

  package func mayCampaign(_ i: ServerID, in state: ClusterState) -> Bool {
    !membershipInUse(by: i, in: state).voters.isEmpty
  }
}
