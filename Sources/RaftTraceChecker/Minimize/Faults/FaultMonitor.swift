import RaftModel
import TraceFormat

/// Follows a run step by step and describes each step that departs from Raft.
///
/// The original trace and every candidate run pass through the same monitor. It always compares with Raft, so the description
/// of a fault does not depend on the mutation or the deviation that produced it.
struct FaultMonitor {
  /// The result of comparing one step with Raft.
  struct Finding {
    fileprivate var step: ScheduledStep
    fileprivate var outcome: RuleOutcome
    /// nil if the step follows Raft.
    var fault: StepFault?
  }

  private var run: ShownRun
  private var pasts: [ServerPast]

  init(options: ModelOptions, initialState: ClusterState) {
    run = ShownRun(RaftModel(rules: Raft(options: options), bounds: Bounds(), initialState: initialState))
    pasts = Array(repeating: ServerPast(), count: initialState.serverCount)
  }

  /// Compares a possible next step with Raft, without taking it.
  func examine(_ step: ScheduledStep) -> Finding {
    let outcome = run.outcome(of: step.action)
    guard let i = step.action.server else { return Finding(step: step, outcome: outcome) }
    func past() -> ServerPast {
      var past = pasts[Int(i.rawValue)]
      past.receive(step.action.received, in: outcome.before[i].currentTerm)
      return past
    }
    let fault = ExaminedStep(step, outcome, past: past()).flatMap { StepFault($0) }
    return Finding(step: step, outcome: outcome, fault: fault)
  }

  /// Takes the step that was examined.
  mutating func advance(_ finding: Finding) {
    run.advance(finding.step, finding.outcome)
    guard let i = finding.step.action.server else { return }
    pasts[Int(i.rawValue)].record(finding.step.action, from: finding.outcome.before[i], to: run.state[i])
  }
}
