/// Turns the lines of each server into its steps, and carries its state through them.
///
/// The rules of safety, the rules of progress and the history all take these steps.
///
/// Programs differ in when they write a line. One that may begin a longer step is therefore held back until the server's next lines
/// decide it, so the steps of different servers can come in another order than their lines.
struct Stepper {
  let symbols: TraceSymbols
  private(set) var slots: ServerSlots
  private var preCandidates = PreCandidates()
  private var joiner = StepJoiner()
  private var voteTerms = VoteTerms()
  /// Sees each line before it is joined with others.
  var survey = LineSurvey()
  /// The servers' states after the steps so far, which each `EventContext` shares.
  var states = Indirect(wrappedValue: CarriedState())
  /// Says which values last from one step to the next.
  var changes = RecordedChanges()

  /// - Parameter joinsHalfSteps: whether actions that may make one legal step are put in its order, or dropped.
  init(symbols: TraceSymbols, joinsHalfSteps: Bool = true) {
    self.symbols = symbols
    slots = ServerSlots(symbols: symbols)
    joiner.joinsHalfSteps = joinsHalfSteps
  }

  /// The lines that may be the first of a step, although they were passed on by themselves.
  var unprovenHabits: [SourcePosition: PossibleHabit] { joiner.unprovenHabits }

  /// Takes in the next line of a source, and passes on the steps that are complete.
  mutating func add(_ line: SourceLine, passingTo consumer: inout some StepConsumer) {
    survey.consider(line)
    switch line.event.kind {
    case .reported(let report) where line.event.observation.isEmpty:
      let voter = report.trouble == .secondVote ? slots.knownSlot(of: line.event, input: line.input) : nil
      guard let voter else { return consumer.take(aside: line) }
      advance(by: Step(kind: .reportedVote, line: line, slot: voter), passingTo: &consumer)
    case .clientCalled where symbols.areClients(line.event.server),
      .clientReturned where symbols.areClients(line.event.server):
      consumer.take(aside: line)
    case .reported, .clientCalled, .clientReturned: pass(line, slot(of: line), to: &consumer)
    default:
      guard line.event.summarizes == nil else { return add(summary: line, passingTo: &consumer) }
      add(change: line, passingTo: &consumer)
    }
  }

  /// Passes on a restart for each server of a source, because a line that could not be read may have shown one.
  mutating func addGap(in input: Int, _ dialect: SourceDialect, passingTo consumer: inout some StepConsumer) {
    changes.noteGap()
    for key in slots.keys(ofInput: input) {
      let position = SourcePosition(file: key.file, line: 0)
      let start = TraceEvent(group: key.group, server: key.server, position: position, kind: .start)
      let line = SourceLine(event: start, dialect: dialect, input: input)
      advance(by: step(.unmarkedRestart, line, slot(of: line)), passingTo: &consumer)
    }
  }

  /// Passes on the lines that are held back, because nothing will complete their steps.
  mutating func release(to consumer: inout some StepConsumer) {
    for line in preCandidates.releaseAll() { join(line, slot(of: line), passingTo: &consumer) }
    for slot in joiner.slotsWithHeldLines {
      for line in joiner.release(slot) { pass(line, slot, to: &consumer) }
    }
  }

  private mutating func slot(of line: SourceLine) -> Int { slots.slot(of: line.event, input: line.input) }

  private mutating func add(change line: SourceLine, passingTo consumer: inout some StepConsumer) {
    let slot = slot(of: line)
    survey.consider(change: line, slot: slot)
    guard let lines = preCandidates.lines(for: line, slot: slot) else {
      return join(line, slot, passingTo: &consumer)
    }
    for line in lines { join(line, slot, passingTo: &consumer) }
  }

  /// Takes in a state that the server has reached by steps which `minimize` has removed.
  private mutating func add(summary line: SourceLine, passingTo consumer: inout some StepConsumer) {
    let slot = slot(of: line)
    survey.consider(summary: line)
    for held in preCandidates.release(slot) { join(held, slot, passingTo: &consumer) }
    for held in joiner.release(slot) { pass(held, slot, to: &consumer) }
    if line.event.summarizes == .restart {
      advance(
        by: step(.summarizedRestart, line.replaced(by: line.event.unseenStart), slot), passingTo: &consumer)
    }
    pass(line, slot, to: &consumer)
  }

  private mutating func join(_ line: SourceLine, _ slot: Int, passingTo consumer: inout some StepConsumer) {
    states.wrappedValue.select(slot)
    if joiner.passes(line, slot: slot, after: &states.wrappedValue) { return pass(line, slot, to: &consumer) }
    while let joined = joiner.next(slot: slot, after: &states.wrappedValue) {
      pass(joined, slot, to: &consumer)
    }
  }

  /// Passes on the step of a line, after the restart that the line shows without marking it.
  private mutating func pass(_ line: SourceLine, _ slot: Int, to consumer: inout some StepConsumer) {
    states.wrappedValue.select(slot)
    if let restart = Self.restart(before: line, in: &states.wrappedValue) {
      advance(by: step(restart, line.replaced(by: line.event.impliedStart), slot), passingTo: &consumer)
    }
    advance(by: step(.recorded, line, slot), passingTo: &consumer)
  }

  private mutating func step(_ kind: Step.Kind, _ line: SourceLine, _ slot: Int) -> Step {
    Step(kind: kind, line: line, slot: slot, earlierVote: voteTerms.confirmed(by: line.event, slot))
  }

  /// - Parameter state: `inout` only spares a copy.
  private static func restart(before line: SourceLine, in state: inout CarriedState) -> Step.Kind? {
    let logsAfterEnd = state.after.hasEnded && !line.event.isStart && line.event.showsRunningServer
    if logsAfterEnd { return .unmarkedRestart }
    guard line.event.isState(in: line.dialect),
      let restart = PossibleRestart(at: line.event, after: state.after)
    else { return nil }
    // A lower commit index alone hides nothing in a trace whose lines are in time, and mark each restart.
    let isRuledOut = restart == .notExcluded && line.dialect.needs.grants([.everyRestart, .ownOrder])
    return isRuledOut ? nil : .possibleRestart(restart)
  }
}

extension TraceEvent {
  /// False for what a client or the network may record about a server that is down.
  fileprivate var showsRunningServer: Bool {
    let isOfOthers = [.clientCalled, .clientReturned, .messageDropped, .messageDuplicated].contains(name)
    return !isOfOthers || !observation.isEmpty
  }
}
