public import RaftTraceChecker
import TraceFormat

/// The history of one group over time: its outages, and one lane per server.
public struct TimelineSVG {
  static let pageWidth = 1200.0
  static let margin = 24.0
  private static let nameWidthMaximum = 220.0

  let scene: TimelineScene
  /// Nil if the page's title says all.
  var title: String?
  private let userMarks: [UserMark]
  private(set) var flags: UserMarkLayout
  /// Nil if the whole time of the logs is drawn.
  var history: HistoryStrip?
  /// Whether only the surroundings of the numbered lines are drawn.
  private var isZoomed = false
  private let clock: ClockWords
  /// The marks of each server's lane, with their axis positions.
  private var marks: [ServerID: [(mark: StoryMark, at: Int64)]] = [:]
  private var axis: TimelineAxis
  private(set) var rows: [TimelineRowLayout] = []

  public init(_ group: StatisticsReport.Group, context: ReportContext, isOnlyGroup: Bool) {
    self.init(group, words: StatisticsSentences(forDiagrams: context.symbols), isOnlyGroup: isOnlyGroup)
  }

  /// - Parameters:
  ///   - servers: the servers whose lanes are drawn; all if empty.
  ///   - focus: the time before which the logs are only summarized in a strip.
  ///   - mayZoom: whether the axis may shrink to the lines of a violation.
  ///   - showsSilences: whether a lack of lines is drawn as a possible fault.
  ///   - main: the scene of the cluster's main group.
  init(
    _ group: StatisticsReport.Group, words: StatisticsSentences, isOnlyGroup: Bool, period: Period? = nil,
    servers: [ServerID] = [], marks: [StoryMark] = [], userMarks: [UserMark] = [], focus: Int64? = nil,
    mayZoom: Bool = false, showsRates: Bool = true, showsSilences: Bool = true, main: TimelineScene? = nil
  ) {
    let symbols = words.sentences.symbols
    let hasTerms = group.timeline.lanes.contains { $0.spans.contains { $0.term != nil } }
    let subject = (symbols.hasGuesses ? "Guessed roles" : "Roles") + (hasTerms ? " and terms" : "")
    let isUnnamed = symbols.isUnnamed(group.group) && (isOnlyGroup || group.isOneOfSeveral)
    let title =
      symbols.lifetimes.number(of: group.group) != nil
      ? "\(subject): \(words.heading(of: group))"
      : isUnnamed ? subject : "\(subject) of group \(words.sentences.name(group.group))"
    let placed = marks.map { mark in
      var placed = mark
      placed.server = mark.server ?? group.history.servers.first { $0.files.contains(mark.position.file) }?.id
      return placed
    }
    let whole = TimelineScene(
      group, words: words, marked: marks.map(\.position), userMarks: userMarks, period: period)
    var scene = whole
    if let focus { scene.focus(on: focus) }
    if !showsRates { scene.omitRates() }
    if !showsSilences { scene.omitSilences() }
    if let main { scene.confirmDowntimes(by: main) }
    var isZoomed = false
    if marks.contains(where: { $0.part == .proof || $0.part == .cause }) {
      scene.omitUncertainOutages()
      let positions = placed.compactMap { whole.clock.at($0.position, of: $0.server.map(symbols.canonical)) }
      isZoomed = mayZoom && scene.focus == nil && scene.zoom(to: positions)
    }
    self.init(scene, title: title, servers: servers, marks: placed, userMarks: userMarks, symbols)
    self.isZoomed = isZoomed
    if scene.focus != nil { history = HistoryStrip(whole) }
  }

  init(
    _ scene: TimelineScene, title: String?, servers: [ServerID], marks: [StoryMark],
    userMarks: [UserMark] = [], _ symbols: TraceSymbols
  ) {
    var scene = scene
    if !servers.isEmpty { scene.keep { servers.contains(symbols.canonical($0)) } }
    (self.scene, self.title, self.userMarks, clock) = (scene, title, userMarks, ClockWords(symbols))
    for mark in marks {
      guard let server = mark.server.map(symbols.canonical),
        let at = scene.clock.at(mark.position, of: server), scene.range.contains(at)
      else { continue }
      self.marks[server, default: []].append((mark, at))
    }
    axis = TimelineAxis([scene], marked: [], left: 0, right: 1)
    flags = UserMarkLayout(on: axis)
    use(Self.axis(of: [self]))
  }

  /// The diagram of all groups, one below the other.
  public static func document(_ report: StatisticsReport, context: ReportContext) -> String {
    TimelinePage(report, symbols: context.symbols).drawing.svg
  }

