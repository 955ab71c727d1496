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
/// - The strip below the bars shows the rates of errors and slow operations.
///
/// Each bar and pin offers alternative texts in its `labels`, the longest first. Lengths are in pixels.
struct TimelineRowLayout {
  private struct PlacedBar {
    var bar: TimelineScene.Bar
    var left: Double
    var right: Double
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
  private static let stripHeight = 14.0

  let row: TimelineScene.Row
  private let axis: TimelineAxis
  private let marks: [(mark: StoryMark, x: Double)]
  private var bars: [PlacedBar] = []
  private var pins: [(pin: TimelineScene.Pin, x: Double)] = []
  private var labels: [(text: String, x: Double, colour: String)] = []
  private var captions: [Caption] = []

  /// - Parameter marks: the numbered lines of the row, with their axis positions.
  init(_ row: TimelineScene.Row, marks: [(mark: StoryMark, at: Int64)], on axis: TimelineAxis) {
    (self.row, self.axis) = (row, axis)
    self.marks = marks.map { ($0.mark, axis.x($0.at)) }.sorted { $0.x < $1.x }
    mergeBars()
    placePins()
    for (i, (pin, x)) in pins.enumerated() {
      // If a later pin with text is close by, this caption tries the left side first.
      let isFollowed = pins[(i + 1)...].prefix { $0.x - x < 28 }.contains { !$0.pin.labels.isEmpty }
      addCaption(pin.labels, at: x, TextStyle(size: 11), indent: 9, prefersLeft: isFollowed)
    }
    // The longest bars get their words first.
    for placed in bars.sorted(by: { $0.bar.to &- $0.bar.from > $1.bar.to &- $1.bar.from }) { label(placed) }
  }

  /// The distance from the top of the row to its middle line.
  var ascent: Double {
    let levels = max((captions.map(\.level).max() ?? -1) + 1, row.pins.isEmpty ? 0 : 1)
    return 14 + Double(levels) * Self.levelHeight + (marks.isEmpty ? 0 : Self.markHeight)
  }

  var height: Double { ascent + (row.server == nil ? 10 : 14) + (row.rates.isEmpty ? 0 : Self.stripHeight) }

  /// The periods in which the row's server leads.
  var leaderships: [(term: Term?, left: Double, right: Double)] {
    bars.filter(\.bar.style.leads).map { ($0.bar.term, $0.left, $0.right) }
  }

  var styles: Set<TimelineStyle> { Set(bars.map(\.bar.style)) }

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
    for placed in bars.sorted(by: { $0.bar.style.rank < $1.bar.style.rank }) {
      placed.bar.style.draw(from: placed.left, to: placed.right, y: y, title: placed.bar.title, into: &canvas)
    }
    for label in labels {
      canvas.label(label.text, x: label.x, y: y, Self.barStyle.coloured(label.colour), anchor: .middle)
    }
    drawMarks(y: y, top: top, into: &canvas)
    for (pin, x) in pins { pin.symbol.draw(x: x, y: y - 16, into: &canvas) }
    for caption in captions {
      let middle = y - 17 - Double(caption.level) * Self.levelHeight
      if caption.level > 0 {
        canvas.line(x1: caption.x, y1: middle, x2: caption.x, y2: y - 9, stroke: Palette.grey)
      }
      let isLeft = caption.left < caption.x - 1 && caption.right < caption.x
      canvas.label(
        caption.text, x: isLeft ? caption.right : caption.left, y: middle, caption.style,
        anchor: isLeft ? .end : .start)
    }
  }

  /// Bars narrower than a pixel are merged, and the most important one wins, so that a long run does not make a large file.
  private mutating func mergeBars() {
    for bar in row.bars {
      let placed = PlacedBar(bar: bar, left: axis.x(bar.from), right: axis.x(bar.to))
      guard let last = bars.last, placed.right - last.left < 1 else {
        bars.append(placed)
        continue
      }
      if bar.style.rank > last.bar.style.rank { bars[bars.count - 1].bar = bar }
      bars[bars.count - 1].right = max(placed.right, last.right)
    }
  }

  /// A pin that would cover the one before it moves aside, or is left out if that takes it too far from its moment.
  private mutating func placePins() {
    for pin in row.pins {
      let x = max(axis.x(pin.at), (pins.last?.x ?? 0) + 13)
      if x - axis.x(pin.at) < 27 { pins.append((pin, x)) }
    }
  }

