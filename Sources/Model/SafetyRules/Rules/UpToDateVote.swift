package import TraceEvents

/// Rule 2: a server votes only for a candidate whose log is at least as up-to-date as its own.
///
/// Raft §5.4.1. A candidate's log stays the same during its campaign, so this needs no order between the two servers.
package enum UpToDateVote {
  /// Compares the last entries of the two logs.
  package static func judge(candidate: LogPosition?, voter: LogPosition?) -> Support {
    guard let candidate, let voter else { return .unsupported }
    return Support(RaftCondition.isUpToDate(candidate, comparedWith: voter))
  }
}
