/// Passes each step to the replay, the properties and the record of terms.
struct StepRules: StepConsumer {
  private let symbols: TraceSymbols
  var readings: Readings
  /// Serves both layers, because some properties take their findings from its rules.
  var replay: Replay
  var terms = TermRecorder()
  var suspicions = Suspicions()
  private(set) var nameless = NamelessServers()
  /// The recorded steps that the rules of progress have not taken yet; nil if only safety is checked.
  var untaken: StepRuns?

  /// - Parameter catalogue: nil if the properties were not requested.
  init(symbols: TraceSymbols, catalogue: [PropertyKind]?) {
    self.symbols = symbols
    readings = Readings(catalogue)
    replay = Replay(symbols: symbols)
  }

  var state: CarriedState {
    get { readings.main.current }
    _modify { yield &readings.main.current }
  }

  mutating func take(_ step: Step) {
    switch step.kind {
    case .recorded:
      untaken?.add(step.line)
      take(recorded: step)
    case .reportedVote:
      untaken?.add(step.line)
      if let vote = judge(step.line.event, in: step) { record(step.line.event.with(vote), in: step) }
    case .unmarkedRestart:
      record(step.line.event, in: step)
      replay.noteRestart(step.line.event, slot: step.slot, dialect: step.line.dialect)
    case .possibleRestart(let restart): allow(for: restart, step)
    case .summarizedRestart: readings.consider(step.line.event, in: step, symbols) { _ in }
    }
  }

  mutating func take(aside line: SourceLine) {
    untaken?.add(line)
    guard line.event.name == .troubleReported else {
      return suspicions.consider(ofServerOrClient: line.event)
    }
    replay.pass(diagnostic: line.event, dialect: line.dialect)
  }

  private mutating func take(recorded step: Step) {
    if let vote = step.earlierVote { _ = judge(vote.event, in: step, isEarlierVote: true) }
    let corrected = judge(step.line.event, in: step)
    // A verdict may rest only on the state that a diagnostic shows.
    let isDiagnostic = step.line.event.name == .troubleReported
    guard let kind = isDiagnostic ? .observed : corrected else {
      suspicions.consider(ofServerOrClient: step.line.event)
      return record(step.line.event, in: step)
    }
    let event = step.line.event.with(kind)
    suspicions.consider(ofServerOrClient: event)
    record(event, in: step, isDiagnostic: isDiagnostic)
    if let entries = step.line.event.entriesWithoutTerm(removedIn: kind) {
      readings.considerEntries(of: entries, slot: step.slot, dialect: step.line.dialect, symbols: symbols)
    }
  }

  /// Begins a new process for the replay and the properties; that start has no line, so no finding can cite it.
  private mutating func allow(for restart: PossibleRestart, _ step: Step) {
    readings.consider(step.line.event.unseenStart, in: step, symbols) { context in
      guard restart == .suggested else { return }
      suspicions.consider(step.line.event, context)
      terms.consider(possibleStart: step.line.event, context)
    }
    replay.notePossibleRestart(slot: step.slot)
  }

  /// Passes an event to the replay, and returns what the properties must see if that differs from the line.
  private mutating func judge(_ event: TraceEvent, in step: Step, isEarlierVote: Bool = false) -> EventKind? {
    readings.main.prepare(for: event, slot: step.slot, step.line.dialect)
    return replay.consider(
      event, slot: step.slot, carried: &readings.main.current, dialect: step.line.dialect,
      input: step.line.input, isEarlierVote: isEarlierVote)
  }

  /// Passes an event to the properties and to the record of terms.
  private mutating func record(_ event: TraceEvent, in step: Step, isDiagnostic: Bool = false) {
    nameless.consider(event, symbols)
    readings.consider(event, in: step, symbols) { context in
      suspicions.consider(event, context)
      terms.consider(event, context, isDiagnostic: isDiagnostic)
    }
  }
}

extension TraceEvent {
  /// The entries that a correction has removed from a sent request; they were in the sender's log, whatever its term was.
  fileprivate func entriesWithoutTerm(removedIn corrected: EventKind) -> TraceEvent? {
    guard case .messageSent(var message) = kind, case .appendEntriesRequest(var request) = message.body,
      case .messageSent(let rest) = corrected, case .appendEntriesRequest(let kept) = rest.body,
      kept.entries.entries.count < request.entries.entries.count
    else { return nil }
    request.leaderCommit = .unknown
    message.term = .unknown
    message.body = .appendEntriesRequest(request)
    return TraceEvent(group: group, server: server, position: position, kind: .messageSent(message))
  }

  fileprivate func with(_ kind: EventKind) -> TraceEvent {
    var event = self
    event.kind = kind
    return event
  }
}
