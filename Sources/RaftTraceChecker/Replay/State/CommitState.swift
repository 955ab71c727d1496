/// The commit index of a running process.
struct CommitState {
  /// Nil if the latest step did not show it.
  var index: LogIndex?
  /// Whether it may have risen without a line before the current term or role began.
  var mayBeOld = false
  /// The commit index that a step showed last, and the term in which one did.
  var floor = LogIndex.zero
  var term: Term?
  /// The commit index that was reported for exceeding the log, while it still does.
  var beyondLog: LogIndex?
  /// Whether a commit has had a line in the present term and role.
  var isWritten = false
  /// The highest commit index in a heartbeat for which its sender was blamed.
  private(set) var misreported = LogIndex.zero

  mutating func note(misreported commit: LogIndex) { misreported = max(misreported, commit) }
}
