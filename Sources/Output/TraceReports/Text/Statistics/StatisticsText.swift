package import RaftTraceChecker
import TraceFormat
package import TraceWording

/// The statistics as text: one screen for each group, or everything if the options ask for details.
package struct StatisticsText {
  private static let groupMaximum = 3
  private static let column = 18

  private let report: StatisticsReport
  @Indirect private var context: ReportContext
  private let options: TextOptions
  private let words: StatisticsSentences
  private let rows: EventRows
  @Indirect private var account: ClusterAccount?

  package init(_ report: StatisticsReport, context: ReportContext, options: TextOptions = TextOptions()) {
    self.report = report
    self.context = context
    self.options = options
    words = StatisticsSentences(context)
    rows = EventRows(context.symbols)
    account = ClusterAccount(report, context: context)
  }

  /// The whole text, ended by a newline.
  package var text: String {
    let groups = report.groups.mostEventful(options.isDetailed ? .max : Self.groupMaximum)
    let footer = footer(besides: groups)
    var page = TextPage(width: options.width)
    if context.recording.hasGuesses { page.paragraph(InputAccount.guessNotice, .undecided) }
    if let account {
      page.state(of: account)
      page.blank()
    }
    if let note = SafetyNote(context) {
      let unknown = Phase.State?.none
      if note.replacesState {
        page.entry(
          TextSpan(unknown.word, unknown.tone), indent: 0, column: unknown.word.count + 2,
          [TextSpan(note.text)])
      } else {
        page.paragraph(note.text, .undecided)
      }
      page.blank()
    }
    let noticeHeight = page.height
    if groups.isEmpty { page.paragraph("No line was recognized as a Raft event.", .undecided) }
    for group in groups {
      if options.isDetailed {
        for section in sections(of: group, .unlimited) where section.height > 0 {
          page.append(section)
          page.blank()
        }
        continue
      }
      let height = options.heightMaximum - 1 - footer.height - noticeHeight
      page.append(ScreenLimits.page(height: height, width: options.width) { sections(of: group, $0) })
      page.blank()
    }
    for cluster in report.clusters.prefix(options.isDetailed ? .max : Self.groupMaximum) {
      for section in errorSections(of: cluster) where section.height > 0 {
        page.append(section)
        page.blank()
      }
    }
    page.append(footer)
    return page.text(options.colour)
  }

  private func section(_ write: (inout TextPage) -> Void) -> TextPage {
    TextPage(width: options.width, write)
  }

  /// The incidents and the errors of a cluster, which take as many lines as there are of them.
  private func errorSections(of group: StatisticsReport.Group) -> [TextPage] {
    let situation = IncidentSections(group: group, words: words, rows: rows, limits: .unlimited)
    let brief = IncidentSections(group: group, words: words, rows: rows, limits: .standard)
    let rates = section {
      RateTable(group.situation?.rates ?? [], words: words, clock: rows.clock).write(
        isDetailed: options.isDetailed, to: &$0)
    }
    guard !options.isDetailed else {
      return [section(situation.writeAll), rates, section { situation.writeDigest(besides: [], to: &$0) }]
    }
    // If all incidents are routine, the table of leaders and the restarts already show them.
    let incidents = group.incidents.allSatisfy(\.isRoutine) ? [] : group.incidents
    return [
      section { page in
        situation.writeList(incidents, title: "Incidents", to: &page)
        brief.writeNeeds(to: &page)
      },
      rates, section { if report.groups.isEmpty { brief.writeDigest(besides: [], to: &$0) } },
    ]
  }

  private func sections(of group: StatisticsReport.Group, _ limits: ScreenLimits) -> [TextPage] {
    let warnings = WarningList(words: words, rows: rows, limits: limits, namesGroups: false)
    let table = LeaderTable(group: group, words: words, rows: rows, limits: limits)
    let warned = warnings.shownFacts(of: group.warnings)
    let heading = section { page in
      guard report.groups.count > 1 || group.group != TraceSymbols.defaultGroup else { return }
      page.paragraph(words.heading(of: group), .heading)
    }
    let leaders = section { page in
      table.writeLeaders(besides: warned, to: &page)
      if !table.hasLeaders { page.paragraph("The logs show no leader.", .undecided) }
      if !options.isDetailed { table.writeNotes(withChanges: false, to: &page) }
    }
    let answers = section { page in
      guard !options.isDetailed else { return writeAll(group.answers, to: &page) }
      writeNotable(of: group, besides: warned, limits, to: &page)
    }
    let state = section { page in
      guard group.group != account?.group.group else { return }
      IncidentSections(group: group, words: words, rows: rows, limits: limits).writeState(
        in: account?.course, to: &page)
    }
    let own = group.warnings.withoutIncidents
    var sections = [state, section { warnings.write(own, to: &$0) }, leaders, answers].filter {
      $0.height > 0
    }
    var first = heading
    if !sections.isEmpty { first.append(sections.removeFirst()) }
    return [first] + sections
  }

  /// Writes the unusual findings that no warning has shown, and names the answers that only the details have.
  private func writeNotable(
    of group: StatisticsReport.Group, besides shown: [any Fact], _ limits: ScreenLimits,
    to page: inout TextPage
  ) {
    let notable = group.answers.filter {
      $0.confidence != .notObservable && $0.isOnFirstScreen(besideLeaders: !group.shownLeaderships.isEmpty)
    }.map { answer in (answer.question, answer.notable.filter { !shown.contains(sameAs: $0) }) }.filter {
      !$1.isEmpty
    }
    var rest = group.answers.filter { !$0.facts.isEmpty }.map(\.question)
    // The count of elections is dropped first.
    let ranked = notable.filter { $0.0 != .elections } + notable.filter { $0.0 == .elections }
    let chosen = ranked.prefix(limits.answers).map(\.0)
    for (question, findings) in notable where chosen.contains(question) {
      for (i, finding) in findings.prefix(limits.findings).enumerated() {
        let place = finding.mainLine.map { [rows.place($0)] } ?? []
        write(
          i == 0 ? words.title(question) : "", [TextSpan(words.sentence(finding))] + place,
          limits.findingLines,
          to: &page)
      }
      if findings.count <= limits.findings { rest.removeAll { $0 == question } }
    }
    guard !rest.isEmpty else { return }
    let titles = rest.map { words.title($0).lowercased() }.joined(separator: ", ")
    write("--details adds", [TextSpan(titles)], min(limits.textLines, 2), to: &page)
  }

  private func writeAll(_ answers: [StatisticsAnswer], to page: inout TextPage) {
    for answer in answers where answer.confidence != .notObservable {
      if answer.facts.isEmpty { write(words.title(answer.question), [TextSpan("None.")], to: &page) }
      for (i, finding) in answer.facts.enumerated() {
        let places = finding.lines.prefix(8).map { TextSpan.location(words.sentences.location($0)) }
        write(
          i == 0 ? words.title(answer.question) : "", [TextSpan(words.sentence(finding))] + places, to: &page)
      }
      if !answer.missing.isEmpty {
        write("", [TextSpan("Incomplete: \(lacks(answer)).", .undecided)], to: &page)
      }
    }
    for answer in answers where answer.confidence == .notObservable {
      write(
        words.title(answer.question), [TextSpan("Not observable: \(lacks(answer)).", .undecided)], to: &page)
    }
  }

  private func lacks(_ answer: StatisticsAnswer) -> String {
    answer.missing.isEmpty
      ? "no line shows this" : answer.missing.map { words.lack($0) }.joined(separator: "; ")
  }

  private func write(_ title: String, _ body: [TextSpan], _ maximum: Int = .max, to page: inout TextPage) {
    page.entry(TextSpan(title, .heading), indent: 0, column: Self.column, body, maximum: maximum)
  }

  /// The other groups, the servers' identities, and what was read.
  private func footer(besides shown: [StatisticsReport.Group]) -> TextPage {
    section { page in
      if shown.count < report.groups.count {
        page.paragraph(words.summary(of: report.groups, besides: shown), maximum: 2)
      }
      let servers = words.sentences.identities(of: shown.flatMap(\.servers).uniqued)
      if !servers.isEmpty {
        page.flow(
          [TextSpan("Servers:", .heading)] + servers, hanging: 2, maximum: options.isDetailed ? .max : 2)
      }
      let formats = context.inputs.map(\.format).uniqued.joined(separator: ", ")
      let groups = report.groups.count > 1 ? ", \(Numerals.count(report.groups.count, "group"))" : ""
      let period =
        words.sentence(report.period, rows.clock).map { " \($0) Totals cover the whole trace." } ?? ""
      let events = Numerals.count(report.eventCount, "event")
      page.paragraph(
        "Read \(Numerals.count(context.inputs.count, "file")) (\(formats.isEmpty ? "" : formats + "; ")\(events)\(groups)).\(period)"
      )
      let unread = context.inputs.filter {
        $0.tally.badLines > 0 || !$0.wasReadToEnd || report.hasWrappedLogs
      }.map {
        VisibleText.name($0.file)
      }
      guard !unread.isEmpty else { return }
      page.paragraph("Not read completely: \(unread.joined(separator: ", "))", .undecided, hanging: 2)
    }
  }
}
