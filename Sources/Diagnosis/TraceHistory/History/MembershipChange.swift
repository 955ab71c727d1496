public import TraceCore

extension ClusterHistory {
  /// A server joined the group, left it, or gained or lost its vote (Raft §6).
  public struct MembershipChange: Hashable, Sendable {
    public struct Kind: Hashable, Sendable {
      public let rawValue: String

      public static let added = Kind(rawValue: "added")
      public static let addedAsLearner = Kind(rawValue: "addedAsLearner")
      public static let promoted = Kind(rawValue: "promoted")
      public static let demoted = Kind(rawValue: "demoted")
      public static let removed = Kind(rawValue: "removed")
    }

    public let server: ServerID
    public let kind: Kind
    /// The first line that shows the change.
    public package(set) var lines: [SourcePosition]
    /// If the server led a cluster of its own until it joined this one, the line of its first election there.
    public internal(set) var ownCluster: SourcePosition?
  }
}

extension ClusterHistory.MembershipChange: ServerFact {
  package mutating func relocate(_ move: (SourcePosition) -> SourcePosition) {
    lines = lines.map(move)
    ownCluster = ownCluster.map(move)
  }
}
