/// The shapes of a diagram in the order in which they are painted, without the syntax of any format.
///
/// Coordinates are in pixels, from the top left corner.
struct Canvas {
  /// Which point of a text is at its x coordinate.
  enum Anchor: String {
    case start
    case middle
    case end
  }

  typealias Point = (x: Double, y: Double)

  enum Shape {
    case rectangle(Point, width: Double, height: Double, fill: String, stroke: String?, title: String?)
    case line(Point, Point, stroke: String, width: Double, dashes: String?)
    case circle(Point, radius: Double, fill: String, stroke: String?)
    case polygon([Point], fill: String?, stroke: String?)
    /// The outline of a rectangle.
    case frame(Point, width: Double, height: Double, stroke: String, thickness: Double, dashes: String?)
    /// The four points of a cubic Bézier curve, which ends in an arrowhead.
    case arrow([Point], stroke: String)
    /// The point is on the baseline.
    case text(String, Point, TextStyle, Anchor, hasHalo: Bool)
  }

  private(set) var shapes: [Shape] = []

  mutating func rectangle(
    x: Double, y: Double, width: Double, height: Double, fill: String, stroke: String? = nil,
    title: String? = nil
  ) {
    shapes.append(.rectangle((x, y), width: width, height: height, fill: fill, stroke: stroke, title: title))
  }

  /// - Parameter dashes: the lengths of dashes and gaps, as in SVG's `stroke-dasharray`.
  mutating func line(
    x1: Double, y1: Double, x2: Double, y2: Double, stroke: String, width: Double = 1, dashes: String? = nil
  ) {
    shapes.append(.line((x1, y1), (x2, y2), stroke: stroke, width: width, dashes: dashes))
  }

  mutating func circle(x: Double, y: Double, radius: Double, fill: String, stroke: String? = nil) {
    shapes.append(.circle((x, y), radius: radius, fill: fill, stroke: stroke))
  }

  mutating func frame(
    x: Double, y: Double, width: Double, height: Double, stroke: String, thickness: Double = 1,
    dashes: String? = nil
  ) {
    shapes.append(
      .frame((x, y), width: width, height: height, stroke: stroke, thickness: thickness, dashes: dashes))
  }

  /// - Parameter bend: the x coordinate towards which the arrow curves; nil for a straight one.
  mutating func arrow(from start: Point, to end: Point, bend: Double? = nil, stroke: String) {
    let middle = ((start.x + end.x) / 2, (start.y + end.y) / 2)
    let controls: [Point] = bend.map { [($0, start.y), ($0, end.y)] } ?? [middle, middle]
    shapes.append(.arrow([start] + controls + [end], stroke: stroke))
  }

  /// The three corners of the head of an arrow's curve; the tip is in the middle.
  static func head(of curve: [Point]) -> [Point] {
    let from = curve[2]
    let tip = curve[3]
    let length = max(
      ((tip.x - from.x) * (tip.x - from.x) + (tip.y - from.y) * (tip.y - from.y)).squareRoot(), 1)
    let dx = (tip.x - from.x) / length
    let dy = (tip.y - from.y) / length
    let base: Point = (tip.x - 9 * dx, tip.y - 9 * dy)
    return [(base.x - 4 * dy, base.y + 4 * dx), tip, (base.x + 4 * dy, base.y - 4 * dx)]
  }

  /// Paints another canvas on top of this one.
  mutating func add(_ other: Canvas) { shapes += other.shapes }

  /// Joins points; a shape without a fill stays open.
  mutating func shape(_ points: [Point], fill: String? = nil, stroke: String? = nil) {
    shapes.append(.polygon(points, fill: fill, stroke: stroke))
  }

  /// - Parameters:
  ///   - y: the middle of the line.
  ///   - hasHalo: whether the background is painted around the letters, so that they stay readable on top of an arrow.
  mutating func label(
    _ content: String, x: Double, y: Double, _ style: TextStyle, anchor: Anchor = .start,
    hasHalo: Bool = false
  ) {
    guard !content.isEmpty else { return }
    shapes.append(.text(content, (x, y + style.size * 0.35), style, anchor, hasHalo: hasHalo))
  }
}
