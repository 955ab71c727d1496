/// What the lines of a run say about each habit of its program.
///
/// A habit belongs to the program, so one line can answer the question for all steps. An answer is no proof by itself.
package struct Habits: Hashable, Sendable {
  /// What the lines say about one habit, with the first line that says it.
  package enum Answer: Hashable, Sendable {
    case open
    /// `occasions` counts the steps that speak against the habit, if only all of them together do.
    case ruledOut(by: SourcePosition, occasions: Int)
    case shown(by: SourcePosition)
  }

  private var answers: [Habit: Answer] = [:]

  package init() {}

  package subscript(habit: Habit) -> Answer { answers[habit] ?? .open }

  package func isRuledOut(_ habit: Habit) -> Bool {
    if case .ruledOut = self[habit] { true } else { false }
  }

  package func isShown(_ habit: Habit) -> Bool {
    if case .shown = self[habit] { true } else { false }
  }

  /// Notes a line that the habit would have made impossible.
  package mutating func ruleOut(_ habit: Habit, by line: SourcePosition, occasions: Int = 1) {
    if answers[habit] == nil { answers[habit] = .ruledOut(by: line, occasions: occasions) }
  }

  /// Notes a line that only the habit explains, which outweighs all that speak against it.
  package mutating func show(_ habit: Habit, by line: SourcePosition) {
    if !isShown(habit) { answers[habit] = .shown(by: line) }
  }

  /// The answers as if no line had spoken about a habit.
  package func reopening(_ habit: Habit) -> Habits {
    var others = self
    others.answers[habit] = nil
    return others
  }
}
