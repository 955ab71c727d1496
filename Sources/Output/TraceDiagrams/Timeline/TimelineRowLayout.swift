import RaftTraceChecker
import TraceFormat

/// Places the shapes and text of one row of a timeline.
///
/// - A bar shows a period, such as a leadership or an outage.
/// - A pin is a symbol above the bars that shows one moment, such as the end of a process.
/// - A mark is a symbol at the top of the row that points to a line that the report cites.
/// - A label is text on a bar.
/// - A caption is text above the bars, for a pin or for a bar that is too narrow for its label. Captions are
///   stacked on up to `levelMaximum` levels.
/// - The strip below the bars shows the rate of warnings and errors, if there are many.
///
/// Each bar and pin offers alternative texts in its `labels`, the longest first. Lengths are in pixels.
struct TimelineRowLayout {
  private struct PlacedBar {
    var bar: TimelineScene.Bar
    var left: Double
    var right: Double
    /// Whether a text on it or above it says what it is.
    var isNamed = false
  }

  private struct Caption {
    var text: String
    /// The moment that it describes.
    var x: Double
    var left: Double
    var right: Double
    var level: Int
    var style: TextStyle
  }

  static let nameStyle = TextStyle(size: 13, isBold: true)
  private static let barStyle = TextStyle(size: 11, isBold: true)
  /// The number of lines of captions above a row.
  private static let levelMaximum = 2
  private static let levelHeight = 14.0
  private static let markHeight = 22.0
  private static let stripHeight = 12.0
  /// A row has a strip if its server logged this many lines in one period.
  private static let stripMinimum = 10

  let row: TimelineScene.Row
  private let axis: TimelineAxis
  private let marks: [(mark: StoryMark, x: Double)]
  private var bars: [PlacedBar] = []
  private var pins: [(pin: TimelineScene.Pin, x: Double)] = []
  private var labels: [(text: String, span: ClosedRange<Double>, colour: String)] = []
  let rates: [TimelineScene.Rate]
  /// The symbols that have no caption.
  private(set) var unnamedSymbols: Set<DiagramSymbol> = []
  private var captions: [Caption] = []

  /// - Parameter marks: the numbered lines of the row, with their axis positions.
  init(_ row: TimelineScene.Row, marks: [(mark: StoryMark, at: Int64)], on axis: TimelineAxis) {
    (self.row, self.axis) = (row, axis)
    self.marks = marks.map { ($0.mark, axis.x($0.at)) }.sorted { $0.x < $1.x }
    let rates = row.rates.filter { $0.to > axis.range.lowerBound }
    self.rates = rates.contains { $0.count >= Self.stripMinimum } ? rates : []
    mergeBars()
    placePins()
    for (i, (pin, x)) in pins.enumerated() {
      // If a later pin with text is close by, this caption tries the left side first.
      let isFollowed = pins[(i + 1)...].prefix { $0.x - x < 28 }.contains { !$0.pin.labels.isEmpty }
      // A downtime that has room for its length does not need it in the caption too.
      let hasRoom = bars.contains { placed in
        placed.bar.from == pin.at && placed.bar.style.state == .down
          && placed.bar.labels.contains {
            $0.contains(" for ") && Self.barStyle.width(of: $0) < placed.right - placed.left
          }
      }
      let texts = hasRoom ? pin.labels.map { String($0.prefix { $0 != ";" }) } : pin.labels
      let isNamed = addCaption(texts, at: x, TextStyle(size: 11), indent: 9, prefersLeft: isFollowed)
      if !isNamed { unnamedSymbols.insert(pin.symbol) }
    }
    // What lasts until the end gets its words first, and then the longest bars.
    func weight(_ i: Int) -> (Int, Int64) {
      (bars[i].right >= axis.right ? 1 : 0, bars[i].bar.to &- bars[i].bar.from)
    }
    let counted = captionCrowdedGaps()
    for i in bars.indices.sorted(by: { weight($0) > weight($1) }) where !counted.contains(i) {
      let isNamed = label(bars[i])
      bars[i].isNamed = isNamed
    }
  }

