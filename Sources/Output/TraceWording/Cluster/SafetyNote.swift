import RaftTraceChecker
import TraceFormat

/// What the statistics say about safety, which is the subject of `check`.
package struct SafetyNote {
  package let text: String
  /// Whether the note takes the place of the state, because the logs may have no common history.
  package let replacesState: Bool

  /// Nil unless the check has found a violation or a reason for doubt, or there was no check.
  package init?(_ context: ReportContext) {
    guard let report = context.checked else {
      text = "Safety was not checked."
      replacesState = false
      return
    }
    replacesState = !report.hasOneHistory && context.recording.kind != .test
    guard report.isSafetyInDoubt || replacesState else { return nil }
    let headline = Headline(report, context: context)
    guard report.verdict == .violates else {
      text =
        "Safety is undecided: \(headline.clause). For the reasons, run raft-trace check on the same files."
      return
    }
    let name = headline.name ?? "Safety"
    let finding = headline.clause.isEmpty ? "" : ": \(headline.clause)"
    text = "\(name) is violated\(finding). For the proof, run raft-trace check on the same files."
  }
}
