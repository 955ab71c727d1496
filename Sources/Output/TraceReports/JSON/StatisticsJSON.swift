package import RaftTraceChecker
import TraceFormat
package import TraceWording

/// The statistics as one JSON document of the schema `Documentation/stats.schema.json`.
///
/// Within one version of the schema, members may be added, but not removed or given another meaning.
package struct StatisticsJSON {
  /// The contract's name and version, the first member of every document.
  package static let schema = "raft-trace/stats/1"

  private let report: StatisticsReport
  @Indirect private var context: ReportContext
  private let words: StatisticsSentences
  private let names: Sentences

  package init(_ report: StatisticsReport, context: ReportContext) {
    self.report = report
    self.context = context
    words = StatisticsSentences(context)
    names = Sentences(withTraceNames: context.symbols)
  }

  /// The document, ended by a newline.
  package var text: String {
    JSONWriter.document { writer in
      writer.member("schema", Self.schema)
      if context.recording.hasGuesses { writer.member("guess", true) }
      let course = context.course(of: report.ignoringMissingErrors)
      writer.member("state", course?.phase.state?.word)
      if report.lacksErrorLines { writer.member("lacksErrorLines", true) }
      writer.member("events", report.eventCount)
      writer.objects("groups", report.groups) { write($1, to: &$0) }
      let situation = DiagnosisJSON(context).situation
      situation.write(report.clusters, report.lacksErrorLines ? nil : course, to: &writer)
      course.map { PhasesJSON(situation: situation).write($0, to: &writer) }
      ClaimsJSON(situation: situation).write(report, to: &writer)
      situation.writeRates(report.clusters, to: &writer)
    }
  }

  private func write(_ group: StatisticsReport.Group, to writer: inout JSONWriter) {
    writer.member("group", context.symbols[group.group])
    writer.member("servers", group.servers.map { names.name($0) })
    DiagnosisJSON(context).write(group, to: &writer)
    writer.objects("answers", group.answers) { writer, answer in
      writer.member("question", answer.question.rawValue)
      writer.member("confidence", answer.confidence.rawValue)
      writer.member("missing", answer.missing.map { words.lack($0) })
      writer.objects("findings", answer.facts) { write($1, to: &$0) }
    }
  }

  private func write(_ fact: any Fact, to writer: inout JSONWriter) {
    let finding = StatsFinding(fact)
    writer.member("kind", StatsFinding.kindName(of: fact))
    writer.member("says", words.sentence(fact))
    if let server = finding.server { writer.member("server", names.name(server)) }
    if !finding.others.isEmpty { writer.member("others", finding.others.map { names.name($0) }) }
    if let by = finding.by { writer.member("by", names.name(by)) }
    writer.member("reason", finding.reason?.rawValue)
    if let topic = finding.topic { writer.member("trouble", topic.word) }
    if let detail = finding.detail { writer.member("detail", context.symbols[detail]) }
    writer.member("longest", finding.longest)
    writer.member("estimate", finding.estimate.map(UInt64.init(clamping:)))
    writer.member("timeout", finding.timeout.map(UInt64.init(clamping:)))
    if let day = finding.day { writer.member("day", words.date(day)) }
    writer.member("term", finding.term?.rawValue)
    writer.member("earlierTerm", finding.earlierTerm?.rawValue)
    writer.member("lowestTerm", finding.possibleTerms?.lowerBound.rawValue)
    writer.member("highestTerm", finding.possibleTerms?.upperBound.rawValue)
    writer.member("turn", finding.turn)
    writer.member("index", finding.index?.rawValue)
    writer.member("earlierIndex", finding.earlierIndex?.rawValue)
    writer.member("entryTerm", finding.entryTerm?.rawValue)
    writer.member("earlierEntryTerm", finding.earlierEntryTerm?.rawValue)
    writer.member("count", finding.count)
    writer.member("total", finding.total)
    writer.member("votes", finding.votes)
    writer.member("asked", finding.asked)
    if let rate = finding.rate { writer.key("perMinute"); writer.value(rate) }
    if let bounds = finding.duration { write(bounds, as: "nanoseconds", to: &writer) }
    if let bounds = finding.unaware { write(bounds, as: "unaware", to: &writer) }
    writer.evidence(finding.evidence, context.symbols)
  }

  private func write(_ bounds: DurationBounds, as key: StaticString, to writer: inout JSONWriter) {
    guard bounds.isKnown else { return }
    writer.object(key) { writer in
      writer.member("atLeast", bounds.lower.value)
      writer.member("atMost", bounds.upper.value)
      writer.member("clock", names.name(bounds.clock))
    }
  }
}
