import RaftTraceChecker
import TraceFormat

/// For a check of one behavior.
extension CheckResult {
  var behavior: CheckedBehavior { report.recording.behaviors[TraceSymbols.defaultGroup] ?? CheckedBehavior() }
  var behaviorFault: Fault? { report.fault(ofBehavior: TraceSymbols.defaultGroup) }
  var wrongState: Int? { behaviorFault.map { behavior.state(of: $0.finding) } }
  var toldStates: Story { Story(of: behavior, in: TraceSymbols.defaultGroup, report) }
}
