/// A trouble that a server tells of itself, or of its way to another one.
///
/// For statistics: no property holds or is violated by it, whatever it says.
public struct TroubleReport: Hashable, Sendable, BitwiseCopyable {
  /// What servers complain of, in the words of the native format.
  public enum Trouble: UInt8, Hashable, CaseIterable, Sendable, BitwiseCopyable {
    /// The process ends itself: a panic, a failed assertion.
    case panic
    /// A write to stable storage took long.
    case slowDisk
    /// A write to stable storage failed.
    case diskFailed
    /// The process did not come to its work for a while, whatever kept it.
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
    /// A read was dropped, as nobody led.
    case readDropped
    /// A proposal was dropped, as nobody led.
    case proposalDropped
    /// The log itself leaves out lines.
    case linesDropped
    /// The server lost the leader that it followed, or its own leadership.
    case leaderLost
    /// A leader steps down, as no quorum answers it.
    case quorumLost
    /// A request for the server's vote was ignored, as a leader was at work.
    case requestIgnored
    /// A peer that a leader replicates to is in a later term: the leader steps down.
    case laterTerm
    /// The peer, or where none is named the server itself, has no vote in the membership that the server knows.
    case notVoter
    /// Too few servers answer to elect or to commit.
    case quorumMissing
    /// A message that came or went was for another server or another cluster: an address is wrong, or a server was made anew.
    case misdirected
    /// Entries or a snapshot that should bring a server up to date could not be taken.
    case catchUpFailed
    /// The server, or a client of its, knows no leader.
    case leaderUnknown
    /// The peer joined the membership that the server knows; the line does not show the others.
    case memberAdded
    /// The peer, or where none is named the server itself, left the membership.
    case memberRemoved
    /// Entries are gone from a log without a word of which: cut off its end, or acknowledged and not there any more.
    case entriesLost
    /// The server takes the peer for the leader of its term, on grounds that prove nothing.
    case leaderAssumed
    /// A leader could not hand over to the peer, and leads on.
    case transferFailed
    /// A leader lost its leadership before a proposal was committed: the next leader may commit it or not.
    case proposalAborted
    /// The peer, or where none is named the server itself, is so far behind that it is sent a snapshot.
    case snapshotNeeded
    /// The process was told to stop, and takes part for a while yet.
    case stopRequested
    /// The server tells how long it is set to wait for a leader, which other durations are held against.
    case electionTimeout
    /// A quorum refused the server its votes, or its pre-votes.
    case quorumRefused
    /// The server threw its whole log away, to get it from the leader again.
    case logDiscarded
    /// The server grants the peer a vote, as it seems in a term in which it has voted: it is of a later one if lines are missing.
    case secondVote
    /// The server deleted all that it had of the group: one that it tells of later may be another of the same name.
    case groupDeleted
    /// An operator restarted the server as a new cluster of one, as etcd's `--force-new-cluster` does.
    case newClusterForced
    /// An operator replaced the membership outside of Raft, for example with a peers file.
    case membershipForced
    /// An operator replaced the replicated state with a backup.
    case backupRestored
    /// The server cannot start an election, because its configuration has no voters.
    case noVoters
  }

  public var trouble: Trouble
  /// The other server that it is about.
  public var peer: Observed<ServerID>
  /// How long it took, or by how much it is off, in nanoseconds.
  public var duration: Observed<UInt64>
  /// How many there are of what the trouble is about: lines dropped, entries missing up to `index`.
  public var count: Observed<Int>
  /// The index that the server should have reached: of a panic in its log, of `applyBehind` in its state machine.
  public var index: Observed<LogIndex>
  /// What the program itself says of it, shortened: an error, the last words.
  public var detail: Observed<NameID>

  public init(
    _ trouble: Trouble, peer: Observed<ServerID> = .unknown, duration: Observed<UInt64> = .unknown,
    count: Observed<Int> = .unknown, index: Observed<LogIndex> = .unknown,
    detail: Observed<NameID> = .unknown
  ) {
    self.trouble = trouble
    self.peer = peer
    self.duration = duration
    self.count = count
    self.index = index
    self.detail = detail
  }
}
