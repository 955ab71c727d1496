import RaftTraceChecker
import TraceFormat
import TraceScenes
import TraceWording

/// The timeline of a test that makes no progress: the whole test with each failed attempt, and below it two rounds.
struct LoopTimeline {
  private static let plotHeight = 44.0

  @Indirect private var loop: LoopRecorder
  private let words: StatisticsSentences
  private let clock: TimelineClock
  private var chart: LaneChart
  private let rounds: LoopRounds?

  var serverCount: Int { chart.lanes.count }

  /// Nil if the test has no lanes.
  init?(_ loop: LoopRecorder, _ report: StatisticsReport, _ words: StatisticsSentences) {
    guard let group = report.groups.first(where: { $0.group == loop.group }) else { return nil }
    let steps = loop.failure == nil ? loop.story.steps(atMost: Beat.maximum) : []
    let scene = GroupLanes(group, words: words, marked: loop.cited + steps.compactMap(\.line))
    guard !scene.servers.isEmpty else { return nil }
    self.loop = loop
    self.words = words
    clock = scene.clock
    rounds = LoopRounds(loop, words)
    let lanes = scene.servers.map { $0.roles(isTest: true) }
    let first = loop.lines.min().flatMap { scene.clock.at($0, of: loop.failure?.server) }
    let end =
      Self.cleanUp(in: scene).flatMap { $0 > first ?? scene.range.lowerBound ? $0 : nil }
      ?? scene.range.upperBound
    let axis = TimelineAxis(
      Interval(positions: scene.range.lowerBound, end), left: LaneChart.left(of: lanes), right: Page.right)
    chart = LaneChart(lanes: lanes.map { $0.plain(in: axis.window) }, axis: axis, laneHeight: 22)
    let places = LinePlaces(words.sentences.symbols)
    chart.pins = zip(1..., steps).map { number, step in
      let server = step.line.flatMap { loop.writers[$0] }
      let note = Page.Note(
        number: number, time: "", text: step.sentence,
        location: step.line.map { places.location($0, isNamed: true) } ?? "",
        isWrong: loop.story.warning != nil)
      let at = step.line.flatMap { scene.clock.at($0, of: server) }
      return LaneChart.Pin(
        lane: at == nil ? "" : server.map(words.name) ?? "",
        at: at.map(WallTime.init(position:)) ?? axis.window.begin, note: note)
    }
  }

  /// When a tester begins to stop and disconnect all servers at the end; nil if one is left running.
  private static func cleanUp(in scene: GroupLanes) -> Int64? {
    let ends = scene.servers.compactMap { row in
      row.bars.reversed().prefix { [.down, .cutOff, .possiblyDown].contains($0.style?.state) }.last?.from
    }
    guard scene.scale == .time, ends.count == scene.servers.count, let last = ends.max() else { return nil }
    return ends.filter { Interval(positions: $0, last).length < Thresholds.reaction }.min()
  }

  private func position(of attempt: LoopRecorder.Attempt) -> Int64? {
    clock.scale == .time
      ? clock.at(attempt.time, shownBy: nil, of: attempt.server)
      : clock.at(attempt.position, of: attempt.server)
  }

  /// The attempts before the test's clean-up, with their x coordinates.
  private var marks: [(attempt: LoopRecorder.Attempt, x: Double)] {
    loop.attempts.compactMap { attempt in
      position(of: attempt).map(WallTime.init(position:)).flatMap {
        chart.axis.window.contains($0) ? (attempt, min(chart.axis.x($0), Page.right - 5)) : nil
      }
    }
  }

