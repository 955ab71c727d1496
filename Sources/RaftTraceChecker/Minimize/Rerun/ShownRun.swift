import RaftModel
import TraceFormat

/// The state of a cluster as a trace shows it, step by step.
///
/// Fields that no line shows, such as `nextIndex`, have the values that the model's rules give them.
struct ShownRun {
  private let model: RaftModel
  /// The state after the latest step, with no message in flight.
  private(set) var state: ClusterState

  init(_ model: RaftModel) {
    self.model = model
    state = model.initialState
    state.network = Network()
  }

  /// What the rules make of an action in the current state.
  ///
  /// - Parameter other: the rules to use instead of the model's.
  func outcome(of action: Action, by other: RaftModel? = nil) -> RuleOutcome {
    var state = state
    if let received = action.received { state.network.send(received) }
    return RuleOutcome(of: action, from: state, by: other ?? model)
  }

  /// Moves to the outcome of a step, corrected by what the trace shows.
  mutating func advance(_ step: ScheduledStep, _ outcome: RuleOutcome) {
    state = outcome.after
    if let i = step.action.server, let shown = step.shown {
      if shown.known.contains(.role), shown.state.role == .leader, state[i].role != .leader {
        model.rules.becomeLeader(i, in: &state)
      }
      state[i] = shown.filled(from: state[i])
    }
    state.network = Network()
  }
}
