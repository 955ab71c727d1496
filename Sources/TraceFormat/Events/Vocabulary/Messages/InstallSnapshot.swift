/// A leader sends a snapshot to a follower whose next entry it has discarded.
///
/// Raft §7 and Figure 13.
package struct InstallSnapshotRequest: Hashable, Sendable, BitwiseCopyable {
  package var snapshot: Snapshot
  /// True for the last chunk.
  package var isDone: Observed<Bool>

  package init(snapshot: Snapshot, isDone: Observed<Bool> = .unknown) {
    self.snapshot = snapshot
    self.isDone = isDone
  }
}

/// A follower's answer to InstallSnapshot.
///
/// Raft Figure 13 answers with the term only; some implementations acknowledge an index too.
package struct InstallSnapshotResponse: Hashable, Sendable, BitwiseCopyable {
  package var success: Observed<Bool>
  package var matchIndex: Observed<LogIndex>

  package init(success: Observed<Bool> = .unknown, matchIndex: Observed<LogIndex> = .unknown) {
    self.success = success
    self.matchIndex = matchIndex
  }
}
