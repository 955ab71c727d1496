package import TraceEvents

/// A leader marks a client's command with the term of the entry before it instead of its own.
///
/// Raft §5.3 · Figure 2 (log[]).
package struct AppendOldTerm: Mutation {
  package static let description = MutationDescription(
    rule: "a leader creates entries of its own term",
    reference: "Raft §5.3 · Figure 2 (log[])",
    bounds: Bounds(termMaximum: 2, logLengthMaximum: 2, messageMaximum: 3, restartMaximum: 0),
    expected: [.init("LeaderSublog"), .init("LogMatching")])

  package var options = ModelOptions()

  package init() {}

  package func clientAppend(_ i: ServerID, in state: inout ClusterState) throws(DisabledAction) {
    let term = max(state[i].log.lastTerm, Term(1))
    try raft.clientAppend(i, in: &state)
    state[i].log.replace(at: state[i].log.lastIndex, with: .command(term: term, from: i))
  }
}
