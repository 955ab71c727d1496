import RaftTraceChecker
import TraceRendering

/// Which results of a check make the command fail.
struct ExitPolicy {
  var isStrict: Bool
  /// The names of the warnings and deviations that count as failures.
  var failingWarnings: Set<String>
  /// The mildest state of a cluster that counts as a failure; nil if the state does not matter.
  var failingState: Phase.State?

  func status(of result: CheckResult) -> ExitStatus {
    let status = ExitStatus(result.report, hasBadInput: !result.wasReadToEnd, isStrict: isStrict)
    let shownDeviations = result.report.doubts.filter(\.departsDespiteHabit)
    let rules = result.deviations.map(\.rule) + shownDeviations.compactMap(\.rule)
    let names =
      result.diagnosis.warnings.flatMap(ReportContext.failureNames) + rules.map(\.name)
      + result.diagnosis.incidents.compactMap(\.cause?.name).map(ReportContext.failureName(ofCause:))
    let failsByWarning = names.contains(where: failingWarnings.contains) && status != .malformedInput
    if failsByWarning { return .violates }
    guard let failingState, status == .conforms || status == .undecided else { return status }
    guard let state = Headline(result).state else { return .undecided }
    if state.mayHide(failingState) { return .undecided }
    // The script asks for the state, which an inconclusive check of safety leaves as it is.
    return state <= failingState ? .violates : isStrict ? status : .conforms
  }
}
