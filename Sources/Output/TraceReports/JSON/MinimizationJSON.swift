import RaftTraceChecker
import TraceFormat
import TraceWording

/// The report of a minimization as one JSON document of the schema `Documentation/minimization.schema.json`.
///
/// It is as stable as `ReportJSON`. It omits the running time, so that equal minimizations give equal bytes.
package struct MinimizationJSON {
  /// The contract's name and version, the first member of every document.
  package static let schema = "raft-trace/minimization/1"

  @Indirect private var summary: MinimizationSummary
  private var minimization: Minimization { summary.minimization }

  package init(_ summary: MinimizationSummary) { self.summary = summary }

  /// The document, ended by a newline.
  package var text: String {
    JSONWriter.document { writer in
      writer.member("schema", Self.schema)
      if summary.report.isGuess { writer.member("guess", true) }
      writeTarget(to: &writer)
      writer.member("damage", minimization.damage?.name)
      Self.write(minimization.before, as: "before", to: &writer)
      Self.write(minimization.after, as: "after", to: &writer)
      writeMethod(to: &writer)
      writeSteps(to: &writer)
      if let failing = FailingCaseReport(summary) { writer.object("failingCase") { failing.write(to: &$0) } }
      writer.member("candidates", minimization.oracleCalls)
      writer.member("oneMinimal", summary.isVerified)
      writer.member("ended", summary.ending.rawValue)
      writer.object("report", ReportJSON(summary.report, context: summary.context).write(to:))
    }
  }

  private func writeTarget(to writer: inout JSONWriter) {
    writer.object("violation") { writer in
      switch minimization.target {
      case .property(_, let kind):
        writer.member("property", minimization.target.name)
        writer.member("kind", kind)
      case .step:
        writer.member("property", ConformanceDescription.name)
        writer.member("kind", minimization.target.name)
      }
    }
  }

  static func write(_ size: TraceSize, as key: StaticString, to writer: inout JSONWriter) {
    writer.object(key) { writer in
      writer.member("events", size.events)
      writer.member("steps", size.steps)
      writer.member("servers", size.servers)
      writer.member("terms", size.terms)
    }
  }

  private func writeMethod(to writer: inout JSONWriter) {
    switch minimization.method {
    case .evidence:
      writer.member("method", "evidence")
      if summary.summaryCount > 0 { writer.member("summaries", summary.summaryCount) }
    case .untouched: writer.member("method", "untouched")
    case .rerun(let rerun):
      writer.member("method", "rerun")
      writer.member("mutation", rerun.mutation)
      if !rerun.alternatives.isEmpty { writer.member("alternatives", verbatim: rerun.alternatives) }
      writer.member("deviations", rerun.deviationCount)
      writeNames(to: &writer)
    }
  }

  private func writeNames(to writer: inout JSONWriter) {
    writer.objects("renamed", summary.renamed) { writer, server in
      writer.member("server", server.name)
      writer.member("was", server.original)
    }
  }

  /// Writes the steps of a model's behavior.
  static func writeSteps(_ table: StepTable, of account: BehaviorAccount, to writer: inout JSONWriter) {
    writer.member("isExcerpt", account.behavior.origin == .excerpt)
    writer.objects("steps", table.states.compactMap { account.words[$0] }) { writer, state in
      writer.member("state", state.number)
      if let action = state.action {
        writer.member("action", action.name)
        writer.member("arguments", action.arguments)
      }
      writer.member("says", table.words.effect(of: table.words[state.number] ?? state))
      writer.member("isDeviation", state.number == account.wrongState)
    }
  }

  private func writeSteps(to writer: inout JSONWriter) {
    if let account = summary.account {
      return Self.writeSteps(summary.table(account), of: account, to: &writer)
    }
    guard case .rerun = minimization.method else { return }
    writer.objects("steps", summary.steps) { writer, step in
      writer.member("says", step.words)
      writer.member("isDeviation", step.isDeviation)
    }
  }
}
