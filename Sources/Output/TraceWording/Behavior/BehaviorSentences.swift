import RaftTraceChecker
package import TraceFormat

/// Describes a model checker's behavior in the terms of its specification; all texts are safe to print.
package struct BehaviorSentences {
  package let behavior: CheckedBehavior
  package var detail = Detail.brief
  let sentences: Sentences
  let rates: ChangeRates
  let configurationEntries: [LogPosition: ConfigurationID]
  /// Whether the steps may be told in Raft's terms.
  let resemblesRaft: Bool
  /// Whether the steps are defined in several places, so that even a step called `Next` has a telling line.
  private let hasSeveralDefinitions: Bool
  private let offsets: [Int: Int]

  package init(_ behavior: CheckedBehavior, sentences: Sentences) {
    self.behavior = behavior
    self.sentences = sentences
    rates = ChangeRates(behavior)
    resemblesRaft = behavior.resemblesRaft
    configurationEntries = behavior.configurationEntries
    offsets = Dictionary(zip(behavior.states.map(\.number), 0...)) { first, _ in first }
    hasSeveralDefinitions = Set(behavior.states.dropFirst().compactMap { $0.action?.line }).count > 1
  }

  /// Whether an action is more specific than the initial predicate and the whole next-state relation.
  static func isSpecific(_ action: BehaviorState.Action) -> Bool {
    let name = action.name.lowercased()
    return !["", "action", "step", "q::step", "init", "q::init", "initial predicate"].contains(name)
      && !name.hasSuffix("next") && !name.hasPrefix("thread-")
  }

  /// The state with this number.
  package subscript(number: Int) -> BehaviorState? { offsets[number].map { behavior.states[$0] } }

  /// An action with its arguments, as in `RequestVote(n2)`; long arguments, such as a whole message, are omitted.
  package static func label(_ action: BehaviorState.Action) -> String {
    let all = action.arguments.map { Redaction.quotation($0) }
    let short = all.filter { $0.count <= 20 }
    let arguments = all.map { short.contains($0) ? $0 : "…" }.joined(separator: ", ")
    return VisibleText.escaped(
      action.name + (!short.isEmpty && arguments.count <= 24 ? "(\(arguments))" : ""))
  }

  /// The action that led to a state, unless its name says nothing.
  package func action(of state: BehaviorState) -> BehaviorState.Action? {
    state.action.flatMap {
      Self.isSpecific($0) || hasSeveralDefinitions && $0.line != nil && state.number > 1 ? $0 : nil
    }
  }

  /// The label of the action that led to a state, unless its name says nothing.
  package func label(of state: BehaviorState) -> String? {
    action(of: state).map { Self.label($0) + (Self.isSpecific($0) ? "" : ", line \($0.line ?? 0)") }
  }

  /// Where an action is defined: `module Raft, line 387`.
  package static func definition(of action: BehaviorState.Action) -> String? {
    let parts = [action.module.map { "module \(VisibleText.escaped($0))" }, action.line.map { "line \($0)" }]
    return String(joining: parts, with: ", ")
  }

  /// The state before a step; the numbers also have gaps where FizzBee's statements were joined.
  func predecessor(of state: BehaviorState) -> BehaviorState? {
    behavior.origin == .excerpt
      ? self[state.number - 1] : behavior.states.prefix(offsets[state.number] ?? 0).last
  }
}
