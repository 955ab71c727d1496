import RaftTraceChecker

/// Which results of a check make the command fail.
struct ExitPolicy {
  var isStrict: Bool
  var failsOnWarning: Bool

  func status(of result: CheckResult) -> ExitStatus {
    let status = ExitStatus(result.report, hasBadInput: !result.wasReadToEnd, isStrict: isStrict)
    let hasWarnings = !result.diagnosis.warnings.isEmpty || !result.deviations.isEmpty
    let failsByWarning = failsOnWarning && hasWarnings && status != .malformedInput
    return failsByWarning ? .violates : status
  }
}
