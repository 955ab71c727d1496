/// A proof that a property does not hold: the contradiction, and the lines that show it.
///
/// A violation is reported only if every run that is consistent with the trace violates the property.
public struct Violation: Hashable, Sendable {
  /// The property that is violated.
  public var kind: PropertyKind
  public var group: GroupID
  /// The contradiction.
  package var clash: Clash
  /// In the order in which a person should read them.
  package var witnesses: [Witness]
  /// The line at which a correct server would have done otherwise, where one line alone is to blame.
  public var firstUnexplained: SourcePosition?
  /// For a read that is not linearizable, what it could have returned.
  package var readChoice: ReadChoice?
  package var unlistedCount = 0

  package init(
    property: PropertyKind, group: GroupID, clash: Clash, witnesses: [Witness],
    firstUnexplained: SourcePosition? = nil
  ) {
    kind = property
    self.group = group
    self.clash = clash
    self.witnesses = witnesses
    self.firstUnexplained = firstUnexplained
  }
}

extension Violation: SampledFinding {
  package var sort: FindingSort {
    FindingSort(
      rules: twinRules.map(\.rawValue), group: group,
      servers: clash.distinctServers + witnesses.map(\.server).uniqued.sorted())
  }
}
