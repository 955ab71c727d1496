/// Passes each step to the replay, the properties, the trees of entries and the record of terms.
struct StepRules: StepConsumer {
  private let symbols: TraceSymbols
  /// Serves both layers, because some properties take their findings from its rules.
  var replay: Replay
  /// Nil if the properties were not requested.
  var properties: PropertySet?
  var trees = TreeRecorder()
  var terms = TermRecorder()
  var suspicions = Suspicions()
  private(set) var nameless = NamelessServers()
  /// The recorded steps that the rules of progress have not taken yet; nil if only safety is checked.
  var untaken: StepRuns?

  /// - Parameter catalogue: nil if the properties were not requested.
  init(symbols: TraceSymbols, catalogue: [PropertyKind]?) {
    self.symbols = symbols
    properties = catalogue.map(PropertySet.init)
    replay = Replay(symbols: symbols)
  }

  mutating func judge(_ step: Step, before state: inout CarriedState) -> EventKind? {
    switch step.kind {
    case .recorded, .reportedVote:
      untaken?.add(step.line)
      if let vote = step.earlierVote { _ = judge(vote.event, in: step, &state, isEarlierVote: true) }
      let corrected = judge(step.line.event, in: step, &state)
      // A verdict may rest only on the state that a diagnostic shows.
      return step.isDiagnostic ? .observed : corrected
    case .unmarkedRestart: replay.noteRestart(step.line.event, slot: step.slot, dialect: step.line.dialect)
    case .possibleRestart: replay.notePossibleRestart(slot: step.slot)
    case .summarizedRestart: break
    }
    return nil
  }

  mutating func take(_ step: Step, as event: TraceEvent, _ context: EventContext) {
    if case .recorded = step.kind { suspicions.consider(ofServerOrClient: event) }
    switch step.kind {
    case .recorded, .reportedVote, .unmarkedRestart:
      nameless.consider(event, symbols)
      suspicions.consider(event, context)
      terms.consider(event, context, isDiagnostic: step.isDiagnostic)
    case .possibleRestart(.suggested):
      suspicions.consider(step.line.event, context)
      terms.consider(possibleStart: step.line.event, context)
    case .possibleRestart(.notExcluded), .summarizedRestart: break
    }
    take(fact: event, context)
  }

  mutating func take(fact event: TraceEvent, _ context: EventContext) {
    trees.take(fact: event, context)
    properties?.consider(event, context)
  }

  mutating func take(aside line: SourceLine) {
    untaken?.add(line)
    guard line.event.name == .troubleReported else {
      return suspicions.consider(ofServerOrClient: line.event)
    }
    replay.pass(diagnostic: line.event, dialect: line.dialect)
  }

  private mutating func judge(
    _ event: TraceEvent, in step: Step, _ state: inout CarriedState, isEarlierVote: Bool = false
  ) -> EventKind? {
    replay.consider(
      event, slot: step.slot, carried: &state, dialect: step.line.dialect, input: step.line.input,
      isEarlierVote: isEarlierVote)
  }
}
