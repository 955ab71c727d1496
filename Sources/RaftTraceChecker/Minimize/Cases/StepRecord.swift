import TraceFormat

/// What a trace has recorded about a wrong step and the earlier steps of its server.
struct StepRecord {
  let inputs: StepInputs
  /// The server's state after each of its events.
  let states: [KnownState]
  let situation: StepSituation?
  /// The rule that the step breaks, with the values that show it.
  let breach: Finding?
  /// The events that send or receive a message; those of a model include the messages that its check leaves out.
  let exchanges: [TraceEvent]
  /// The servers that have lines in the step's group.
  let servers: [ServerID]
  /// The number of voters by which the step was judged, if its rule counts them.
  let voterCount: Int?
  /// Whether each message that reaches the server has a line, so that none is to be inferred.
  let showsReceipts: Bool
  let symbols: TraceSymbols

  /// - Parameter states: for each event, the state of its server after it.
  init?(
    of story: ViolationStory, events: [TraceEvent], states: [KnownState], situation: StepSituation?,
    exchanges: [TraceEvent], dialect: SourceDialect, _ symbols: TraceSymbols
  ) {
    guard let inputs = StepInputs(of: story, among: events) else { return nil }
    let history = HistoryKey(inputs.events[0], input: 0)
    let own = events.indices.filter { HistoryKey(events[$0], input: 0) == history }
    self.inputs = inputs
    self.states = own.prefix(inputs.events.count).map { states[$0] }
    self.situation = situation
    breach = story.subject.breaches.first ?? story.traced
    self.exchanges = exchanges.filter { $0.kind.message != nil && $0.group == story.group }
    self.symbols = symbols
    showsReceipts =
      dialect.showsMessages && (dialect.isComplete || events.contains { $0.receivedMessage != nil })
    servers = events.filter { $0.group == story.group }.map(\.server).uniqued
    switch story.traced?.values {
    case .fewVotes(let tally)?, .fewCopies(_, let tally)?: voterCount = tally.voterCount
    default: voterCount = nil
    }
  }

  /// The server's events up to and including the step.
  var events: [TraceEvent] { inputs.events }
  var step: Witness { inputs.step }
  var result: KnownState { states[states.count - 1] }

  /// The place of the first event of the step's line.
  var stepPlace: Int { events.firstIndex { $0.position == step.position } ?? 0 }

  /// The restart that the step is, or whose recovered state it shows.
  var restartPlace: Int? {
    if events.last?.isStart == true { return events.count - 1 }
    let showsState = events[stepPlace...].allSatisfy { $0.kind == .observed }
    let isDecision = step.statement.commitIndex != nil || result.state.role == .known(.leader)
    return showsState && !isDecision && stepPlace > 1 && events[stepPlace - 1].isStart ? stepPlace - 1 : nil
  }

  /// Whether lines show the votes and acknowledgements that the server has counted, and not only those that arrived.
  var showsTally: Bool { events.contains { $0.volatileState != nil } }

  /// Whether lines show the server's log, which is otherwise derived from its messages.
  var showsLog: Bool {
    events.contains { $0.kind.name == .entriesAppended || !$0.isStart && $0.observation.lastLogIndex.isKnown }
  }

  /// The message that the step's line sends.
  var sent: Message? {
    if case .messageSent(let message)? = events.last?.kind { message } else { nil }
  }

  func state(before place: Int) -> KnownState { place > 0 ? states[place - 1] : (ShownState(), ShownLog()) }

  /// Whether the server leads the step's term before the event at a place.
  func leads(before place: Int) -> Bool {
    let term = state(before: place).state.ledTerm
    return term != nil && term == result.state.term.lowerBound
  }
}
