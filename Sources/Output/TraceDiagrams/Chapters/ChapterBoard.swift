import RaftTraceChecker
package import TraceFormat

/// The storyboard of a correct run: each chapter's lines, and beside them the servers at its end.
package struct ChapterBoard {
  private static let tableLeft = 410.0
  private static let conditionWidth = 150.0
  private static let rowHeight = 27.0
  private static let boxHeight = 20.0
  private static let headingHeight = 18.0

  private let words: ChapterWords
  private let heading: PictureHeading
  private let servers: [ServerID]
  private let remarks: [String]
  /// The x coordinates of the roles and of the logs.
  private let conditionLeft: Double
  private let logLeft: Double
  /// The file of all told lines; nil if they have several.
  private let file: FileID?
  /// What the diagram shows, without a full stop.
  package let summary: String

  /// Nil unless the selection is one of chapters.
  package init?(_ selection: EventSelection, symbols: TraceSymbols) {
    guard let chapters = selection.chapters, let heading = selection.marks?.heading else { return nil }
    let sentences = Sentences(forDiagrams: symbols)
    words = ChapterWords(chapters, sentences)
    self.heading = heading
    servers = words.drawnServers
    remarks = selection.remarks(sentences)
    let names = servers.map { TextStyle.strong.width(of: sentences.name($0)) }
    conditionLeft = Self.tableLeft + min(names.max() ?? 0, 90).rounded(.up) + 8
    logLeft = conditionLeft + Self.conditionWidth + 6
    file = chapters.lines.map { symbols.located($0).file }.uniqued.sole
    summary = selection.summary
  }

  package var drawing: Drawing {
    var page = Page(heading)
    let tables = words.chapters.all.map { chapter in
      ChapterTable(chapter, servers: servers) { $0.map(Self.width).reduce(logLeft, +) <= Page.right }
    }
    for (number, chapter) in words.chapters.all.enumerated() {
      page.addRule()
      let isLast = number == tables.count - 1
      let textBottom = draw(words.lines(of: chapter), top: page.y, into: &page.canvas)
      let tableBottom = draw(tables[number], isLast: isLast, top: page.y, into: &page.canvas)
      page.y = max(textBottom, tableBottom) + 8
    }
    page.addRule()
    drawLegend(of: tables, on: &page)
    let source = file.map {
      "The numbers on the left are lines of \(LinePlaces(words.sentences.symbols).name($0))."
    }
    let description = words.chapters.all.flatMap(words.lines).map { $0.text + "." }
    return page.drawing(
      footer: source.asList + [ChapterWords.source] + remarks,
      description: description)
  }

  private static func width(ofColumn heading: String) -> Double {
    max(30, TextStyle.remark.width(of: heading).rounded(.up) + 10)
  }

  /// - Returns: the y coordinate at which the text ends.
  private func draw(_ lines: [ChapterWords.Line], top: Double, into canvas: inout Canvas) -> Double {
    let symbols = words.sentences.symbols
    func number(_ line: SourcePosition) -> String { file == nil ? "" : "\(symbols.located(line).line)" }
    let margin = words.chapters.lines.map { TextStyle.remark.width(of: number($0)) }.max() ?? 0
    let left = Page.left + (file == nil ? 0 : margin + 10)
    var y = top
    for line in lines {
      let style: TextStyle =
        line.isOpening ? .strong : .paragraph.coloured(line.isSetback ? Palette.warning : Palette.text)
      let block = TextBlock(line.text, style, width: Self.tableLeft - left - 16, maximum: 5)
      canvas.label(line.position.map(number) ?? "", x: Page.left + margin, y: y + 8.5, .remark, anchor: .end)
      block.draw(x: left, top: y, into: &canvas)
      y += block.height + 2
    }
    return y
  }

  /// - Returns: the y coordinate at which the table ends.
  private func draw(_ table: ChapterTable, isLast: Bool, top: Double, into canvas: inout Canvas) -> Double {
    let headings = table.columns.map(ChapterTable.heading)
    let widths = headings.map(Self.width)
    let lefts = widths.indices.map { widths[..<$0].reduce(logLeft, +) }
    let style = isLast ? TextStyle(isBold: true) : .remark
    canvas.label(isLast ? "at the end" : "afterward", x: Self.tableLeft, y: top + 8, style)
    if !headings.isEmpty { canvas.label("entry", x: logLeft - 6, y: top + 8, .remark, anchor: .end) }
    for (column, heading) in headings.enumerated() {
      canvas.label(heading, x: lefts[column] + widths[column] / 2, y: top + 8, .remark, anchor: .middle)
    }
    var y = top + Self.headingHeight
    for row in table.rows {
      drawServer(of: row, top: y, into: &canvas)
      for case (let column, let cell?) in row.cells.enumerated() {
        Self.draw(cell, x: lefts[column], y: y, width: widths[column] - 2, into: &canvas)
      }
      if !headings.isEmpty { canvas.label(row.remark ?? "", x: logLeft, y: y + Self.boxHeight / 2, .remark) }
      y += Self.rowHeight
    }
    guard let remark = table.remark else { return y }
    canvas.label(remark, x: Self.tableLeft, y: y + 6, .remark)
    return y + Self.headingHeight
  }

  private func drawServer(of row: ChapterTable.Row, top: Double, into canvas: inout Canvas) {
    let middle = top + Self.boxHeight / 2
    let name = words.sentences.name(row.standing.server)
    let room = conditionLeft - Self.tableLeft - 8
    canvas.label(TextStyle.strong.clipped(name, width: room), x: Self.tableLeft, y: middle, .strong)
    canvas.rectangle(
      x: conditionLeft, y: top, width: Self.conditionWidth, height: Self.boxHeight, fill: row.fill)
    let style = TextStyle(colour: row.ink)
    let condition = style.clipped(ChapterWords.condition(of: row.standing), width: Self.conditionWidth - 2)
    canvas.label(condition, x: conditionLeft + Self.conditionWidth / 2, y: middle, style, anchor: .middle)
  }

  private static func draw(
    _ cell: ChapterTable.Cell, x: Double, y: Double, width: Double, into canvas: inout Canvas
  ) {
    canvas.rectangle(x: x, y: y, width: width, height: boxHeight, fill: cell.fill)
    canvas.label(cell.text, x: x + width / 2, y: y + boxHeight / 2, TextStyle(), anchor: .middle)
    if cell.isCommitted {
      canvas.rectangle(x: x, y: y + boxHeight, width: width, height: 3, fill: Palette.text)
    }
    if cell.isInVain {
      canvas.frame(
        x: x, y: y, width: width, height: boxHeight, stroke: Palette.warning, thickness: 1.5, dashes: "4 3")
    }
  }

  private func drawLegend(of tables: [ChapterTable], on page: inout Page) {
    let cells = tables.flatMap(\.rows).flatMap(\.cells).compactMap(\.self)
    var legend = Legend(width: Page.textWidth)
    func add(_ text: String, _ sample: ChapterTable.Cell?) {
      guard let sample else { return }
      legend.add(text) { left, right, y, canvas in
        Self.draw(sample, x: left, y: y - Self.boxHeight / 2, width: right - left, into: &canvas)
      }
    }
    let term = cells.lazy.compactMap(\.term).first
    add("entries of term \(term ?? .zero)", term.map { ChapterTable.Cell(of: $0) })
    add("committed", cells.contains(where: \.isCommitted) ? .committed : nil)
    add("never committed", cells.contains(where: \.isInVain) ? .inVain : nil)
    legend.draw(x: Page.left, top: page.y - 4, into: &page.canvas)
    page.y += legend.height + 2
  }
}
