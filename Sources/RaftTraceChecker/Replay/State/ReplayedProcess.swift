/// What the rules remember about one incarnation of a server, besides its `CarriedState`.
struct ReplayedProcess {
  /// Its copies share each indirect part until they change it.
  static let blank = ReplayedProcess()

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

  /// Only what the lines after a summary may complete.
  var afterRemovedSteps: ReplayedProcess {
    var next = ReplayedProcess.blank
    next.openRequests = openRequests
    next.openReads = openReads
    next.openChanges = openChanges
    next.ownSnapshots.received = ownSnapshots.received
    return next
  }

  /// Keeps only what its messages have shown.
  mutating func forgetSteps() {
    var next = ReplayedProcess.blank
    next.enteredTerm = enteredTerm
    next.openRequests = openRequests
    next.inputs = inputs
    next.sentTerms = sentTerms
    self = next
  }
}

extension ReplayedProcess {
  /// Where the rules find each part during an event.
  final class Cells {
    let lastLines = Cell(blank.lastLines)
    let previousStep = Cell(blank.previousStep)
    let previousState = Cell(blank._previousState)
    let handling = Cell(blank.handling)
    let inputs = Cell(blank._inputs)
    let openRequests = Cell(blank.openRequests)
    let sentTerms = Cell(blank._sentTerms)
    let enteredTerm = Cell(blank.enteredTerm)
    let roleHistory = Cell(blank.roleHistory)
    let voting = Cell(blank.voting)
    let comparedLogs = Cell(blank._comparedLogs)
    let ownLog = Cell(blank._ownLog)
    let truncation = Cell(blank._truncation)
    let commitState = Cell(blank.commitState)
    let ownSnapshots = Cell(blank._ownSnapshots)
    let appliedEntries = Cell(blank._appliedEntries)
    let openMatches = Cell(blank._openMatches)
    let openReads = Cell(blank.openReads)
    let openChanges = Cell(blank._openChanges)

    /// Changes all parts at once; `body` must use only its argument.
    func change(_ body: (inout ReplayedProcess) -> Void) {
      var process = ReplayedProcess.blank
      process.exchange(with: self)
      body(&process)
      process.exchange(with: self)
    }
  }

  mutating func exchange(with cells: Cells) {
    cells.lastLines.exchange(&lastLines)
    cells.previousStep.exchange(&previousStep)
    cells.previousState.exchange(&_previousState)
    cells.handling.exchange(&handling)
    cells.inputs.exchange(&_inputs)
    cells.openRequests.exchange(&openRequests)
    cells.sentTerms.exchange(&_sentTerms)
    cells.enteredTerm.exchange(&enteredTerm)
    cells.roleHistory.exchange(&roleHistory)
    cells.voting.exchange(&voting)
    cells.comparedLogs.exchange(&_comparedLogs)
    cells.ownLog.exchange(&_ownLog)
    cells.truncation.exchange(&_truncation)
    cells.commitState.exchange(&commitState)
    cells.ownSnapshots.exchange(&_ownSnapshots)
    cells.appliedEntries.exchange(&_appliedEntries)
    cells.openMatches.exchange(&_openMatches)
    cells.openReads.exchange(&openReads)
    cells.openChanges.exchange(&_openChanges)
  }
}
