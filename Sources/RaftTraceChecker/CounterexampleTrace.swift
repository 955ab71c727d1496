package import RaftModel
import TraceFormat

/// The trace of a model's counterexample, and whether `check` rejects it.
///
/// The model's invariants see complete states, and `check` sees only events. Some faulty steps therefore look correct in a
/// trace until they have a consequence.
package struct CounterexampleTrace {
  package let symbols: TraceSymbols
  package let dialect: SourceDialect
  package let events: [TraceEvent]
  package let isRejected: Bool
  /// Whether `check` warns about a step that differs from the paper but is not proven unsafe.
  package let hasDeviation: Bool
  /// The number of steps after the counterexample that the trace needs to show the fault.
  package private(set) var addedStepCount = 0

  /// The most steps that are added to a counterexample.
  private static let addedStepMaximum = 3
  /// The most continuations of each length that are checked.
  private static let continuationMaximum = 3_000

  /// Checks the events as they are.
  package init(events: [TraceEvent], dialect: SourceDialect, symbols: TraceSymbols) {
    self.symbols = symbols
    self.dialect = dialect
    self.events = events
    var checker = TraceChecker(symbols: symbols)
    for event in events { checker.consider(event, dialect: dialect) }
    let report = checker.finishEvents()
    isRejected = report.verdict == .violates
    hasDeviation = !report.deviations.isEmpty
  }

  /// Records a run of the Raft model, with the shortest continuation that makes `check` reject it, if it needs one.
  package init(_ behavior: Behavior, of model: RaftModel) {
    let symbols = TraceSymbols()
    let trace = BehaviorTrace(behavior, of: model, symbols: symbols)
    let plain = Self(events: trace.events, dialect: BehaviorTrace.dialect, symbols: symbols)
    guard !plain.isRejected, !plain.hasDeviation,
      let steps = Self.continuation(of: trace, from: behavior.lastState, model, symbols)
    else {
      self = plain
      return
    }
    var longer = trace
    for step in steps { longer.record(step) }
    self = Self(events: longer.events, dialect: BehaviorTrace.dialect, symbols: symbols)
    addedStepCount = steps.count
  }

  /// The shortest continuation that the replay rejects, ignoring the model's bounds; nil if none is found.
  private static func continuation(
    of trace: BehaviorTrace, from state: ClusterState, _ model: RaftModel, _ symbols: TraceSymbols
  ) -> [ModelStep]? {
    var model = model
    model.bounds = Bounds()
    model.bounds.termMaximum = 1_000
    model.bounds.logLengthMaximum = ServerLog.capacity
    model.bounds.messageMaximum = Network.capacity
    var start = ReplayedPrefix(
      trace: trace, checker: TraceChecker(symbols: symbols, layers: [.conformance]), state: state)
    start.replayNewEvents()
    for length in 1...addedStepMaximum {
      var budget = continuationMaximum
      if let steps = start.rejectedContinuation(length: length, model, budget: &budget) { return steps }
    }
    return nil
  }
}

/// A run of a model whose events have been replayed, so that each continuation costs only its own events.
private struct ReplayedPrefix {
  var trace: BehaviorTrace
  var checker: TraceChecker
  var state: ClusterState

  mutating func replayNewEvents() {
    for event in trace.events { checker.consider(event, dialect: BehaviorTrace.dialect) }
    trace.events = []
  }

  /// The first continuation of a length whose trace the replay rejects.
  func rejectedContinuation(length: Int, _ model: RaftModel, budget: inout Int) -> [ModelStep]? {
    guard length > 0 else {
      budget -= 1
      var checker = checker
      return checker.finishEvents().verdict == .violates ? [] : nil
    }
    var steps: [ModelStep] = []
    model.forEachSuccessor(of: state) { steps.append(ModelStep(before: state, action: $0, after: $1)) }
    for step in steps where budget > 0 {
      var next = self
      next.trace.record(step)
      next.state = step.after
      next.replayNewEvents()
      if let rest = next.rejectedContinuation(length: length - 1, model, budget: &budget) {
        return [step] + rest
      }
    }
    return nil
  }
}
