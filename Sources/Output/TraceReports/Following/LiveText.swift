package import RaftTraceChecker
import TraceFormat
package import TraceWording

/// The text output of `check --follow`.
package struct LiveText {
  @Indirect private var report: CheckReport
  @Indirect private var context: ReportContext
  private let options: TextOptions
  private let sentences: Sentences
  /// False for a test, and for logs that may have no common history.
  private let hasState: Bool

  private var limits: ScreenLimits { options.isDetailed ? .unlimited : .standard }

  package init(_ result: CheckResult, options: TextOptions) {
    report = result.report
    context = ReportContext(result)
    self.options = options
    sentences = Sentences(symbols: result.symbols)
    hasState = result.course != nil
  }

  /// One line for each change of state, and for each other finding a paragraph and an empty line.
  package func text(of findings: [Announcement]) -> String {
    let rows = EventRows(context.symbols)
    return findings.filter { !isToldByState($0) && !repeatsSuspicion($0) }.map { finding in
      guard case .state(let phase) = finding else {
        var page = TextPage(width: options.width) { write(finding, rows, to: &$0) }
        page.blank()
        return page.text(options.colour)
      }
      let line = PhaseSentences(phase, StatisticsSentences(context))
      let spans = [
        TextSpan(line.time, .faint), TextSpan(line.paddedWord, phase.state.tone), TextSpan(line.text),
      ]
      return spans.filter { !$0.text.isEmpty }.map { options.colour.paint($0.text, $0.tone) }.joined(
        separator: "  ") + "\n"
    }.joined()
  }

  private func repeatsSuspicion(_ finding: Announcement) -> Bool {
    switch finding {
    case .warning(let warning): warning.repeatsViolation
    case .confirmation: report.isConditional
    default: false
    }
  }

  /// Whether a finding is a cause or a symptom of a cluster's state, which the summary gives with its advice.
  private func isToldByState(_ finding: Announcement) -> Bool {
    switch finding {
    case .leader, .incident, .recovery: hasState
    case .warning(let warning):
      hasState && (warning.kind.category.isAboutAvailability || warning.kind == .clusterMismatch)
    default: false
    }
  }

  private func write(_ finding: Announcement, _ rows: EventRows, to page: inout TextPage) {
    switch finding {
    case .violation(let violation):
      writeHeading(report.violationWord, violation, to: &page)
      write(violation.witnesses, blaming: violation.blamedLine, rows, to: &page)
    case .suspicion(let violation, let premise):
      writeHeading(TextSpan("SUSPECTED", .undecided), violation, to: &page)
      write(violation.witnesses, blaming: nil, rows, to: &page)
      if !report.isConditional { page.paragraph(premise.caveat, indent: 2) }
    case .confirmation(let violation):
      writeHeading(report.violationWord, violation, remark: "(suspected above)", to: &page)

    case .warning(let warning):
      WarningList(
        words: StatisticsSentences(context), rows: rows, limits: limits, namesGroups: report.groups > 1
      )
      .write([warning], to: &page)
    case .leader(let index, let cluster):
      let words = StatisticsSentences(context)
      let leadership = cluster.history.leaderships[index]
      let time = leadership.start.time.map { " at \(rows.clock.time($0))" } ?? ""
      let term = leadership.term.map { " in term \($0)" } ?? ""
      page.flow(
        [
          TextSpan("leader:", .heading),
          TextSpan(
            "\(words.name(leadership.leader))\(term)\(time) (\(cluster.history.cause(of: index, words)))"),
          group(cluster.group), rows.place(leadership.start),
        ], hanging: 4)
    case .incident(let incident, let cluster):
      let words = StatisticsSentences(context)
      page.flow([TextSpan("incident:", .undecided), TextSpan(incident.headline(words))], hanging: 4)
      IncidentSections(group: cluster, words: words, rows: rows, limits: limits).write(incident, to: &page)
    case .recovery(let incident, _):
      let words = StatisticsSentences(context)
      page.flow([TextSpan("recovered:", .held), TextSpan(incident.headline(words))], hanging: 4)
    case .state: break
    case .deviation(let deviation):
      let words = DeviationSentences(
        deviation: deviation, sentences: sentences, namesGroups: report.groups > 1)
      DeviationList(deviations: [words], rows: rows, limits: limits).write(atMost: 1, to: &page)
    case .withdrawal(let violation):
      writeHeading(TextSpan("WITHDRAWN", .remark), violation, to: &page)
      page.paragraph(Announcement.withdrawalSentence, indent: 2)
    case .limitReached(let property): page.paragraph(Announcement.limitSentence(property))
    }
  }

  private func writeHeading(
    _ word: TextSpan, _ violation: Finding, remark: String = "", to page: inout TextPage
  ) {
    page.flow(
      [
        word, TextSpan(violation.displayName, .heading),
        TextSpan("– " + report.qualified(sentences.sentence(violation))), group(violation.group),
        TextSpan(remark, .remark, isUnbroken: true),
      ], hanging: 4)
  }

  private func group(_ group: GroupID) -> TextSpan {
    TextSpan(
      sentences.symbols.lifetimeName(of: group).map { "(\($0))" }
        ?? (report.groups > 1 ? "(group \(sentences.name(group)))" : ""))
  }

  private func write(
    _ lines: [Witness], blaming blamed: SourcePosition?, _ rows: EventRows, to page: inout TextPage
  ) {
    let wrong = lines.lastIndex { $0.position == blamed }
    var date: String?
    rows.write(
      lines.enumerated().map { i, line in
        EventRows.Row(
          position: line.position,
          text: [TextSpan(sentences.sentence(line))] + (i == wrong ? [TextSpan.firstWrongLine] : []))
      }, maximum: .max, date: &date, to: &page)
  }
}

extension Needs {
  /// What later lines would have to show to take back a revocable premise, and its name in JSON.
  var revocation: (name: String, clause: String) {
    switch self {
    case .survivor: ("clusterRecreated", "that the whole cluster was re-created")
    case .fixedVoters: ("membershipChanged", "another membership")
    default: ("writesAreNotLogged", "that the server does not log every write")
    }
  }

  var caveat: String { "This is a violation unless later lines show \(revocation.clause)." }
}

extension Announcement {
  static let withdrawalSentence = "Later lines show that the evidence does not prove a violation."

  static func limitSentence(_ property: PropertyKind?) -> String {
    let subject = property.map { "violations of \($0.name)" } ?? "lines that no step of Raft explains"
    return "Further \(subject) are only counted."
  }
}
