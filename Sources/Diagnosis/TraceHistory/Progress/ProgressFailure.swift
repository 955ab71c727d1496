package import TraceEvents

/// A step that Raft requires of a server and that did not happen.
package struct ProgressFailure: ServerFact {
  package enum Kind: CaseIterable, Sendable {
    // Four of the five steps, as states show them; the fifth is `applyStalled`.
    case noLeaderElected
    case noElectionStarted
    case entryNotCopied
    case entryNotCommitted
    case commitNotLearned
    /// A recorder has seen a lock being held, and no later step of its server.
    case lockHeld
    // What messages show.
    case unanswered
    case noElection
    case voteRefused
    case votesNotRequested
    case votesNotCounted
    case splitVotes
    case equalTimeouts
    case timerNotReset
    case leaderSilent
    case staleLeader
    case nextIndexStuck
    case slowBackoff
    case snapshotRepeated
    case entriesRejected
    case entriesNotSent
    case commitStalled
    case commitNotSent
    /// One of the two, in a trace without the leader's state.
    case commitNotShown
    case commitIgnored
    case applyStalled
    /// The same, or `commitIgnored`, in a trace without the server's state.
    case entryNotApplied
  }

  package var kind: Kind
  package var server: ServerID
  package var peer: ServerID?
  package var term: Term
  package var count: Int
  /// On the server's clock.
  package var duration: Duration?
  /// The first request that was not answered, or whose later term was ignored.
  package var request: MessageType?
  /// The index that the server shows, and then the one that is due.
  package var indices: [LogIndex] = []
  /// The last log index of a follower that keeps rejecting or does not commit, if its own lines show it.
  package var peerLastIndex: LogIndex?
  /// The last entries of the candidate and of the voter, or of the follower and of the leader.
  package var logs: [LogPosition] = []
  /// The other servers that were asked, voted, acknowledged or applied.
  package var voters: [ServerID] = []
  /// All servers that wait for the same step, or that campaign.
  package var waiting: [ServerID] = []
  /// The leader's nextIndex for a follower that lacks entries, if it is printed.
  package var nextIndex: LogIndex?
  /// Whether the leader's matchIndex shows the quorum of an uncommitted entry; nil if it is not printed.
  package var isQuorumMatched: Bool?
  /// Whether replies show that the network does not explain it.
  package var isConnected = false
  /// Whether the step is only known to be due, and is named because the test failed.
  package var isProbable = false
  /// The times between elections or heartbeats.
  package var waits: ClosedRange<Duration>?
  /// The requests that the server sent while it answered none; nil unless it kept sending.
  package var sentCount: Int?
  /// The number of leaderships over which `count` is summed.
  package var leaderships = 1
  package var lastsToEnd = true
  /// Whether it went on for too long to be bad luck, so that it counts although the run recovered.
  package var isBeyondChance = false
  /// Whether the servers' handlers were so slow that the step may only have been late.
  package var mayBeLate = false
  /// Whether a server that answers nothing has shown since that it is running.
  package var isRunning = false
  /// Whether it has even shown its state, so that its lock is free.
  package var wasUnlocked = false
  /// Whether all requests that it has left unanswered ask for a vote.
  package var owesOnlyVotes = false
  /// The line from which the step was due, and the last one that shows it missing.
  package var lines: [SourcePosition]
  /// The place among the failures of its group.
  package var rank = 0

  package var needsAllLines: Bool { true }

  /// A state machine may have stalled before the first line that shows it.
  package var bounds: DurationBounds {
    DurationBounds(least: duration, most: kind == .applyStalled ? nil : duration, clock: server)
  }

  init(
    _ kind: Kind, of server: ServerID, peer: ServerID? = nil, in term: Term, count: Int = 1,
    duration: Duration? = nil,
    request: MessageType? = nil, lines: [SourcePosition]
  ) {
    self.kind = kind
    self.server = server
    self.peer = peer
    self.term = term
    self.count = count
    self.duration = duration
    self.request = request
    self.lines = lines.uniqued
  }

  init(
    _ kind: Kind, of server: ServerID, peer: ServerID?, in term: Term, _ repetition: Repetition,
    indices: [LogIndex]
  ) {
    self.init(
      kind, of: server, peer: peer, in: term, count: repetition.count,
      duration: repetition.length, lines: repetition.lines)
    self.indices = indices
  }
}
