import TraceCore

/// One server as far as a replay knows it: Figure 2's state with each part known or unknown.
///
/// What is known holds in every run that shows what the server's lines have shown so far.
struct ReplayedServer {
  let group: GroupID
  let server: ServerID
  let input: Int

  // Persistent state.
  var term: Term?
  var vote: Observed<ServerID?> = .unknown
  var log = ReplayedLog.unknown

  /// What the server must have persisted, because its reply was delivered.
  var answered: AnsweredTerm?

  /// The last known term, if the current one is unknown.
  var lost: LostTerm?

  // Volatile state.
  var role: Role?
  var commitIndex: LogIndex?
  /// The highest commit index that the current incarnation has shown.
  var commitFloor = LogIndex.zero
  /// The last index that a snapshot taken or installed in the current incarnation covers.
  var snapshotFloor = LogIndex.zero
  /// Whether the commit index may have risen without a line before the current term or role began.
  var commitMayBeOld = false
  var lastApplied: LogIndex?
  /// The last index of the state that the current incarnation recovered, or got in a leader's snapshot.
  ///
  /// It is committed even if the commit index is lower. hashicorp/raft restores a snapshot without raising its commit index.
  var restoredIndex = LogIndex.zero
  /// Whether the current incarnation has shown `lastApplied`; the first value may be a recovered one.
  var hasShownApplied = false
  /// The index of the last `applied` event.
  var lastAppliedShown: LogIndex?
  var configuration: ConfigurationID?
  /// The position of the leader's latest configuration entry, if known.
  var configurationEntry: LogPosition?
  var payloads = RecentPayloads()

  /// The terms that the current incarnation has led.
  var ledTerms: Set<Term> = []
  /// The first term that a running incarnation showed; it may have led any earlier one.
  var firstShownTerm = Term.zero
  /// The last message that the server received, which may explain its next steps.
  var cause: ReceivedMessage?
  /// Whether only background events (`ReplayLine.isBackground`) have been logged since `cause`.
  var causeIsFresh = false
  /// The highest term that the server received since a line showed its own; it may or may not have adopted it.
  var highestReceivedTerm = Term.zero
  /// The higher term of a received message, which the next line that shows a term must confirm.
  var adopted: Adoption?
  /// The expected effect of the last received message, if it is an AppendEntries or InstallSnapshot request.
  var pending: PendingAppend?
  var pendingSnapshot: Snapshot?
  /// The latest snapshots that leaders have sent; the application may install one after further messages.
  var receivedSnapshots: [Snapshot] = []
  /// The highest index of a snapshot that was installed after further messages had arrived.
  var lateSnapshotIndex = LogIndex.zero
  /// Whether the last message's effect on the log is unknown: it shows too little, or it has no line.
  var hasUnknownEffect = false
  /// The term at the server's first line if that is a start; nil if it was already running.
  ///
  /// Any message of a higher term was sent after that line.
  var seenSince: Term?
  /// Whether a TimeoutNow request has arrived that was not known to be from an earlier term.
  var mayBeTransferTarget = false
  /// The highest commit index in a heartbeat for which its sender was blamed; committing it is not this server's fault.
  var misreportedCommit = LogIndex.zero

  var election = ReplayedElection()
  var leadership = ReplayedLeadership()
  var following = ReplayedFollowing()

  var lines = ReplayedLines()
  /// Whether the last line shows the server's state after its event.
  var isUpToDate = true
  /// The last line that was processed.
  var position: SourcePosition?

  /// Whether the server's steps may result from a message that it received before its first line.
  var mayFollowUnseenCause: Bool { cause == nil && hasUnknownEffect }

  mutating func restore(through index: LogIndex) { restoredIndex = max(restoredIndex, index) }

  /// Enters a term: the vote, the campaign and the leadership of the old one end.
  mutating func enter(_ term: Term, vote: Observed<ServerID?>, role: Role?) {
    self.term = term
    self.vote = vote
    self.role = role
    election = ReplayedElection()
    leadership = ReplayedLeadership()
    following = ReplayedFollowing()
    if commitIndex == nil { commitMayBeOld = true }
    lines.vote = nil
  }

  /// What belongs to the current term.
  var termState: TermState {
    TermState(
      term: term, vote: vote, voteLine: lines.vote, role: role, election: election, leadership: leadership,
      following: following)
  }

  /// Returns to a term that the server has not left after all.
  mutating func resume(_ state: TermState) {
    (term, vote, lines.vote, role) = (state.term, state.vote, state.voteLine, state.role)
    (election, leadership, following) = (state.election, state.leadership, state.following)
    if state.isBlurred {
      hasUnknownEffect = true
      log.forget(after: commitFloor)
    }
  }

