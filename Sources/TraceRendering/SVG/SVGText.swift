/// Writes SVG elements; what stands in attributes and text is escaped here and nowhere else.
struct SVGText {
  /// Which point of a text is at its x coordinate.
  enum Anchor: String {
    case start
    case middle
    case end
  }

  private var body = ""

  /// The complete document, on the palette's background and with a title and description for screen readers.
  func document(width: Double, height: Double, title: String, description: String) -> String {
    let (w, h) = (Self.number(width.rounded(.up)), Self.number(height.rounded(.up)))
    return """
      <?xml version="1.0" encoding="UTF-8"?>
      <svg xmlns="http://www.w3.org/2000/svg" width="\(w)" height="\(h)" viewBox="0 0 \(w) \(h)" role="img" \
      font-family="Helvetica, Arial, sans-serif" stroke-linejoin="round">
      <title>\(XMLText.escaped(title))</title>
      <desc>\(XMLText.escaped(description))</desc>
      <rect width="\(w)" height="\(h)" fill="\(Palette.background)"/>
      \(body)</svg>

      """
  }

  mutating func rectangle(
    x: Double, y: Double, width: Double, height: Double, fill: String, stroke: String? = nil,
    title: String? = nil
  ) {
    let geometry = Self.numbers(["x": x, "y": y, "width": width, "height": height])
    element("rect", geometry + [("fill", fill), ("stroke", stroke)], title: title)
  }

  /// - Parameter dashes: the lengths of dashes and gaps, as in `stroke-dasharray`.
  mutating func line(
    x1: Double, y1: Double, x2: Double, y2: Double, stroke: String, width: Double = 1, dashes: String? = nil
  ) {
    let geometry = Self.numbers(["x1": x1, "y1": y1, "x2": x2, "y2": y2, "stroke-width": width])
    element("line", geometry + [("stroke", stroke), ("stroke-dasharray", dashes)])
  }

  mutating func circle(x: Double, y: Double, radius: Double, fill: String, stroke: String? = nil) {
    element("circle", Self.numbers(["cx": x, "cy": y, "r": radius]) + [("fill", fill), ("stroke", stroke)])
  }

  /// Joins points; a shape without a fill stays open.
  mutating func shape(
    _ points: [(x: Double, y: Double)], fill: String? = nil, stroke: String? = nil, title: String? = nil
  ) {
    let list = points.map { "\(Self.number($0.x)),\(Self.number($0.y))" }.joined(separator: " ")
    element(
      fill == nil ? "polyline" : "polygon", [("points", list), ("fill", fill ?? "none"), ("stroke", stroke)],
      title: title)
  }

  /// - Parameters:
  ///   - y: the middle of the line.
  ///   - hasHalo: whether the background is painted around the letters, so that they stay readable on top of an arrow.
  mutating func label(
    _ content: String, x: Double, y: Double, _ style: TextStyle, anchor: Anchor = .start,
    hasHalo: Bool = false
  ) {
    var attributes = Self.numbers(["x": x, "y": y + style.size * 0.35, "font-size": style.size])
    attributes.append(("fill", style.colour))
    if style.isBold { attributes.append(("font-weight", "bold")) }
    if anchor != .start { attributes.append(("text-anchor", anchor.rawValue)) }
    if hasHalo {
      attributes += [("stroke", Palette.background), ("stroke-width", "5"), ("paint-order", "stroke")]
    }
    body += "\(Self.opening("text", attributes))>\(XMLText.escaped(content))</text>\n"
  }

  /// With at most one decimal place.
  static func number(_ value: Double) -> String {
    let tenths = (value * 10).rounded()
    guard tenths.isFinite, abs(tenths) < 1e15 else { return "0" }
    let whole = Int(tenths)
    return whole % 10 == 0 ? "\(whole / 10)" : "\(whole < 0 ? "-" : "")\(abs(whole) / 10).\(abs(whole) % 10)"
  }

  private static func numbers(_ pairs: KeyValuePairs<String, Double>) -> [(String, String?)] {
    pairs.map { ($0.key, number($0.value)) }
  }

  private static func opening(_ name: String, _ attributes: [(String, String?)]) -> String {
    var text = "<" + name
    for case (let key, let value?) in attributes { text += " \(key)=\"\(XMLText.escaped(value))\"" }
    return text
  }

  private mutating func element(_ name: String, _ attributes: [(String, String?)], title: String? = nil) {
    body += Self.opening(name, attributes)
    body += title.map { "><title>\(XMLText.escaped($0))</title></\(name)>\n" } ?? "/>\n"
  }
}
