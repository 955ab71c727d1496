import TraceCore

extension CheckReport {
  /// Marks the report as a guess, in which no property holds; only other sources can have violated one.
  mutating func markAsGuess() {
    isGuess = true
    for i in properties.indices where properties[i].status != .violated {
      properties[i] = PropertyResult(
        kind: properties[i].kind, status: .notObservable, facts: 0, violationCount: 0,
        missing: ["anything for certain"])
      properties[i].gaveUp = Self.guessReason
    }
    if verdict == .conforms { verdict = .inconclusive }
  }

  /// Why a guess decides nothing, as a clause.
  package static let guessReason = "a guess from the log's wording"
}
