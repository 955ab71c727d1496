import TraceEvents

/// A line of TLC's text that says why a behavior is printed, or how it ends.
enum TLCRemark {
  case failure(CheckedBehavior.Failure)
  case stuttering
  case loop(toState: Int, BehaviorState.Action?)

  /// The beginnings of the messages that name no property.
  private static let failures: KeyValuePairs<String, CheckedBehavior.Failure.Kind> = [
    "Temporal properties ": .temporalProperty, "Deadlock reached": .deadlock,
  ]
  private static let properties: KeyValuePairs<String, CheckedBehavior.Failure.Kind> = [
    "Invariant ": .invariant, "Action property ": .actionProperty, "Temporal property ": .temporalProperty,
  ]

  /// Nil for any other line.
  init?(_ line: String) {
    let text = line.dropFirst(line.hasPrefix("Error: ") || line.hasPrefix("State ") ? 6 : 0).drop {
      $0 == " "
    }
    let afterNumber = text.drop { $0.isNumber || $0 == ":" || $0 == " " }
    if let (start, kind) = Self.properties.first(where: { text.hasPrefix($0.key) }) {
      let words = text.dropFirst(start.count).split(separator: " ")
      guard let verb = words.firstIndex(where: { $0.hasPrefix("violated") }) else { return nil }
      // A property without a name is given by its location.
      self = .failure(.init(kind, name: verb == 2 ? String(words[0]) : nil))
    } else if let (_, kind) = Self.failures.first(where: { text.hasPrefix($0.key) }) {
      self = .failure(.init(kind))
    } else if afterNumber.hasPrefix("Stuttering") {
      self = .stuttering
    } else if afterNumber.hasPrefix("Back to state") {
      let head = text.prefix { $0 != "<" }
      guard let number = head.split(whereSeparator: { !$0.isNumber }).last.flatMap({ Int($0) }) else {
        return nil
      }
      let label = text[head.endIndex...].dropFirst()
      self = .loop(toState: number, label.isEmpty ? nil : BehaviorState.Action(label: label))
    } else {
      return nil
    }
  }
}
