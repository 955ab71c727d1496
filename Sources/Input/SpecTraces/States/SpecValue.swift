package import TraceEvents

/// A value of a specification language: TLA+, ITF or Starlark.
///
/// TLC's JSON dumps write sets as arrays, so code that reads a set must accept a sequence too.
package indirect enum SpecValue: Hashable, Sendable {
  /// Starlark's `None` and JSON's `null`.
  case null
  case boolean(Bool)
  case integer(Int64)
  /// A string or a model value; specifications use both for names.
  case text(String)
  case sequence([SpecValue])
  case set([SpecValue])
  /// A record, a function or a map, in the order in which it was written.
  case function([Pair])

  package struct Pair: Hashable, Sendable {
    package var key: SpecValue
    package var value: SpecValue

    package init(_ key: SpecValue, _ value: SpecValue) {
      self.key = key
      self.value = value
    }
  }
}

/// A state of a specification's behavior, with the step that led to it if the source names one.
package struct SpecState: Sendable {
  package var variables: [String: SpecValue]
  /// The action that led here, such as "RequestVote" or "Node#0.ElectionTimeout"; nil if the source names none.
  package var action: String?
  /// The action's parameters, which do not affect the events.
  package var parameters: [SpecValue] = []
  /// Where the state begins in its file.
  package var position: SourcePosition
  /// The number that the model checker printed, if it prints numbers.
  package var number: Int?
  /// The action that led here with its arguments, and where it is defined.
  package var definition: BehaviorState.Action?

  /// The lines of the state in TLC's text, if a `StateCollector` receives it.
  package var printedText: String?
  /// Whether the source writes sets as sequences, as TLC's JSON does.
  package var hasSetsAsSequences = false
  /// The calls and returns of the step that led here, in their order.
  var calls: [SpecCall] = []
  /// The call in whose function the step ends.
  var runningCall: SpecCall?

  package init(variables: [String: SpecValue], action: String? = nil, position: SourcePosition) {
    self.variables = variables
    self.action = action
    self.position = position
  }

  /// The state whose variables are the fields of a record.
  init(record: SpecValue, number: Int, position: SourcePosition) {
    self.init(variables: [:], position: position)
    self.number = number
    for pair in record.pairs ?? [] { if let name = pair.key.name { variables[name] = pair.value } }
  }
}
