/// The values of a finding about a step that Raft requires of a server and that did not happen.
package struct Stall: Hashable, Sendable {
  /// The missing step, with the values that only it has.
  package enum Kind: Hashable, Sendable {
    // The five steps, as states show them.
    case noLeaderElected
    case noElectionStarted
    /// The logs are the last entries of the follower and of the leader; nextIndex is nil unless it is printed.
    case entryNotCopied(logs: [LogPosition], nextIndex: LogIndex?)
    /// Whether the leader's matchIndex shows the quorum is nil unless it is printed.
    case entryNotCommitted(isQuorumMatched: Bool?)
    case commitNotLearned(showsLog: Bool)
    case applyStalled
    /// A recorder has seen a lock being held, and no later step of its server.
    case lockHeld

    // What messages show.
    case unanswered(Backlog)
    case noElection
    case voteRefused(candidateLog: LogPosition, ownLog: LogPosition)
    case votesNotRequested
    case votesNotCounted
    /// The waits are the times between the elections.
    case splitVotes(waits: ClosedRange<Duration>?)
    /// A series that is beyond chance counts although a later election succeeded.
    case equalTimeouts(waits: ClosedRange<Duration>?, isBeyondChance: Bool)
    case timerNotReset(heartbeatInterval: Duration)
    case leaderSilent
    /// The request had the later term; nil if a reply had it.
    case staleLeader(request: MessageType?)
    /// The end of the follower's log is nil unless its own lines show it.
    case nextIndexStuck(followerEnd: LogIndex?)
    /// The count is summed over these leaderships.
    case slowBackoff(leaderships: Int)
    case snapshotRepeated
    case entriesRejected(afterSnapshot: Bool)
    case entriesNotSent
    case commitStalled
    case commitNotSent
    /// One of the two, in a trace without the leader's state.
    case commitNotShown
    case commitIgnored
    /// `applyStalled` or `commitIgnored`, in a trace without the server's state.
    case entryNotApplied

    /// The name of the case, without its values.
    package var name: String { Mirror(reflecting: self).children.first?.label ?? "\(self)" }
  }

  /// What a server has done while it answered no request.
  package struct Backlog: Hashable, Sendable {
    /// The first request that it has not answered.
    package var request: MessageType
    /// The requests that it has sent; nil unless it kept sending.
    package var sentCount: Int?
    /// Whether it has shown since that it is running.
    package var isRunning: Bool
    /// Whether it has even shown its state, so that its lock is free.
    package var wasUnlocked: Bool
    /// Whether all requests that it has left unanswered ask for a vote.
    package var owesOnlyVotes: Bool
  }

  package var kind: Kind
  package var server: ServerID
  package var peer: ServerID?
  package var term: Term
  /// The steps, requests or elections without the step that is due.
  package var count = 1
  /// How often each of the `voters` has restarted meanwhile, if that keeps the step from happening.
  package var restartCount = 0
  /// On the server's clock.
  package var duration: Duration?
  /// The index that the server shows, and then the one that is due.
  package var indices: [LogIndex] = []
  /// The other servers that were asked, voted, acknowledged or applied.
  package var voters: [ServerID] = []
  /// All servers that wait for the same step, or that campaign.
  package var waiting: [ServerID] = []
  /// Whether replies show that the network does not explain it.
  package var isConnected = false
  /// Whether the step is only known to be due, and is named because the test failed.
  package var isProbable = false
  package var lastsToEnd = true
  /// Whether the servers' handlers were so slow that the step may only have been late.
  package var mayBeLate = false
  /// Whether it rests on no absence of lines, and is told as a measurement, which any kind of source allows.
  package var isStandstill = false

  package init(
    _ kind: Kind, of server: ServerID, peer: ServerID? = nil, in term: Term, count: Int = 1,
    duration: Duration? = nil
  ) {
    self.kind = kind
    self.server = server
    self.peer = peer
    self.term = term
    self.count = count
    self.duration = duration
  }

  /// The rejections of a stuck follower, of which `count` leaves out the first.
  package var rejections: Int { count + 1 }

  /// A state machine may have stalled before the first line that shows it.
  package var bounds: DurationBounds {
    DurationBounds(least: duration, most: kind == .applyStalled ? nil : duration, clock: server)
  }

  /// The name under which reports and `--fail-on` know it.
  package var warningKind: WarningKind {
    switch kind {
    case .noLeaderElected, .noElectionStarted: .leaderless
    case .entryNotCopied: .followerStuck
    case .entryNotCommitted, .commitNotLearned: .commitStalled
    case .lockHeld: .lockHeld
    case .unanswered: .requestsUnanswered
    case .noElection: .noElection
    case .voteRefused: .voteRefused
    case .votesNotRequested: .votesNotRequested
    case .votesNotCounted: .votesNotCounted
    case .splitVotes: .splitVotes
    case .equalTimeouts: .timeoutsNotRandomized
    case .timerNotReset: .timerNotReset
    case .leaderSilent: .leaderSilent
    case .staleLeader: .staleLeader
    case .nextIndexStuck, .slowBackoff, .snapshotRepeated, .entriesRejected, .entriesNotSent: .followerStuck
    case .commitStalled, .commitNotSent, .commitNotShown, .commitIgnored: .commitStalled
    case .applyStalled, .entryNotApplied: .applyStalled
    }
  }
}
