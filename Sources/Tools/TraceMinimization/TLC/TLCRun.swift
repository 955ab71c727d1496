import TraceFormat

/// A behavior of a specification, as numbers in a `TLCStateSpace`.
struct TLCRun: Hashable {
  var states: [Int]
  /// The action of each step.
  var actions: [Int] = []

  /// The behavior as TLC prints it.
  func text(failing failure: CheckedBehavior.Failure, in space: TLCStateSpace) -> String {
    let labels = ["<Initial predicate>"] + actions.map { space.labels[$0] }
    return failure.text(of: zip(labels, states).map { ($0, space.text(of: $1)) })
  }
}

extension CheckedBehavior.Failure {
  /// TLC's report of this failure, with the label and the lines of each state.
  func text(of states: [(label: String, lines: String)]) -> String {
    let kindName = kind == .actionProperty ? "Action property" : "Invariant"
    let subject = ([kindName] + [name].compactMap(\.self)).joined(separator: " ")
    let error = kind == .deadlock ? "Deadlock reached." : "\(subject) is violated."
    return "Error: \(error)\nError: The behavior up to this point is:\n"
      + states.enumerated().map { "State \($0 + 1): \($1.label)\n\($1.lines)\n" }.joined()
  }
}
