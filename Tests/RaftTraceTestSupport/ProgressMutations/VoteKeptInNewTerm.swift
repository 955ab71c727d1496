import RaftModel
import TraceEvents

/// A server keeps its vote when it enters a new term.
struct VoteKeptInNewTerm: ProgressMutation {
  let options: ModelOptions

  func updateTerm(_ i: ServerID, to term: Term, in state: inout ClusterState) {
    let vote = state[i].votedFor
    raft.updateTerm(i, to: term, in: &state)
    state[i].votedFor = vote
  }
}
