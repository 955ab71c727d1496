import LoggedErrors
import TraceEvents
import TraceHistory

extension DiagnosisRule {
  /// An error that is repeated until the logs end still holds then.
  static let stillReported = DiagnosisRule(name: "StillReported") { seen, ledger in
    let ongoing = ledger.reports.filter(\.problem.isOngoing)
    let witnesses = Dictionary(grouping: ongoing, by: \.problem.culprit).mapValues {
      $0.map(\.problem.reporter)
    }
    for report in ongoing {
      let problem = report.problem
      // No clock is needed for a log that reports the same failure until its own end.
      let ignored = witnesses[problem.culprit, default: []] + problem.culprit.asList
      ledger.conclude(
        report.observed.says, during: Interval(problem.interval.begin, seen.end), .current,
        from: [report.observed] + ledger.clocksAtEnd(of: problem.reporter, besides: ignored, seen),
        assuming: seen.coverage.provesPersistence(of: problem) ? nil : .noRecovery)
    }
  }
}

extension Coverage {
  /// Whether an error is logged at the very end, or its reporter would have logged a recovery.
  fileprivate func provesPersistence(of problem: Problem) -> Bool {
    let isRepeated = problem.count >= Thresholds.repetitions
    if isNearEnd(problem.interval.end), isRepeated || !problem.effect.isNetworkFailure { return true }
    guard let log = logs[problem.reporter], log.hasRoutineLines else { return false }
    if problem.cause?.isLatched == true { return true }
    let keepsItsPace =
      isRepeated && isNearEnd(problem.interval.end, within: problem.longestPause + Thresholds.jitter)
    return keepsItsPace && log.habits.logsReconnections
  }
}
