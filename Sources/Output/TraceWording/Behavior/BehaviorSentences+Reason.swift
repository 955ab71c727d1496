import TraceFormat

/// Why the model checker stopped, in the words of the specification.
extension BehaviorSentences {
  private static let formulaMaximum = 320
  private static let valueMaximum = 160

  /// The failing conjunct with its values, and the text of an assertion or an error.
  package var reason: [(label: String, text: String)] {
    guard let failure = behavior.failure, behavior.origin != .rerun else { return [] }
    var lines: [(label: String, text: String)] = []
    if let message = failure.shownMessage {
      let isString = message.hasPrefix("\"") && message.hasSuffix("\"")
      let text = shortened(
        isString ? String(message.dropFirst().dropLast()) : message, to: Self.formulaMaximum)
      lines.append((failure.kind == .assertion ? "Assertion:" : "Error:", "“\(text)”"))
    }
    if let action = failure.action { lines.append(("It arises in:", Self.place(of: action))) }
    guard let conjunct = failure.conjunct?.shown else { return lines }
    var definition = conjunct.definition ?? BehaviorState.Action("")
    if definition.name.isEmpty { definition.name = failure.name ?? "the property" }
    let outcome =
      conjunct.holds.map { $0 ? "is true, and must be false" : "is false" } ?? "cannot be evaluated"
    lines.append(("Why it fails:", "In \(Self.place(of: definition)), this \(outcome):"))
    lines.append(("", shortened(conjunct.text, to: Self.formulaMaximum)))
    for (i, value) in (conjunct.bindings + conjunct.operands).enumerated() {
      let sides = [value.expression, value.value].map { shortened($0, to: Self.valueMaximum) }
      lines.append(("", "\(i == 0 ? "where" : "and") \(sides[0]) = \(sides[1])"))
    }
    return lines
  }

  private func shortened(_ text: String, to maximum: Int) -> String {
    DifferenceWords.shortened(VisibleText.escaped(text), to: detail == .whole ? 2000 : maximum)
  }

  private static func place(of action: BehaviorState.Action) -> String {
    label(action) + (definition(of: action).map { " (\($0))" } ?? "")
  }
}