  func drawing(_ reported: PictureHeading) -> Drawing {
    var heading = reported
    if loop.failure != nil, !heading.isBare {
      heading.sentence = loop.story.advice?.firstSentence ?? heading.sentence
    }
    var page = Page(heading)
    let marks = marks
    let name =
      words.sentences.symbols.isUnnamed(loop.group)
      ? "The whole test" : "Group \(words.sentences.name(loop.group))"
    page.canvas.label(TextStyle.strong.clipped(name, width: 400), x: Page.left, y: page.y + 2, .strong)
    let top = page.y + 42
    drawBracket(over: marks, y: top - 8, into: &page.canvas)
    chart.drawNames(top: top, into: &page.canvas)
    chart.drawBars(
      top: top,
      avoiding: Dictionary(grouping: marks) { words.name($0.attempt.server) }.mapValues { $0.map(\.x) },
      into: &page.canvas)
    drawMarks(marks, top: top, into: &page.canvas)
    page.y = top + chart.height
    drawPlot(marks, on: &page)
    drawAxis(on: &page)
    page.addRule()
    rounds?.draw(on: &page)
    page.add(chart.pins.map(\.note))
    let places = LinePlaces(words.sentences.symbols)
    let lines = rounds.map { rounds in
      let ends = [rounds.lines.first, rounds.lines.last].compactMap { $0 }.uniqued
      return
        "The lower part is \(ends.enumerated().map { places.location($1, isNamed: $0 == 0) }.joined(separator: " to "))."
    }
    let hasBox = chart.lanes.contains {
      $0.bars(in: chart.axis.window).contains { $0.isDown || $0.tone == .cutOff }
    }
    let key =
      hasBox
      ? [
        "A dark bar is a leader, an amber one a server that is cut off, and a dashed one a server that is down."
      ] : []
    let tester = loop.story.failures.prefix(1).map(\.sentence).filter { $0 != heading.sentence }
    return page.drawing(
      footer: tester + key + lines.asList + words.sentences.shortenedNames.asList,
      description: loop.story.steps.map(\.sentence))
  }

  /// Spans the loop, and says what repeats and how often.
  private func drawBracket(
    over marks: [(attempt: LoopRecorder.Attempt, x: Double)], y: Double, into canvas: inout Canvas
  ) {
    guard let failure = loop.failure else { return }
    let says = LoopWords(failure: failure, words: words)
    let cited = loop.lines.compactMap { clock.at($0, of: failure.server) }.map {
      chart.axis.x(WallTime(position: $0))
    }
    let xs = marks.isEmpty ? cited : marks.map(\.x)
    guard let left = xs.min(), let right = xs.max(), !marks.isEmpty || loop.pattern == .silence else {
      return
    }
    canvas.shape(
      [(left - 1, y + 5), (left - 1, y), (right + 1, y), (right + 1, y + 5)], stroke: Palette.wrong)
    let terms = marks.compactMap(\.attempt.request.term.value)
    let range = terms.min() == terms.max() ? "" : ", terms \(terms.min() ?? .zero)–\(terms.max() ?? .zero)"
    let count = (loop.isPartial ? "at least " : "") + Numerals.times(marks.count)
    let text =
      marks.isEmpty
      ? says.attempt + (failure.duration.map { " for \(DurationWords.rough($0))" } ?? "")
      : "× \(says.attempt): \(count)\(range)"
    let style = TextStyle.strong.coloured(Palette.wrong)
    canvas.labels(
      [(style.clipped(text, width: 720), (left + right) / 2, style)], y: y - 12, from: Page.left + 110)
  }

