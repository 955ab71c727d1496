package import TraceEvents

/// A leader counts the acknowledgements of learners.
///
/// Dissertation §4.2.1.
package struct LearnersCount: Mutation {
  package static let description = MutationDescription(
    rule: "learners do not count in majorities",
    reference: "dissertation §4.2.1",
    seenIn: ["raft-rs#58"],
    serverCount: 4, memberCount: 3,
    bounds: Bounds(termMaximum: 2, logLengthMaximum: 3, messageMaximum: 3, restartMaximum: 0),
    expected: [.init("LearnerPassive"), .init("CommitQuorum"), .init("LeaderCompleteness")])

  package var options = ModelOptions([.oneServer, .learners])

  package init() {}

  package func isCommitted(_ index: LogIndex, by i: ServerID, in state: ClusterState) -> Bool {
    var holders = holders(of: index, knownTo: i, in: state)
    for j in membershipInUse(by: i, in: state).learners where state[i].matchIndex[j] >= index {
      holders.insert(j)
    }
    return state[i].log.term(at: index) == state[i].currentTerm
      && holders.intersection(membershipInUse(by: i, in: state).members).count
        >= Quorum.majority(of: membershipInUse(by: i, in: state).voters.count)
  }
}
