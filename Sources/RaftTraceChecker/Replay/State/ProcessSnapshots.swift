/// The snapshots that a running process has taken, received or recovered.
struct ProcessSnapshots {
  /// The last index that a snapshot which it took or installed covers.
  var floor = LogIndex.zero
  /// The last index of the state that it recovered, or got in a leader's snapshot.
  ///
  /// It is committed even if the commit index is lower. hashicorp/raft restores a snapshot without raising its commit index.
  private(set) var restoredIndex = LogIndex.zero
  /// The latest snapshots that leaders have sent; the application may install one after further messages.
  var received: [Snapshot] = []
  /// The highest index of a snapshot that was installed after further messages had arrived.
  var lateIndex = LogIndex.zero

  mutating func restore(through index: LogIndex) { restoredIndex = max(restoredIndex, index) }
}
