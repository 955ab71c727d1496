import RaftExploration
import TraceFormat

/// Decides whether a schedule, executed again, shows the violation and nothing that the original trace does not show.
struct RerunProblem: ReductionProblem {
  typealias Element = ScheduledStep

  var rerun: Rerun
  let symbols: TraceSymbols
  let target: ViolationTarget
  /// The damage that a run must show too.
  var damage: ViolationTarget?
  /// How the wrong line must depart from Raft; nil if the replay of the original does not reject that line.
  var shape: RefutationShape?
  /// Whether the original trace shows the messages that servers receive.
  var comparesMessages = true
  /// What a run must not violate; nil for an intermediate search, whose result has to be checked again.
  var keptRules: KeptRules?
  var acceptance = Acceptance()
  /// Counts the runs that showed the violation but failed `isFaithful`; copies share the count.
  let refusals = Refusals()

  final class Refusals {
    var count = 0
  }

  /// A run, its trace and the check of that trace.
  private struct CheckedRun {
    var executed: [Rerun.Executed]
    var trace: RerunTrace
    var report: CheckReport
  }

  /// The steps that were executed up to the one that completes the violation.
  func attempt(_ candidate: [ScheduledStep]) -> [ScheduledStep]? { execute(candidate)?.map(\.wanted) }

  /// Like `attempt`, but also returns the states between the steps; nil if the run is rejected.
  func execute(_ candidate: [ScheduledStep]) -> [Rerun.Executed]? {
    var run = check(rerun.run(candidate))
    guard let count = stepsNeeded(run) else { return nil }
    if count < run.executed.count {
      let shorter = check(Array(run.executed.prefix(count)))
      if stepsNeeded(shorter) != nil { run = shorter }
    }
    if isFaithful(run) { return run.executed }
    refusals.count += 1
    return nil
  }

  /// Whether the steps show the violation in any form, even through a fault that the original trace does not have.
  func showsTargetUnrestricted(_ candidate: [ScheduledStep]) -> Bool {
    var unrestricted = rerun
    unrestricted.rules.observedFaults = nil
    let report = check(unrestricted.run(candidate)).report
    return target.isShown(by: report) && damage?.isShown(by: report) ?? true
  }

  private func check(_ executed: [Rerun.Executed]) -> CheckedRun {
    let trace = RerunTrace(executed, of: rerun, showing: shape, symbols: symbols, accepting: acceptance)
    return CheckedRun(executed: executed, trace: trace, report: trace.trace.check(symbols: symbols))
  }

  /// Whether the run violates nothing new, and each faulty step that its check reports is reported in the original too.
  private func isFaithful(_ run: CheckedRun) -> Bool {
    guard let keptRules else { return true }
    // A report lists a limited number of rejected lines, and the others could fail any requirement.
    let isListed = run.report.conformance.map { $0.refutationCount <= ConformanceResult.refutationMaximum }
    guard isListed ?? true, keptRules.areKept(in: run.report) else { return false }
    guard let observed = rerun.rules.observedFaults else { return true }
    return run.report.wrongLines.allSatisfy { position in
      let count = run.trace.steps(upTo: position.line)
      return run.executed.prefix(count).last?.fault.map(observed.containsReported) ?? true
    }
  }

  /// How many steps lead to the end of the target and of the damage; nil if either is missing.
  private func stepsNeeded(_ run: CheckedRun) -> Int? {
    func steps(toFirstOf instances: [[SourcePosition]]) -> Int? {
      instances.compactMap { $0.map(\.line).max() }.map(run.trace.steps(upTo:)).min()
    }
    let instances = target.positions(in: run.report, like: shape, comparesMessages: comparesMessages)
    guard let count = steps(toFirstOf: instances) else { return nil }
    guard let damage else { return count }
    return steps(toFirstOf: damage.positions(in: run.report)).map { max($0, count) }
  }
}
