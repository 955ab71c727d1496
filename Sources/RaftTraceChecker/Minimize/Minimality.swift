import TraceFormat

/// The result of removing each step of a final run in turn.
///
/// The search does not decide this, because its last pass may have examined other rules than the result has.
struct Minimality {
  private(set) var isVerified = false
  /// The number of steps without which the violation remains but no longer arises as it does in the original trace.
  private(set) var conditionStepCount = 0

  /// The value for a result that was not examined, or from which a step can still be removed.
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

}
