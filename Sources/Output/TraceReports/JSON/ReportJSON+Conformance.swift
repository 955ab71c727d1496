import RaftTraceChecker
import TraceFormat
import TraceWording

extension ReportJSON {
  /// Writes the results of the replay, if one was requested.
  func writeConformance(to writer: inout JSONWriter) {
    guard let conformance = report.conformance else { return }
    writer.object("conformance") { writer in
      writer.member("status", conformance.status.rawValue)
      writer.member("replayedEvents", conformance.replayedEvents)
      writer.member("facts", conformance.facts)
      writer.member("refutationCount", conformance.refutationCount)
      writer.objects("refutations", conformance.refutations) { write(step: $1, to: &$0) }
      writer.member("limits", conformance.limits.map { sentences.sentence($0) })
      if let partial = conformance.partial { writer.object("partial") { write(partial, to: &$0) } }
    }
  }

  private func write(_ partial: PartialReplayResult, to writer: inout JSONWriter) {
    writer.member("events", partial.events)
    writer.member("scope", sentences.scope(of: partial, ofLogs: context.isFromLogs))
    writer.member("alwaysLogged", partial.loggedSteps.all.map(\.rawValue))
    writer.member("unexplainedCount", partial.unexplainedCount)
    writer.objects("unexplained", partial.unexplained) { write(step: $1, to: &$0) }
  }

  /// Writes the members of a deviation, a step that differs from the paper but is not proven unsafe.
  func write(_ deviation: ReplayDeviation, to writer: inout JSONWriter) {
    let words = DeviationSentences(deviation: deviation, sentences: sentences, namesGroups: false)
    writer.member("name", words.name)
    writer.member("says", words.title)
    writer.member("reason", words.reason)
    writer.member("dialect", deviation.dialect)
    writer.member("count", deviation.count)
    writer.objects("lines", deviation.lines) { write(step: $1, to: &$0) }
  }

  private func write(step refutation: Finding, to writer: inout JSONWriter) {
    writer.member("group", context.symbols[refutation.group])
    writer.member("server", names[refutation.server])
    writer.place(of: refutation.position, context.symbols)
    writer.member("says", sentences.wrongStep(of: refutation))
    writer.objects("nearest", refutation.breaches) { write(breach: $1, to: &$0) }
    write(refutation.causes, as: "because", to: &writer)
    writer.member("missingStep", refutation.missingStep?.step.rawValue)
  }

  private func write(breach: Finding, to writer: inout JSONWriter) {
    guard let rule = breach.rule else { return }
    writer.member("step", rule.step.rawValue)
    writer.member("name", rule.name)
    writer.member("requirement", rule.formula)
    writer.member("reference", rule.reference)
    writer.member("expected", sentences.expectation(breach))
    writer.member("found", sentences.finding(breach))
  }
}
