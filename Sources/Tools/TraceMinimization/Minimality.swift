import TraceFormat

/// The result of removing each step or event of a final result in turn.
///
/// This is the only source of `Minimization.isOneMinimal`. The searches do not decide it, because their last pass may have
/// examined other rules, another form of the trace or fewer layers of the check than the result has.
struct Minimality {
  private(set) var isVerified = false
  /// The number of steps without which the violation remains but no longer arises as it does in the original trace.
  private(set) var conditionStepCount = 0

  /// The value for a result that was not examined, or from which a step or an event can still be removed.
  static let unverified = Minimality()

  private init() {}

  /// Executes a run without each of its steps.
  ///
  /// - Parameter mayTry: called before each candidate; false leaves the run unverified.
  init(of steps: [ScheduledStep], _ problem: RerunProblem, mayTry: () -> Bool) {
    var count = 0
    for place in steps.indices {
      var fewer = steps
      fewer.remove(at: place)
      guard mayTry(), problem.attempt(fewer) == nil else { return }
      if problem.showsTargetUnrestricted(fewer) { count += 1 }
    }
    isVerified = true
    conditionStepCount = count
  }

  /// Checks a trace without each of its events, together with the events that depend on it.
  ///
  /// - Parameter mayTry: called before each candidate; false leaves the trace unverified.
  init(of trace: RecordedTrace, symbols: TraceSymbols, target: ViolationTarget, mayTry: () -> Bool) {
    let needs = EvidenceNeeds(trace, symbols: symbols)
    let cause = KeptCause(of: target, in: trace.check(symbols: symbols))
    let all = Array(trace.lines.indices)
    for place in all {
      for rest in needs.leavings(of: all, without: [place]) {
        guard mayTry() else { return }
        let report = trace.part(rest).check(symbols: symbols)
        if target.isShown(by: report), cause.isShown(by: report) { return }
      }
    }
    isVerified = true
  }
}
