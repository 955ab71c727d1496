import RaftModel
public import TraceFormat

/// Makes of a trace that shows a violation the smallest one found that shows the same.
public struct Minimizer {
  /// How a smaller trace is looked for.
  public enum Approach: String, CaseIterable, Sendable {
    /// By execution in a model where the trace tells every step and that leads to the violation; otherwise by evidence.
    case automatic
    case rerun
    case evidence
  }

  let trace: RecordedTrace
  let symbols: TraceSymbols
  private(set) var target: ViolationTarget
  private let report: CheckReport?
  public var approach = Approach.automatic
  /// Whether a run may be explained by a mutation of the catalogue; otherwise by Raft and what deviates from it.
  public var knowsMutations = true
  /// What the trace keeps, where that is not to be taken from its report.
  private var keptRules: KeptRules?

  /// - Parameter target: the violation to keep; the check of the trace must show it.
  /// - Parameter report: what the check of the trace says; it is made where it is not given.
  public init(
    _ trace: RecordedTrace, symbols: TraceSymbols, target: ViolationTarget, report: CheckReport? = nil
  ) {
    self.trace = trace
    self.symbols = symbols
    self.target = target
    self.report = report
  }

  /// The same for another violation of the trace.
  public func keeping(_ target: ViolationTarget) -> Minimizer {
    var other = self
    other.target = target
    return other
  }

  /// Minimizes until nothing smaller is found, or until `progress` says no: then the best so far is the result.
  ///
  /// - Parameter progress: called before each candidate is put to the test; false ends the minimization.
  /// - Returns: nil where the approach was to execute the trace again, and that does not lead to the violation.
  public func run(progress: @escaping (MinimizationProgress) -> Bool = { _ in true }) -> Minimization? {
    let report = report ?? trace.check(symbols: symbols)
    if let history = HistoryMinimization(trace, symbols: symbols, target: target) {
      return approach == .rerun ? nil : history.run(report, progress: progress) ?? untouched(report, 0)
    }
    if let minimization = withinGroup(report, progress) ?? inOrder(progress) { return minimization }
    var effort = Effort()
    switch approach {
    case .evidence: return evidence(report, &effort, progress)
    case .rerun: return rerun(report, &effort, progress)
    case .automatic: break
    }
    // What happened between lines that are missing is not known.
    guard trace.dialects.allSatisfy(\.isComplete) else { return evidence(report, &effort, progress) }
    if trace.dialects.allSatisfy(\.isOrdered) {
      guard let again = rerun(report, &effort, progress) else {
        return trace.isMinimized ? untouched(report, effort.calls) : lines(report, &effort, progress)
      }
      if trace.isMinimized { return effort.isDoubtful ? untouched(report, effort.calls) : again }
      // A trace of which no step can go tells its bug as shortly as a run can.
      let hasShrunk = again.after.steps ?? .max < again.before.steps ?? .max
      guard effort.isDoubtful, hasShrunk, !effort.isStopped else { return again }
      // Lines of the trace tell of no other bug; many of them tell nobody anything.
      let lines = lines(report, &effort, progress)
      let most = effort.departsOtherwise ? Self.manyLines : max(Self.fewLines, again.after.events / 2)
      let isFewer = lines.after.events <= most
      return isFewer || again.after.events > trace.lines.count ? lines : again
    }
    // The order of the steps is guessed from the messages: worth it only where the lines that prove it are many.
    let lines = evidence(report, &effort, progress)
    guard lines.result.claims.contains(.isComplete), !effort.isStopped else { return lines }
    guard var minimization = rerun(report, &effort, progress) else { return lines }
    minimization.oracleCalls = effort.calls
    return minimization
  }

  /// As many lines are read as easily as a run in words.
  private static let fewLines = 12
  /// So many are read rather than a run that may tell of another bug.
  private static let manyLines = 60

  private func rerun(
    _ report: CheckReport, _ effort: inout Effort, _ progress: @escaping (MinimizationProgress) -> Bool
  ) -> Minimization? {
    for condensation in condensations(report) where !effort.isStopped {
      if let minimization = rerun(condensation, report, &effort, progress) {
        return repeated(minimization, KeptRules(of: trace, report), &effort, progress)
      }
    }
    return nil
  }

  /// Runs what is left again until nothing gets smaller: rules may explain it that other steps of the trace spoke against.
  private func repeated(
    _ first: Minimization, _ keptRules: KeptRules, _ effort: inout Effort,
    _ progress: @escaping (MinimizationProgress) -> Bool
  ) -> Minimization {
    var best = first
    let (isDoubtful, departsOtherwise) = (effort.isDoubtful, effort.departsOtherwise)
    while !effort.isStopped, case .rerun(let earlier) = best.method {
      // Where it shows more than the trace, a line may turn out to violate a property by itself.
      let now = ViolationTarget.all(of: best.report).first ?? target
      var minimizer = Minimizer(best.result, symbols: symbols, target: now, report: best.report)
      minimizer.knowsMutations = knowsMutations
      minimizer.keptRules = keptRules
      let again = minimizer.rerun(nil, best.report, &effort, progress)
      best.oracleCalls = effort.calls
      guard var again, case .rerun(var description) = again.method, isDoubtful || !effort.isDoubtful,
        again.after.isLess(than: best.after), target.isShown(by: again.report)
      else { break }
      again.target = target
      description.servers = description.servers.map { earlier.server(called: symbols[$0]) ?? $0 }
      again.method = .rerun(description)
      again.before = best.before
      best = again
    }
    (effort.isDoubtful, effort.departsOtherwise) = (isDoubtful, departsOtherwise)
    return best
  }

