package import TraceCore

/// How many leader changes had one reason.
package struct LeaderChangeCount: Fact {
  package var reason: ClusterHistory.EndReason
  package var count: Int
  package var total: Int
  package var lines: [SourcePosition] = []

  /// Up to five changes need no summary, because the table of leaders explains each.
  package var isNotable: Bool { total > 5 }

  package func sentence(_ words: any Wording) -> String {
    let cause =
      switch reason {
      case .silent: "a follower started an election, probably after missing heartbeats"
      case .unknown: "the logs do not show the cause"
      default: "the leader \(reason.phrase)"
      }
    return "In \(words.grouped(count)) of \(words.count(total, "leader change")), \(cause)."
  }
}
