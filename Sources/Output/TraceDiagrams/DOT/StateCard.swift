/// The label of one state of a trace: the events that lead to the state, and the table of its servers.
struct StateCard {
  private var top = Label()
  private var bottom = Label()
  private let width: Int
  let border: (colour: String, width: Int)

  /// The width of the widest border.
  private static let borderMaximum = 3
  /// What a card needs besides the width of its table.
  static let margins = 2 * (Label.inset + borderMaximum)

  /// The least height of the card, with its border.
  var height: Int { top.height + bottom.height + 2 * border.width }

  /// - Parameters:
  ///   - width: that of the card, with its border.
  ///   - listMaximum: how many unmarked events are listed.
  init(
    title: String, steps: [StateGraph.Step], table: Label, violated: [String], width: Int, listMaximum: Int
  ) {
    border = violated.isEmpty ? (Palette.grey, 1) : (Palette.proof, Self.borderMaximum)
    self.width = width - 2 * (Label.inset + border.width)
    let heading = violated.isEmpty ? title : "\(title) violates \(Numerals.list(violated, "and"))"
    let background = violated.isEmpty ? Palette.paleGrey : Palette.proof
    top.add(
      heading, LabelStyle(isBold: true, colour: violated.isEmpty ? Palette.text : Palette.white),
      width: self.width, background: background)
    top.add(space: violated.isEmpty ? 4 : 2)
    if steps.isEmpty { top.add("before the first drawn event", .faint, width: self.width) }
    list(steps, maximum: listMaximum, endsInViolation: !violated.isEmpty)
    bottom.add(space: 2)
    bottom.add(table)
    bottom.add(space: violated.isEmpty ? 4 : 2)
  }

  /// The label, stretched so that the tables of neighbouring cards are level.
  func markup(height: Int) -> String {
    var label = top
    label.add(space: height - self.height)
    label.add(bottom)
    return label.markup(width: width, border: border)
  }

  /// Lists the marked events and the most important others, and counts the rest.
  private mutating func list(_ steps: [StateGraph.Step], maximum: Int, endsInViolation: Bool) {
    let unmarked = steps.indices.dropLast(endsInViolation ? 1 : 0).filter { steps[$0].mark == nil }
    let ranked = unmarked.sorted { (steps[$0].importance, $0) > (steps[$1].importance, $1) }
    let hidden = Set(ranked.count > maximum ? ranked.dropFirst(maximum - 1) : [])
    for i in steps.indices where !hidden.contains(i) {
      if let mark = steps[i].mark {
        add(mark, at: steps[i].location)
      } else {
        let isViolating = endsInViolation && i == steps.count - 1
        add(steps[i], isViolating ? .bold : steps[i].importance == .minor ? .faint : LabelStyle())
      }
    }
    guard !hidden.isEmpty else { return }
    let more = hidden.count == steps.count ? "event" : "other event"
    top.add(
      (hidden.count == steps.count ? "" : "and ") + Numerals.count(hidden.count, more), .faint, width: width)
  }

  private mutating func add(_ step: StateGraph.Step, _ style: LabelStyle) {
    let place = Label.Cell(VisibleText.keepingEnd(of: step.shortLocation, width: 16), .faint)
    let room = width - place.width - 2
    for (i, line) in style.lines(step.label, width: room, maximum: 4).enumerated() {
      let text = Label.Cell(text: line, width: room + 2, style: style)
      top.add(i == 0 ? [text, place] : [Label.Cell(width: 8), text])
    }
  }

  private mutating func add(_ mark: StateGraph.Mark, at location: String) {
    let colour = mark.part == .cause ? Palette.cause : mark.part == .warning ? Palette.warning : Palette.proof
    let badge = Label.Cell(
      text: "\(mark.number)", width: 16, style: LabelStyle(isBold: true, colour: Palette.white),
      isCentred: true, background: colour)
    let room = width - 20
    top.add(space: 1)
    for (i, line) in LabelStyle.bold.lines(mark.sentence, width: room, maximum: 12).enumerated() {
      let text = Label.Cell(text: line, width: room, style: .bold)
      top.add([i == 0 ? badge : Label.Cell(width: 16), Label.Cell(width: 4), text])
    }
    let style = LabelStyle(colour: colour)
    let text = "\(mark.word), " + VisibleText.keepingEnd(of: location, width: 48)
    for line in style.lines(text, width: room, maximum: 2) {
      top.add([Label.Cell(width: 20), Label.Cell(text: line, width: room, style: style)])
    }
    top.add(space: 1)
  }
}
