import TraceFormat

/// Steps of a behavior as a table of state numbers, actions and effects.
struct StepTable {
  let words: BehaviorSentences
  let states: [Int]
  /// The wrong step.
  var marked: Int?
  /// Gives the `file:line` that follows each effect.
  var location: ((SourcePosition) -> String)?

  func write(to page: inout TextPage) {
    let rows = states.compactMap { words[$0] }
    guard !rows.isEmpty else { return }
    let labels = rows.map { words.label(of: $0) ?? "" }
    let widest = labels.map(\.count).max() ?? 0
    let digits = max(rows.map { "\($0.number)".count }.max() ?? 0, 3)
    // A label that is wider than its column gets a line of its own.
    let column = min(digits + 6 + (widest == 0 ? 0 : max(widest, 6) + 2), page.width * 11 / 20)
    let title = "".padded(to: digits - 1) + (widest == 0 ? "state" : "state  action")
    page.row([TextSpan(title, .heading)], column: column, [TextSpan("effect", .heading)])
    for (state, label) in zip(rows, labels) {
      let (number, isWrong) = ("\(state.number)", state.number == marked)
      let cell = (isWrong ? "  >" : "").padded(to: digits + 4 - number.count) + number
      let action = label.isEmpty ? "" : "  " + label.prefix(page.width - cell.count - 2)
      page.row(
        [TextSpan(cell + action, isWrong ? .violated : .location)], column: column,
        [TextSpan(words.effect(of: state) + ".")], tail: location.map { .location($0(state.position)) })
    }
  }
}
