package import TraceCore

/// A message that breaks a rule of Raft.
package struct MessageFinding {
  /// What must also be true, which only the lines of other servers can show.
  enum Condition {
    /// The server's acknowledgement reached the leader, and so was on disk before the server restarted.
    ///
    /// If `mustBeFirst`, the condition fails when the restarted server acknowledges the entry again.
    case acknowledgementDelivered(Term, LogIndex, mustBeFirst: Bool)
    /// The server's vote reached this candidate.
    case voteDelivered(Term, ServerID)
    /// No leader up to this term can have committed the index.
    case neverCommitted(LogIndex, through: Term)
  }

  package internal(set) var refutation: Refutation
  /// The term of the message.
  package let term: Term
  /// The index that the finding is about; 0 if there is none.
  package internal(set) var index = LogIndex.zero
  /// The number of voters, if a quorum is missing.
  package internal(set) var voterCount = 0
  /// Whether the finding assumes that its server got each entry and commit index by a message or from a known quorum.
  var needsConfiguration = false
  var shortfall: Shortfall?
  var condition: Condition?
}

extension MessageFinding {
  /// A backing that is no quorum by the lines so far; the finding is void if other lines make it one.
  struct Shortfall {
    let backing: Backing
    let slot: Int
    let dialect: SourceDialect
    /// The end of a log that may hold a configuration which the server has not reported.
    var lastLog: LogPosition?
    /// The followers whose replies may have reported the entry, which only their own lines can show.
    var possibleSupporters: [ServerID] = []
    /// Whether the server may report the configuration that it used after the line.
    var awaitsReports = true
  }
}

extension MessageFinding: SampledFinding {
  package var sort: FindingSort {
    let awaitsDelivery = condition != nil && shortfall == nil
    return FindingSort(
      rules: refutation.nearMisses.map(\.rule.name) + (awaitsDelivery ? ["if delivered"] : []),
      group: refutation.group, servers: [refutation.server])
  }

  package var unlistedCount: Int {
    get { refutation.unlistedCount }
    set { refutation.unlistedCount = newValue }
  }
}
