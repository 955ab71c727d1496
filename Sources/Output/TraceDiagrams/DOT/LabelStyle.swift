/// The font and colour of text in a Graphviz label.
struct LabelStyle: Equatable {
  /// In points; 9 points are 12 pixels.
  var size = 9
  var isBold = false
  var colour = Palette.text

  static let bold = LabelStyle(isBold: true)
  static let faint = LabelStyle(colour: Palette.darkGrey)

  /// One name, because Graphviz 14 measures a list of fonts as Times; its SVG adds a generic family.
  static let font = "Helvetica"

  /// The attributes that make the default style that of a graph, node or edge.
  static let attributes = "fontname=\(font), fontsize=9, fontcolor=\"\(Palette.text)\""

  var lineHeight: Int { size * 4 / 3 + 1 }

  /// A width that suffices for the viewer's font and for Graphviz's estimate, which counts bytes of UTF-8.
  func width(of text: String) -> Int {
    let furtherBytes = text.utf8.count - text.unicodeScalars.count
    return Int(metrics.width(of: text).rounded(.up)) + furtherBytes * size / 3 + 1
  }

  /// Wraps text to a width; text beyond the last line is replaced by an ellipsis.
  func lines(_ text: String, width: Int, maximum: Int) -> [String] {
    metrics.lines(of: text, width: Double(width - 1), maximum: maximum)
  }

  func markup(_ text: String) -> String {
    let html = isBold ? "<B>\(DOTText.html(text))</B>" : DOTText.html(text)
    let standard = LabelStyle()
    let points = size == standard.size ? "" : " POINT-SIZE=\"\(size)\""
    let attributes = points + (colour == standard.colour ? "" : " COLOR=\"\(colour)\"")
    return attributes.isEmpty ? html : "<FONT\(attributes)>\(html)</FONT>"
  }

  /// Helvetica is narrower than the font that `TextStyle` allows for; the insets of a label absorb the rest of the difference.
  private var metrics: TextStyle { TextStyle(size: Double(size) * 0.94, isBold: isBold) }
}
