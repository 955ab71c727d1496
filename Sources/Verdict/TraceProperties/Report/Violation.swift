public import TraceCore

/// A proof that a property does not hold: the contradiction, and the lines that show it.
///
/// A violation is reported only if every run that is consistent with the trace violates the property.
public struct Violation: Hashable, Sendable {
  public var property: PropertyName
  public var group: GroupID
  public var clash: Clash
  /// In the order in which a person should read them.
  public var witnesses: [Witness]
  /// The line at which a correct server would have done otherwise, where one line alone is to blame.
  public var firstUnexplained: SourcePosition?
  /// For a read that is not linearizable, what it could have returned.
  package var readChoice: ReadChoice?

  public init(
    property: PropertyName, group: GroupID, clash: Clash, witnesses: [Witness],
    firstUnexplained: SourcePosition? = nil
  ) {
    self.property = property
    self.group = group
    self.clash = clash
    self.witnesses = witnesses
    self.firstUnexplained = firstUnexplained
  }
}
