import RaftExploration
import RaftModel
import TraceFormat

/// Re-executes a trace in the model.
extension Minimizer {
  func rerun(
    _ report: CheckReport, _ effort: inout Effort, _ progress: @escaping (MinimizationProgress) -> Bool
  ) -> Minimization? {
    for condensation in condensations(report) where !effort.isStopped {
      if let minimization = rerun(condensation, report, &effort, progress) {
        return repeated(minimization, &effort, progress)
      }
    }
    return nil
  }

  /// Minimizes the result again until it no longer shrinks.
  ///
  /// Each round repeats only the faults of the round before, and so only those of the original trace.
  private func repeated(
    _ first: Minimization, _ effort: inout Effort, _ progress: @escaping (MinimizationProgress) -> Bool
  ) -> Minimization {
    var best = first
    while !effort.isStopped, case .rerun(let earlier) = best.method {
      var minimizer = Minimizer(best.result, symbols: symbols, target: target, report: best.report)
      minimizer.damage = damage
      // A short run fits mutations that the original trace contradicts.
      minimizer.mutations = mutations.filter {
        $0.name == earlier.mutation || earlier.alternatives.contains($0.name)
      }
      let again = minimizer.rerun(nil, best.report, &effort, progress)
      best.oracleCalls = effort.calls
      guard var again, case .rerun(var description) = again.method, again.after.isLess(than: best.after)
      else { break }
      description.servers = description.servers.map { earlier.server(called: symbols[$0]) ?? $0 }
      again.method = .rerun(description)
      again.before = best.before
      best = again
    }
    return best
  }

  private func rerun(
    _ condensation: LogScale?, _ report: CheckReport, _ effort: inout Effort,
    _ progress: @escaping (MinimizationProgress) -> Bool
  ) -> Minimization? {
    guard let schedule = schedule(condensation) else { return nil }
    var search = RerunMinimization(
      schedule, symbols: symbols, target: target, keptRules: KeptRules(report), progress: progress)
    search.mutations = knowsMutations ? mutations : []
    search.damage = damage
    search.acceptance = trace.acceptance
    search.isCondensed = condensation != nil
    search.comparesMessages = trace.dialects.allSatisfy(\.showsMessages)
    search.shape = report.shape(of: target, comparesMessages: search.comparesMessages)
    search.oracleCalls = effort.calls
    defer { effort = Effort(calls: search.oracleCalls, isStopped: search.isStopped) }
    for steps in stepsToTry(schedule, report) where !search.isStopped {
      // Condensing preserves the comparisons between indices only up to the violation.
      let observed = condensation == nil ? schedule.steps : steps
      let faults = ObservedFaults(of: observed, in: schedule, trace, report)
      guard let outcome = search.run(steps, repeating: faults) else { continue }
      return minimization(outcome, &search, report)
    }
    return nil
  }

  /// The steps up to the violation, and then all steps: later lines may be what proves that something is missing.
  private func stepsToTry(_ schedule: Schedule, _ report: CheckReport) -> [[ScheduledStep]] {
    guard let end = lastLine(report) else { return [schedule.steps] }
    let count = schedule.steps.lastIndex { !$0.lines.isEmpty && $0.lines.lowerBound <= end }.map { $0 + 1 }
    let first = Array(schedule.steps.prefix(count ?? schedule.steps.count))
    return first.count < schedule.steps.count ? [first, schedule.steps] : [first]
  }

  /// Writes the trace of a run, checks it and verifies that it is 1-minimal.
  private func minimization(
    _ outcome: RerunMinimization.Outcome, _ search: inout RerunMinimization, _ report: CheckReport
  ) -> Minimization? {
    guard !outcome.executed.isEmpty else { return nil }
    let schedule = search.schedule
    let names = CanonicalNames(outcome.executed, servers: outcome.problem.rerun.servers)
    let result = RerunTrace(
      outcome.executed, of: outcome.problem.rerun, showing: outcome.problem.shape, symbols: symbols,
      accepting: trace.acceptance, names: names
    ).trace
    let finalReport = result.check(symbols: symbols)
    guard target.isShown(by: finalReport), search.keptRules.areKept(in: finalReport) else { return nil }
    let hasOtherCause = target.isLeading(in: report) && !target.isLeading(in: finalReport)
    if damage != nil, hasOtherCause { return nil }
    if outcome.executed.count >= schedule.steps.count, result.lines.count >= trace.lines.count {
      let minimality = search.minimalityOfSchedule(by: outcome.hypothesis)
      return untouched(report, steps: schedule.steps.count, search.oracleCalls, minimality)
    }
    let minimality = search.minimality(of: outcome)
    let description = Minimization.RerunDescription(
      mutation: outcome.hypothesis.mutation, alternatives: outcome.alternatives,
      deviationCount: outcome.executed.count { $0.deviates },
      servers: names.order.map { schedule.servers[Int($0.rawValue)] },
      steps: outcome.executed.map { Minimization.RerunStep($0.step.action, isDeviation: $0.deviates) },
      names: names.byNumber)
    return Minimization(
      target: target, method: .rerun(description),
      before: TraceSize(of: trace, symbols, steps: schedule.steps.count),
      after: TraceSize(of: result, symbols, steps: outcome.executed.count), result: result,
      report: finalReport,
      oracleCalls: search.oracleCalls, isOneMinimal: minimality.isVerified,
      damage: damage, conditionStepCount: minimality.conditionStepCount)
  }

  /// The trace itself, for when nothing smaller shows the same fault.
  func untouched(
    _ report: CheckReport, steps: Int? = nil, _ calls: Int, _ minimality: Minimality = .unverified
  ) -> Minimization {
    let size = TraceSize(of: trace, symbols, steps: steps)
    return Minimization(
      target: target, method: .untouched, before: size, after: size, result: trace, report: report,
      oracleCalls: calls, isOneMinimal: minimality.isVerified,
      damage: damage, conditionStepCount: minimality.conditionStepCount)
  }

  private func schedule(_ condensation: LogScale?) -> Schedule? {
    let lines = condensation.map { trace.condensed(by: $0) } ?? trace
    return try? ScheduleReader(lines, symbols: symbols).read()
  }

  /// The lengths to which long logs are condensed: first nearly the capacity of the model's log, then less.
  private static let condensedLengths = [12, 6]

  /// The log numberings under which to re-execute the steps; nil is the trace's own.
  private func condensations(_ report: CheckReport) -> [LogScale?] {
    let places = placesByPosition
    let focus = ([target] + damage.asList).flatMap { violation in
      violation.positions(in: report).map { $0.compactMap { places[$0] } }
        .min { $0.max() ?? .max < $1.max() ?? .max } ?? []
    }
    let landmarks = LogLandmarks(trace, focus: focus)
    guard landmarks.exceedModel else { return [nil] }
    return Self.condensedLengths.map { landmarks.scale(atMost: $0) } + [nil]
  }
}
