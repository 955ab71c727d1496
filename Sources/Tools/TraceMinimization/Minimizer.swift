// TraceMinimization takes a `RecordedTrace` and a `ViolationTarget`, and hands on a `Minimization`: a small
// trace with the same violation. Start with `Minimizer`, which chooses the method. The folders Schedule and
// Rerun re-execute the run in the model with fewer steps, Evidence removes lines of a log, and Behavior
// shortens a model checker's counterexample. `TLCShortening` does that with TLC, for `minimize --spec`.

import RaftModel
public import TraceFormat

/// Reduces a trace to a small one that shows the same violation.
///
/// It checks many candidates, so it takes a `RecordedTrace`, which is held in memory.
///
/// A violation of `Linearizability` or `AckedSurvives` is minimized by removing whole operations. Removing a write could
/// make a correct read look stale, so a read is kept only together with every write that could explain it. A failed write is
/// kept if the proof depends on its failure and the failure is reported after the last read. The original history is
/// therefore not linearizable up to the last response that the result keeps.
public struct Minimizer {
  /// How the minimizer searches for a smaller trace.
  public enum Approach: String, CaseIterable, Sendable {
    /// Re-execution in the model if the trace shows every step and that reproduces the violation; otherwise a line subset.
    case automatic
    /// Only re-execution in the model.
    case rerun
    /// Only the removal of lines.
    case evidence
  }

  /// The work done so far, over all approaches that were tried.
  private struct Effort {
    /// The number of candidates that were checked.
    var calls = 0
    /// Whether the caller has ended the search.
    var isStopped = false
  }

  let trace: RecordedTrace
  let symbols: TraceSymbols
  private(set) var target: ViolationTarget
  private let report: CheckReport?
  public var approach = Approach.automatic
  /// Whether a mutation of the catalogue may explain a run; otherwise only Raft with deviations can.
  public var knowsMutations = true
  /// Whether the excerpt of a behavior may show its wrong step through another violation than the target.
  package var needsOnlyWrongStep = false
  /// The mutations that may explain the trace if `knowsMutations` is set.
  private var mutations = MutationCatalogue.all

  /// - Parameter target: the violation to keep; the check of the trace must show it.
  /// - Parameter report: the check of the trace; computed if nil.
  public init(
    _ trace: RecordedTrace, symbols: TraceSymbols, target: ViolationTarget, report: CheckReport? = nil
  ) {
    self.trace = trace
    self.symbols = symbols
    self.target = target
    self.report = report
  }

  /// A minimizer for another violation of the same trace.
  public func keeping(_ target: ViolationTarget) -> Minimizer {
    var other = self
    other.target = target
    return other
  }

  /// Minimizes until nothing smaller is found, or until `progress` returns false; the best so far is then the result.
  ///
  /// - Parameter progress: called before each candidate is tested.
  /// - Returns: nil if the approach is `rerun` and no run shows the violation through the trace's own faults alone.
  public func run(progress: @escaping (MinimizationProgress) -> Bool = { _ in true }) -> Minimization? {
    let report = report ?? trace.check(symbols: symbols)
    guard var minimization = search(report, progress) else { return nil }
    minimization.failingCase = trace.failingCase(of: target, in: report, symbols)
    let kept = Set(minimization.report.violations.map(\.kind))
    minimization.omittedProperties = report.violations.map(\.kind).uniqued.filter { !kept.contains($0) }
    let rejected = target.isLeading(in: report) ? report.leadingRefutation : nil
    if minimization.target.layer == .facts { minimization.replacedRule = rejected?.nearMisses.first?.rule }
    return minimization
  }

  func search(_ report: CheckReport, _ progress: @escaping (MinimizationProgress) -> Bool) -> Minimization? {
    if let history = HistoryMinimization(trace, symbols: symbols, target: target) {
      return approach == .rerun ? nil : history.run(report, progress: progress) ?? untouched(report, 0)
    }
    if let original = Counterexample(trace, report: report, symbols: symbols),
      original.end(of: target, from: 0) != nil
    {
      return minimize(original, progress)
    }
    // The states belong to the whole trace, and must not decide the check of a part.
    let behaviors = symbols.run.behaviors
    symbols.run.behaviors = [:]
    defer { symbols.run.behaviors = behaviors }
    if let minimization = withinGroup(report, progress) ?? inOrder(progress) { return minimization }
    var effort = Effort()
    switch approach {
    case .evidence: return evidence(report, &effort, progress)
    case .rerun: return rerun(report, &effort, progress)
    case .automatic: break
    }
    if trace.isMessageRecording { return ofMessages(report, &effort, progress) }
    // An incomplete trace cannot be re-executed.
    guard trace.dialects.allSatisfy(\.isComplete) else { return evidence(report, &effort, progress) }
    if trace.dialects.allSatisfy(\.isOrdered) {
      if let again = rerun(report, &effort, progress) { return again }
      return trace.isMinimized
        ? untouched(report, effort.calls)
        : shorterAsMessages(lines(report, &effort, progress), report, &effort, progress)
    }
    // The order of the steps must be guessed from the messages, which is worthwhile only if the line subset stays complete.
    let lines = evidence(report, &effort, progress)
    guard lines.result.claims.contains(.isComplete), !effort.isStopped else { return lines }
    guard var minimization = rerun(report, &effort, progress) else {
      return shorterAsMessages(lines, report, &effort, progress)
    }
    minimization.oracleCalls = effort.calls
    return minimization
  }

  /// A line subset of at most this many events is short enough that `lines` tries no other target.
  private static let fewLines = 12

