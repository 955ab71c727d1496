package import TraceEvents

/// Gathers the lines in which TLC describes a failed assertion or an evaluation error, before it prints the behavior.
package struct TLCErrorText {
  package static let assertion = "The first argument of Assert evaluated to FALSE; the second argument was:"
  private static let lengthMaximum = 2000
  private static let properties = ["Evaluating invariant ", "Evaluating action property "]
  /// How such messages begin where `-tool` omits the word `Error`.
  private static let openings =
    properties + ["The first argument of Assert", "TLC threw ", "Attempted to ", "Successor state is not "]
  /// What TLC says of every exception.
  private static let routine = [
    "TLC threw ", "This was probably caused ", "See the User Output ", "The exception was a ",
  ]
  private static let endings = [
    "The behavior up to this point", "The following behavior", "The error occurred when", "@!@!@", "Progress",
    "State 1:",
  ]

  private var text: String?
  private var property: String?
  private var isOpen = false

  /// Takes a line between states that is no `TLCRemark`.
  mutating func note(_ line: String) {
    let words = line.trimmingPrefix("Error: ")
    if Self.endings.contains(where: words.hasPrefix) { return isOpen = false }
    if line.hasPrefix("Error: ") || !isOpen && Self.openings.contains(where: words.hasPrefix) {
      text = ""
      property = nil
      isOpen = true
    }
    guard isOpen, !Self.routine.contains(where: words.hasPrefix) else { return }
    if let start = Self.properties.first(where: words.hasPrefix) {
      let rest = words.dropFirst(start.count).split(separator: " ")
      // A property without a name is given by its location.
      property = rest.count == 2 ? String(rest[0]) : nil
    } else {
      text? += " " + words.trimmingPrefix(": ").prefix(Self.lengthMaximum)
      isOpen = text?.utf8.count ?? 0 < Self.lengthMaximum
    }
  }

  var failure: CheckedBehavior.Failure? { text.map { Self.failure($0, in: property) } }

  /// The failure that a message of TLC describes.
  package static func failure(_ message: String, in property: String?) -> CheckedBehavior.Failure {
    // The signature of an overridden operator precedes its message.
    let own = message.split(separator: "produced the following error:").last ?? ""
    let text = own.split(whereSeparator: \.isWhitespace).joined(separator: " ")
    let argument = text.firstRange(of: assertion).map { text[$0.upperBound...].dropFirst() }
    var failure = CheckedBehavior.Failure(argument == nil ? .error : .assertion, name: property)
    let quoted = String((argument ?? text[...]).prefix(lengthMaximum))
    failure.message = quoted.isEmpty ? nil : SecretMask.masked(quoted)
    return failure
  }
}
