package import RaftTraceChecker
import TraceFormat

/// How one kind of fact fills the members of a `StatsFinding` that depend on the kind.
struct FindingForm: Sendable {
  private let kind: ObjectIdentifier
  fileprivate let finding: @Sendable (any Fact) -> StatsFinding?

  init<Kind: Fact>(_ kind: Kind.Type, _ finding: @escaping @Sendable (Kind) -> StatsFinding) {
    self.kind = ObjectIdentifier(kind)
    self.finding = { ($0 as? Kind).map(finding) }
  }

  private static let byKind = Dictionary(uniqueKeysWithValues: all.map { ($0.kind, $0) })

  fileprivate static func of(_ fact: any Fact) -> FindingForm? { byKind[ObjectIdentifier(type(of: fact))] }
}

extension StatsFinding {
  package init(_ fact: any Fact) {
    self = FindingForm.of(fact)?.finding(fact) ?? StatsFinding()
    server = fact.subject
    evidence = fact.lines
  }

  /// The name of a fact's kind in JSON; one without a form is named after its type, and a missing step has a fixed name.
  static func kindName(of fact: any Fact) -> String {
    let type = fact is Finding ? "progressFailure" : String(describing: type(of: fact))
    return StatsFinding(fact).kind?.rawValue ?? type.prefix(1).lowercased() + type.dropFirst()
  }
}
