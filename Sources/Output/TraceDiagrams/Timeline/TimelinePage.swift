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
    marks: StoryMarks? = nil, userMarks: [UserMark] = [], focus: Int64? = nil, mayZoom: Bool = false,
    isTest: Bool = false
  ) {
    let words = StatisticsSentences(forDiagrams: symbols)
    (self.marks, self.words) = (marks, words)
    let admitted = report.groups.filter { filter.group == nil || $0.group == filter.group }
    // A cluster's main group has its incidents, so it comes first.
    let ordered = admitted.filter { $0.situation != nil } + admitted.filter { $0.situation == nil }
    let numbered = marks?.isBare == true ? [] : Array(marks?.numbered.prefix(Self.markMaximum) ?? [])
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
    var main: TimelineScene?
    groups = ordered.map { group in
      let timeline = TimelineSVG(
        group, words: words, isOnlyGroup: report.groups.count == 1, period: report.period,
        servers: filter.servers,
        marks: numbered.filter { home($0) == group.group }, userMarks: userMarks, focus: focus,
        mayZoom: mayZoom,
        showsRates: marks?.isViolation != true && marks?.focus?.isCurrent != false,
        showsSilences: !isTest || marks?.isViolation != true, main: main)
      main = main ?? timeline.scene
      return timeline
    }.filter { !$0.scene.servers.isEmpty }
    for i in groups.indices.dropLast() { groups[i].history = nil }
    if marks?.isBare == true && groups.count == 1
      || marks != nil && groups.count == 1 && ["Roles", "Roles and terms"].contains(groups[0].title)
    {
      groups[0].title = nil
    }
    guard groups.count > 1, TimelineAxis.canShare(groups.map(\.scene)) else { return }
    let axis = TimelineSVG.axis(of: groups)
    for i in groups.indices { groups[i].use(axis) }
  }

  /// The timelines of a check with statistics; nil if the filter's group, servers and period have no roles to show.
  ///
  /// - Parameter isWhole: whether long logs are drawn from their beginning, and not from that of the current incident.
  package init?(
    _ result: CheckResult, filter: EventFilter, notes: PictureNotes = PictureNotes(), isWhole: Bool = false
  ) {
    if let behavior = DrawnBehavior(result, group: filter.group) {
      self.init(behavior, of: result, servers: filter.servers, title: notes.title)
      return
    }
    guard let report = result.diagnosis.statistics else { return nil }
    let marks = StoryMarks(result, includesWarnings: true, title: notes.title)
    var focus =
      marks.focus?.isCurrent == true && !isWhole && report.period.isUnbounded ? marks.focus?.begin : nil
    if let first = notes.marks.first {
      focus = focus.map { min($0, first.time.nanoseconds &- Thresholds.settling) }
    }
    var filter = filter
    // Of several tests, only the one that failed is drawn.
    if filter.group == nil, report.groups.contains(where: { $0.group == marks.group }),
      marks.group != TraceSymbols.defaultGroup,
      result.diagnosis.warnings.contains(where: { $0.kind == .testFailed && $0.group == marks.group })
    {
      filter.group = marks.group
    }
    self.init(
      report, symbols: result.symbols, filter: filter, marks: marks, userMarks: notes.marks, focus: focus,
      mayZoom: !isWhole && report.period.isUnbounded && notes.marks.isEmpty,
      isTest: result.diagnosedClusters.isEmpty)
    if groups.isEmpty { return nil }
  }

  private init(_ behavior: DrawnBehavior, of result: CheckResult, servers: [ServerID], title: String?) {
    let (marks, words) = (
      StoryMarks(result, behavior: behavior, title: title), StatisticsSentences(forDiagrams: result.symbols)
    )
    (self.marks, self.words) = (marks, words)
    let scene = TimelineScene(behavior, words: words)
    groups = [
      TimelineSVG(scene, title: nil, servers: servers, marks: marks.isBare ? [] : marks.all, result.symbols)
    ]
  }

  /// The number of servers, or of groups if there are several, in words.
  package var summary: String {
    if marks?.hasNoServers == true { return "showing the steps that lead to the last state" }
    let subject =
      groups.count == 1
      ? "of " + Numerals.count(groups[0].scene.servers.count, "server")
      : "in " + Numerals.count(groups.count, "group")
    let unlabelled = groups.map(\.flags.unlabelledCount).max() ?? 0
    return "showing the roles \(subject)" + (omitsHistory ? " during the current incident" : "")
      + (unlabelled > 0 ? "; no room for the label of \(Numerals.count(unlabelled, "mark"))" : "")
  }

  /// Whether the time before the current incident is only summarized.
  package var omitsHistory: Bool { groups.contains { $0.history != nil } }

  package var drawing: Drawing {
    var canvas = Canvas()
    var y = 12.0
    if let marks, !marks.isBare {
      let heading = TextBlock(heading: marks, width: Self.textWidth)
      heading.draw(x: Self.margin, top: 16, into: &canvas)
      y += heading.height + 6
    }
    for group in groups {
      group.draw(at: y, into: &canvas)
      y += group.height
    }
    let legend = legend
    legend.draw(x: Self.margin, top: y, into: &canvas)
    var footer = TextBlock(width: Self.textWidth)
    for remark in remarks where marks?.isBare != true { footer.add(remark, .remark, maximum: 3) }
    footer.draw(x: Self.margin, top: y + legend.height + 2, into: &canvas)
    y = drawFindings(at: y + legend.height + footer.height + 12, into: &canvas)
    let description = ["The role and term of each server over time."] + (marks?.explanation ?? [])
    return Drawing(
      canvas: canvas, width: TimelineSVG.pageWidth, height: y + 8,
      title: marks.flatMap { $0.isBare ? nil : $0.title } ?? "Roles and terms",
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
      strays.isEmpty ? nil : "Timestamps that contradict their neighbors are ignored: \(named).",
      words.sentences.shortenedNames,
    ].compactMap { $0 }
  }

  /// Lists the marked lines, and returns the y coordinate below them.
  private func drawFindings(at top: Double, into canvas: inout Canvas) -> Double {
    let (numbered, clock) = (
      marks?.isBare == true ? [] : marks?.numbered ?? [], ClockWords(words.sentences.symbols)
    )
    var y = top
    for mark in numbered.prefix(Self.markMaximum) {
      let time = mark.position.time.map { clock.stamp($0) + " " } ?? ""
      let source = TextStyle.remark.clipped(
        (mark.role.asList + [mark.location]).joined(separator: " · "), width: 360)
      var block = TextBlock(width: Self.textWidth - 44 - TextStyle.remark.width(of: source))
      block.add(time + mark.sentence, TextStyle(), maximum: 8)
      canvas.label(source, x: Self.margin + Self.textWidth, y: y + 8, .remark, anchor: .end)
      DiagramSymbol.mark(mark.number, mark.part).draw(x: Self.margin + 10, y: y + 8, into: &canvas)
      block.draw(x: Self.margin + 28, top: y, into: &canvas)
      y += block.height + 8
    }
    guard numbered.count > Self.markMaximum else { return y }
    let rest = Numerals.count(numbered.count - Self.markMaximum, "more line")
    canvas.label("and \(rest)", x: Self.margin + 28, y: y + 8, .remark)
    return y + 20
  }

  /// Explains what the timelines contain and do not label in place: roles, then faults, then the rest.
  var legend: Legend {
    var legend = Legend(width: Self.textWidth)
    let rows = groups.flatMap(\.rows)
    let families = Dictionary(grouping: rows.flatMap(\.unnamedBars), by: \.style.family)
    // The style with the widest bar stands for its family, but a fact goes before a guess.
    let styles = families.values.compactMap { bars in
      bars.max {
        ($0.style == $0.style.family ? 1 : 0, $0.width) < ($1.style == $1.style.family ? 1 : 0, $1.width)
      }?.style
    }.sorted { $0.rank > $1.rank }
    let isRole = { (style: TimelineStyle) in [.leader, .candidate, .follower].contains(style.family.state) }
    // If the legend is too short, it keeps the styles that no bar explains in place.
    let named = Set(rows.flatMap(\.namedStyles).map(\.family))
    let kept = (styles.filter { !named.contains($0.family) } + styles.filter { named.contains($0.family) })
      .prefix(Legend.itemMaximum - min(Set(rows.flatMap(\.unnamedSymbols)).count, 2))
    for style in styles.filter(isRole) + styles.filter({ !isRole($0) }) where kept.contains(style) {
      let mayPreVote = style.state == .candidate && marks?.focus != nil
      legend.add(style.word + (mayPreVote ? " or pre-candidate" : "")) { left, right, y, canvas in
        style.draw(from: left, to: right, y: y, into: &canvas)
      }
    }
    let symbols = Set(rows.flatMap(\.unnamedSymbols))
    let meanings: [(DiagramSymbol, String)] = [
      (.crash, "crash"), (.stop, "shutdown"), (.restart, "restart"), (.membership, "membership change"),
    ]
    for (symbol, text) in meanings where symbols.contains(symbol) { legend.add(text, symbol: symbol) }
    return legend
  }
}
