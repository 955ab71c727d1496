/// Writes a drawing as a graph that needs no layout, so that `dot` and `neato` draw it as it is.
///
/// The shapes are the graph's background, in xdot operations. Texts are nodes at fixed positions, because text in a background
/// crashes Graphviz 2.42. Arrows are edges between points.
struct BackgroundDOT {
  /// Cairo refuses a bitmap with a longer side, in pixels.
  private static let sideMaximum = 32_000.0
  /// A drawing of up to this area gets two pixels per unit.
  private static let doubledAreaMaximum = 4_000_000.0
  /// A halo is imitated by copies of the text in the background colour, at these offsets.
  private static let haloOffsets: [Canvas.Point] = [(-1.5, -1), (1.5, 1), (-1.5, 1), (1.5, -1)]

  private let width: Double
  private let height: Double
  private var operations: [String] = []
  private var nodes: [String] = []

  init(_ drawing: Drawing) {
    width = drawing.width.rounded(.up)
    height = drawing.height.rounded(.up)
    add(.rectangle((0, 0), width: width, height: height, fill: Palette.background, stroke: nil, title: nil))
    for shape in drawing.canvas.shapes { add(shape) }
  }

  /// The number of pixels per unit in a bitmap; nil if the drawing is too large for one.
  var bitmapScale: Int? {
    guard max(width, height) <= Self.sideMaximum else { return nil }
    return 2 * max(width, height) <= Self.sideMaximum && width * height <= Self.doubledAreaMaximum ? 2 : 1
  }

  /// Each operation is a string of its own, because Graphviz limits the length of one.
  func text(scale: Int) -> String {
    let viewport = [width, height, 1, width / 2, height / 2].map(SVGText.number).joined(separator: ",")
    return """
      digraph raft_trace {
      graph [layout=nop2, notranslate=true, overlap=true, pad=0, dpi=\(72 * scale), viewport="\(viewport)",
      _background=\(operations.map { "\"\($0) \"" }.joined(separator: "+\n"))];
      node [shape=plaintext, fixedsize=true, margin=0, height=0.5];
      \(nodes.joined(separator: "\n"))
      }

      """
  }

  private mutating func add(_ shape: Canvas.Shape) {
    switch shape {
    case .rectangle(let corner, let width, let height, let fill, let stroke, _):
      let (x, y) = corner
      let corners = [(x, y), (x + width, y), (x + width, y + height), (x, y + height)]
      add(.polygon(corners, fill: fill, stroke: stroke))
    case .line(let from, let to, let stroke, let width, let dashes):
      let parts = Self.dashes(from: from, to: to, dashes).map { "L \(list([$0.from, $0.to]))" }
      operations += [pen(stroke, width: width)] + parts
    case .circle(let centre, let radius, let fill, let stroke):
      let size = SVGText.number(radius)
      operations.append("\(pen(stroke)) C \(Self.counted(fill)) E \(point(centre)) \(size) \(size)")
    case .polygon(let points, let fill, let stroke):
      operations.append("\(pen(stroke)) \(fill.map { "C \(Self.counted($0)) P" } ?? "L") \(list(points))")
    case .frame(let corner, let width, let height, let stroke, let thickness, let dashes):
      let (x, y) = corner
      let corners = [(x, y), (x + width, y), (x + width, y + height), (x, y + height)]
      guard dashes != nil else {
        return operations.append("\(pen(stroke, width: thickness)) p \(list(corners))")
      }
      for (from, to) in zip(corners, corners.dropFirst() + [corner]) {
        add(.line(from, to, stroke: stroke, width: thickness, dashes: dashes))
      }
    case .arrow(let curve, let stroke): join(curve, stroke)
    case .text(let content, let at, let style, let anchor, let hasHalo):
      for offset in hasHalo ? Self.haloOffsets : [] {
        write(content, at: (at.x + offset.x, at.y + offset.y), style.coloured(Palette.background), anchor)
      }
      write(content, at: at, style, anchor)
    }
  }

  private mutating func join(_ curve: [Canvas.Point], _ colour: String) {
    let head = Canvas.head(of: curve)
    let name = "p\(nodes.count)"
    let base = ((head[0].x + head[2].x) / 2, (head[0].y + head[2].y) / 2)
    let route = (curve.dropLast() + [base]).map { point($0, separator: ",") }.joined(separator: " ")
    for (suffix, end) in [("a", curve[0]), ("b", curve[3])] {
      nodes.append(
        "\(name)\(suffix) [shape=point, style=invis, width=0.01, height=0.01, pos=\"\(point(end, separator: ","))\"];"
      )
    }
    nodes.append(
      "\(name)a -> \(name)b [pos=\"e,\(point(curve[3], separator: ",")) \(route)\", color=\"\(colour)\", penwidth=1.5];"
    )
  }

  /// Adds a node that is wider than its text, with the text at the side of its anchor.
  private mutating func write(_ text: String, at: Canvas.Point, _ style: TextStyle, _ anchor: Canvas.Anchor) {
    let inches = (style.width(of: text) / 72).rounded(.up) + 1
    let (side, ending): (Double, String) =
      switch anchor {
      case .start: (1, "\\l")
      case .middle: (0, "")
      case .end: (-1, "\\r")
      }
    let centre = point((at.x + side * inches * 36, at.y - style.size * 0.3), separator: ",")
    let font =
      "fontname=\"\(style.isCode ? "Courier New" : "Arial")\(style.isBold ? " Bold" : "")\", fontsize=\(SVGText.number(style.size))"
    nodes.append(
      "t\(nodes.count) [pos=\"\(centre)\", width=\(SVGText.number(inches)), \(font), "
        + "fontcolor=\"\(style.colour)\", label=\(DOTText.quoted(text).dropLast())\(ending)\"];")
  }

  /// The visible parts of a line; Graphviz has only two fixed patterns of dashes.
  private static func dashes(from: Canvas.Point, to: Canvas.Point, _ pattern: String?)
    -> [(from: Canvas.Point, to: Canvas.Point)]
  {
    let lengths = pattern?.split(separator: " ").compactMap { Double($0) } ?? []
    let dx = to.x - from.x
    let dy = to.y - from.y
    let length = (dx * dx + dy * dy).squareRoot()
    guard lengths.count == 2, length > 0 else { return [(from, to)] }
    func at(_ distance: Double) -> Canvas.Point {
      (from.x + dx * distance / length, from.y + dy * distance / length)
    }
    return stride(from: 0, to: length, by: lengths[0] + lengths[1]).map {
      (at($0), at(min($0 + lengths[0], length)))
    }
  }

  private func pen(_ colour: String?, width: Double = 1) -> String {
    "S \(Self.counted("setlinewidth(\(SVGText.number(width)))")) c \(Self.counted(colour ?? "#FFFFFF00"))"
  }

  /// Graphviz's y axis points upward.
  private func point(_ point: Canvas.Point, separator: String = " ") -> String {
    SVGText.number(point.x) + separator + SVGText.number(height - point.y)
  }

  private func list(_ points: [Canvas.Point]) -> String {
    "\(points.count) \(points.map { point($0) }.joined(separator: " "))"
  }

  /// A string in xdot's syntax: its length in bytes, a space, a dash and the text.
  private static func counted(_ text: String) -> String { "\(text.utf8.count) -\(text)" }
}
