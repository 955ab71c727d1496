/// One step of a model: a state, an action, and the state after it.
package struct ModelStep: Sendable {
  package var before: ClusterState
  package var action: Action
  package var after: ClusterState

  package init(before: ClusterState, action: Action, after: ClusterState) {
    self.before = before
    self.action = action
    self.after = after
  }
}

/// Complete states joined by actions: a run of a model.
package struct Behavior: Sendable {
  package private(set) var initialState: ClusterState
  package private(set) var steps: [(action: Action, after: ClusterState)] = []

  package init(initialState: ClusterState) { self.initialState = initialState }

  package var lastState: ClusterState { steps.last?.after ?? initialState }

  package mutating func append(_ action: Action, _ after: ClusterState) { steps.append((action, after)) }

  /// The state before the step at this position in `steps`.
  package func state(before step: Int) -> ClusterState { step == 0 ? initialState : steps[step - 1].after }
}
