/// A model as an explorer sees it: its states, the steps from each state, and its properties.
///
/// Equivalent states, such as those that differ only in server names, may have the same encoding.
public protocol TransitionSystem: Sendable {
  associatedtype State: Sendable
  associatedtype Action: Sendable

  var initialState: State { get }

  /// The same model without symmetry reduction, or nil if this model uses none.
  var withoutSymmetry: Self? { get }

  /// Calls `body` for every action that is possible in a state, with the state after it, always in the same order.
  func forEachSuccessor(of state: State, _ body: (Action, State) -> Void)

  /// The same, but builds each successor in `room`, whose previous value does not matter.
  func forEachSuccessor(of state: State, using room: inout State, _ body: (Action, State) -> Void)

  /// Appends a state's canonical bytes; equal bytes mean that the states have the same future.
  func encode(_ state: State, into bytes: inout StateBytes, _ scratch: inout EncodingScratch)

  /// Replaces a state with an encoded one, reusing its storage.
  func decode(_ bytes: inout StateReader, into state: inout State)

  /// The encoded state, or one equivalent to it.
  func decode(_ bytes: inout StateReader) -> State

  /// The names of the properties, in the order of reports.
  var properties: [PropertySummary] { get }

  /// Judges a step by the chosen properties, and calls `body` for those that the step concerns.
  ///
  /// `body` receives a position in `chosen` and that property's judgement.
  func judge(
    _ chosen: [Int], before: State, _ action: Action, after: State, _ body: (Int, Judgement) -> Void)

  /// Judges a step by the tally's properties and records the judgements.
  ///
  /// The default calls the method above. A model implements this one only to be faster.
  func judge(before: State, _ action: Action, after: State, into tally: inout PropertyTally)

  /// Conditions that some state should meet. If none does, the properties may hold vacuously.
  var sometimes: [String] { get }

  /// Whether a state meets such a condition.
  func meets(_ condition: Int, _ state: State) -> Bool
}

extension TransitionSystem {
  public var withoutSymmetry: Self? { nil }

  public func forEachSuccessor(of state: State, using room: inout State, _ body: (Action, State) -> Void) {
    forEachSuccessor(of: state, body)
  }

  public func decode(_ bytes: inout StateReader, into state: inout State) { state = decode(&bytes) }

  public func judge(before: State, _ action: Action, after: State, into tally: inout PropertyTally) {
    evaluateEach(before: before, action, after: after, into: &tally)
  }

  /// The default implementation of `judge(before:_:after:into:)`.
  package func evaluateEach(before: State, _ action: Action, after: State, into tally: inout PropertyTally) {
    let chosen = tally.chosen
    judge(chosen, before: before, action, after: after) { tally.record($1, of: chosen[$0]) }
  }
}

/// The description of a property in reports.
public struct PropertySummary: Hashable, Sendable {
  public var name: String
  public var sentence: String
  public var reference: String

  public init(name: String, sentence: String, reference: String) {
    self.name = name
    self.sentence = sentence
    self.reference = reference
  }
}
