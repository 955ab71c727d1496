public import RaftTraceChecker
import TraceFormat

/// The answers to what operators ask, for people: the first screen says the most, `isDetailed` everything.
public struct StatisticsText {
  private static let groupMaximum = 3
  private static let leaderMaximum = 6
  private static let nameMaximum = 5
  private static let column = 18

  private let report: StatisticsReport
  private let context: ReportContext
  private let options: TextOptions
  private let words: StatisticsSentences

  public init(_ report: StatisticsReport, context: ReportContext, options: TextOptions = TextOptions()) {
    self.report = report
    self.context = context
    self.options = options
    words = StatisticsSentences(context)
  }

  /// The whole text, ended by a newline.
  public var text: String {
    var page = TextPage(width: options.width)
    if report.groups.isEmpty {
      page.flow([TextSpan("No line of Raft was understood: nothing is observable", .undecided)])
    }
    let groups = chosenGroups
    for (i, group) in groups.enumerated() {
      if i > 0 { page.blank() }
      write(group, to: &page)
    }
    writeOthers(than: groups, to: &page)
    writeInputs(to: &page)
    return page.text(options.colour)
  }

  /// Those with most elections where not all are told, and the one that has more servers than any other: where groups are spread over
  /// a cluster, that one has the cluster's own data.
  private var chosenGroups: [StatisticsReport.Group] {
    guard !options.isDetailed, report.groups.count > Self.groupMaximum else { return report.groups }
    let largest = report.groups.map(\.servers.count).max() ?? 0
    let isAlone = report.groups.count(where: { $0.servers.count == largest }) == 1
    func isFirst(_ group: StatisticsReport.Group) -> Bool {
      isAlone && group.servers.count == largest
    }
    let busiest = report.groups.enumerated().sorted { a, b in
      if isFirst(a.element) != isFirst(b.element) { return isFirst(a.element) }
      let (x, y) = (elections(a.element), elections(b.element))
      return x != y ? x > y : a.offset < b.offset
    }
    let chosen = busiest.prefix(Self.groupMaximum).map(\.offset)
    return chosen.sorted { a, b in
      isFirst(report.groups[a]) != isFirst(report.groups[b]) ? isFirst(report.groups[a]) : a < b
    }.map { report.groups[$0] }
  }

  private func writeOthers(than groups: [StatisticsReport.Group], to page: inout TextPage) {
    let told = Set(groups.map { words.name(of: $0) })
    let others = report.groups.map { words.name(of: $0) }.filter { !told.contains($0) }
    guard !others.isEmpty else { return }
    let names = others.prefix(Self.nameMaximum).joined(separator: ", ")
    page.blank()
    page.flow([
      TextSpan(
        "and \(Numerals.count(others.count, "group")) more (see --details or --group): \(names)"
          + (others.count > Self.nameMaximum ? ", …" : ""))
    ])
  }

  private func elections(_ group: StatisticsReport.Group) -> Int {
    group.answer(.elections)?.findings.first?.total ?? 0
  }

  private func write(_ group: StatisticsReport.Group, to page: inout TextPage) {
    if report.groups.count > 1 || group.group != TraceSymbols.defaultGroup {
      page.flow([TextSpan(words.heading(of: group), .heading)])
    }
    let observable = group.answers.filter { $0.confidence != .notObservable }
    if !options.isDetailed { writeLeaders(of: group, to: &page) }
    let knowsLeaders = group.answer(.noLeader)?.findings.contains { $0.kind == .noLeaderUntil } ?? false
    let told = observable.filter { options.isDetailed || $0.isOnFirstScreen(besideLeaders: knowsLeaders) }
    for answer in told { write(answer, to: &page) }
    let untold =
      options.isDetailed
      ? []
      : observable.filter {
        !$0.isOnFirstScreen(besideLeaders: knowsLeaders) && !$0.findings.isEmpty && !isInLeaders($0)
      }
    if !untold.isEmpty {
      let titles = untold.map { words.title($0.question).lowercased() }
      page.entry(
        TextSpan("With --details"), indent: 0, column: Self.column, [TextSpan(titles.joined(separator: ", "))]
      )
    }
    writeNotObservable(group.answers.filter { $0.confidence == .notObservable }, to: &page)
  }

