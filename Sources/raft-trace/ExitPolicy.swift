import RaftTraceChecker

/// Which results of a check make the command fail.
struct ExitPolicy {
  var isStrict: Bool
  var failsOnWarning: Bool

  func status(of result: CheckResult) -> ExitStatus {
    let status = ExitStatus(result.report, hasBadInput: !result.wasReadToEnd, isStrict: isStrict)
    let failsByWarning = failsOnWarning && !result.diagnosis.warnings.isEmpty && status != .malformedInput
    return failsByWarning ? .violates : status
  }
}
