package import RaftTraceChecker
import TraceFormat

/// A document of timelines, with the report's findings above and below them.
package struct TimelinePage {
  /// Further marked lines are only counted.
  private static let markMaximum = 20
  private static let margin = TimelineSVG.margin
  private static let textWidth = TimelineSVG.pageWidth - 2 * TimelineSVG.margin

  private var groups: [TimelineSVG]
  private let marks: StoryMarks?
  private let words: StatisticsSentences

  /// The timelines of the groups that the filter admits and that have lanes.
  init(
    _ report: StatisticsReport, symbols: TraceSymbols, filter: EventFilter = EventFilter(),
    marks: StoryMarks? = nil
  ) {
    let words = StatisticsSentences(forDiagrams: symbols)
    (self.marks, self.words) = (marks, words)
    let admitted = report.groups.filter { filter.group == nil || $0.group == filter.group }
    // A cluster's main group has its incidents, so it comes first.
    let ordered = admitted.filter { $0.situation != nil } + admitted.filter { $0.situation == nil }
    let numbered = Array(marks?.numbered.prefix(Self.markMaximum) ?? [])
    /// The group of the story, or the last of its lifetimes that has lines up to this one in the same log.
    func home(_ mark: StoryMark) -> GroupID? {
      guard let group = marks?.group, symbols.lifetimes.number(of: group) != nil else { return marks?.group }
      return ordered.last { lifetime in
        symbols.source(of: lifetime.group) == symbols.source(of: group)
          && lifetime.timeline.lanes.flatMap(\.stamps).contains {
            $0.position.file == mark.position.file && $0.position <= mark.position
          }
      }.map {
        symbols.lifetimes.beginning(of: group)?.beginnings.contains { $0.position == mark.position } == true
          ? group : $0.group
      } ?? group
    }
    groups = ordered.map { group in
      TimelineSVG(
        group, words: words, isOnlyGroup: report.groups.count == 1, period: report.period,
        servers: filter.servers,
        marks: numbered.filter { home($0) == group.group })
    }.filter { !$0.scene.servers.isEmpty }
    guard groups.count > 1, TimelineAxis.canShare(groups.map(\.scene)) else { return }
    let axis = TimelineSVG.axis(of: groups.map(\.scene))
    for i in groups.indices { groups[i].use(axis) }
  }

  /// The timelines of a check with statistics; nil if the filter's group, servers and period have no roles to show.
  package init?(_ result: CheckResult, filter: EventFilter) {
    if let behavior = DrawnBehavior(result, group: filter.group) {
      self.init(behavior, of: result, servers: filter.servers)
      return
    }
    guard let report = result.diagnosis.statistics else { return nil }
    let marks = StoryMarks(result, includesWarnings: true)
    var filter = filter
    // Of several tests, only the one that failed is drawn.
    if filter.group == nil, report.groups.contains(where: { $0.group == marks.group }),
      marks.group != TraceSymbols.defaultGroup,
      result.diagnosis.warnings.contains(where: { $0.kind == .testFailed && $0.group == marks.group })
    {
      filter.group = marks.group
    }
    self.init(report, symbols: result.symbols, filter: filter, marks: marks)
    if groups.isEmpty { return nil }
  }

  private init(_ behavior: DrawnBehavior, of result: CheckResult, servers: [ServerID]) {
    let (marks, words) = (
      StoryMarks(result, behavior: behavior), StatisticsSentences(forDiagrams: result.symbols)
    )
    (self.marks, self.words) = (marks, words)
    let scene = TimelineScene(behavior, words: words)
    groups = [
      TimelineSVG(scene, title: "Roles and terms", servers: servers, marks: marks.all, result.symbols)
    ]
  }

  /// The number of servers, or of groups if there are several, in words.
  package var summary: String {
    guard groups.count == 1 else { return "showing the roles in " + Numerals.count(groups.count, "group") }
    return "showing the roles of " + Numerals.count(groups[0].scene.servers.count, "server")
  }

  package var drawing: Drawing {
    var canvas = Canvas()
    var y = 12.0
    if let marks {
      let heading = TextBlock(heading: marks, width: Self.textWidth)
      heading.draw(x: Self.margin, top: 16, into: &canvas)
      y += heading.height + 18
    }
    for group in groups {
      group.draw(at: y, into: &canvas)
      y += group.height
    }
    let legend = legend
    legend.draw(x: Self.margin, top: y, into: &canvas)
    var footer = TextBlock(width: Self.textWidth)
    for remark in remarks { footer.add(remark, .remark, maximum: 3) }
    footer.draw(x: Self.margin, top: y + legend.height + 2, into: &canvas)
    y = drawFindings(at: y + legend.height + footer.height + 12, into: &canvas)
    let description = ["The role and term of each server over time."] + (marks?.explanation ?? [])
    return Drawing(
      canvas: canvas, width: TimelineSVG.pageWidth, height: y + 8, title: marks?.title ?? "Roles and terms",
      description: description.joined(separator: " "))
  }

  private var remarks: [String] {
    let strays = groups.flatMap(\.scene.clock.strays).uniqued
    let places = LinePlaces(words.sentences.symbols)
    let named = strays.prefix(3).map { places.location($0, isNamed: true) }.joined(separator: ", ")
    return [
      groups.contains(where: \.hasOverlappingLeaders)
        ? "Leaders of different terms may overlap because the servers' clocks differ, "
          + "or because the old leader had not yet logged the new term." : nil,
      groups.contains(where: \.hasCuts)
        ? "A gray stripe stands for the time above it, in which no role changed. --since and --until show one period to scale."
        : nil,
      strays.isEmpty ? nil : "Timestamps that contradict their neighbors are ignored: \(named).",
      words.sentences.shortenedNames,
    ].compactMap { $0 }
  }

  /// Lists the marked lines, and returns the y coordinate below them.
  private func drawFindings(at top: Double, into canvas: inout Canvas) -> Double {
    let (numbered, clock) = (marks?.numbered ?? [], ClockWords(words.sentences.symbols))
    var y = top
    for mark in numbered.prefix(Self.markMaximum) {
      let time = mark.position.time.map { clock.time($0) + " " } ?? ""
      var block = TextBlock(width: Self.textWidth - 28)
      let detail = mark.part == .context ? mark.location : "\(mark.word), \(mark.location)"
      block.add("\(time)\(mark.sentence) (\(detail))", TextStyle(), maximum: 8)
      DiagramSymbol.mark(mark.number, mark.part).draw(x: Self.margin + 10, y: y + 8, into: &canvas)
      block.draw(x: Self.margin + 28, top: y, into: &canvas)
      y += block.height + 8
    }
    guard numbered.count > Self.markMaximum else { return y }
    let rest = Numerals.count(numbered.count - Self.markMaximum, "more line")
    canvas.label("and \(rest) (raft-trace check --details)", x: Self.margin + 28, y: y + 8, .remark)
    return y + 20
  }

  /// Explains only what the timelines contain.
  private var legend: Legend {
    var legend = Legend(width: Self.textWidth)
    let rows = groups.flatMap(\.rows)
    let styles = Set(rows.flatMap(\.styles))
    for style in styles.sorted(by: { $0.rank > $1.rank }) {
      legend.add(style.word) { left, right, y, canvas in
        style.draw(from: left, to: right, y: y, into: &canvas)
      }
    }
    let symbols = Set(rows.flatMap { $0.row.pins.map(\.symbol) })
    let meanings: [(DiagramSymbol, String)] = [
      (.crash, "crash"), (.stop, "shutdown"), (.restart, "restart"), (.membership, "membership change"),
    ]
    for (symbol, text) in meanings where symbols.contains(symbol) { legend.add(text, symbol: symbol) }
    let rates = rows.flatMap(\.row.rates)
    let strips = [
      ("warnings and errors logged", Palette.purple, rates.contains { $0.errors > 0 }),
      ("slow operations logged", Palette.blue, rates.contains { $0.slowOperations > 0 }),
    ]
    for (text, colour, isShown) in strips where isShown {
      legend.add(text) { left, _, y, canvas in
        for (i, height) in [4.0, 11, 7].enumerated() {
          canvas.rectangle(
            x: left + 8 + 6 * Double(i), y: y + 6 - height, width: 5, height: height, fill: colour)
        }
      }
    }
    return legend
  }
}