  /// The distance from the top of the row to its middle line.
  var ascent: Double {
    let levels = max((captions.map(\.level).max() ?? -1) + 1, pins.isEmpty ? 0 : 1)
    return 16 + Double(levels) * Self.levelHeight + (marks.isEmpty ? 0 : Self.markHeight)
  }

  var height: Double { ascent + 14 + (rates.isEmpty ? 0 : Self.stripHeight) }

  /// The periods in which the row's server leads.
  var leaderships: [(term: Term?, left: Double, right: Double)] {
    bars.filter(\.bar.style.leads).map { ($0.bar.term, $0.left, $0.right) }
  }

  /// The styles of the bars that can be seen and have no words in place, with their widths.
  var unnamedBars: [(style: TimelineStyle, width: Double)] {
    bars.filter { !$0.isNamed && $0.right - $0.left >= ($0.bar.style.family.state == .unknown ? 8 : 1) }.map {
      ($0.bar.style, $0.right - $0.left)
    }
  }

  var namedStyles: [TimelineStyle] { bars.filter(\.isNamed).map(\.bar.style) }

  /// Shades the certain outages between two heights.
  func shade(from top: Double, to bottom: Double, into canvas: inout Canvas) {
    for placed in bars where placed.bar.style == .outage(isGuess: false) {
      canvas.rectangle(
        x: placed.left, y: top, width: max(placed.right - placed.left, 2), height: bottom - top,
        fill: Palette.paleVermilion,
        title: placed.bar.style.word)
    }
  }

  /// - Parameter busiest: the number of lines per period that fills the strip of rates.
  func draw(top: Double, busiest: Int, into canvas: inout Canvas) {
    let y = top + ascent
    let style = row.server == nil ? TextStyle(size: 12) : Self.nameStyle
    canvas.label(
      style.clipped(row.name, width: axis.left - TimelineSVG.margin - 8), x: TimelineSVG.margin, y: y, style)
    drawRates(bottom: y + 11 + Self.stripHeight, busiest: busiest, into: &canvas)
    // An incident lies beneath the roles, which stay visible.
    func layer(_ placed: PlacedBar) -> Int { placed.bar.style.isProblem ? -1 : placed.bar.style.rank }
    for placed in bars.sorted(by: { layer($0) < layer($1) }) {
      placed.bar.style.draw(from: placed.left, to: placed.right, y: y, title: placed.bar.title, into: &canvas)
    }
    drawMarks(y: y, top: top, into: &canvas)
    for label in labels {
      let x = (label.span.lowerBound + label.span.upperBound) / 2
      canvas.label(label.text, x: x, y: y, Self.barStyle.coloured(label.colour), anchor: .middle)
    }
    for caption in captions {
      let middle = y - 19 - Double(caption.level) * Self.levelHeight
      if caption.level > 0 {
        canvas.line(x1: caption.x, y1: middle, x2: caption.x, y2: y - 9, stroke: Palette.grey)
      }
      let isLeft = caption.left < caption.x - 1 && caption.right < caption.x
      canvas.label(
        caption.text, x: isLeft ? caption.right : caption.left, y: middle, caption.style,
        anchor: isLeft ? .end : .start, hasHalo: !axis.cuts.isEmpty)
    }
    for (pin, x) in pins { pin.symbol.draw(x: x, y: y - 18, into: &canvas) }
  }

  /// Bars narrower than a pixel are merged, and the most important one wins, so that a long run does not make a large file.
  private mutating func mergeBars() {
    for var bar in row.bars where bar.to > axis.range.lowerBound || bar.from == axis.range.lowerBound {
      // The cluster's row shows when a follower has no leader.
      if bar.style.state == .leaderless { bar.style = bar.style.family }
      let placed = PlacedBar(bar: bar, left: axis.x(bar.from), right: axis.x(bar.to))
      guard let last = bars.last, placed.right - last.left < 1, placed.left >= last.left,
        placed.bar.style.isProblem == last.bar.style.isProblem
      else {
        bars.append(placed)
        continue
      }
      if bar.style.rank > last.bar.style.rank { bars[bars.count - 1].bar = bar }
      bars[bars.count - 1].right = max(placed.right, last.right)
    }
  }

