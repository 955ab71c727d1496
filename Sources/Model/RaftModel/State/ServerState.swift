public import TraceEvents

/// What one server of a modelled cluster holds, in the groups of Figure 2.
///
/// A field that has no meaning in the server's role has its initial value, so that equal states are equal bytes.
public struct ServerState: Sendable, BitwiseCopyable {
  // Persistent state on all servers.
  public var currentTerm = Term.zero
  private var storedVote = Self.nobody
  public var log: ServerLog

  // Volatile state on all servers.
  public var commitIndex = LogIndex.zero
  public var lastApplied = LogIndex.zero
  public var role = Role.follower
  /// Digest of the commands applied so far: the state machine.
  public var machine: UInt32 = 0

  // Volatile state on candidates and pre-candidates: the servers that granted a vote or a pre-vote.
  public var votesGranted = ServerSet()

  // Volatile state on leaders.
  package var nextIndex = ServerTable()
  package var matchIndex = ServerTable()
  private var storedTransferTarget = Self.nobody
  /// The number of the latest heartbeat round, or 0 before the first; each read starts a new round.
  public var heartbeatRound: UInt8 = 0
  package var read = PendingRead.none

  /// Additional state for a variant of Raft, such as a mutant; correct Raft leaves it 0.
  public var extra: UInt32 = 0

  private static let nobody: UInt8 = .max

  /// A server that has never run, and knows this configuration.
  public init(membership: Membership) { log = ServerLog(membership: membership) }

  /// The candidate that received this server's vote in `currentTerm`; nil for none.
  public var votedFor: ServerID? {
    get { storedVote == Self.nobody ? nil : ServerID(UInt32(storedVote)) }
    set { storedVote = newValue.map { UInt8($0.rawValue) } ?? Self.nobody }
  }

  /// The server to which leadership is being transferred (dissertation §3.10); nil for none.
  public var transferTarget: ServerID? {
    get { storedTransferTarget == Self.nobody ? nil : ServerID(UInt32(storedTransferTarget)) }
    set { storedTransferTarget = newValue.map { UInt8($0.rawValue) } ?? Self.nobody }
  }

  @inline(__always)
  public var lastLog: LogPosition { log.last }

  /// The number of the next round of heartbeats; 1 comes after 255.
  public var nextHeartbeatRound: UInt8 { heartbeatRound == .max ? 1 : heartbeatRound + 1 }

  /// The configuration that the server uses: the latest in its log, committed or not (dissertation §4.1).
  @inline(__always)
  public var membership: Membership { log.membership }

  /// Resets the volatile state of candidates and leaders.
  public mutating func forgetCampaignAndLeadership() {
    votesGranted = ServerSet()
    nextIndex = ServerTable()
    matchIndex = ServerTable()
    transferTarget = nil
    heartbeatRound = 0
    read = .none
  }
}

/// A read that a leader has taken from a client and not yet answered.
///
/// Dissertation §6.4: served once a quorum has answered a heartbeat sent after the read arrived, and `readIndex` is applied.
package struct PendingRead: Hashable, Sendable, BitwiseCopyable {
  package var isPending: Bool
  /// The round of heartbeats whose answers confirm the leadership.
  package var round: UInt8
  package var acknowledgedBy: ServerSet
  private var storedIndex: UInt32
  private var storedRequirement: UInt32

  package init(readIndex: LogIndex, round: UInt8, requirement: LogIndex) {
    isPending = true
    self.round = round
    acknowledgedBy = ServerSet()
    storedIndex = UInt32(truncatingIfNeeded: readIndex.rawValue)
    storedRequirement = UInt32(truncatingIfNeeded: requirement.rawValue)
  }

  private init() {
    isPending = false
    round = 0
    acknowledgedBy = ServerSet()
    storedIndex = 0
    storedRequirement = 0
  }

  package static let none = PendingRead()

  /// Whether an answer to this round of heartbeats was sent after the read arrived.
  ///
  /// Rounds wrap from 255 to 1, so a round that seems 127 or more ahead is an earlier one. 0 means no round.
  package func isConfirmed(byRound answered: UInt8) -> Bool {
    answered != 0 && (Int(answered) - Int(round) + 255) % 255 < 127
  }

  /// The commit index that the leader noted when the read arrived.
  package var readIndex: LogIndex { LogIndex(UInt64(storedIndex)) }

  /// The highest index committed anywhere when the read arrived; invariants check that the read reflects it.
  package var requirement: LogIndex { LogIndex(UInt64(storedRequirement)) }
}
