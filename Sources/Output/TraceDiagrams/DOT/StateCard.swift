/// The label of one state of a trace: the events that lead to the state, and the table of its servers.
struct StateCard {
  private var top = Label()
  private var bottom = Label()
  private var heading = Label()
  private let width: Int
  let border: (colour: String, width: Int)

  /// The width of the widest border.
  private static let borderMaximum = 3
  /// What a card needs besides the width of its table.
  static let margins = 2 * (Label.inset + borderMaximum)

  /// The least height of the card, with its border.
  var height: Int { heading.height + top.height + bottom.height + 2 * border.width }

  /// - Parameters:
  ///   - width: that of the card, with its border.
  ///   - listMaximum: how many unmarked events are listed.
  init(
    title: String, steps: [StateGraph.Step], table: Label, violated: [String], width: Int, listMaximum: Int
  ) {
    let isWrongStep = steps.last.map { $0.shortLocation == nil && $0.mark?.part == .cause } ?? false
    let accent = isWrongStep || !violated.isEmpty ? Palette.wrong : nil
    border = accent.map { ($0, Self.borderMaximum) } ?? (Palette.grey, 1)
    self.width = width - 2 * (Label.inset + border.width)
    let heading = violated.isEmpty ? title : "\(title) violates \(Numerals.list(violated, "and"))"
    let background = accent ?? Palette.paleGrey
    self.heading.add(
      heading, LabelStyle(isBold: true, colour: accent == nil ? Palette.text : Palette.white),
      width: self.width, background: background)
    self.heading.add(space: accent == nil ? 4 : 2)
    list(steps, maximum: listMaximum, endsInViolation: !violated.isEmpty)
    bottom.add(space: 2)
    bottom.add(table)
    bottom.add(space: accent == nil ? 4 : 2)
  }

  /// The label, stretched so that the tables of neighbouring cards are level.
  func markup(height: Int) -> String {
    var label = heading
    label.add(top)
    label.add(space: height - self.height)
    label.add(bottom)
    return label.markup(width: width, border: border)
  }

  /// The card without its events.
  var stateMarkup: String {
    var label = heading
    label.add(bottom)
    return label.markup(width: width, border: border)
  }

  /// The events as the label of an edge; nil if there are none.
  var stepMarkup: String? { top.height > 0 ? top.markup() : nil }

  /// Lists the marked events and the most important others, and counts the rest.
  private mutating func list(_ steps: [StateGraph.Step], maximum: Int, endsInViolation: Bool) {
    let isBehavior = steps.contains { $0.shortLocation == nil }
    let unmarked = steps.indices.dropLast(endsInViolation || isBehavior ? 1 : 0).filter {
      steps[$0].mark == nil
    }
    let ranked = unmarked.sorted { (steps[$0].importance, $0) > (steps[$1].importance, $1) }
    let hidden = Set(ranked.count > maximum ? ranked.dropFirst(maximum - 1) : [])
    if isBehavior, !hidden.isEmpty {
      top.add(Numerals.count(hidden.count, "step") + " not listed", .faint, width: width)
    }
    for i in steps.indices where !hidden.contains(i) {
      if let mark = steps[i].mark {
        add(mark, at: mark.location ?? steps[i].location)
      } else {
        let isViolating = endsInViolation && i == steps.count - 1
        let isFaint = isBehavior ? i < steps.count - 1 : steps[i].importance == .minor
        add(steps[i], isViolating ? .bold : isFaint ? .faint : LabelStyle())
      }
    }
    guard !hidden.isEmpty, !isBehavior else { return }
    let more = hidden.count == steps.count ? "event" : "other event"
    top.add(
      (hidden.count == steps.count ? "" : "and ") + Numerals.count(hidden.count, more), .faint, width: width)
  }

  private mutating func add(_ step: StateGraph.Step, _ style: LabelStyle) {
    guard let location = step.shortLocation else {
      return add(step.label, style, after: Self.badge(step.number, .faint))
    }
    let place = Label.Cell(VisibleText.keepingEnd(of: location, width: 16), .faint)
    let room = width - place.width - 2
    for (i, line) in style.lines(step.label, width: room, maximum: 4).enumerated() {
      let text = Label.Cell(text: line, width: room + 2, style: style)
      top.add(i == 0 ? [text, place] : [Label.Cell(width: 8), text])
    }
  }

  private static func badge(_ number: Int, _ style: LabelStyle) -> Label.Cell {
    let width = number < 100 ? 16 : style.width(of: "\(number)")
    return Label.Cell(text: "\(number)", width: width, style: style, isCentred: true)
  }

  private mutating func add(_ sentence: String, _ style: LabelStyle, after badge: Label.Cell) {
    let room = width - badge.width - 4
    for (i, line) in style.lines(sentence, width: room, maximum: 12).enumerated() {
      let text = Label.Cell(text: line, width: room, style: style)
      top.add([i == 0 ? badge : Label.Cell(width: badge.width), Label.Cell(width: 4), text])
    }
  }

  private mutating func add(_ mark: StateGraph.Mark, at location: String) {
    let colour = mark.part.colour
    var badge = Self.badge(mark.number, LabelStyle(isBold: true, colour: Palette.white))
    badge.background = colour
    let room = width - 20
    top.add(space: 1)
    add(mark.sentence, mark.word == nil && mark.part == .warning ? LabelStyle() : .bold, after: badge)
    guard mark.part != .context else { return }
    let style = LabelStyle(colour: colour)
    let text = (mark.word.map { $0 + ", " } ?? "") + VisibleText.keepingEnd(of: location, width: 48)
    for line in style.lines(text, width: room, maximum: 2) {
      top.add([Label.Cell(width: 20), Label.Cell(text: line, width: room, style: style)])
    }
    top.add(space: 1)
  }
}
