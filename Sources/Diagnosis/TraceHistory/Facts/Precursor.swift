package import TraceCore

/// What a server reported shortly before a leader change.
///
/// Both lines are of one server, so one clock gives their order. It does not prove a cause.
package struct Precursor: Fact {
  package var problem: ReportedProblem
  package var endedTerm: Term?
  package var nextTerm: Term?
  /// The time from the report to the change, in nanoseconds.
  package var distance: Int64?
  package var lines: [SourcePosition] = []

  package var subject: ServerID? { problem.server }

  package func sentence(_ words: any Wording) -> String {
    let (name, ending) = (words.name(problem.server), words.ending(with: problem.detail))
    guard problem.trouble != .panic else { return "\(name) had panicked\(ending)" }
    let when =
      distance ?? 0 == 0
      ? "Until that leader change" : "\(words.duration(distance ?? 0)) before that leader change"
    return
      "\(when), \(name) \(problem.complaint(words))\(problem.length(words).map { " (\($0))" } ?? "")\(ending)"
  }
}
