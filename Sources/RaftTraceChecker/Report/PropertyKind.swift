import RaftModel

/// A safety property: its name, its description and its check.
///
/// ``all`` lists the properties.
public struct PropertyKind: Hashable, Sendable, CustomStringConvertible {
  private struct Definition: Sendable {
    let name: String
    let checker: (any FactProperty.Type)?
    let rules: [Rule]
    let text: Text
    let isAboutClients: Bool
    let quotesPayloads: Bool
  }

  typealias Text = (sentence: String, reference: String, why: String, needs: [String])

  /// Keeps the large value out of line, because each violation holds one.
  @Indirect private var definition: Definition

  /// The word in a report, and the argument of `--only` and `explain`; that of the Raft paper where it has one.
  public var name: String { definition.name }
  public var description: String { name }
  /// Whether it checks the calls and responses of clients, which the model does not have, instead of the steps of servers.
  public var isAboutClients: Bool { definition.isAboutClients }
  /// Whether the report of a violation prints the payloads of entries or states, which must then be kept.
  var quotesPayloads: Bool { definition.quotesPayloads }
  var checker: (any FactProperty.Type)? { definition.checker }
  /// The rules of the replay that state the same requirement; `--allow` accepts each under the property's name.
  var rules: [Rule] { definition.rules }
  /// The first of them; its findings count for a property that has no checker.
  var rule: Rule? { rules.first }
  var text: Text { definition.text }

  /// Defines a property; `PropertyDescription` says how to word it.
  init(
    name: String, checkedBy checker: (any FactProperty.Type)?, repeating rules: [Rule] = [],
    sentence: String, reference: String, why: String,
    needs: [String], isAboutClients: Bool = false, quotesPayloads: Bool = false
  ) {
    definition = Definition(
      name: name, checker: checker, rules: rules, text: (sentence, reference, why, needs),
      isAboutClients: isAboutClients,
      quotesPayloads: quotesPayloads)
  }

  /// Defines a property that is also an invariant of the model, which states its sentence and its reference.
  init(
    invariant name: String, checkedBy checker: (any FactProperty.Type)? = nil,
    repeating rules: [Rule] = [], why: String, needs: [String],
    quotesPayloads: Bool = false
  ) {
    guard let invariant = Self.invariants[name] else {
      preconditionFailure("the model has no invariant \(name)")
    }
    self.init(
      name: name, checkedBy: checker, repeating: rules, sentence: invariant.sentence,
      reference: invariant.reference, why: why,
      needs: needs, quotesPayloads: quotesPayloads)
  }

  private static let invariants: [String: any Invariant.Type] = Dictionary(
    uniqueKeysWithValues: InvariantCatalogue.all.map { ($0.name, $0) })

  public static func == (a: Self, b: Self) -> Bool { a.name == b.name }

  public func hash(into hasher: inout Hasher) { hasher.combine(name) }
}
