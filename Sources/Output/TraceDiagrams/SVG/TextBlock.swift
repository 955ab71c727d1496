/// Lines of text below each other, wrapped to a width.
struct TextBlock {
  let width: Double
  private(set) var lines: [(text: String, style: TextStyle)] = []

  init(width: Double) { self.width = width }

  /// The title of a diagram and the sentences that explain it.
  init(heading marks: StoryMarks, width: Double) {
    self.width = width
    add(marks.title, TextStyle.title.coloured(marks.isViolation ? Palette.proof : Palette.text), maximum: 6)
    for sentence in marks.explanation { add(sentence, .paragraph, maximum: 8) }
  }

  var height: Double { lines.reduce(0) { $0 + $1.style.lineHeight } }

  /// An upper bound for the width of the longest line.
  var usedWidth: Double { lines.map { $0.style.width(of: $0.text) }.max() ?? 0 }

  mutating func add(_ text: String, _ style: TextStyle, maximum: Int) {
    lines += style.lines(of: text, width: width, maximum: maximum).map { ($0, style) }
  }

  func draw(
    x: Double, top: Double, anchor: Canvas.Anchor = .start, hasHalo: Bool = false, into canvas: inout Canvas
  ) {
    var y = top
    for (text, style) in lines {
      canvas.label(text, x: x, y: y + style.lineHeight / 2, style, anchor: anchor, hasHalo: hasHalo)
      y += style.lineHeight
    }
  }
}
