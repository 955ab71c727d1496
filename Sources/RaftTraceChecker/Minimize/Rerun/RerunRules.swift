package import RaftModel
import TraceFormat

/// The rules by which a schedule is executed: those of Raft or of a mutation, and the deviations from them that a trace
/// showed.
package struct RerunRules: Sendable {
  package let model: RaftModel
  /// The deviation for each situation, if it fits every step of the trace in that situation.
  var learned: [DeviationContext: StepDeviation] = [:]
  /// The only departures from Raft that a step may make; nil allows any.
  var observedFaults: ObservedFaults?

  package init(_ model: RaftModel) { self.model = model }

  /// Takes a step, with its deviation if the situation is the one in which that was seen.
  ///
  /// - Returns: whether it deviates; nil, with the state unchanged, if it is not enabled.
  func take(_ action: Action, deviation: StepDeviation?, in state: inout ClusterState) -> Bool? {
    let outcome = RuleOutcome(of: action, from: state, by: model)
    let isSilent = deviation == nil && learned.isEmpty
    if !isSilent, let i = action.server {
      let context = outcome.context(of: action)
      if let deviation = learned[context] ?? (deviation?.context == context ? deviation : nil) {
        state = outcome.after
        deviation.apply(to: &state, StepKnowledge(outcome, i, action), model)
        return true
      }
    }
    guard outcome.isEnabled else { return nil }
    state = outcome.after
    return false
  }
}

/// The outcome of an action under the rules.
struct RuleOutcome {
  let before: ClusterState
  /// The state after the action; if it is not enabled, the previous state without the message.
  private(set) var after: ClusterState
  let isEnabled: Bool

  init(of action: Action, from state: ClusterState, by model: RaftModel) {
    before = state
    after = state
    do {
      try model.take(action, in: &after)
      isEnabled = true
    } catch {
      after = state
      isEnabled = false
      if case .receive(let packet, again: false) = action { after.network.remove(packet) }
    }
  }

  func context(of action: Action) -> DeviationContext {
    DeviationContext(action, in: before, isEnabled: isEnabled, expected: after)
  }
}

extension StepKnowledge {
  init(_ outcome: RuleOutcome, _ i: ServerID, _ action: Action) {
    self.init(
      server: i, before: outcome.before[i], expected: outcome.after[i], received: action.received)
  }
}
