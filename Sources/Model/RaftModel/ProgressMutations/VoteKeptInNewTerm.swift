package import TraceCore

/// A server keeps its vote when it enters a new term.
package struct VoteKeptInNewTerm: ProgressMutation {
  package let options: ModelOptions

  package init(options: ModelOptions) { self.options = options }

  package func updateTerm(_ i: ServerID, to term: Term, in state: inout ClusterState) {
    let vote = state[i].votedFor
    raft.updateTerm(i, to: term, in: &state)
    state[i].votedFor = vote
  }
}
