import TraceFormat

/// A behavior of a specification, as numbers in a `TLCStateSpace`.
struct TLCRun: Hashable {
  var states: [Int]
  /// The action of each step.
  var actions: [Int] = []

  /// A step, and the number of the state that it leads to.
  typealias End = (previous: Int?, state: Int, level: Int)

  var end: End { (states.dropLast().last, states[actions.count], states.count) }

  /// The behavior as TLC prints it.
  func text(failing failure: CheckedBehavior.Failure, steps: [String]? = nil, in space: TLCStateSpace)
    -> String
  {
    let labels = ["<Initial predicate>"] + (steps ?? actions.map { space.labels[$0] })
    return failure.text(of: zip(labels, states).map { ($0, space.text(of: $1)) })
  }
}

extension CheckedBehavior.Failure {
  /// TLC's report of this failure, with the label and the lines of each state.
  func text(of states: [(label: String, lines: String)]) -> String {
    let kindName = kind == .actionProperty ? "Action property" : "Invariant"
    let subject = ([kindName] + [name].compactMap(\.self)).joined(separator: " ")
    let place = name.map { "Evaluating invariant \($0) failed.\n" } ?? ""
    let error =
      switch kind {
      case .deadlock: "Deadlock reached."
      case .assertion: "\(place)\(TLCErrorText.assertion)\n\(message ?? "")"
      case .error: place + (message ?? "")
      case .invariant, .actionProperty, .temporalProperty: "\(subject) is violated."
      }
    return "Error: \(error)\nError: The behavior up to this point is:\n"
      + states.enumerated().map { "State \($0 + 1): \($1.label)\n\($1.lines)\n" }.joined()
  }
}
