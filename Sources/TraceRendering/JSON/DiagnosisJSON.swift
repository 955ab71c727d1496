import RaftTraceChecker
import TraceFormat

/// Writes leaders, warnings and the story of a violation as members of a JSON report.
struct DiagnosisJSON {
  private let symbols: TraceSymbols
  private let words: StatisticsSentences
  private let names: UniqueNames

  init(_ context: ReportContext) {
    symbols = context.symbols
    words = StatisticsSentences(context)
    names = UniqueNames(context.symbols)
  }

  /// The members of the report of `check`.
  func write(_ diagnosis: Diagnosis, to writer: inout JSONWriter) {
    if let statistics = diagnosis.statistics {
      writer.array("leaders") { list in
        for group in statistics.groups {
          for row in group.leaders { list.object { write(row, in: group.group, to: &$0) } }
        }
      }
    }
    write(diagnosis.warnings, to: &writer)
    if let story = diagnosis.story { writer.object("story") { write(story, to: &$0) } }
  }

  /// The members of one group in the report of `stats`.
  func write(_ leaders: [ElectedLeader], warnings: [ClusterWarning], to writer: inout JSONWriter) {
    writer.array("leaders") { list in for row in leaders { list.object { write(row, in: nil, to: &$0) } } }
    write(warnings, to: &writer)
  }

  private func write(_ row: ElectedLeader, in group: GroupID?, to writer: inout JSONWriter) {
    if let group { writer.member("group", symbols[group]) }
    writer.key("term")
    writer.value(row.term.rawValue)
    writer.member("server", names[row.leader])
    write(row.elected, to: &writer)
    if let previous = row.change?.server { writer.member("previous", names[previous]) }
    if let reason = row.change?.reason { writer.member("reason", reason.rawValue) }
    writer.member("says", words.why(row))
  }

  private func write(_ warnings: [ClusterWarning], to writer: inout JSONWriter) {
    writer.array("warnings") { list in for warning in warnings { list.object { write(warning, to: &$0) } } }
  }

  func write(_ warning: ClusterWarning, to writer: inout JSONWriter) {
    writer.member("name", warning.name.rawValue)
    writer.member("category", warning.name.category.rawValue)
    writer.member("group", symbols[warning.group])
    writer.member("servers", warning.servers.map { names[$0] })
    writer.member("says", words.title(warning))
    writer.array("findings") { list in
      for finding in warning.findings {
        list.object { element in
          element.member("kind", finding.kind.rawValue)
          if let missing = finding.missingStep { element.member("missingStep", missing.step.rawValue) }
          element.member("says", words.sentence(finding))
          element.array("evidence") { lines in
            for line in finding.evidence { lines.object { write(line, to: &$0) } }
          }
        }
      }
    }
  }

  private func write(_ story: ViolationStory, to writer: inout JSONWriter) {
    writer.member("group", symbols[story.group])
    if let cause = words.cause(of: story) {
      writer.member("cause", cause.text)
      writer.key("causeIsCertain")
      writer.value(cause.isCertain)
    }
    writer.array("steps") { list in
      for step in story.steps {
        list.object { element in
          write(step.position, to: &element)
          element.member("server", names[step.server])
          element.member("part", step.part.rawValue)
          element.member("says", words.sentence(step))
        }
      }
    }
    writer.member("consequences", story.consequences.map(\.property.rawValue))
  }

  private func write(_ line: SourcePosition, to writer: inout JSONWriter) {
    let position = symbols.located(line)
    writer.member("file", symbols[position.file])
    writer.member("line", Int(position.line))
    if position.state > 0 { writer.member("state", Int(position.state)) }
    if let time = line.time { writer.member("time", time.iso8601) }
  }
}
