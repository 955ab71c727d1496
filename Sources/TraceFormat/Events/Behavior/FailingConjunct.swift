/// The smallest part of a property that makes it fail, as the model checker evaluated it.
package struct FailingConjunct: Equatable, Sendable {
  /// An expression of the specification, and its value in the failing state.
  package struct Value: Equatable, Sendable {
    package var expression: String
    package var value: String

    package init(_ expression: String, _ value: String) {
      self.expression = expression
      self.value = value
    }
  }

  package var text = ""
  /// True for a part under a negation; nil if it cannot be evaluated.
  package var holds: Bool?
  /// The innermost definition around it.
  package var definition: BehaviorState.Action?
  package var bindings: [Value] = []
  package var operands: [Value] = []

  package init() {}
}
