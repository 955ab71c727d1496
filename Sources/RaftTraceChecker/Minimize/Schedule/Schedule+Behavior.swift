import RaftExploration
package import RaftModel

extension Schedule {
  /// The schedule of a run that is known in full.
  package init(_ behavior: Behavior, options: ModelOptions) {
    let state = behavior.initialState
    self.init(
      servers: Array(state.allServers), initialState: state, options: options,
      steps: behavior.steps.indices.map { k in
        let (action, after) = behavior.steps[k]
        let before = behavior.state(before: k)
        return ScheduledStep(
          action, leadingTo: after,
          sent: after.network.packets.filter { !before.network.contains($0) })
      })
  }
}

extension ScheduledStep {
  /// A step whose outcome is known in full.
  init(_ action: Action, leadingTo after: ClusterState, sent: [Packet]) {
    let all: ShownServer.Fields = [.currentTerm, .votedFor, .role, .log, .commitIndex, .lastApplied]
    let shown = action.server.map { ShownServer(after[$0], known: all, membership: after[$0].membership) }
    self.init(action, shown: shown, sent: sent)
  }
}