  /// An axis that leaves room for the names of the scenes' rows.
  static func axis(of groups: [TimelineSVG]) -> TimelineAxis {
    let scenes = groups.map(\.scene)
    let times = groups.filter { $0.scene.scale == .time }.flatMap(\.userMarks).flatMap {
      [$0.time] + $0.end.asList
    }
    let marked = groups.flatMap { $0.marks.values.joined().map(\.at) } + times.map(\.nanoseconds)
    let longest = scenes.flatMap(\.rows).map { TimelineRowLayout.nameStyle.width(of: $0.name) }.max() ?? 0
    return TimelineAxis(
      scenes, marked: marked, left: margin + min(max(longest, 40), nameWidthMaximum).rounded(.up) + 16,
      right: pageWidth - margin)
  }

  mutating func use(_ axis: TimelineAxis) {
    self.axis = axis
    flags = UserMarkLayout(userMarks, on: axis)
    rows = scene.rows.map { TimelineRowLayout($0, marks: $0.server.flatMap { marks[$0] } ?? [], on: axis) }
  }

  var height: Double { axisBottom + (history == nil ? 0 : HistoryStrip.height) }

  private var rowsTop: Double { 24 + flags.height + (axis.cuts.isEmpty ? 0 : 14) }

  private var axisBottom: Double { rowsTop + rowsHeight + (hasSecondLine ? 44 : 30) }

  /// Whether the leaders of two terms are drawn at the same time.
  var hasOverlappingLeaders: Bool {
    guard scene.scale == .time else { return false }
    var longest: (term: Term?, left: Double, right: Double)?
    for bar in rows.flatMap(\.leaderships).sorted(by: { $0.left < $1.left }) {
      if let other = longest, other.term != bar.term, min(other.right, bar.right) - bar.left > 2 {
        return true
      }
      if bar.right > longest?.right ?? 0 { longest = bar }
    }
    return false
  }

  func draw(at top: Double, into canvas: inout Canvas) {
    let style = TextStyle(size: 14, isBold: true)
    if let title { canvas.label(style.clipped(title, width: 720), x: Self.margin, y: top + 12, style) }
    canvas.label(
      (isZoomed ? "only around the numbered lines; " : "") + caption, x: Self.pageWidth - Self.margin,
      y: top + 12, .remark, anchor: .end)
    var y = top + rowsTop
    let bottom = y + rowsHeight
    flags.shade(top: top + 24, bottom: bottom, into: &canvas)
    history?.draw(top: top + axisBottom, below: axis, clock, into: &canvas)
    if !scene.outages.bars.isEmpty { rows[0].shade(from: y + rows[0].ascent, to: bottom, into: &canvas) }
    drawAxis(top: y, bottom: bottom, into: &canvas)
    flags.draw(top: top + 24, bottom: bottom, into: &canvas)
    let busiest = scene.servers.flatMap(\.rates).map(\.count).reduce(TimelineScene.Rate.fullMinimum, max)
    for row in rows {
      row.draw(top: y, busiest: busiest, into: &canvas)
      y += row.height
    }
  }

  private var rowsHeight: Double { rows.reduce(4) { $0 + $1.height } }

  private var hasSecondLine: Bool { axis.ticks(clock).contains { $0.date != nil } }

  /// What the axis measures.
  private var caption: String {
    switch scene.scale {
    case .time:
      let clocks = "each server's own clock" + (scene.clock.isShifted ? ", some shifted by an estimate" : "")
      let dates = [axis.range.lowerBound, axis.range.upperBound].compactMap {
        clock.date(WallTime(nanoseconds: $0))
      }.uniqued
      let days =
        dates.dropLast().map { $0.prefix { $0 != " " } + " to " }.joined()
        + (dates.last.map { $0 + ", " } ?? "")
      return days + clocks
    case .states: return "the axis counts states"
    case .lines: return "no timestamps: the axis counts lines"
    case .terms: return "no timestamps: all terms have the same width"
    }
  }

  private func drawAxis(top: Double, bottom: Double, into canvas: inout Canvas) {
    let cuts = axis.cuts
    let hasRoom = zip(cuts, cuts.dropFirst()).allSatisfy { $1.left - $0.left > 92 }
    for cut in cuts {
      canvas.rectangle(
        x: cut.left, y: top, width: cut.right - cut.left, height: bottom - top, fill: Palette.paleGrey)
      canvas.label(
        hasRoom ? cut.label + " skipped" : "+" + cut.label, x: (cut.left + cut.right) / 2, y: top - 7,
        .remark, anchor: .middle)
    }
    var free = 0.0
    var date: String?
    for tick in axis.ticks(clock) {
      canvas.line(x1: tick.x, y1: top, x2: tick.x, y2: bottom + 4, stroke: Palette.faintGrey)
      date = tick.date ?? date
      let half = TextStyle.remark.width(of: date ?? tick.label) / 2
      guard tick.x - half >= free, tick.x + half <= Self.pageWidth else { continue }
      canvas.label(tick.label, x: tick.x, y: bottom + 14, .remark, anchor: .middle)
      if let date { canvas.label(date, x: tick.x, y: bottom + 28, .remark, anchor: .middle) }
      (free, date) = (tick.x + half + 4, nil)
    }
  }
}
