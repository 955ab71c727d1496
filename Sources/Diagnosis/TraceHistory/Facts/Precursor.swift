package import TraceEvents

/// What a server reported shortly before a leader change.
///
/// Both lines are of one server, so one clock gives their order. It does not prove a cause.
package struct Precursor: Fact {
  package var problem: ReportedProblem
  package var endedTerm: Term?
  package var nextTerm: Term?
  /// The time from the report to the change.
  package var distance: Duration?
  package var lines: [SourcePosition] = []

  package var subject: ServerID? { problem.server }
}
