import RaftTraceChecker
import TraceFormat

/// Draws one server at one beat of a storyboard: a tag, and below it the boxes of its values or of its log.
///
/// An entry's box is placed by its index, so that it lines up with those of the other servers. A value's box follows the one before it.
struct StoryboardCellDrawing {
  private typealias Box = StoryboardCells.Box

  /// A box with its place.
  private struct Placed {
    let box: Box
    let text: String
    let x: Double
    let width: Double
  }

  static let boxHeight = 25.0
  /// The room for the mark between indices that are no neighbours.
  private static let skipWidth = 8.0

  /// The distance of each drawn index from the left of a log.
  private(set) var offsets: [Double] = []
  private let entryWidth: Double
  private let columnWidth: Double

  init(_ cells: StoryboardCells, columnWidth: Double) {
    self.columnWidth = columnWidth
    entryWidth = cells.entryWidth
    guard !cells.indices.isEmpty else { return }
    offsets = [0]
    for (previous, index) in zip(cells.indices, cells.indices.dropFirst()) {
      let skip = index.previous == previous ? 0 : Self.skipWidth
      offsets.append(offsets[offsets.count - 1] + entryWidth + skip)
    }
  }

  /// - Returns: the x coordinate at which the cell's boxes end.
  func draw(_ cell: StoryboardCells.Cell, x left: Double, y: Double, into canvas: inout Canvas) -> Double {
    let middle = y + Self.boxHeight / 2
    // Without boxes, words above the row could be taken for those of the row before.
    drawTag(of: cell, x: left, middle: cell.isBlank ? middle : y - 10, into: &canvas)
    if cell.isBlank {
      let tag = tag(of: cell)
      return tag.isEmpty ? left : left + (Self.tagStyle(of: cell).width(of: tag) + 4)
    }
    let boxes = place(cell.boxes, x: left)
    for placed in boxes { draw(placed, of: cell, y: y, into: &canvas) }
    // A frame is wider than a box's edge, and a later box would hide it.
    for placed in boxes where placed.box.isFramed { drawFrame(around: placed, y: y, into: &canvas) }

    let right = boxes.last.map { $0.x + $0.width } ?? left
    if cell.isEmpty {
      let x = right > left ? right + 5 : right
      canvas.label("empty", x: x, y: middle, .remark)
      return x + TextStyle.remark.width(of: "empty")
    }
    guard cell.continues else { return right }
    canvas.label("…", x: right + 1, y: middle, .remark)
    return right + 11
  }

  // MARK: - The tag

  /// As many of the cell's last tags as fit.
  func tag(of cell: StoryboardCells.Cell) -> String {
    let style = TextStyle(isBold: true)
    let room = columnWidth - 14
    let choices = cell.tags.indices.map { cell.tags[$0...].joined(separator: ", ") }
    return choices.first { style.width(of: $0) <= room } ?? style.clipped(choices.last ?? "", width: room)
  }

  private static func tagStyle(of cell: StoryboardCells.Cell) -> TextStyle {
    if cell.isTagFramed { return TextStyle(colour: Palette.wrong, isBold: true) }
    if cell.leads { return TextStyle(colour: Palette.leader, isBold: true) }
    let hasFault = cell.isFaded || cell.isCutOff
    return TextStyle(colour: hasFault ? Palette.warning : Palette.darkGrey)
  }

  private func drawTag(of cell: StoryboardCells.Cell, x: Double, middle: Double, into canvas: inout Canvas) {
    let tag = tag(of: cell)
    let style = Self.tagStyle(of: cell)
    canvas.label(tag, x: cell.isTagFramed ? x + 3 : x, y: middle, style)
    guard cell.isTagFramed else { return }
    canvas.frame(
      x: x, y: middle - 8, width: style.width(of: tag) + 6, height: 16, stroke: Palette.wrong, thickness: 1.5)
  }

  // MARK: - The boxes

  private func place(_ boxes: [Box?], x left: Double) -> [Placed] {
    var placed: [Placed] = []
    for case (let i, let box?) in boxes.enumerated() {
      if box.kind == .value {
        let x = placed.last.map { $0.x + $0.width } ?? left
        let text = TextStyle.paragraph.clipped(box.text, width: left + columnWidth - 32 - x)
        placed.append(Placed(box: box, text: text, x: x, width: TextStyle.paragraph.width(of: text) + 10))
      } else if !box.isCompacted {
        placed.append(Placed(box: box, text: box.text, x: left + offsets[i], width: entryWidth))
      } else if i == 0 || boxes[i - 1]?.isCompacted != true {
        // The neighboring entries of a snapshot are one box.
        let last = i + boxes[i...].prefix { $0?.isCompacted == true }.count - 1
        let width = offsets[last] - offsets[i] + entryWidth
        placed.append(
          Placed(box: box, text: Self.snapshotWord(fitting: width), x: left + offsets[i], width: width))
      }
    }
    return placed
  }

  private static func snapshotWord(fitting width: Double) -> String {
    ["snapshot", "snap"].first { TextStyle.paragraph.width(of: $0) + 4 <= width } ?? "sn"
  }

  private func draw(_ placed: Placed, of cell: StoryboardCells.Cell, y: Double, into canvas: inout Canvas) {
    func ink(_ colour: String) -> String { cell.isFaded ? Palette.faded(colour) : colour }
    let box = placed.box
    let isRunningLeader = cell.leads && !cell.isFaded
    let isDark = isRunningLeader && box.kind == .value && !box.isFramed
    let fill = isDark ? Palette.leader : Self.fill(of: box)
    canvas.rectangle(
      x: placed.x, y: y, width: placed.width, height: Self.boxHeight, fill: ink(fill),
      stroke: box.kind == .gap ? nil : ink(Palette.grey))

    let onPale = cell.isFaded ? Palette.darkGrey : Palette.text
    let style = TextStyle.paragraph.coloured(isDark ? Palette.white : onPale)
    canvas.label(
      placed.text, x: placed.x + placed.width / 2, y: y + Self.boxHeight / 2, style, anchor: .middle)
    guard box.isCommitted else { return }
    canvas.rectangle(
      x: placed.x, y: y + Self.boxHeight + 2, width: placed.width, height: 4, fill: ink(Palette.text))
  }

  private static func fill(of box: Box) -> String {
    switch box.kind {
    case .entry(let term?), .compacted(let term?): Palette.colour(of: term)
    case .entry(nil), .compacted(nil), .gap: Palette.white
    case .value: box.isFramed ? Palette.white : Palette.idle
    }
  }

  private func drawFrame(around placed: Placed, y: Double, into canvas: inout Canvas) {
    canvas.frame(
      x: placed.x, y: y, width: placed.width, height: Self.boxHeight, stroke: Palette.wrong, thickness: 2.5,
      dashes: placed.box.kind == .gap ? "4 3" : nil)
  }
}
