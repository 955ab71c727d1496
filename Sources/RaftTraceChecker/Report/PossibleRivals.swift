/// Servers that seem to have led the same term, without proof.
///
/// A leader's line may have no term and take that of an earlier line, or the cluster may have been re-created under the same
/// names.
package struct PossibleRivals: Hashable, Sendable {
  /// A line in which one of the servers becomes the leader.
  package struct Claim: Hashable, Sendable {
    package var leader: ServerID
    package var position: SourcePosition
  }

  package var group: GroupID
  package var term: Term
  /// One per server, ordered by name.
  package var claims: [Claim]
}
