// TraceDiagrams takes what TraceScenes has chosen, and hands on SVG, DOT and Mermaid. Start with
// `Storyboard`, which draws the `Scene` of an `EventSelection`. Like `SpaceTimeDiagram` and `PhaseTimeline`,
// it places its own shapes; the graphs of the folder DOT are laid out by Graphviz. The target is built
// without optimization, so its work must be bounded by the size of the diagram.

import RaftTraceChecker
package import TraceFormat

/// The states of a story, as in Figure 8 of the Raft paper: servers are rows, and beats are columns.
package struct Storyboard {
  private static let boxHeight = 25.0
  private static let tagHeight = 19.0
  private static let columnWidthMaximum = 270.0
  /// The room that a column keeps for its margins and its arrow.
  private static let columnPadding = 42.0
  /// The room for the mark between indices that are no neighbours.
  private static let skipWidth = 8.0

  let beats: Scene
  let cells: StoryboardCells
  private let heading: PictureHeading
  private let sentences: Sentences
  private let remarks: [String]
  /// The x coordinate of the first column.
  private let left: Double
  private let columnWidth: Double
  /// What the diagram shows, without a full stop.
  package let summary: String

  /// Nil unless the selection is one of beats.
  package init?(_ selection: EventSelection, symbols: TraceSymbols) {
    guard selection.isStory, selection.correctRun == nil,
      let whole = selection.beats, !whole.all.isEmpty,
      var heading = selection.marks?.heading
    else {
      return nil
    }
    let sentences = Sentences(forDiagrams: symbols)
    let beats = Self.withoutRepeatedPanels(whole, sentences).limited(to: Beat.maximum)
    let names = beats.servers.map { TextStyle.strong.width(of: sentences.name($0)) }
    let paths = beats.variables.map { TextStyle().width(of: $0.path) }
    left = Page.left + min(max((names + paths).max() ?? 0, 34), 130).rounded(.up) + 6
    columnWidth = min(((Page.right - left) / Double(beats.all.count)).rounded(.down), Self.columnWidthMaximum)
    cells = StoryboardCells(beats, room: columnWidth - Self.columnPadding + 6, sentences)
    // The box has the cause, unless it compares values in its place.
    let isInBox =
      beats.argument.sides.isEmpty && beats.argument.conclusion != nil && beats.argument.property == nil
      && selection.behavior == nil
    heading.sentence = beats.damage ?? (isInBox ? nil : heading.sentence)
    self.beats = beats
    self.heading = heading
    self.sentences = sentences
    remarks = selection.remarks(sentences)
    let omission = selection.omission
    summary =
      "showing \(Numerals.count(beats.all.count, "step")) of \(Numerals.count(omission.total, omission.unit))"
  }

  /// Leaves out each earlier step that has no arrow, and looks like the one before it.
  private static func withoutRepeatedPanels(_ scene: Scene, _ sentences: Sentences) -> Scene {
    guard !scene.areStates else { return scene }
    let rows = StoryboardCells(scene, room: columnWidthMaximum, sentences).rows.map(\.cells)
    var distinct = scene
    distinct.all = scene.all.indices.filter { column in
      let mayGo = column > 0 && scene.all[column].part == .origin && scene.all[column].arrow == nil
      return !mayGo || rows.contains { $0[column] != $0[column - 1] }
    }.map { scene.all[$0] }
    return distinct
  }

  package var drawing: Drawing {
    var page = Page(heading)
    var table = Canvas()
    let top = page.y
    var y = drawCaptions(top: top + 8, into: &table)
    if !cells.indices.isEmpty { y = drawIndices(top: y, into: &table) }
    y = drawVariables(top: drawServers(top: y, into: &table), into: &table) + 2
    let wrong = beats.all.firstIndex { $0.part == .wrongStep }
    if let wrong {
      page.canvas.rectangle(
        x: x(of: wrong), y: top, width: columnWidth - 2, height: y - top, fill: Palette.paleWrong)
    }
    page.canvas.add(table)
    page.y = y + 14
    if let box = ArgumentBox(beats.argument, isBare: heading.isBare) {
      if let wrong {
        let middle = x(of: wrong) + columnWidth / 2
        page.canvas.line(x1: middle, y1: y, x2: middle, y2: page.y, stroke: Palette.wrong, width: 1.5)
      }
      box.draw(on: &page)
    }
    drawLegend(on: &page)
    let steps = beats.all.map { "\($0.number). \($0.caption)." }
    return page.drawing(footer: citation.asList + beats.sources + remarks, description: steps)
  }

  /// The lines of the steps; a model's steps have their numbers instead.
  private var citation: String? {
    guard !beats.areStates else { return nil }
    let places = LinePlaces(sentences.symbols)
    let lines = beats.all.flatMap(\.positions)
    let isOneFile = Set(lines.map { sentences.symbols.located($0).file }).count == 1
    let list = lines.enumerated().map { offset, line in
      places.location(line, isNamed: offset == 0 || !isOneFile)
    }
    return "\(lines.count == 1 ? "The step is" : "The steps are") \(Numerals.list(list, "and"))."
  }

  private func x(of column: Int) -> Double { left + Double(column) * columnWidth }

  private func drawCaptions(top: Double, into canvas: inout Canvas) -> Double {
    var bottom = top
    for (column, beat) in beats.all.enumerated() {
      let symbol = DiagramSymbol.mark(beat.number, beat.part == .wrongStep ? .cause : .proof)
      let indent = 2 * symbol.radius + 12
      let isWrong = beat.part == .wrongStep
      let colour = isWrong ? Palette.wrong : Palette.text
      let room = columnWidth - indent - 8
      var block = TextBlock(beat.caption, .strong.coloured(colour), width: room, maximum: 5)
      block.add(
        beat.detail ?? "", beat.part == .origin ? .remark : .remark.coloured(Palette.wrong), maximum: 3)
      symbol.draw(x: x(of: column) + 7 + symbol.radius, y: top + 9, into: &canvas)
      block.draw(x: x(of: column) + indent, top: top, into: &canvas)
      bottom = max(bottom, top + block.height)
    }
    return bottom + 10
  }

  /// The distance of each drawn index from the left of a log.
  private var offsets: [Double] {
    let indices = cells.indices
    let width = cells.entryWidth
    return indices.indices.reduce(into: []) { offsets, i in
      offsets.append(
        i == 0 ? 0 : offsets[i - 1] + width + (indices[i].previous == indices[i - 1] ? 0 : Self.skipWidth))
    }
  }

  private func drawIndices(top: Double, into canvas: inout Canvas) -> Double {
    let width = cells.entryWidth
    let offsets = offsets
    canvas.label("index", x: Page.left, y: top + 7, .remark)
    for column in beats.all.indices {
      for (index, offset) in zip(cells.indices, offsets) {
        let style = beats.argument.indices.contains(index) ? TextStyle(isBold: true) : .remark
        canvas.label(
          "\(index)", x: x(of: column) + 8 + offset + width / 2, y: top + 7, style, anchor: .middle)
      }
    }
    return top + 16
  }

  private func drawServers(top: Double, into canvas: inout Canvas) -> Double {
    var y = top
    // For each beat, where an arrow leaves or reaches each server's row.
    var ends = [[ServerID: Canvas.Point]](repeating: [:], count: beats.all.count)
    var reach = beats.all.indices.map { x(of: $0) }
    for (server, row) in cells.rows {
      y += row.contains { !$0.tags.isEmpty && !$0.isBlank } ? Self.tagHeight : 6
      let name = TextStyle.strong.clipped(sentences.name(server), width: left - Page.left - 2)
      canvas.label(name, x: Page.left, y: y + Self.boxHeight / 2, .strong)
      for (column, cell) in row.enumerated() {
        if cell.isCutOff {
          canvas.rectangle(
            x: x(of: column) + 2, y: y - 2, width: columnWidth - 6, height: Self.boxHeight + 9,
            fill: Palette.paleFault)
          canvas.rectangle(
            x: x(of: column) + 2, y: y - 2, width: 3, height: Self.boxHeight + 9, fill: Palette.fault)
        }
        let right = draw(cell, x: x(of: column) + 8, y: y, into: &canvas)
        ends[column][server] = (right + 4, y + Self.boxHeight / 2)
        reach[column] = max(
          reach[column], right, x(of: column) + 8 + TextStyle(isBold: true).width(of: tag(of: cell)))
      }
      y += Self.boxHeight + 10
    }
    for (column, beat) in beats.all.enumerated() {
      guard let arrow = beat.arrow, arrow.from != arrow.to, let start = ends[column][arrow.from],
        let end = ends[column][arrow.to]
      else { continue }
      let bend = min(reach[column] + 46, x(of: column + 1) + 10)
      let colour = beat.part == .wrongStep ? Palette.wrong : Palette.text
      canvas.arrow(from: start, to: end, bend: bend, stroke: colour)
      let apex = (start.x + end.x + 6 * bend) / 8
      let style = TextStyle(colour: colour)
      if case let left = max(apex, reach[column]) + 5,
        left + style.width(of: arrow.label) < x(of: column + 1) - 2
      {
        canvas.label(arrow.label, x: left, y: (start.y + end.y) / 2, style)
      }
    }
    return y
  }

  private func tag(of cell: StoryboardCells.Cell) -> String {
    let style = TextStyle(isBold: true)
    let room = columnWidth - 14
    let choices = cell.tags.indices.map { cell.tags[$0...].joined(separator: ", ") }
    return choices.first { style.width(of: $0) <= room } ?? style.clipped(choices.last ?? "", width: room)
  }

  /// - Returns: the x coordinate at which the cell's boxes end.
  private func draw(_ cell: StoryboardCells.Cell, x left: Double, y: Double, into canvas: inout Canvas)
    -> Double
  {
    func ink(_ colour: String) -> String { cell.isFaded ? Palette.faded(colour) : colour }
    let colour =
      cell.isTagFramed
      ? Palette.wrong
      : cell.leads ? Palette.leader : cell.isFaded || cell.isCutOff ? Palette.warning : Palette.darkGrey
    let tagStyle = TextStyle(colour: colour, isBold: cell.leads || cell.isTagFramed)
    // Without boxes, words above the row could be taken for those of the row before.
    let tag = tag(of: cell)
    let middle = cell.isBlank ? y + Self.boxHeight / 2 : y - 10
    canvas.label(tag, x: left + (cell.isTagFramed ? 3 : 0), y: middle, tagStyle)
    if cell.isTagFramed {
      canvas.frame(
        x: left, y: middle - 8, width: tagStyle.width(of: tag) + 6, height: 16, stroke: Palette.wrong,
        thickness: 1.5)
    }
    if cell.isBlank { return left + (tag.isEmpty ? 0 : tagStyle.width(of: tag) + 4) }
    var right = left
    var frames = Canvas()
    let offsets = offsets
    let entryWidth = cells.entryWidth
    for case (let i, let box?) in cell.boxes.enumerated() {
      let isValue = box.kind == .value
      // The neighboring entries of a snapshot are one box.
      guard !box.isCompacted || i == 0 || cell.boxes[i - 1]?.isCompacted != true else { continue }
      let last = box.isCompacted ? i + cell.boxes[i...].prefix { $0?.isCompacted == true }.count - 1 : i
      let span = isValue ? 0 : offsets[last] - offsets[i] + entryWidth
      let own = box.isCompacted ? Self.snapshotWord(fitting: span) : box.text
      let text = isValue ? TextStyle.paragraph.clipped(own, width: left + columnWidth - 32 - right) : own
      let x = isValue ? right : left + offsets[i]
      let width = isValue ? TextStyle.paragraph.width(of: text) + 10 : span
      let isDark = isValue && cell.leads && !cell.isFaded && !box.isFramed
      let fill =
        switch box.kind {
        case .entry(let term?), .compacted(let term?): Palette.colour(of: term)
        case .entry(nil), .compacted(nil), .gap: Palette.white
        case .value: box.isFramed ? Palette.white : isDark ? Palette.leader : Palette.idle
        }
      canvas.rectangle(
        x: x, y: y, width: width, height: Self.boxHeight, fill: ink(fill),
        stroke: box.kind == .gap ? nil : ink(Palette.grey))
      let textColour = isDark ? Palette.white : cell.isFaded ? Palette.darkGrey : Palette.text
      canvas.label(
        text, x: x + width / 2, y: y + Self.boxHeight / 2, .paragraph.coloured(textColour), anchor: .middle)
      if box.isCommitted {
        canvas.rectangle(x: x, y: y + Self.boxHeight + 2, width: width, height: 4, fill: ink(Palette.text))
      }
      if box.isFramed {
        frames.frame(
          x: x, y: y, width: width, height: Self.boxHeight, stroke: Palette.wrong, thickness: 2.5,
          dashes: box.kind == .gap ? "4 3" : nil)
      }
      right = x + width
    }
    canvas.add(frames)
    if cell.isEmpty {
      let x = right + (right > left ? 5 : 0)
      canvas.label("empty", x: x, y: y + Self.boxHeight / 2, .remark)
      return x + TextStyle.remark.width(of: "empty")
    }
    guard cell.continues else { return right }
    canvas.label("…", x: right + 1, y: y + Self.boxHeight / 2, .remark)
    return right + 11
  }

  private static func snapshotWord(fitting width: Double) -> String {
    ["snapshot", "snap"].first { TextStyle.paragraph.width(of: $0) + 4 <= width } ?? "sn"
  }

  private func drawVariables(top: Double, into canvas: inout Canvas) -> Double {
    var y = top + (cells.rows.isEmpty || beats.variables.isEmpty ? 0 : 4)
    for (path, row) in beats.variables {
      let name = TextBlock(path, TextStyle(), width: left - Page.left - 2, maximum: 3)
      let blocks = row.map { cell in
        cell.map {
          TextBlock(
            $0.text, $0.isNew ? TextStyle(isBold: true) : .remark, width: columnWidth - 26, maximum: 4)
        }
      }
      name.draw(x: Page.left, top: y + 5, into: &canvas)
      for case (let column, let block?) in blocks.enumerated() {
        let x = x(of: column) + 8
        let isNew = row[column]?.isNew == true
        let width = block.usedWidth + 10
        let height = block.height + 10
        if isNew { canvas.rectangle(x: x, y: y, width: width, height: height, fill: Palette.idle) }
        if isNew, beats.all[column].part == .wrongStep {
          canvas.frame(x: x, y: y, width: width, height: height, stroke: Palette.wrong, thickness: 2)
        }
        block.draw(x: x + 5, top: y + 5, into: &canvas)
      }
      y += (blocks.compactMap { $0?.height } + [name.height]).reduce(0, max) + 16
    }
    return y
  }

  private func drawLegend(on page: inout Page) {
    let boxes = cells.rows.flatMap(\.cells).flatMap(\.boxes).compactMap { $0 }
    var legend = Legend(width: Page.textWidth)
    if let sample = boxes.last(where: { $0.kind != .value && !$0.text.isEmpty }),
      case .entry(let term) = sample.kind
    {
      let isCommand = beats.argument.subject == .commands
      legend.add(isCommand ? "log entry with its command" : "log entry with its term") {
        _, right, y, canvas in
        LogStrip.drawBox(x: right - 18, y: y, width: 18, term, isCommitted: false, into: &canvas)
      }
    }
    if boxes.contains(where: { $0.kind == .entry(nil) }) {
      legend.add("entry whose term is not shown") { _, right, y, canvas in
        LogStrip.drawBox(x: right - 18, y: y, width: 18, nil, isCommitted: false, into: &canvas)
      }
    }
    if boxes.contains(where: \.isCompacted) {
      legend.add("snapshot") { _, right, y, canvas in
        canvas.label("sn", x: right, y: y, .paragraph, anchor: .end)
      }
    }
    if boxes.contains(where: \.isCommitted) {
      legend.add("known to be committed") { _, right, y, canvas in
        canvas.rectangle(x: right - 18, y: y - 2, width: 18, height: 4, fill: Palette.text)
      }
    }
    legend.draw(x: Page.left - 8, top: page.y - 4, into: &page.canvas)
    page.y += legend.height
  }
}
