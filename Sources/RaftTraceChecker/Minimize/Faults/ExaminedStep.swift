import RaftExploration
import RaftModel
import TraceFormat

/// A step of one server, with the outcome that Raft prescribes and the outcome that it had.
struct ExaminedStep {
  let server: ServerID
  let action: Action
  let before: ServerState
  let expected: ServerState
  /// The state after the step.
  ///
  /// Fields that the trace does not show have their expected values.
  let after: ServerState
  /// Which fields of `after` differ from `expected` by more than Raft allows.
  let deviation: StepDeviation
  let expectedMessages: [Packet]
  let sentMessages: [Packet]
  /// What happened at the server up to this step, including the message that it handles.
  let past: ServerPast

  var received: Packet? { action.received }

  /// The AppendEntries request that the step handles, if any.
  var appendRequest: Packet? { received?.kind == .appendEntriesRequest ? received : nil }

  /// Returns nil if the step has the outcome that Raft prescribes.
  ///
  /// Raft lets a server commit and apply entries late, so doing that is not a departure.
  init?(_ step: ScheduledStep, _ outcome: RuleOutcome, past: @autoclosure () -> ServerPast) {
    guard let i = step.action.server, let deviation = StepDeviation(step, outcome, mayLag: true) else {
      return nil
    }
    server = i
    action = step.action
    before = outcome.before[i]
    expected = outcome.after[i]
    after = step.shown?.filled(from: expected) ?? expected
    self.deviation = deviation
    expectedMessages = outcome.after.network.packets.filter { $0.source == i }
    sentMessages = step.sent ?? []
    self.past = past()
  }
}