  private func isInLeaders(_ answer: StatisticsAnswer) -> Bool {
    answer.question == .noLeader || answer.question == .depositions
  }

  /// Who led which term, why the leader before did not, and for how long nobody led: a row a term.
  private func writeLeaders(of group: StatisticsReport.Group, to page: inout TextPage) {
    let rows = LeaderRow.rows(of: group, maximum: Self.leaderMaximum)
    if rows.rows.isEmpty { page.flow([TextSpan("Who led is not observable", .undecided)]) }
    for row in rows.rows {
      var spans = [TextSpan(row.text(words))]
      if let place = row.evidence { spans.append(.location(words.sentences.location(place))) }
      page.entry(TextSpan(row.label, .heading), indent: 0, column: Self.column, spans, maximum: 5)
    }
    if rows.more > 0 {
      page.entry(
        TextSpan(""), indent: 0, column: Self.column,
        [
          TextSpan(
            "and \(Numerals.count(rows.more, "term")) with a leader more, after shorter gaps (see --details)")
        ])
    }
  }

  private func write(_ answer: StatisticsAnswer, to page: inout TextPage) {
    let findings = chosenFindings(of: answer)
    var isFirst = true
    func entry(_ spans: [TextSpan]) {
      let label = TextSpan(isFirst ? words.title(answer.question) : "", .heading)
      page.entry(label, indent: 0, column: Self.column, spans, maximum: options.isDetailed ? .max : 4)
      isFirst = false
    }
    if answer.findings.isEmpty { entry([TextSpan("none")]) }
    for finding in findings { entry(spans(finding)) }
    let more = count(of: answer) - findings.count
    if more > 0 { entry([TextSpan("and \(Numerals.grouped(more)) more (see --details)")]) }
    if options.isDetailed, !answer.missing.isEmpty {
      let lacks = answer.missing.map { words.lack($0) }
      entry([TextSpan("partly, as \(lacks.joined(separator: "; "))", .undecided)])
    }
  }

  private func count(of answer: StatisticsAnswer) -> Int {
    options.isDetailed ? answer.findings.count : answer.notable.count
  }

  private func chosenFindings(of answer: StatisticsAnswer) -> [Finding] {
    guard !options.isDetailed else { return answer.findings }
    return Array(answer.notable.prefix(answer.question == .elections ? 4 : 2))
  }

  private func spans(_ finding: Finding) -> [TextSpan] {
    let places = finding.evidence.prefix(options.isDetailed ? 8 : 1).map { words.sentences.location($0) }
    return [TextSpan(words.sentence(finding))] + places.map { TextSpan.location($0) }
  }

  private func writeNotObservable(_ answers: [StatisticsAnswer], to page: inout TextPage) {
    guard !answers.isEmpty else { return }
    guard options.isDetailed else {
      let titles = answers.map { words.title($0.question).lowercased() }
      page.entry(
        TextSpan("Not observable", .undecided), indent: 0, column: Self.column,
        [TextSpan(titles.joined(separator: ", "))])
      return
    }
    for answer in answers {
      let lacks = answer.missing.map { words.lack($0) }
      page.entry(
        TextSpan(words.title(answer.question), .heading), indent: 0, column: Self.column,
        [
          TextSpan(
            "not observable: \(lacks.isEmpty ? "nothing is shown of it" : lacks.joined(separator: "; "))",
            .undecided)
        ])
    }
  }

  private func writeInputs(to page: inout TextPage) {
    page.blank()
    let formats = context.inputs.reduce(into: [String]()) {
      if !$0.contains($1.format) { $0.append($1.format) }
    }
    page.flow([
      TextSpan(
        "\(Numerals.count(report.eventCount, "event")) of \(Numerals.count(context.inputs.count, "file")) (\(formats.joined(separator: ", ")))"
          + ", \(Numerals.count(report.groups.count, "group"))", .remark)
    ])
    for input in context.inputs where input.tally.badLines > 0 || !input.wasReadToEnd {
      page.flow([TextSpan("\(VisibleText.name(input.file)) was not read whole", .undecided)])
    }
  }
}
