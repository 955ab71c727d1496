public import TraceCore

/// Servers that seem to have led the same term, without proof.
///
/// A leader's line may have no term and take that of an earlier line, or the cluster may have been re-created under the same
/// names.
public struct PossibleRivals: Hashable, Sendable {
  /// A line in which one of the servers becomes the leader.
  public struct Claim: Hashable, Sendable {
    public var leader: ServerID
    public var position: SourcePosition
  }

  public var group: GroupID
  public var term: Term
  /// One per server, ordered by name.
  public var claims: [Claim]
}
