/// Makes each rule once, and hands it the parts of the state and the other rules that it declares.
///
/// Only initializers see it. Two rules must not use each other, because neither could be made first.
final class Wiring {
  let state: LentState

  init(_ state: LentState) { self.state = state }

  private(set) lazy var missingSteps = MissingSteps(self)
  private(set) lazy var recorder = Recorder(self)

  private(set) lazy var configurations = Configurations(self)
  private(set) lazy var knownCommits = KnownCommits(self)
  private(set) lazy var knownPromises = KnownPromises(self)
  private(set) lazy var ledTerms = LedTerms(self)
  private(set) lazy var peers = Peers(self)
  private(set) lazy var possibleEntries = PossibleEntries(self)

  private(set) lazy var corrections = Corrections(self)
  private(set) lazy var earlierEffects = EarlierEffects(self)
  private(set) lazy var misleadingFields = MisleadingFields(self)
  private(set) lazy var recordingLimits = RecordingLimits(self)
  private(set) lazy var summarizedSteps = SummarizedSteps(self)

  private(set) lazy var adoptions = Adoptions(self)
  private(set) lazy var leaderRequests = LeaderRequests(self)
  private(set) lazy var offers = Offers(self)
  private(set) lazy var promising = Promising(self)
  private(set) lazy var responses = Responses(self)
  private(set) lazy var restarts = Restarts(self)
  private(set) lazy var storing = Storing(self)
  private(set) lazy var transitions = Transitions(self)

  private(set) lazy var acknowledgements = Acknowledgements(self)
  private(set) lazy var applying = Applying(self)
  private(set) lazy var ballots = Ballots(self)
  private(set) lazy var candidacies = Candidacies(self)
  private(set) lazy var commitIndex = CommitIndex(self)
  private(set) lazy var diskWrites = DiskWrites(self)
  private(set) lazy var divergentCommands = DivergentCommands(self)
  private(set) lazy var electionRestriction = ElectionRestriction(self)
  private(set) lazy var elections = Elections(self)
  private(set) lazy var falseMatches = FalseMatches(self)
  private(set) lazy var givenVotes = GivenVotes(self)
  private(set) lazy var handovers = Handovers(self)
  private(set) lazy var leaderCommits = LeaderCommits(self)
  private(set) lazy var leaderLog = LeaderLog(self)
  private(set) lazy var logChanges = LogChanges(self)
  private(set) lazy var logEnds = LogEnds(self)
  private(set) lazy var membershipChanges = MembershipChanges(self)
  private(set) lazy var membershipInUse = MembershipInUse(self)
  private(set) lazy var messageTerms = MessageTerms(self)
  private(set) lazy var olderEntries = OlderEntries(self)
  private(set) lazy var progress = Progress(self)
  private(set) lazy var promisedEntries = PromisedEntries(self)
  private(set) lazy var promisedVotes = PromisedVotes(self)
  private(set) lazy var reads = Reads(self)
  private(set) lazy var recoveredState = RecoveredState(self)
  private(set) lazy var roles = Roles(self)
  private(set) lazy var shownLogs = ShownLogs(self)
  private(set) lazy var shownVotes = ShownVotes(self)
  private(set) lazy var skippedCommands = SkippedCommands(self)
  private(set) lazy var snapshots = Snapshots(self)
  private(set) lazy var terms = Terms(self)
  private(set) lazy var voteRequests = VoteRequests(self)

  private(set) lazy var messageStep = MessageRules(self)
}