  /// Marks the term, and all state that belongs to a term, as unknown.
  mutating func loseTerm() {
    if let term { lost = LostTerm(term: term, stored: adopted?.from ?? term, vote: vote, role: role) }
    term = nil
    vote = .unknown
    role = nil
    adopted = nil
    election = ReplayedElection()
    leadership = ReplayedLeadership()
    following = ReplayedFollowing()
    following.isWhole = false
  }
}

/// A message and the line in which it arrived.
struct ReceivedMessage {
  var message: Message
  var position: SourcePosition
}

/// What was known of a server before a line that does not show its term.
struct LostTerm {
  var term: Term
  /// The term that was certainly on disk: a server may crash before it adopts a received term.
  var stored: Term
  var vote: Observed<ServerID?>
  var role: Role?

  /// The term before a received one that no line has shown to be adopted.
  var termBeforeAdoption: Term? { stored < term ? stored : nil }

  /// The role, unless it may have changed without a line.
  func lastingRole(_ kinds: ShownKinds) -> Role? {
    kinds.showsRoles || role == .follower || role == .learner ? role : nil
  }

  /// The vote, if one was cast; it cannot change within its term.
  var givenVote: ServerID? {
    if case .known(let candidate) = vote { candidate } else { nil }
  }
}

/// A campaign in the current term: Raft Figure 2 (Candidates).
struct ReplayedElection {
  /// Whether the campaign has been seen from its beginning.
  var isWhole = false
  /// The voters whose votes have arrived, with the lines.
  var votes: [Supporter] = []
}

/// A leadership of the current term: Raft Figure 2 (Leaders: matchIndex).
struct ReplayedLeadership {
  /// Whether the trace shows the leadership from its beginning, and so every acknowledgement.
  var isWhole = false
  /// What each follower has acknowledged.
  var acknowledgements: [Supporter] = []
  /// The `matchIndex` that the trace showed last for each follower.
  var shownMatches: [Supporter] = []
  var reads: [ReplayedRead] = []

  /// The highest index that a server has acknowledged; nil where none has arrived.
  func match(of server: ServerID) -> LogIndex? {
    acknowledgements.first { $0.server == server }?.index
  }

  mutating func note(_ server: ServerID, through index: LogIndex, at position: SourcePosition) {
    let supporter = Supporter(server: server, index: index, position: position)
    guard let known = acknowledgements.firstIndex(where: { $0.server == server }) else {
      acknowledgements.append(supporter)
      return
    }
    if acknowledgements[known].index < index { acknowledgements[known] = supporter }
  }
}

/// The requests that have reached a follower in the current term.
struct ReplayedFollowing {
  /// Whether the trace shows all of these requests.
  var isWhole = true
  /// The latest few requests that had to be rejected, each with its prevLogIndex and prevLogTerm.
  private(set) var refusals: [Refusal] = []
  /// The highest index up to which a request may have verified the log.
  var verified = LogIndex.zero
  /// The highest leaderCommit in requests that may have been accepted.
  var leaderCommit = LogIndex.zero
  /// The highest leaderCommit in heartbeats that need no consistency check.
  var heartbeatCommit = LogIndex.zero

  struct Refusal {
    var reach: LogIndex
    var previous: LogPosition
    /// The term of the follower's own entry at `previous.index`; nil if it is missing or unknown.
    var own: Term?
  }

  private static let requestMaximum = 64

  /// Records a request through an index that may have been accepted.
  mutating func accept(_ reach: LogIndex) { verified = max(verified, reach) }

  mutating func refuse(_ refusal: Refusal) {
    refusals.append(refusal)
    if refusals.count > Self.requestMaximum { refusals.removeFirst() }
  }
}

/// The lines that showed a part of a server's state last, as witnesses.
struct ReplayedLines {
  var vote: Witness?
  var role: Witness?
  var commit: Witness?
  /// The line that showed the end of the log, or else the start.
  var log: Witness? {
    logEnd.map { Witness(position: $0.position, server: $0.server, statement: .logEnd($0.end)) } ?? start
  }
  /// Almost every line shows it, so it becomes a witness only when that is needed.
  var logEnd: (position: SourcePosition, server: ServerID, end: LogEnd)?
  var start: Witness?
  /// The line in which the leader proposed its latest configuration.
  var proposal: Witness?
  /// The line in which another server receives this server's highest acknowledgement.
  var heard: Witness?
}
