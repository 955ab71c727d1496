package import TraceFormat

/// Describes a model checker's behavior in the terms of its specification; all texts are safe to print.
package struct BehaviorSentences {
  package let behavior: CheckedBehavior
  let sentences: Sentences
  /// False if the steps have no names, or if all have one that says nothing, such as `MCNext`.
  package let namesActions: Bool
  private let offsets: [Int: Int]

  package init(_ behavior: CheckedBehavior, sentences: Sentences) {
    (self.behavior, self.sentences) = (behavior, sentences)
    offsets = Dictionary(zip(behavior.states.map(\.number), 0...)) { first, _ in first }
    namesActions = behavior.states.contains { $0.action.map(Self.isSpecific) == true }
  }

  /// Whether an action is more specific than the initial predicate and the whole next-state relation.
  private static func isSpecific(_ action: BehaviorState.Action) -> Bool {
    let name = action.name.lowercased()
    return !["", "action", "step", "q::step", "init", "q::init", "initial predicate"].contains(name)
      && !name.hasSuffix("next") && !name.hasPrefix("thread-")
  }

  /// The state with this number.
  package subscript(number: Int) -> BehaviorState? { offsets[number].map { behavior.states[$0] } }

  /// An action with its arguments, as in `RequestVote(n2)`; long arguments, such as a whole message, are omitted.
  package static func label(_ action: BehaviorState.Action) -> String {
    let arguments = action.arguments.map { Redaction.quotation($0) }.joined(separator: ", ")
    return VisibleText.escaped(action.name + ((1...20).contains(arguments.count) ? "(\(arguments))" : ""))
  }

  /// The action that led to a state, unless its name says nothing.
  package func action(of state: BehaviorState) -> BehaviorState.Action? {
    state.action.flatMap { Self.isSpecific($0) ? $0 : nil }
  }

  /// The label of the action that led to a state, unless its name says nothing.
  package func label(of state: BehaviorState) -> String? { action(of: state).map(Self.label) }

  /// Where an action is defined: `module Raft, line 387`.
  package static func definition(of action: BehaviorState.Action) -> String? {
    let parts = [action.module.map { "module \(VisibleText.escaped($0))" }, action.line.map { "line \($0)" }]
    return parts == [nil, nil] ? nil : parts.compactMap { $0 }.joined(separator: ", ")
  }

  /// What the step into a state did, without a full stop: `n2 campaigns in term 2`.
  package func effect(of state: BehaviorState) -> String {
    let previous = behavior.states.prefix(offsets[state.number] ?? 0).last
    if previous == nil, state.number <= 1 { return "The run begins" }
    // The numbers also have gaps where FizzBee's statements were joined into one step.
    let before = behavior.origin == .excerpt ? self[state.number - 1] : previous
    return StepEffect(before: before, after: state, sentences: sentences).text
  }
}
