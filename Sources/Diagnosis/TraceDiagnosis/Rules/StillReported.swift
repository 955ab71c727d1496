import TraceCore

extension Rule {
  /// An error that is repeated until the logs end still holds then.
  static let stillReported = Rule(name: "StillReported") { seen, ledger in
    let ongoing = ledger.reports.filter { $0.problem.status == .ongoing }
    let witnesses = Dictionary(grouping: ongoing, by: \.problem.culprit).mapValues {
      $0.map(\.problem.reporter)
    }
    for report in ongoing {
      let problem = report.problem
      let isDue =
        problem.count < Thresholds.repetitions
        || !seen.coverage.isNearEnd(
          problem.interval.end, within: problem.longestPause + Thresholds.jitter)
      let log = seen.coverage.logs[problem.reporter]
      let isCertain =
        seen.coverage.isNearEnd(problem.interval.end)
        && (!problem.effect.isNetworkFailure || problem.count >= Thresholds.repetitions)
        || log?.hasRoutineLines == true
          && (problem.cause?.isLatched == true || !isDue && log?.habits.logsReconnections == true)
      // No clock is needed for a log that reports the same failure until its own end.
      let ignored = (witnesses[problem.culprit] ?? []) + problem.culprit.asList
      ledger.conclude(
        report.observed.says, during: Interval(problem.interval.begin, seen.end), .current,
        from: [report.observed] + ledger.clocksAtEnd(of: problem.reporter, besides: ignored, seen),
        assuming: isCertain ? nil : .noRecovery)
    }
  }
}
