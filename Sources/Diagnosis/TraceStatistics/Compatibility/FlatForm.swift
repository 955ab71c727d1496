package import TraceCore

/// How one kind of fact fills the members of a `Finding` that depend on the kind.
struct FlatForm: Sendable {
  private let kind: ObjectIdentifier
  fileprivate let finding: @Sendable (any Fact) -> Finding?

  init<Kind: Fact>(_ kind: Kind.Type, _ finding: @escaping @Sendable (Kind) -> Finding) {
    self.kind = ObjectIdentifier(kind)
    self.finding = { ($0 as? Kind).map(finding) }
  }

  private static let byKind = Dictionary(uniqueKeysWithValues: all.map { ($0.kind, $0) })

  fileprivate static func of(_ fact: any Fact) -> FlatForm? { byKind[ObjectIdentifier(type(of: fact))] }
}

extension Finding {
  package init(_ fact: any Fact) {
    self = FlatForm.of(fact)?.finding(fact) ?? Finding(kind: .troubled)
    server = fact.subject
    evidence = fact.lines
    if !(fact is Finding) { origin.fact = fact }
  }

  /// The fact that it was made from.
  package var fact: any Fact { origin.fact ?? self }

  /// The name of the kind in JSON; a later kind of fact is named after its type.
  package var kindName: String {
    guard let fact = origin.fact, FlatForm.of(fact) == nil else { return kind.rawValue }
    let name = String(describing: type(of: fact))
    return name.prefix(1).lowercased() + name.dropFirst()
  }
}

/// A finding is itself a fact, because a library user may assign changed findings to an answer or a warning.
extension Finding: Fact {
  package var lines: [SourcePosition] {
    get { evidence }
    set { evidence = newValue }
  }

  package var subject: ServerID? { server }
}

extension [any Fact] {
  /// The facts that the findings were made from; a finding that a client has changed is used as it is.
  init(flat findings: [Finding]) { self = findings.map { Finding($0.fact) == $0 ? $0.fact : $0 } }
}

extension StatisticsAnswer {
  /// The most important first; a finding without evidence may sum up the others.
  ///
  /// Facts of a kind that `FindingKind` lacks, such as changes of membership, are only in the group's history.
  public var findings: [Finding] {
    get { facts.filter { FlatForm.of($0) != nil }.map { Finding($0) } }
    set { facts = [any Fact](flat: newValue) }
  }
}

extension ClusterWarning {
  /// The evidence, most important first; never empty.
  public var findings: [Finding] {
    get { facts.map { Finding($0) } }
    set { facts = [any Fact](flat: newValue) }
  }
}
