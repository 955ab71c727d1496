extension Rule {
  static let stillReported = Rule(
    name: "StillReported", summary: "an error that is repeated until the logs end still holds then",
    meaning: """
      An error holds from its first line to its last. It reaches the end of the logs if its last line is in their last three \
      seconds; a failed connection needs three lines. It also does if its next repetition was not yet due, or if it is an alarm that no line clears, provided that the \
      log has the routine lines that would show a recovery. Otherwise it is a guess that it persists.
      """
  ) { seen, ledger in
    let ongoing = ledger.reports.filter { $0.problem.status == .ongoing }
    let witnesses = Dictionary(grouping: ongoing, by: \.problem.culprit).mapValues {
      $0.map(\.problem.reporter)
    }
    for report in ongoing {
      let problem = report.problem
      let isDue =
        problem.count < Thresholds.repetitions
        || !seen.coverage.isNearEnd(
          problem.interval.end, within: problem.longestPause &+ Thresholds.jitter)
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

extension Assumption {
  static let noRecovery = Assumption(
    "the failure did not end after its last line", confirm: "Check whether the server still logs it.")
}
