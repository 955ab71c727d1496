import RaftTraceChecker
import TraceFormat

/// Places the user's marks above a timeline, each label on the lowest level that has room for it.
struct UserMarkLayout {
  private struct Flag {
    var text: String
    /// The moment or the period.
    var span: ClosedRange<Double>
    var label: ClosedRange<Double>
    /// Nil if no level has room for the label.
    var level: Int?
  }

  private static let style = TextStyle(colour: Palette.blue, isBold: true)
  private static let levelHeight = 17.0
  private static let levelMaximum = 12
  private static let labelWidthMaximum = 400.0

  private var flags: [Flag] = []

  init(_ marks: [UserMark] = [], on axis: TimelineAxis) {
    // From the right, so that the labels of close marks form steps, which no line crosses.
    for mark in marks.reversed() {
      let from = mark.time
      let to = mark.end ?? mark.time
      guard axis.window.overlaps(Interval(from, to)) else { continue }
      let text = Self.style.clipped(mark.label, width: Self.labelWidthMaximum)
      let x = axis.x(from)
      let width = Self.style.width(of: text)
      let left = x + 4 + width <= Page.width - 4 ? x + 4 : x - 4 - width
      let label = left...left + width
      let taken = Set(flags.filter { $0.label.overlaps(left - 8...left + width + 8) }.map(\.level))
      let level = (0..<Self.levelMaximum).first { !taken.contains($0) }
      flags.append(Flag(text: text, span: x...max(x, axis.x(to)), label: label, level: level))
    }
  }

  var height: Double { Double((flags.compactMap(\.level).max() ?? -1) + 1) * Self.levelHeight }

  /// Where the marks cross the lanes.
  var edges: [Double] { flags.flatMap { [$0.span.lowerBound, $0.span.upperBound] }.uniqued }

  var unlabelledCount: Int { flags.count { $0.level == nil } }

  /// Shades the periods between two heights.
  func shade(top: Double, bottom: Double, into canvas: inout Canvas) {
    for flag in flags where flag.span.lowerBound < flag.span.upperBound {
      canvas.rectangle(
        x: flag.span.lowerBound, y: top, width: flag.span.upperBound - flag.span.lowerBound,
        height: bottom - top, fill: Palette.faintBlue, title: flag.text)
    }
  }

  /// Draws the labels below `top`, and their lines down to `bottom`, except where the axis has its words.
  func draw(top: Double, lanesTop: Double, bottom: Double, into canvas: inout Canvas) {
    func y(_ flag: Flag) -> Double { top + height - Double((flag.level ?? -1) + 1) * Self.levelHeight }
    for flag in flags {
      let x = flag.span.lowerBound
      for (from, to) in [(y(flag) + 2, top + height), (lanesTop, bottom)] {
        canvas.line(x1: x, y1: from, x2: x, y2: to, stroke: Palette.blue, width: 1.2)
      }
      guard case let end = flag.span.upperBound, end > x else { continue }
      canvas.line(x1: x, y1: lanesTop, x2: end, y2: lanesTop, stroke: Palette.blue, width: 3)
      canvas.line(x1: end, y1: lanesTop, x2: end, y2: bottom, stroke: Palette.blue, width: 1.2)
    }
    for flag in flags where flag.level != nil {
      let isLeft = flag.label.lowerBound < flag.span.lowerBound
      canvas.label(
        flag.text, x: isLeft ? flag.label.upperBound : flag.label.lowerBound, y: y(flag) + 8, Self.style,
        anchor: isLeft ? .end : .start, hasHalo: true)
    }
  }
}