  /// The fewest lines that show the violation, or where these are many that the same line is no step of Raft.
  private func lines(
    _ report: CheckReport, _ effort: inout Effort, _ progress: @escaping (MinimizationProgress) -> Bool
  ) -> Minimization {
    var lines = evidence(report, &effort, progress)
    guard lines.after.events > Self.fewLines, !effort.isStopped,
      let step = target.step(in: report)
    else { return lines }
    let others = keeping(step).evidence(report, &effort, progress)
    lines.oracleCalls = effort.calls
    return others.after.events * 2 <= lines.after.events ? others : lines
  }

  private func evidence(
    _ report: CheckReport, _ effort: inout Effort, _ progress: @escaping (MinimizationProgress) -> Bool
  ) -> Minimization {
    var reduction = EvidenceReduction(trace: trace, symbols: symbols, target: target, report: report)
    reduction.earlierCalls = effort.calls
    var hasStopped = false
    let (result, calls, isOneMinimal) = reduction.run { now in
      if !progress(now) { hasStopped = true }
      return !hasStopped
    }
    effort.calls = calls
    effort.isStopped = hasStopped
    return Minimization(
      target: target, method: .evidence, before: TraceSize(of: trace), after: TraceSize(of: result),
      result: result, report: result.check(symbols: symbols), oracleCalls: calls, isOneMinimal: isOneMinimal)
  }

  private func rerun(
    _ condensation: LogScale?, _ report: CheckReport, _ effort: inout Effort,
    _ progress: @escaping (MinimizationProgress) -> Bool
  ) -> Minimization? {
    guard let schedule = schedule(condensation) else { return nil }
    var minimization = RerunMinimization(schedule, symbols: symbols, target: target, progress: progress)
    minimization.knowsMutations = knowsMutations
    minimization.isCondensed = condensation != nil
    minimization.keptRules = keptRules ?? KeptRules(of: trace, report)
    minimization.comparesMessages = trace.dialects.allSatisfy(\.showsMessages)
    minimization.shape = report.shape(of: target, comparesMessages: minimization.comparesMessages)
    minimization.isTelling = keptRules == nil && !trace.isMinimized
    minimization.oracleCalls = effort.calls
    var found: RerunMinimization.Outcome?
    if let end = lastLine(report) {
      found = minimization.run(schedule.steps.filter { $0.lines.lowerBound <= end })
    }
    // What decides that something is missing may stand behind the lines that show it.
    if found == nil, !minimization.isStopped { found = minimization.run(schedule.steps) }
    effort.isStopped = minimization.isStopped
    effort.calls = minimization.oracleCalls
    guard let outcome = found, !outcome.executed.isEmpty else { return nil }
    effort.isDoubtful = outcome.isDoubtful
    effort.departsOtherwise = outcome.departsOtherwise

    let names = CanonicalNames(outcome.executed, servers: outcome.problem.rerun.servers)
    let result = RerunTrace(
      outcome.executed, of: outcome.problem.rerun, symbols: symbols, names: names
    ).trace
    let finalReport = result.check(symbols: symbols)
    guard target.isShown(by: finalReport) else { return nil }
    if outcome.executed.count >= schedule.steps.count, result.lines.count >= trace.lines.count {
      return untouched(
        report, steps: schedule.steps.count, minimization.oracleCalls, isOneMinimal: outcome.isOneMinimal)
    }
    let description = Minimization.RerunDescription(
      mutation: outcome.hypothesis.mutation, alternatives: outcome.alternatives,
      deviationCount: outcome.executed.count { $0.deviates },
      servers: names.order.map { schedule.servers[Int($0.rawValue)] },
      steps: outcome.executed.map { Minimization.RerunStep($0.step.action, isDeviation: $0.deviates) },
      names: names.byNumber)
    return Minimization(
      target: target, method: .rerun(description), before: TraceSize(of: trace, steps: schedule.steps.count),
      after: TraceSize(of: result, steps: outcome.executed.count), result: result, report: finalReport,
      oracleCalls: minimization.oracleCalls, isOneMinimal: outcome.isOneMinimal)
  }

  /// The trace itself, where nothing smaller tells the same.
  private func untouched(
    _ report: CheckReport, steps: Int? = nil, _ calls: Int, isOneMinimal: Bool = false
  ) -> Minimization {
    let size = TraceSize(of: trace, steps: steps)
    return Minimization(
      target: target, method: .untouched, before: size, after: size, result: trace, report: report,
      oracleCalls: calls, isOneMinimal: isOneMinimal)
  }

  private func schedule(_ condensation: LogScale?) -> Schedule? {
    var lines = trace
    if let condensation { lines = trace.condensed(by: condensation) }
    return try? ScheduleReader(lines, symbols: symbols).read()
  }

  /// How many entries of longer logs are told apart: as many as a modelled log has room for, then fewer.
  private static let condensedLengths = [12, 6]

  /// The numberings of the logs under which the steps are run again, nil for that of the trace.
  private func condensations(_ report: CheckReport) -> [LogScale?] {
    let places = placesByPosition
    let focus = target.positions(in: report).map { $0.compactMap { places[$0] } }
      .min { $0.max() ?? .max < $1.max() ?? .max }
    let landmarks = LogLandmarks(trace, focus: focus ?? [])
    guard landmarks.exceedModel else { return [nil] }
    return Self.condensedLengths.map { landmarks.scale(atMost: $0) } + [nil]
  }

  private var placesByPosition: [SourcePosition: Int] {
    var places: [SourcePosition: Int] = [:]
    for (place, line) in trace.lines.enumerated() { places[line.event.position] = place }
    return places
  }

  /// The place of the last line that the violation needs, among the lines of the trace.
  func lastLine(_ report: CheckReport) -> Int? {
    let places = placesByPosition
    return target.positions(in: report).compactMap { positions in
      positions.compactMap { places[$0] }.max()
    }.min()
  }
}
