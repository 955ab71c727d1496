package import RaftTraceChecker
import TraceFormat
package import TraceWording

/// The report as one JSON document of the schema `Documentation/report.schema.json`.
///
/// Within one version of the schema, members may be added, but not removed or given another meaning. Equal reports give equal
/// bytes. Names are spelled as in the trace, and sentences are the same as in the text report.
package struct ReportJSON {
  /// The contract's name and version, the first member of every document.
  package static let schema = "raft-trace/report/1"

  @Indirect private(set) var report: CheckReport
  @Indirect private(set) var context: ReportContext
  let names: UniqueNames
  let sentences: Sentences
  private let isIndented: Bool

  /// - Parameter isIndented: whether each member has its own line; otherwise the document is one line.
  package init(_ report: CheckReport, context: ReportContext, isIndented: Bool = true) {
    self.report = report
    self.context = context
    self.names = UniqueNames(context.symbols)
    self.sentences = Sentences(symbols: context.symbols)
    self.isIndented = isIndented
  }

  /// The document, ended by a newline.
  package var text: String { JSONWriter.document(isIndented: isIndented) { write(to: &$0) } }

  /// Writes the members of the document, which may be part of another.
  func write(to writer: inout JSONWriter) {
    writeSummary(to: &writer)
    ReportJSON(report.unconditional, context: context).writeResults(to: &writer)
    let behavior = BehaviorAccount(report, context: context).map {
      BehaviorJSON(account: $0, symbols: context.symbols)
    }
    let diagnosis = context.diagnosis(of: report)
    DiagnosisJSON(context).write(diagnosis, of: report, to: &writer)
    if report.isConditional {
      writer.object("ifGuessIsRight") { writer in
        writeResults(to: &writer)
        DiagnosisJSON(context).writeStory(of: diagnosis, behavior: behavior, to: &writer)
      }
    } else {
      DiagnosisJSON(context).writeStory(of: diagnosis, behavior: behavior, to: &writer)
    }
    if let behavior { writer.object("behavior", behavior.write(to:)) }
    if !report.deviations.isEmpty {
      writer.objects("deviations", report.deviations) { write($1, to: &$0) }
    }
    writeFiles(to: &writer)
  }

  private func writeResults(to writer: inout JSONWriter) {
    writeProperties(to: &writer)
    writeConformance(to: &writer)
    writeViolations(to: &writer)
  }

  private func writeSummary(to writer: inout JSONWriter) {
    writer.member("schema", Self.schema)
    writer.member("verdict", report.verdict.rawValue)
    let headline = Headline(report, context: context)
    writeState(to: &writer)
    writer.member("headline", headline.sentence)
    if let reason = InconclusiveReason(report, context: context) {
      writer.object("inconclusive") { reason.write(to: &$0) }
    }
    writer.member("kind", context.recording.kind?.rawValue)
    if report.isGuess { writer.member("guess", true) }
    writer.member("events", report.events)
    writer.member("servers", report.servers.map { names[$0] })
    writeIdentities(to: &writer)
    writer.member("groups", report.groups)
    writer.member("layers", report.layers.map(\.rawValue))
    writeExceptions(to: &writer)
    writeRivals(to: &writer)
    writePossibleLosses(to: &writer)
    writeTermRegressions(to: &writer)
    writeSecondVotes(to: &writer)
    if case let remarks = ReadingRemark.all(report, context, sentences), !remarks.isEmpty {
      writer.objects("readingRemarks", remarks) { $1.write(to: &$0, context.symbols) }
    }
  }

  /// Without the errors of the logs, the text names no state, but scripts still get the one that the events show.
  var state: Phase.State? {
    context.diagnosis(of: report).ignoringMissingErrors.course(report, context.symbols)?.phase.state
  }

  private func writeState(to writer: inout JSONWriter) {
    writer.member("state", state?.word)
    if context.diagnosis?.statistics?.lacksErrorLines == true { writer.member("lacksErrorLines", true) }
  }

  /// Writes the damage, and what the verdict leaves out.
  private func writeExceptions(to writer: inout JSONWriter) {
    if report.verdict == .violates { writer.member("damage", report.damage.map(\.rawValue)) }
    if !report.allowed.isEmpty {
      writer.objects("allowed", report.allowed) { writer, departure in
        writer.member("name", departure.name)
        writer.member("count", departure.count)
        writer.evidence([departure.first], context.symbols)
      }
    }
    let input = InputAccount(report, context: context)
    if let assumption = report.assumption { writer.member("assumption", assumption) }
    if !input.doubts.isEmpty {
      writer.objects("doubts", input.doubts) { writer, doubt in
        writer.member("says", input.sentence(doubt))
        writer.evidence(doubt.witnesses.map(\.position), context.symbols)
      }
    }
    guard !input.unusedEvidence.isEmpty else { return }
    writer.objects("unusedEvidence", input.unusedEvidence) { writer, unused in
      writer.member("reason", unused.reason.rawValue)
      writer.member("says", input.sentence(unused))
      writer.evidence([unused.position], context.symbols)
    }
  }

  /// Writes the identity behind each display name, if a trace has both.
  private func writeIdentities(to writer: inout JSONWriter) {
    let renamed = report.servers.filter { names[$0] != context.symbols[$0] }
    guard !renamed.isEmpty else { return }
    writer.objects("identities", renamed) { writer, server in
      writer.member("server", names[server])
      writer.member("identity", context.symbols[server])
    }
  }

  private func writeProperties(to writer: inout JSONWriter) {
    writer.objects("properties", report.properties) { writer, property in
      writer.member("name", property.kind.name)
      writer.member("status", property.status.rawValue)
      writer.member("facts", property.facts)
      if !property.missing.isEmpty { writer.member("missing", property.missing) }
      writer.member("gaveUp", property.gaveUp)
      if property.violationCount > 0 { writer.member("violations", property.violationCount) }
    }
  }

  /// The numbers of those lines that are in a file.
  private func lines(_ positions: [SourcePosition], in file: String) -> [Int] {
    positions.map(context.symbols.located).filter { context.symbols.path(of: $0.file) == file }.map {
      Int($0.line)
    }
  }

  private func writeViolations(to writer: inout JSONWriter) {
    writer.objects("violations", report.violations + report.ownRefutations) { write($1, to: &$0) }
  }

  /// Writes the members of a violation; a line that no step of Raft explains has the same form as a property.
  func write(_ violation: Finding, to writer: inout JSONWriter) {
    let property = violation.property.map(PropertyDescription.init)
    let layer: CheckLayer = violation.isRefutation ? .conformance : .facts
    let reference = property?.reference ?? violation.rule?.reference ?? ConformanceDescription.reference
    writer.member("property", violation.checkName)
    writer.member("layer", layer.rawValue)
    writer.member("sentence", property?.sentence ?? ConformanceDescription.sentence)
    writer.member("because", sentences.sentence(violation))
    writer.member("group", context.symbols[violation.group])
    writer.member("reference", reference)
    write(violation.witnesses, as: "witnesses", to: &writer)
    if let firstUnexplained = violation.firstUnexplained {
      writer.object("firstUnexplained") { $0.place(of: firstUnexplained, context.symbols) }
    }
  }

  func write(_ witnesses: [Witness], as key: StaticString, to writer: inout JSONWriter) {
    writer.objects(key, witnesses) { writer, witness in
      writer.place(of: witness.position, context.symbols)
      writer.member("server", names[witness.server])
      writer.member("says", sentences.sentence(witness))
      writer.member("text", context.text(ofLine: witness.position))
      let lines = context.symbols.located(witness.position).context.numbers
      if !lines.isEmpty { writer.member("contextLines", lines) }
    }
  }

  private func writeFiles(to writer: inout JSONWriter) {
    writer.objects("files", context.inputs) { writer, input in
      writer.member("file", input.file)
      writer.member("format", input.format)
      writer.member("lines", input.tally.lines)
      writer.member("events", input.tally.events)
      writer.member("linesWithoutEvents", input.tally.linesWithoutEvents)
      writer.member("linesWithoutServer", input.tally.linesWithoutServer)
      writer.member("badLines", input.tally.badLines)
      writer.member("cutLines", input.tally.cutLines)
      if case let unread = input.tally.unreadElectionLines, unread.count > 0 {
        writer.member("unreadElectionLines", unread.count)
        writer.member("firstUnreadElectionLine", unread.firstLine)
      }
      let starts = input.tally.assumedStarts + lines(report.excusedStates.losses, in: input.file)
      if !starts.isEmpty { writer.member("assumedStarts", starts) }
      if let example = input.tally.unreadSteps.example {
        writer.object("unreadSteps") {
          $0.member("count", input.tally.unreadSteps.count)
          $0.member("line", example)
        }
      }
      if !input.tally.namedFields.isEmpty {
        writer.objects("namedFields", input.tally.namedFields) { writer, field in
          writer.member("key", Redaction.quotation(field.key))
          writer.member("meaning", field.meaning)
        }
      }
      let fall = lines(report.excusedStates.firstFall.asList, in: input.file).first
      writer.member("ignoredDecreaseLine", input.tally.ignoredDecreaseLine ?? fall)
      if let stated = input.tally.statedVerdict {
        writer.object("statedVerdict") {
          $0.member("line", stated.line)
          $0.member("text", stated.text)
        }
      }
      writer.member("readToEnd", input.wasReadToEnd)
    }
  }
}