  /// Puts a text on a bar if one fits, and otherwise adds a caption if the bar needs one.
  private mutating func label(_ placed: PlacedBar) {
    let (bar, room) = (placed.bar, placed.right - placed.left - 4)
    // A server's row may use a shorter text, because its pins state durations. Other rows have no pins, so
    // they accept only the longest text.
    let choices = row.server == nil ? Array(bar.labels.prefix(1)) : bar.labels
    // `TextStyle.width` is an upper bound, so a tenth is taken off.
    if let text = choices.first(where: { Self.barStyle.width(of: $0) * 0.9 < room }) {
      return labels.append((text, (placed.left + placed.right) / 2, bar.style.textColour))
    }
    // A leadership needs no caption if it has a wider bar in the same term.
    let isNamed = bars.contains {
      $0.bar.style.leads && $0.bar.term == bar.term && $0.right - $0.left > room + 4
    }
    // In a server's row, only leaderships and pauses get captions.
    guard bar.style.leads ? !isNamed : row.server == nil || bar.style.state == .paused else { return }
    let colour =
      switch bar.style {
      case .server: Palette.text
      case .problem: Palette.cause
      case .outage, .possibleOutage: Palette.proof
      }
    // A leadership's caption is its second text, such as "term 3".
    let texts = bar.style.leads ? Array(bar.labels.dropFirst().prefix(1)) : bar.labels
    addCaption(texts, at: placed.left, Self.barStyle.coloured(colour), indent: 2)
  }

  /// Adds the first of `texts` that fits to the right or left of `x`, on the lowest free level.
  ///
  /// The caption is omitted if no text fits, or if the row already has 60 captions.
  private mutating func addCaption(
    _ texts: [String], at x: Double, _ style: TextStyle, indent: Double, prefersLeft: Bool = false
  ) {
    guard captions.count < 60 else { return }
    let pins = self.pins.map(\.x)
    for text in texts {
      let width = style.width(of: text) * 0.9
      // The caption goes beside the whole group of pins near `x`.
      let near = pins.filter { abs($0 - x) < 28 } + [x]
      let sides = [(near.max() ?? x) + indent, (near.min() ?? x) - indent - width]
      for level in 0..<Self.levelMaximum {
        for left in prefersLeft ? sides.reversed() : sides
        where left >= axis.left - 8 && left + width <= TimelineSVG.pageWidth - 4 {
          // A caption keeps 8 pixels from others on its level. Level 0 also holds the pins.
          let isFree =
            !captions.contains { $0.level == level && $0.left < left + width + 8 && left < $0.right + 8 }
            && (level > 0 || !pins.contains { $0 + 6 > left + 1 && $0 - 6 < left + width - 1 })
          guard isFree else { continue }
          return captions.append(
            Caption(text: text, x: x, left: left, right: left + width, level: level, style: style))
        }
      }
    }
  }

  /// Errors stand on the strip's base line, with slow operations on top of them.
  private func drawRates(bottom: Double, busiest: Int, into canvas: inout Canvas) {
    for rate in row.rates {
      let (left, right) = (axis.x(rate.from), axis.x(rate.to))
      let total = Double(rate.count)
      let share = (total / Double(busiest)).squareRoot()
      let height = 1 + (Self.stripHeight - 2) * min(share, 1)
      var y = bottom
      for (count, colour) in [(rate.errors, Palette.purple), (rate.slowOperations, Palette.blue)]
      where count > 0 {
        let part = height * Double(count) / total
        y -= part
        canvas.rectangle(x: left, y: y, width: max(right - left - 0.5, 1), height: part, fill: colour)
      }
    }
  }

  /// Puts the marks side by side above the row, each with a line to its moment.
  private func drawMarks(y: Double, top: Double, into canvas: inout Canvas) {
    var free = 0.0
    for (i, (mark, x)) in marks.enumerated() {
      let centre = min(max(x, free), axis.right - 22 * Double(marks.count - 1 - i))
      canvas.shape([(centre, top + 14), (x, top + 28), (x, y + 10)], stroke: mark.part.colour)
      DiagramSymbol.mark(mark.number, mark.part).draw(x: centre, y: top + 14, into: &canvas)
      free = centre + 22
    }
  }
}
