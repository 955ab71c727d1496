import RaftTraceChecker
package import TraceFormat

/// The state graph of a correct run: each chapter is one edge, and one box with the servers at its end.
package struct ChapterGraph {
  private static let captionWidth = 420.0
  private static let columnMaximum = 12

  private let words: ChapterWords
  private let heading: PictureHeading
  private let remarks: [String]
  private let summary: String

  /// Nil unless the selection is one of chapters.
  package init?(_ selection: EventSelection, symbols: TraceSymbols) {
    guard let chapters = selection.chapters, let heading = selection.marks?.heading else { return nil }
    words = ChapterWords(chapters, Sentences(forDiagrams: symbols))
    self.heading = heading
    remarks = selection.remarks(words.sentences) + heading.remarks
    summary = selection.summary
  }

  package var drawing: GraphDrawing {
    let servers = words.drawnServers
    let tables = words.chapters.all.map {
      ChapterTable($0, servers: servers) { $0.count <= Self.columnMaximum }
    }
    var statements = ["s0 [shape=point, width=0.12]"]
    for (number, chapter) in words.chapters.all.enumerated() {
      var node = DOTAttributes()
      node.setHTML("label", markup(of: tables[number]))
      if number == tables.count - 1 {
        node.set("color", Palette.text)
        node.set("penwidth", 2)
      }
      var edge = DOTAttributes()
      edge.setHTML("label", Self.markup(of: words.lines(of: chapter)))
      if chapter.isFolded { edge.set("style", "dashed") }
      statements += ["s\(number + 1)\(node.list)", "s\(number) -> s\(number + 1)\(edge.list)"]
    }
    let notes = Self.legend(of: tables) + [ChapterWords.source] + remarks
    return GraphDrawing(
      dot: heading.graph(of: statements, notes: notes), nodeCount: tables.count, summary: summary)
  }

  private static func legend(of tables: [ChapterTable]) -> [String] {
    let cells = tables.flatMap(\.rows).flatMap(\.cells).compactMap(\.self)
    return [
      cells.lazy.compactMap(\.term).first.map { "t\($0): entries of term \($0)." },
      cells.contains(where: \.isCommitted) ? "Underlined: committed." : nil,
      cells.contains(where: \.isInVain) ? "Dashed: never committed." : nil,
    ].compactMap(\.self)
  }

  private static func markup(of lines: [ChapterWords.Line]) -> String {
    let rows = lines.flatMap { line in
      let colour = line.isSetback ? Palette.warning : Palette.text
      let style = TextStyle(isBold: line.isOpening)
      let font = LabelStyle(size: Int(style.size), isBold: line.isOpening, colour: colour)
      return style.lines(of: line.text, width: captionWidth, maximum: 5).map { text in
        let width = Int(style.width(of: text).rounded(.up))
        return "<TD WIDTH=\"6\"></TD><TD ALIGN=\"LEFT\" WIDTH=\"\(width)\">\(font.markup(text))</TD>"
      }
    }
    return table(of: rows, "CELLPADDING=\"0\" CELLSPACING=\"1\"")
  }

  private func markup(of table: ChapterTable) -> String {
    let numbers = table.columns.map { Self.note(ChapterTable.heading(of: $0), "CENTER") }
    let headings = numbers.isEmpty ? [] : ["<TD></TD>" + Self.note("entry", "RIGHT") + numbers.joined()]
    let rows = table.rows.map { row in
      let name = ClippedText.middle(words.sentences.name(row.standing.server), limit: 24)
      let condition = LabelStyle(colour: row.ink).markup(ChapterWords.condition(of: row.standing))
      let remark = numbers.isEmpty ? nil : row.remark.map { Self.note($0, "LEFT", span: numbers.count) }
      return "<TD ALIGN=\"LEFT\">\(DOTText.html(name))</TD>"
        + "<TD WIDTH=\"136\" BGCOLOR=\"\(row.fill)\">\(condition)</TD>"
        + (remark ?? row.cells.map(Self.markup).joined())
    }
    let rest = table.remark.map { Self.note($0, "LEFT", span: 2) }
    return Self.table(of: headings + rows + rest.asList, "CELLPADDING=\"2\"")
  }

  private static func markup(of cell: ChapterTable.Cell?) -> String {
    guard let cell else { return "<TD WIDTH=\"24\"></TD>" }
    let underline = cell.isCommitted ? " BORDER=\"2\" SIDES=\"B\" COLOR=\"\(Palette.text)\"" : ""
    let border = cell.isInVain ? " BORDER=\"1\" STYLE=\"dashed\" COLOR=\"\(Palette.warning)\"" : underline
    return "<TD WIDTH=\"24\" BGCOLOR=\"\(cell.fill)\"\(border)>\(DOTText.html(cell.text))</TD>"
  }

  private static func note(_ text: String, _ alignment: String, span: Int = 1) -> String {
    let style = LabelStyle(size: 10, colour: Palette.darkGrey)
    let columns = span > 1 ? " COLSPAN=\"\(span)\"" : ""
    return "<TD ALIGN=\"\(alignment)\"\(columns)>\(style.markup(text))</TD>"
  }

  private static func table(of rows: [String], _ spacing: String) -> String {
    "<TABLE BORDER=\"0\" \(spacing)>" + rows.map { "\n    <TR>\($0)</TR>" }.joined() + "</TABLE>"
  }
}
