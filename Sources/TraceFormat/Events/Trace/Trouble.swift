/// A problem that a server reports about itself or its connection to a peer.
package enum Trouble: UInt8, Hashable, CaseIterable, Sendable, BitwiseCopyable {
  /// The process panicked or failed an assertion.
  case panic
  /// A write to stable storage took long.
  case slowDisk
  /// A write to stable storage failed.
  case diskFailed
  /// The process stalled, for whatever reason.
  case stalled
  /// A leader was late with a heartbeat.
  case lateHeartbeat
  /// Messages to or from a peer failed.
  case peerUnreachable
  /// The server's clock and a peer's differ.
  case clockDifference
  /// An entry took long to apply.
  case slowApply
  /// The state machine is behind the commit index.
  case applyBehind
  /// A read waited long for its answer.
  case slowRead
  /// A read was dropped, because there was no leader.
  case readDropped
  /// A proposal was dropped, because there was no leader.
  case proposalDropped
  /// The logger dropped lines.
  case linesDropped
  /// The server lost the leader that it followed, or its own leadership.
  case leaderLost
  /// A leader steps down because no quorum answers.
  case quorumLost
  /// The server ignored a vote request because it had a current leader.
  case requestIgnored
  /// A follower has a higher term, so the leader steps down.
  case laterTerm
  /// The peer, or the server itself if none is named, is not a voter in the server's configuration.
  case notVoter
  /// Too few servers answer to elect or to commit.
  case quorumMissing
  /// A message was meant for another server or cluster: an address is wrong, or a server was re-created.
  case misdirected
  /// A lagging server could not accept the entries or the snapshot that it needs.
  case catchUpFailed
  /// The server or one of its clients knows no leader.
  case leaderUnknown
  /// Unspecified entries are missing from a log: they were truncated, or acknowledged and then lost.
  case entriesLost
  /// A leadership transfer to the peer failed, and the server remains leader.
  case transferFailed
  /// A leader lost its leadership before a proposal was committed: the next leader may commit it or not.
  case proposalAborted
  /// The peer, or the server itself if none is named, lags so far that it is sent a snapshot.
  case snapshotNeeded
  /// A quorum rejected the server's vote or pre-vote requests.
  case quorumRefused
  /// The server discarded its whole log, to fetch it from the leader again.
  case logDiscarded
  /// The server grants the peer a vote in a term in which it seems to have voted; if lines are missing, the term is a later
  /// one.
  case secondVote
  /// An operator restarted the server as a new cluster of one, as etcd's `--force-new-cluster` does.
  case newClusterForced
  /// An operator replaced the membership outside of Raft, for example with a peers file.
  case membershipForced
  /// An operator replaced the replicated state with a backup.
  case backupRestored
  /// The server cannot start an election, because its configuration has no voters.
  case noVoters
  /// The server's lock has been held for seconds.
  case lockHeld
}
