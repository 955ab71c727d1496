/// An HTML-like label of Graphviz: a stack of rows whose sizes are known before the layout.
///
/// Lengths are in points. Every cell holds one piece of text and is wider than Graphviz would make it, so the sizes here are those in
/// the image.
struct Label {
  struct Cell {
    var text = ""
    var width: Int
    var style = LabelStyle()
    var isCentred = false
    var background: String?
    var border: String?
  }

  private struct Row {
    var cells: [Cell]
    var height: Int
    var background: String?
    var hasGaps: Bool
    /// A table that Graphviz sizes, in place of the cells.
    var table: String?

    var width: Int { cells.reduce(0) { $0 + $1.width } + (hasGaps ? cells.count + 2 : 0) }
  }

  /// The space to the left and right of the rows.
  static let inset = 5
  private var rows: [Row] = []

  init() {}

  init(table: String, width: Int) {
    rows = [Row(cells: [Cell(width: width)], height: 17, hasGaps: false, table: table)]
  }

  /// The width of the widest row, without the insets.
  var width: Int { rows.map(\.width).max() ?? 0 }
  var height: Int { rows.reduce(0) { $0 + $1.height } }

  /// Adds a row of cells that touch each other.
  mutating func add(_ cells: [Cell], height: Int = 13, background: String? = nil) {
    rows.append(Row(cells: cells, height: height, background: background, hasGaps: false))
  }

  /// Adds a row of a table, whose cells have a gap between them.
  mutating func add(spaced cells: [Cell]) {
    rows.append(Row(cells: cells, height: 17, background: nil, hasGaps: true))
  }

  /// Adds text that is wrapped to a width.
  mutating func add(
    _ text: String, _ style: LabelStyle = LabelStyle(), width: Int, lineMaximum: Int = 4,
    background: String? = nil
  ) {
    for line in style.lines(text, width: width, maximum: lineMaximum) {
      let cell = Cell(text: line, width: min(style.width(of: line), width), style: style)
      add([cell], height: style.lineHeight + (background == nil ? 0 : 3), background: background)
    }
  }

  mutating func add(space: Int) {
    if space > 0 { add([], height: space) }
  }

  mutating func add(_ other: Label) { rows += other.rows }

  /// The label's text, at least `width` wide inside the insets.
  func markup(width: Int = 0, border: (colour: String, width: Int)? = nil) -> String {
    let width = max(width, self.width)
    let frame =
      border.map { "BORDER=\"\($0.width)\" COLOR=\"\($0.colour)\" BGCOLOR=\"\(Palette.background)\"" }
      ?? "BORDER=\"0\""
    let body = rows.map { "\n    <TR>\(Self.markup($0, width: width))</TR>" }.joined()
    return "<TABLE \(frame) CELLBORDER=\"0\" CELLSPACING=\"0\" CELLPADDING=\"0\">\(body)</TABLE>"
  }

  /// Each row is a table of its own, so that it does not share column widths with the others.
  private static func markup(_ row: Row, width: Int) -> String {
    let background = row.background.map { " BGCOLOR=\"\($0)\"" } ?? ""
    let outer = "<TD WIDTH=\"\(width + 2 * inset)\" HEIGHT=\"\(row.height)\"\(background)>"
    guard !row.cells.isEmpty, row.table == nil else { return outer + (row.table ?? "") + "</TD>" }
    let gap = row.hasGaps ? 1 : 0
    let cells = [Cell(width: inset - gap)] + row.cells + [Cell(width: width - row.width + inset)]
    let inner = cells.map { $0.markup(height: row.height - 2 * gap) }.joined()
    return outer
      + "<TABLE BORDER=\"0\" CELLSPACING=\"\(gap)\" CELLPADDING=\"0\"><TR>\(inner)</TR></TABLE></TD>"
  }
}

extension Label.Cell {
  /// A cell that is as wide as its text.
  init(_ text: String, _ style: LabelStyle = LabelStyle()) {
    self.init(text: text, width: style.width(of: text), style: style)
  }

  fileprivate func markup(height: Int) -> String {
    var attributes = " WIDTH=\"\(width)\" HEIGHT=\"\(height)\""
    if !isCentred, !text.isEmpty { attributes += " ALIGN=\"LEFT\"" }
    if let background { attributes += " BGCOLOR=\"\(background)\"" }
    if let border {
      attributes += " BORDER=\"1\" COLOR=\"\(border)\""
    }
    return "<TD\(attributes)>\(text.allSatisfy(\.isWhitespace) ? "" : style.markup(text))</TD>"
  }
}
