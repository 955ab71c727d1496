import RaftModel
import TraceFormat

/// The faulty steps of the original trace.
///
/// A rerun may depart from Raft only by repeating one of them.
struct ObservedFaults: Sendable {
  private struct Observation: Hashable {
    var fault: StepFault
    var visible: Set<FaultEffect.Aspect>
    /// Whether the check of the trace reports a line of the step as wrong.
    var isReported: Bool
  }

  private var byConditions: [Set<FaultCondition>: Set<Observation>] = [:]

  /// Collects the faults of the given steps of a schedule.
  ///
  /// The model writes to disk atomically. If the traced system does not, what a restart loses depends on what had reached the
  /// disk, which a rerun cannot express. Such restarts are left out, so they are never repeated.
  ///
  /// - Parameter report: the check of `trace`, from which the schedule was read.
  init(of steps: [ScheduledStep], in schedule: Schedule, _ trace: RecordedTrace, _ report: CheckReport) {
    let wrongLines = report.wrongLines
    let places = trace.lines.indices.filter { wrongLines.contains(trace.lines[$0].event.position) }
    let isDurableAtOnce = trace.dialects.allSatisfy { $0.durability == .atOnce }
    var monitor = FaultMonitor(options: schedule.options, initialState: schedule.initialState)
    for step in steps {
      let finding = monitor.examine(step)
      monitor.advance(finding)
      guard let fault = finding.fault, let i = step.action.server else { continue }
      if case .restart = step.action, !isDurableAtOnce { continue }
      let server = schedule.servers[Int(i.rawValue)]
      let isReported = places.contains { step.lines.contains($0) && trace.lines[$0].event.server == server }
      byConditions[fault.conditions, default: []].insert(
        Observation(fault: fault, visible: step.visibleAspects, isReported: isReported))
    }
  }

  /// Whether the trace shows this departure from Raft under the same conditions.
  func contains(_ fault: StepFault) -> Bool { !matches(of: fault).isEmpty }

  /// Whether the trace shows it in a step that the check reports.
  ///
  /// A step can differ from the model and still be correct, for example if the implementation uses a configuration only once
  /// it is applied. Such a step must not become the violation of a rerun.
  func containsReported(_ fault: StepFault) -> Bool { matches(of: fault).contains(where: \.isReported) }

  private func matches(of fault: StepFault) -> Set<Observation> {
    byConditions[fault.conditions, default: []].filter { fault.repeats($0.fault, visible: $0.visible) }
  }
}

extension CheckReport {
  /// The lines at which a correct server would have acted differently.
  var wrongLines: Set<SourcePosition> {
    Set(violations.compactMap(\.firstUnexplained) + (conformance?.departures ?? []).map(\.position))
  }
}

extension ScheduledStep {
  /// The parts of the outcome that the trace shows.
  fileprivate var visibleAspects: Set<FaultEffect.Aspect> {
    let fields: [(ShownServer.Fields, FaultEffect.Aspect)] = [
      (.currentTerm, .term), (.votedFor, .vote), (.role, .role), (.log, .log), (.commitIndex, .commitIndex),
      ([.lastApplied, .commitIndex], .lastApplied),
    ]
    var aspects = Set(fields.filter { shown?.known.contains($0.0) ?? false }.map(\.1))
    if shown?.membership != nil { aspects.insert(.membership) }
    if sent != nil { aspects.insert(.messages) }
    return aspects
  }
}
