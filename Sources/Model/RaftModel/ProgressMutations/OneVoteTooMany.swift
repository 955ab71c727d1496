package import TraceCore

/// A candidate does not count its own vote.
package struct OneVoteTooMany: ProgressMutation {
  package let options: ModelOptions

  package init(options: ModelOptions) { self.options = options }

  package func isElected(_ i: ServerID, in state: ClusterState) -> Bool {
    membershipInUse(by: i, in: state).hasQuorum(state[i].votesGranted.removing(i))
  }
}