  private func drawMarks(
    _ marks: [(attempt: LoopRecorder.Attempt, x: Double)], top: Double, into canvas: inout Canvas
  ) {
    var latest: [ServerID: Double] = [:]
    for (attempt, x) in marks where x - (latest[attempt.server] ?? 0) >= 7 {
      guard let y = chart.middle(of: words.name(attempt.server), top: top) else { continue }
      latest[attempt.server] = x
      canvas.rectangle(x: x - 4, y: y - 5, width: 8, height: 10, fill: Palette.paleWrong)
      for side in [-3.0, 3] {
        canvas.line(x1: x - 3, y1: y - side, x2: x + 3, y2: y + side, stroke: Palette.wrong, width: 1.8)
      }
    }
    if marks.isEmpty, let failure = loop.failure,
      let y = chart.middle(of: words.name(failure.server), top: top)
    {
      let xs = loop.lines.compactMap { clock.at($0, of: failure.server) }.map {
        chart.axis.x(WallTime(position: $0))
      }
      let left = xs.min() ?? 0
      let right = xs.max() ?? 0
      if !xs.isEmpty {
        canvas.frame(
          x: left, y: y - 11, width: max(right - left, 2), height: 22, stroke: Palette.wrong, thickness: 2)
      }
    }
    let framed = marks.filter { mark in
      rounds?.rounds.contains { $0.position == mark.attempt.position } == true
    }
    let xs = framed.map(\.x)
    let ys = framed.compactMap { chart.middle(of: words.name($0.attempt.server), top: top) }
    guard let left = xs.min(), let right = xs.max(), let upper = ys.min(), let lower = ys.max() else {
      return
    }
    canvas.frame(
      x: left - 7, y: upper - 13, width: right - left + 14, height: lower - upper + 26, stroke: Palette.text,
      thickness: 1.5)
  }

  /// Plots the prevLogIndex of the rejected requests, which should fall quickly.
  private func drawPlot(_ marks: [(attempt: LoopRecorder.Attempt, x: Double)], on page: inout Page) {
    guard case .rejectedBy = loop.pattern else { return }
    let points = marks.compactMap { mark in
      mark.attempt.request.appendRequest?.prevLogIndex.value.map {
        (x: mark.x, value: Double($0.rawValue), index: $0)
      }
    }
    guard let first = points.first, let last = points.last, points.count > 2,
      let highest = points.map(\.value).max(), highest > 0
    else { return }
    let top = page.y + 18
    let bottom = page.y + 18 + Self.plotHeight
    func y(_ value: Double) -> Double { bottom - Self.plotHeight * value / highest }
    page.canvas.label("prevLog-", x: Page.left, y: (top + bottom) / 2 - 7, .remark)
    page.canvas.label("Index", x: Page.left, y: (top + bottom) / 2 + 7, .remark)
    page.canvas.line(
      x1: chart.axis.left, y1: bottom, x2: chart.axis.right, y2: bottom, stroke: Palette.lightGrey)
    page.canvas.shape(points.map { ($0.x, y($0.value)) }, stroke: Palette.wrong)
    let style = TextStyle(colour: Palette.wrong, isBold: true)
    for point in last.x - first.x > 50 ? [first, last] : [last] {
      page.canvas.circle(x: point.x, y: y(point.value), radius: 2.5, fill: Palette.wrong)
      page.canvas.labels([("\(point.index)", point.x, style)], y: y(point.value) - 10, from: chart.axis.left)
    }
    page.y = bottom + 4
  }

  private func drawAxis(on page: inout Page) {
    let axis = chart.axis
    let end = loop.story.failures.isEmpty ? "the trace ends" : "the test fails"
    var labels = [
      (
        end, Page.right,
        loop.story.failures.isEmpty ? TextStyle.remark : TextStyle(colour: Palette.wrong, isBold: true)
      )
    ]
    if clock.scale == .time {
      for time in axis.roundTimes(from: axis.window.begin, count: 8).times {
        page.canvas.line(
          x1: axis.x(time), y1: page.y - 4, x2: axis.x(time), y2: page.y + 1, stroke: Palette.grey)
        labels.append(
          (
            time == axis.window.begin ? "0 s" : DurationWords.rough(time - axis.window.begin), axis.x(time),
            .remark
          ))
      }
    } else if clock.scale == .lines {
      labels.append(("line \(axis.window.begin.position)", axis.left, .remark))
    }
    page.canvas.labels(labels, y: page.y + 10)
    page.y += 28
  }
}
