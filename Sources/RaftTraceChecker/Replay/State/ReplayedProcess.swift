/// What the rules remember about one incarnation of a server, besides its `CarriedState`.
final class ReplayedProcess {
  var lastLines = LastLines()
  var previousStep = PreviousStep()
  /// The latest state with a term, in a trace of every message.
  @Indirect var previousState: Cited<Observation>?

  var handling = Handling()
  @Indirect var inputs = RecentInputs()
  var openRequests = PendingRequests<RequestArrival>()
  @Indirect var sentTerms = OutdatedTerms.Sender()
  /// The highest term in a message that it has sent.
  var enteredTerm: EnteredTerm?

  var roleHistory = RoleHistory()
  var voting = Voting()
  /// The vote request that it received last, until its log changes.
  @Indirect var comparedLogs: ComparedLogs?

  /// The log that its steps imply; unlike the carried log, it has the terms that only its leader's lines show.
  @Indirect var ownLog = ShownLog()
  /// Its latest truncation, unless an append has restored what it had promised.
  @Indirect var truncation: Cited<LogIndex>?
  var commitState = CommitState()
  @Indirect var ownSnapshots = ProcessSnapshots()
  @Indirect var appliedEntries = AppliedEntries()

  @Indirect var openMatches = OpenMatches()
  var openReads: [OpenRead] = []
  @Indirect var openChanges = OpenChanges()

  func copy() -> ReplayedProcess {
    let copy = ReplayedProcess()
    copy.lastLines = lastLines
    copy.previousStep = previousStep
    copy._previousState = _previousState
    copy.handling = handling
    copy._inputs = _inputs
    copy.openRequests = openRequests
    copy._sentTerms = _sentTerms
    copy.enteredTerm = enteredTerm
    copy.roleHistory = roleHistory
    copy.voting = voting
    copy._comparedLogs = _comparedLogs
    copy._ownLog = _ownLog
    copy._truncation = _truncation
    copy.commitState = commitState
    copy._ownSnapshots = _ownSnapshots
    copy._appliedEntries = _appliedEntries
    copy._openMatches = _openMatches
    copy.openReads = openReads
    copy._openChanges = _openChanges
    return copy
  }
}
