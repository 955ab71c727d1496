/// What a property says, why, and where that is written.
package struct PropertyDescription: Sendable {
  package var kind: PropertyKind
  /// The property in one sentence, lower case at the start and without a full stop, to follow a dash.
  package var sentence: String
  /// Section and figure, to appear in brackets: "Raft §5.2".
  package var reference: String
  /// Why the property is stated as it is, and what a violation does to a cluster.
  package var why: String
  /// The facts without which nothing can be decided, each to follow "no event shows".
  package var needs: [String]

  package init(_ kind: PropertyKind) {
    self.kind = kind
    (sentence, reference, why, needs) = kind.text
  }

  /// The file that holds the property, from the package's root.
  package var sourceFile: String {
    if kind.checker == nil, let rule = kind.rule { return rule.sourceFile }
    return "Sources/RaftTraceChecker/Rules/Damage/Properties/\(kind.name)Property.swift"
  }
}
