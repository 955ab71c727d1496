/// How a period is drawn: a fact is filled, a guess is pale with a dashed outline, and what is unknown is dotted.
struct BarLook {
  private static let dashes = "4 3"
  private static let dots = "1.5 3"

  let fill: String
  let border: String?
  let thickness: Double
  private var pattern: String?

  init(_ fill: String, border: String? = nil, thickness: Double) {
    self.fill = fill
    self.border = border
    self.thickness = thickness
  }

  /// A dotted outline, or without a thickness a dotted line.
  static func unknown(_ colour: String, thickness: Double = 0) -> BarLook {
    var look = BarLook(Palette.background, border: colour, thickness: thickness)
    look.pattern = dots
    return look
  }

  /// A server that is down: empty, with a dashed amber outline.
  static func down(thickness: Double) -> BarLook {
    var look = BarLook(Palette.background, border: Palette.fault, thickness: thickness)
    look.pattern = dashes
    return look
  }

  /// The same shape for a guess.
  func guessed(_ pale: String? = nil) -> BarLook {
    var look = BarLook(pale ?? fill, border: Palette.darkGrey, thickness: max(thickness, 7))
    look.pattern = Self.dashes
    return look
  }

  /// Draws a horizontal or a vertical bar.
  func draw(from start: Canvas.Point, to end: Canvas.Point, title: String? = nil, into canvas: inout Canvas) {
    let (dx, dy) = start.y == end.y ? (0, thickness / 2) : (thickness / 2, 0)
    let left = start.x - dx
    let top = start.y - dy
    let right = end.x + dx
    let bottom = end.y + dy
    canvas.rectangle(
      x: left, y: top, width: right - left, height: bottom - top, fill: fill,
      stroke: pattern == nil ? border : nil, title: title)
    guard let pattern, let border else { return }
    let corners = [(left, top), (right, bottom)]
    let sides =
      thickness == 0
      ? [(corners[0], corners[1])] : corners.flatMap { [($0, (right, top)), ($0, (left, bottom))] }
    for (a, b) in sides {
      canvas.line(x1: a.0, y1: a.1, x2: b.0, y2: b.1, stroke: border, width: 1.3, dashes: pattern)
    }
  }
}