  private func rerun(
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

  /// A recording of messages that keeps more events than this is tried with only the servers that the proof cites.
  private static let fewMessages = 30

  /// Minimizes a complete trace as the recording of messages that it also is, if that leaves fewer events than `lines`.
  ///
  /// A trace that stays complete cannot lose a line in the middle, but a recording can lose any exchange.
  private func shorterAsMessages(
    _ lines: Minimization, _ report: CheckReport, _ effort: inout Effort,
    _ progress: @escaping (MinimizationProgress) -> Bool
  ) -> Minimization {
    guard lines.after.events > Self.fewMessages, !effort.isStopped, let recording = trace.asMessageRecording,
      case let shown = recording.check(symbols: symbols),
      let kept = [target, target.step(in: report) ?? target].first(where: { $0.isShown(by: shown) })
    else { return lines }
    let other = Minimizer(recording, symbols: symbols, target: kept).ofMessages(shown, &effort, progress)
    let isBetter =
      other.after.events < lines.after.events && KeptRules(report).areKept(in: other.report)
      && blamedLines(in: other) == blamedLines(in: lines)
    var best = isBetter ? other : lines
    best.oracleCalls = effort.calls
    return best
  }

  /// Removes exchanges from a recording of messages.
  ///
  /// A follower's receipt needs the entries before it, and so a chain of earlier exchanges. Without its lines, no chain is needed.
  private func ofMessages(
    _ report: CheckReport, _ effort: inout Effort, _ progress: @escaping (MinimizationProgress) -> Bool
  ) -> Minimization {
    let cited = Set(target.witnesses(in: report).first?.map(\.server) ?? [])
    let part = trace.part(trace.lines.indices.filter { cited.contains(trace.lines[$0].event.server) })
    // The smaller search goes first, so that there is a result if the budget ends during the larger one.
    var own: Minimization?
    if trace.lines.count > Self.fewMessages, part.lines.count < trace.lines.count,
      case let partReport = part.check(symbols: symbols),
      target.witnesses(in: partReport).first == target.witnesses(in: report).first
    {
      own = Minimizer(part, symbols: symbols, target: target).lines(partReport, &effort, progress)
    }
    var best = lines(report, &effort, progress)
    if let own, best.after.events > max(Self.fewMessages, own.after.events),
      effort.isStopped || blamedLines(in: own) == blamedLines(in: best)
    {
      best = own
    }
    (best.before, best.oracleCalls) = (TraceSize(of: trace, symbols), effort.calls)
    return best
  }

  /// The smallest line subset for the target, or for the replay requirement that the same line fails.
  ///
  /// The second replaces the first only if it is at most half as long.
  private func lines(
    _ report: CheckReport, _ effort: inout Effort, _ progress: @escaping (MinimizationProgress) -> Bool
  ) -> Minimization {
    var lines = evidence(report, &effort, progress)
    guard lines.after.events > Self.fewLines, !effort.isStopped,
      let step = target.step(in: report)
    else { return lines }
    let others = keeping(step).evidence(report, &effort, progress)
    lines.oracleCalls = effort.calls
    let isBetter =
      others.after.events * 2 <= lines.after.events && blamedLines(in: others) == blamedLines(in: lines)
    return isBetter ? others : lines
  }

  private func blamedLines(in excerpt: Minimization) -> Set<SourcePosition>? {
    KeptStory(of: excerpt.target, excerpt.result, excerpt.report, symbols)?.wrongLines
  }

  private func evidence(
    _ report: CheckReport, _ effort: inout Effort, _ progress: @escaping (MinimizationProgress) -> Bool
  ) -> Minimization {
    var reduction = EvidenceReduction(trace: trace, symbols: symbols, target: target, report: report)
    reduction.earlierCalls = effort.calls
    reduction.keepsStory = true
    var hasStopped = false
    let (result, calls, isOneMinimal) = reduction.run { now in
      if !progress(now) { hasStopped = true }
      return !hasStopped
    }
    effort.calls = calls
    effort.isStopped = hasStopped
    let finalReport = result.check(symbols: symbols)
    guard target.isShown(by: finalReport), KeptRules(report).areKept(in: finalReport) else {
      var whole = untouched(report, calls)
      whole.method = .evidence
      return whole
    }
    return Minimization(
      target: target, method: .evidence, before: TraceSize(of: trace, symbols),
      after: TraceSize(of: result, symbols),
      result: result, report: finalReport, oracleCalls: effort.calls, isOneMinimal: isOneMinimal)
  }

  private func rerun(
    _ condensation: LogScale?, _ report: CheckReport, _ effort: inout Effort,
    _ progress: @escaping (MinimizationProgress) -> Bool
  ) -> Minimization? {
    guard let schedule = schedule(condensation) else { return nil }
    var search = RerunMinimization(
      schedule, symbols: symbols, target: target, keptRules: KeptRules(report), progress: progress)
    search.mutations = knowsMutations ? mutations : []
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
      names: names
    ).trace
    let finalReport = result.check(symbols: symbols)
    guard target.isShown(by: finalReport), search.keptRules.areKept(in: finalReport) else { return nil }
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
      conditionStepCount: minimality.conditionStepCount)
  }

  /// The trace itself, for when nothing smaller shows the same fault.
  private func untouched(
    _ report: CheckReport, steps: Int? = nil, _ calls: Int, _ minimality: Minimality = .unverified
  ) -> Minimization {
    let size = TraceSize(of: trace, symbols, steps: steps)
    return Minimization(
      target: target, method: .untouched, before: size, after: size, result: trace, report: report,
      oracleCalls: calls, isOneMinimal: minimality.isVerified,
      conditionStepCount: minimality.conditionStepCount)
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

  /// The index of the last line that the earliest instance of the violation cites.
  func lastLine(_ report: CheckReport) -> Int? {
    let places = placesByPosition
    return target.positions(in: report).compactMap { positions in
      positions.compactMap { places[$0] }.max()
    }.min()
  }
}
