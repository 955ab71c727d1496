import TraceEvents

/// What a model checker's file says about a behavior besides its states.
struct CheckerOutcome {
  var checker: String?
  var failure: CheckedBehavior.Failure?
  var rootModule: String?
  var ending = CheckedBehavior.Ending.finite

  /// Notes a step back to the same or an earlier state, which only the counterexample of a temporal property has.
  mutating func close(from last: Int, to number: Int, by action: BehaviorState.Action?) {
    ending = number == last ? .stuttering : .loop(toState: number, action)
    if failure?.kind != .temporalProperty { failure = .init(.temporalProperty) }
  }

  /// Adds the outcome to a group's behavior, if any of its states was read.
  func record(for group: GroupID, in recorder: inout BehaviorRecorder) {
    recorder.behaviors[group]?.checker = checker
    recorder.behaviors[group]?.failure = failure
    recorder.behaviors[group]?.rootModule = rootModule
    recorder.behaviors[group]?.ending = ending
  }
}
