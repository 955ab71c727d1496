package import TraceEvents

/// A server loses the last entry of its log when it restarts: it answered before the write was on disk.
///
/// Raft Figure 2 (Persistent state) · dissertation §10.2.1.
package struct LoseTailOnRestart: Mutation {
  package static let description = MutationDescription(
    rule: "the log is on stable storage before the server responds",
    reference: "Raft Figure 2 (Persistent state) · dissertation §10.2.1",
    bounds: Bounds(termMaximum: 2, logLengthMaximum: 2, messageMaximum: 4, restartMaximum: 1),
    expected: [.init("RestartRestores"), .init("LeaderCompleteness")])

  package var options = ModelOptions()

  package init() {}

  package func restart(_ i: ServerID, in state: inout ClusterState) throws(DisabledAction) {
    try raft.restart(i, in: &state)
    state[i].log.truncate(from: max(state[i].log.lastIndex, state[i].log.firstIndex))
  }
}
