package import TraceEvents

extension ClusterHistory {
  /// A server joined the group, left it, or gained or lost its vote (Raft §6).
  package struct MembershipChange: Hashable, Sendable {
    package struct Kind: Hashable, Sendable {
      package let rawValue: String

      package static let added = Kind(rawValue: "added")
      package static let addedAsLearner = Kind(rawValue: "addedAsLearner")
      package static let promoted = Kind(rawValue: "promoted")
      package static let demoted = Kind(rawValue: "demoted")
      package static let removed = Kind(rawValue: "removed")
    }

    package let server: ServerID
    package let kind: Kind
    /// The first line that shows the change.
    package var lines: [SourcePosition]
    /// If the server led a cluster of its own until it joined this one, the line of its first election there.
    package internal(set) var ownCluster: SourcePosition?
  }
}

extension ClusterHistory.MembershipChange: ServerFact {
  package mutating func relocate(_ move: (SourcePosition) -> SourcePosition) {
    lines = lines.map(move)
    ownCluster = ownCluster.map(move)
  }
}
