import TraceCore

/// What the rules remember about one incarnation of a server, besides its `CarriedState`.
struct ReplayedProcess {
  /// The lines that showed a part of the state last.
  struct Lines {
    var term: Witness?
    var vote: Witness?
    var role: Witness?
    var voteRequest: Witness?
    var configuration: Witness?
    var start: Witness?
    @Indirect var logEnd: Cited<LogEnd>?

    /// The line that showed the end of the log, or else the start.
    var log: Witness? { logEnd.map { $0.witness(.logEnd($0.value)) } ?? start }
  }

  /// Its copies share each indirect part until they change it.
  static let blank = ReplayedProcess()

  /// Whether its log, commit index and last applied entry follow each of its steps.
  var isExact = false
  var lines = Lines()
  /// The roles that it has entered in a line that declares logged steps.
  var declaredRoles: [Role] = []

  /// The latest term in which it has voted, and the latest in which it has voted for itself.
  var votedTerm: Term?
  var ownVoteTerm: Term?
  var voteRequest: Ballot?
  /// The request that it received last, until its log changes.
  @Indirect var comparedLogs: ComparedLogs?
  /// The term of the election that it has started.
  var election: Known<Term>?
  /// The highest term in a message that it has sent.
  var entered: EnteredTerm?
  /// The first term that a running process showed; it may have led any earlier one.
  var firstShownTerm = Term.zero
  /// Whether it would have logged a leadership since its start, and has not.
  var hasNeverLed = false

  /// The log that its steps imply; unlike the carried log, it has the terms that only its leader's lines show.
  @Indirect var log = ShownLog()
  /// Its latest truncation, unless an append has restored what it had promised.
  @Indirect var truncation: Cited<LogIndex>?
  var commitIndex: LogIndex?
  /// Whether the commit index may have risen without a line before the current term or role began.
  var commitMayBeOld = false
  /// The commit index that a step showed last, and the term in which one did.
  var commitFloor = LogIndex.zero
  var commitTerm: Term?
  /// The commit index that was reported for exceeding the log, while it still does.
  var commitBeyondLog: LogIndex?
  /// Whether a commit has had a line in its present term and role.
  var writesCommits = false
  /// The highest commit index in a heartbeat for which its sender was blamed.
  var misreportedCommit = LogIndex.zero
  /// The last index that a snapshot which it took or installed covers.
  var snapshotFloor = LogIndex.zero
  /// The last index of the state that it recovered, or got in a leader's snapshot.
  ///
  /// It is committed even if the commit index is lower. hashicorp/raft restores a snapshot without raising its commit index.
  var restoredIndex = LogIndex.zero
  @Indirect var applied = AppliedEntries()

  /// The last message that it received, if that must explain its next steps.
  @Indirect var cause: Cited<Message>?
  /// Whether only background events have been logged since `cause`.
  var causeIsFresh = false
  /// The highest term that it received since a line showed its own; it may or may not have adopted it.
  var highestReceivedTerm = Term.zero
  @Indirect var adopted: Adoption?
  /// The expected effect of `cause`.
  @Indirect var pending: PendingAppend?
  @Indirect var pendingSnapshot: Snapshot?
  /// Whether the last message's effect on the log is unknown: it shows too little, or it has no line.
  var hasUnknownEffect = true
  /// The latest snapshots that leaders have sent; the application may install one after further messages.
  var receivedSnapshots: [Snapshot] = []
  /// The highest index of a snapshot that was installed after further messages had arrived.
  var lateSnapshotIndex = LogIndex.zero

  /// The terms in which a claim that it has sent, or an excess that it has received, waits for a line with its log.
  var termOfOpenClaim: Term?
  var termOfOpenExcess: Term?
  var sentRequests = RecentRequests()

  var requests = PendingRequests<RequestArrival>()
  @Indirect var inputs = RecentInputs()
  @Indirect var sender = OutdatedTerms.Sender()
  var reads: [OpenRead] = []
  @Indirect var changes = OpenChanges()
  /// The latest state with a term, in a trace of every message.
  @Indirect var shown: Cited<Observation>?
  /// The latest step, in a trace of every step, and whether its line shows the state after it.
  var position: SourcePosition?
  var isUpToDate = true

  /// Whether its steps may result from a message that it received before its first line.
  var mayFollowUnseenCause: Bool { cause == nil && hasUnknownEffect }

  mutating func restore(through index: LogIndex) { restoredIndex = max(restoredIndex, index) }

  /// Notes that the last message may have done anything to the uncommitted entries.
  mutating func loseEffect() {
    hasUnknownEffect = true
    log.forget(after: commitFloor)
  }

  /// Keeps only what its messages have shown.
  mutating func forgetSteps() {
    var next = ReplayedProcess.blank
    next.entered = entered
    next.requests = requests
    next.inputs = inputs
    next.sender = sender
    self = next
  }
}
