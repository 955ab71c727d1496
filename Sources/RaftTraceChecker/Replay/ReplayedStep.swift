/// The event that is being judged, with what its source declares and the state before it; a rule reads it as a `StepReader`.
final class ReplayedStep {
  /// The divergences that change how logs and votes relate to messages, so that messages give no bounds.
  static let unsupported = DivergenceSet(
    .rollsBackAtElection, .rollsBackAtStepDown, .comparesCommittableLogs, .quorumsInEveryConfiguration,
    .untracedVoteAnswers, .refusesInTermOfMatch, .firstLeaderUnelected, .handlesInSteps, .asksItself)

  let symbols: TraceSymbols
  let run: ReplayMemory
  private(set) var event = TraceEvent(
    group: GroupID(0), server: ServerID(0), position: SourcePosition(file: FileID(0), line: 0),
    kind: .observed)
  private(set) var dialect = SourceDialect()
  private(set) var needs = SourceDialect().needs
  private(set) var kinds = ShownKinds()
  private(set) var slot = 0
  private(set) var groupNumber = 0
  private(set) var input = 0
  private(set) var lineCount = 0
  private(set) var isContinued = false
  private(set) var isState = false
  private(set) var prior = TrackedState()
  private(set) var isCorrected = false
  private(set) var uncorrectedMessage: Message?
  private(set) var carried = CarriedState()

  var answered: [OpenRequest] = []

  init(of run: ReplayMemory, symbols: TraceSymbols) {
    self.run = run
    self.symbols = symbols
  }

  /// Whether the user has declared the voters of any group.
  var hasDeclaredVoters: Bool { !run.quorums.declared.isEmpty }

  func begin(_ event: TraceEvent, dialect: SourceDialect, kinds: ShownKinds, lineCount: Int) {
    self.event = event
    groupNumber = Int(event.group.rawValue)
    self.dialect = dialect
    needs = dialect.needs
    self.kinds = dialect.isComplete ? kinds : ShownKinds()
    self.lineCount = lineCount
    isState = event.isState(in: dialect)
    isCorrected = false
    if !answered.isEmpty { answered = [] }
  }

  /// Notes the event's server, and where its previous step left it.
  func enter(slot: Int, input: Int, from state: inout CarriedState) {
    self.slot = slot
    self.input = input
    isContinued = run.processes[slot].previousStep.position == event.position
    prior = run.servers[slot].implied
    run.servers[slot].implied.isExact = dialect.isComplete
    swap(&carried, &state)
  }

  /// Gives back the server's state, which was moved here to spare a copy.
  func leave(to state: inout CarriedState) { swap(&carried, &state) }

  /// Replaces the event's message by one without the fields that would mislead.
  func correct(to kind: EventKind) {
    uncorrectedMessage = event.message
    event.kind = kind
    isCorrected = true
  }
}
