/// The event that is being judged, and what its source declares; rules only read it, as an `EventReader`.
final class CurrentEvent {
  /// The divergences that change how logs and votes relate to messages, so that messages give no bounds.
  static let unsupported = DivergenceSet(
    .rollsBackAtElection, .rollsBackAtStepDown, .comparesCommittableLogs, .quorumsInEveryConfiguration,
    .untracedVoteAnswers, .refusesInTermOfMatch, .firstLeaderUnelected, .handlesInSteps, .asksItself)

  let symbols: TraceSymbols
  fileprivate var event = TraceEvent(
    group: GroupID(0), server: ServerID(0), position: SourcePosition(file: FileID(0), line: 0),
    kind: .observed)
  fileprivate var dialect = SourceDialect()
  fileprivate var kinds = ShownKinds()
  fileprivate var slot = 0
  fileprivate var input = 0
  fileprivate var lineCount = 0
  fileprivate var isContinued = false
  fileprivate var isState = false
  fileprivate var prior = CarriedState().implied
  fileprivate var isCorrected = false
  fileprivate var uncorrectedMessage: Message?
  /// Whether the lines name their process, so that those of a killed one are already left out.
  private(set) var namesProcesses = false

  init(symbols: TraceSymbols) { self.symbols = symbols }

  func begin(
    _ event: TraceEvent, dialect: SourceDialect, kinds: ShownKinds, lineCount: Int, namesProcesses: Bool
  ) {
    self.event = event
    self.dialect = dialect
    self.kinds = dialect.isComplete ? kinds : ShownKinds()
    self.lineCount = lineCount
    self.namesProcesses = namesProcesses
    isState = event.isState(in: dialect, symbols)
    isCorrected = false
  }

  /// Notes the event's server, and where its previous step left it.
  func place(slot: Int, input: Int, after position: SourcePosition?, prior: TrackedState) {
    self.slot = slot
    self.input = input
    self.prior = prior
    isContinued = position == event.position
  }

  /// Replaces the event's message by one without the fields that would mislead.
  func correct(to kind: EventKind) {
    uncorrectedMessage = event.message
    event.kind = kind
    isCorrected = true
  }
}

/// A type that judges or follows the current event.
protocol EventReader: AnyObject {
  var current: CurrentEvent { get }
}

extension EventReader {
  /// It lacks the fields of a message that would mislead.
  @inline(__always) var event: TraceEvent { current.event }
  /// The state that the event's line shows.
  @inline(__always) var state: Observation { current.event.observation }
  @inline(__always) var dialect: SourceDialect { current.dialect }
  @inline(__always) var kinds: ShownKinds { current.kinds }
  @inline(__always) var symbols: TraceSymbols { current.symbols }
  @inline(__always) var slot: Int { current.slot }
  @inline(__always) var input: Int { current.input }
  /// The implied state before the line.
  @inline(__always) var prior: TrackedState { current.prior }
  /// Whether an earlier event of the server comes from the same line, so that nothing happened between the two.
  @inline(__always) var isContinued: Bool { current.isContinued }
  /// Whether the rules about states judge how the line's values follow from the earlier ones.
  @inline(__always) var isState: Bool { current.isState }
  @inline(__always) var isCorrected: Bool { current.isCorrected }
  @inline(__always) var isComplete: Bool { dialect.isComplete }
  @inline(__always) var isAfter: Bool { state.moment == .after }
  @inline(__always) var storesAtOnce: Bool { dialect.durability == .atOnce }

  /// Whether the log, the commit index and the last applied entry follow each step, as they do not across a summary.
  @inline(__always) var followsEachStep: Bool { isComplete && event.summarizes == nil }

  /// Whether the line's state precedes any vote that its event gives.
  @inline(__always) var showsEarlierState: Bool { !isAfter || event.isStart }

  /// Whether every message that a server receives has a line before its effects.
  @inline(__always) var showsEveryCause: Bool {
    isComplete && dialect.showsMessages && !has(.untracedMessages)
  }

  /// Whether a message without a line was neither sent nor received.
  @inline(__always) var declaresEveryMessage: Bool {
    dialect.showsMessages && (isComplete || dialect.coverage == .whole)
  }

  @inline(__always) var messagesGiveBounds: Bool {
    let keepsIdentities = !dialect.reusesIdentities && !dialect.mixesClusters
    return keepsIdentities && dialect.divergences.isDisjoint(with: CurrentEvent.unsupported)
  }

  /// Whether a response binds its sender; that needs no other message to have a line.
  @inline(__always) var keepsPromises: Bool { messagesGiveBounds && !dialect.isFromPrints }

  /// Whether a server may drop its uncommitted entries at an election or a step-down.
  @inline(__always) var rollsBack: Bool { has(.rollsBackAtElection) || has(.rollsBackAtStepDown) }

  /// The place of the line, if the order of its input can be trusted.
  var moment: Moment? { dialect.isOrdered ? Moment(input: input, count: current.lineCount) : nil }

  /// The event's message as its line has it.
  var writtenMessage: Message? { isCorrected ? current.uncorrectedMessage : event.message }

  /// The message of the line, as it was sent.
  var sentStatement: Statement { writtenMessage.map { .sent($0) } ?? .stopped }

  @inline(__always) func has(_ divergence: Divergence) -> Bool { dialect.divergences.contains(divergence) }

  func areOne(_ a: ServerID, _ b: ServerID) -> Bool { a == b || symbols.canonical(a) == symbols.canonical(b) }
}