  /// A pin that would cover the one before it moves aside, or is left out if that takes it too far from its moment.
  private mutating func placePins() {
    for pin in row.pins where pin.at >= axis.range.lowerBound {
      let x = max(axis.x(pin.at), (pins.last?.x ?? 0) + 13)
      if x - axis.x(pin.at) < 27 { pins.append((pin, x)) }
    }
  }

  /// Gives narrow outages one caption if their own would reach over each other, and returns their indices.
  private mutating func captionCrowdedGaps() -> Set<Int> {
    let gaps = bars.indices.filter { i in
      let (bar, width) = (bars[i].bar, bars[i].right - bars[i].left)
      return bar.style.state == nil && !bar.style.isProblem && !bar.labels.isEmpty && width < 150
        && bars[i].right < axis.right
    }
    guard gaps.count > 2,
      zip(gaps, gaps.dropFirst()).contains(where: { bars[$1].left - bars[$0].left < 250 }),
      let weakest = gaps.map({ bars[$0].bar.style }).min(by: { $0.rank < $1.rank })
    else { return [] }
    let text = "\(gaps.count) gaps with \(weakest.word)"
    addCaption([text], at: start(of: bars[gaps[0]]), Self.barStyle.coloured(Palette.proof), indent: 2)
    return Set(gaps)
  }

  /// Where a bar begins; an outage begins with its uncertain part.
  private func start(of placed: PlacedBar) -> Double {
    guard case .outage = placed.bar.style else { return placed.left }
    return bars.first { $0.bar.style == .possibleOutage && $0.bar.to == placed.bar.from }?.left ?? placed.left
  }

  /// Puts a text on a bar if one fits, adds a caption for what is still unsaid, and returns whether the bar is explained.
  private mutating func label(_ placed: PlacedBar) -> Bool {
    let (bar, room, middle) = (placed.bar, placed.right - placed.left - 4, (placed.left + placed.right) / 2)
    // A server's row may use a shorter text, because its pins state durations. The cluster's row has no pins, so
    // it accepts only the longest text. In a server's row, an incident lies beneath other bars.
    let choices = row.server == nil ? Array(bar.labels.prefix(1)) : bar.style.isProblem ? [] : bar.labels
    // `TextStyle.width` is an upper bound, so a tenth is taken off.
    func span(_ text: String) -> ClosedRange<Double> {
      let half = Self.barStyle.width(of: text) * 0.45
      return middle - half...middle + half
    }
    let text = choices.first { text in
      span(text).upperBound - middle < room / 2 && !labels.contains { $0.span.overlaps(span(text)) }
    }
    if let text { labels.append((text, span(text), bar.style.textColour)) }
    let colour = bar.style.isProblem ? Palette.cause : bar.style.state == nil ? Palette.proof : Palette.text
    let style = Self.barStyle.coloured(colour)
    if let text {
      if let reason = bar.reason, !bar.style.isProblem, !text.contains(reason) {
        addCaption([reason], at: placed.left, style, indent: 2)
      }
      return bar.style.state.map { text.contains($0.word) || $0 == .removed } ?? true
    }
    if bar.style.leads {
      // A leadership needs no caption if it has a wider bar in the same term.
      let hasWider = bars.contains {
        $0.bar.style.leads && $0.bar.term == bar.term && $0.right - $0.left > room + 4
      }
      // Its caption is its second text, such as "term 3".
      if !hasWider { addCaption(Array(bar.labels.dropFirst().prefix(1)), at: placed.left, style, indent: 2) }
      return hasWider
    }
    // The pin at the end of a process says that the server is down.
    let hasPin = bar.style.state == .down && pins.contains { abs($0.x - placed.left) < 27 }
    let needsCaption =
      bar.style.state == nil || bar.reason != nil || bar.style.state == .paused
      || bar.style.isTrouble && placed.right >= axis.right && !hasPin
    let texts = hasPin && bar.reason != nil ? bar.reason.asList : bar.labels
    // An outage rather loses its cause, which the lanes show too, than reaches over a cut.
    if bar.style.state == nil, !bar.style.isProblem, !axis.cuts.isEmpty,
      addCaption(Array(texts.prefix(2)), at: start(of: placed), style, indent: 2, mayCross: false)
    {
      return true
    }
    return needsCaption && addCaption(texts, at: start(of: placed), style, indent: 2)
  }

