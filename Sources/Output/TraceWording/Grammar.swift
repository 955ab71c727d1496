/// The small words of a sentence that depend on a number, or on whether a statement is a guess.
enum Grammar {
  /// "probably " with its space, or nothing.
  static func probably(if isGuess: Bool) -> String { isGuess ? "probably " : "" }

  static func because(isGuess: Bool) -> String { isGuess ? "probably because" : "because" }

  /// The form that agrees with so many subjects.
  static func form(for count: Int, _ singular: String, _ plural: String) -> String {
    count == 1 ? singular : plural
  }
}
