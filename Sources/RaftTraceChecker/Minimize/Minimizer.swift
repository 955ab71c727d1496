// This folder takes a `RecordedTrace` and a `ViolationTarget`, and hands on a `Minimization`: a small
// trace with the same violation. Start with `Minimizer`, which chooses the method. The folder Slice keeps the
// steps that the failure needs, Schedule and Rerun re-execute the run in the model with fewer steps, and Behavior
// shortens a model checker's counterexample. `TLCShortening` does that with TLC, for `minimize --spec`.

public import RaftExploration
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
  package enum Approach: String, CaseIterable, Sendable {
    /// Re-execution in the model if the trace shows every step and that reproduces the violation; otherwise an excerpt.
    case automatic
    /// Only re-execution in the model.
    case rerun
    /// Only the removal of lines.
    case evidence
  }

  /// The work done so far, over all approaches that were tried.
  struct Effort {
    /// The number of candidates that were checked.
    var calls = 0
    /// Whether the caller has ended the search.
    var isStopped = false
  }

  var trace: RecordedTrace
  let symbols: TraceSymbols
  private(set) var target: ViolationTarget
  private let report: CheckReport?
  package var approach = Approach.automatic
  /// Whether a mutation of the catalogue may explain a run; otherwise only Raft with deviations can.
  public var knowsMutations = true
  /// Whether the result must also show the first damage, such as two leaders or a lost entry.
  public var keepsDamage = false
  /// Whether an excerpt may have lines that the original lacks, to give the state after removed steps.
  package var writesSummaries = true
  /// The damage that a new run must show.
  var damage: ViolationTarget?
  /// The mutations that may explain the trace if `knowsMutations` is set.
  var mutations = MutationCatalogue.all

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
    minimization.originalBehaviors = trace.recording.behaviors
    if minimization.result.recording.kind == nil {
      minimization.result.recording.add(trace.recording.inherited)
    }
    return minimization
  }

  private func search(_ report: CheckReport, _ progress: @escaping (MinimizationProgress) -> Bool)
    -> Minimization?
  {
    guard let original = Counterexample(trace, report: report, symbols: symbols),
      original.end(of: target, from: 0) != nil
    else { return searchLines(report, progress) }
    return minimize(original, progress)
  }

  func searchLines(_ report: CheckReport, _ progress: @escaping (MinimizationProgress) -> Bool)
    -> Minimization?
  {
    if let history = HistoryMinimization(trace, symbols: symbols, target: target) {
      return approach == .rerun ? nil : history.run(report, progress: progress) ?? untouched(report, 0)
    }
    // The states belong to the whole trace, and must not decide the check of a part.
    guard trace.recording.behaviors.isEmpty else {
      var ofLines = self
      ofLines.trace.recording.behaviors = [:]
      return ofLines.searchLines(report, progress)
    }
    if let minimization = withinGroup(report, progress) ?? inOrder(progress) { return minimization }
    var effort = Effort()
    var excerpt = excerpt(report, &effort, progress)
    var rerunning = self
    rerunning.damage = excerpt.damage
    if approach == .rerun { return rerunning.rerun(report, &effort, progress) }
    let showsEachStep = trace.dialects.allSatisfy { $0.isComplete && $0.isOrdered && !$0.isExcerpt }
    guard approach == .automatic, showsEachStep else { return excerpt }
    let run = rerunning.rerun(report, &effort, progress)
    // How far an unfinished search has come depends on the machine, and the excerpt does not.
    if let run, !effort.isStopped { return run }
    guard !trace.isMinimized else { return untouched(report, effort.calls) }
    excerpt.oracleCalls = effort.calls
    excerpt.isOneMinimal = !effort.isStopped
    return excerpt
  }

  var placesByPosition: [SourcePosition: Int] {
    var places: [SourcePosition: Int] = [:]
    for (place, line) in trace.lines.enumerated() { places[line.event.position] = place }
    return places
  }

  /// The index of the last line that the earliest instance of the violation, or of the damage, cites.
  func lastLine(_ report: CheckReport) -> Int? {
    let places = placesByPosition
    return ([target] + damage.asList).compactMap { violation in
      violation.positions(in: report).compactMap { $0.compactMap { places[$0] }.max() }.min()
    }.max()
  }
}