  /// Adds the first of `texts` that fits to the right or left of `x`, on the lowest free level.
  ///
  /// - Returns: false if no text fits, or if the row already has 60 captions.
  @discardableResult
  private mutating func addCaption(
    _ texts: [String], at x: Double, _ style: TextStyle, indent: Double, prefersLeft: Bool = false,
    mayCross: Bool = true
  ) -> Bool {
    guard captions.count < 60 else { return false }
    let pins = self.pins.map(\.x)
    let obstacles = marks.map(\.x) + axis.cuts.flatMap { [$0.left, $0.right] }
    for text in texts {
      let width = style.width(of: text) * 0.9
      // The caption goes beside the whole group of pins near `x`.
      let near = pins.filter { abs($0 - x) < 28 } + [x]
      let sides = [(near.max() ?? x) + indent, (near.min() ?? x) - indent - width]
      // Only as a last resort does the line of a mark or a cut of the axis cross a caption.
      let levels = (mayCross ? [true, false] : [true]).flatMap { avoidsMarks in
        (0..<Self.levelMaximum).map { ($0, avoidsMarks) }
      }
      for (level, avoidsMarks) in levels {
        for left in prefersLeft ? sides.reversed() : sides
        where left >= axis.left - 8 && left + width <= TimelineSVG.pageWidth - 4 {
          // A caption keeps 8 pixels from others on its level, and no line of a higher one crosses it.
          // Level 0 also holds the pins.
          let isFree =
            !captions.contains { other in
              other.level == level
                ? other.left < left + width + 8 && left < other.right + 8
                : other.level < level
                  ? other.left < x && x < other.right : left < other.x && other.x < left + width
            } && (level > 0 || !pins.contains { $0 + 6 > left + 1 && $0 - 6 < left + width - 1 })
          guard isFree, !avoidsMarks || !obstacles.contains(where: { left < $0 && $0 < left + width }) else {
            continue
          }
          captions.append(
            Caption(text: text, x: x, left: left, right: left + width, level: level, style: style))
          return true
        }
      }
    }
    return false
  }

  private func drawRates(bottom: Double, busiest: Int, into canvas: inout Canvas) {
    if !rates.isEmpty {
      canvas.label(
        "warnings", x: TimelineSVG.margin, y: bottom - 5, TextStyle(size: 11, colour: Palette.darkGrey))
    }
    for rate in rates {
      let (left, right) = (axis.x(rate.from), axis.x(rate.to))
      let height = 1 + (Self.stripHeight - 3) * min((Double(rate.count) / Double(busiest)).squareRoot(), 1)
      canvas.rectangle(
        x: left, y: bottom - height, width: max(right - left - 0.5, 1), height: height,
        fill: Palette.lightGrey)
    }
  }

  /// Puts the marks side by side above the row, each with a line to its moment.
  private func drawMarks(y: Double, top: Double, into canvas: inout Canvas) {
    var free = 0.0
    for (i, (mark, x)) in marks.enumerated() {
      let centre = min(max(x, free), axis.right - 22 * Double(marks.count - 1 - i))
      canvas.shape([(centre, top + 14), (x, top + 28), (x, y - 3)], stroke: mark.part.colour)
      DiagramSymbol.mark(mark.number, mark.part).draw(x: centre, y: top + 14, into: &canvas)
      free = centre + 22
    }
  }
}
