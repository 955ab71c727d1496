package import TraceEvents

/// A leader advances matchIndex after an acknowledgement, but not nextIndex.
///
/// Raft Figure 2 (Leaders).
package struct NextNotAdvanced: Mutation {
  package static let description = MutationDescription(
    rule: "a successful response advances nextIndex and matchIndex",
    reference: "Raft Figure 2 (Leaders)",
    seenIn: ["PySyncObj#167"],
    bounds: Bounds(termMaximum: 1, logLengthMaximum: 2, messageMaximum: 4, restartMaximum: 0),
    expected: [.init("NextGtMatch", at: 7)])

  package var options = ModelOptions()

  package init() {}

  package func recordMatch(_ i: ServerID, of j: ServerID, upTo index: LogIndex, in state: inout ClusterState)
  {
    state[i].matchIndex[j] = max(state[i].matchIndex[j], index)
  }
}
