import TraceEvents

/// Translates CCF's trace lines into Raft events.
///
/// A line shows the state before the effect for a received message, an append or a commit, and after it for a role change or a
/// sent message. Effects without a line of their own, such as a truncation or a retirement, are emitted before the line that
/// reveals them.
struct CCFInterpreter {
  /// The most entries that one event lists; beyond that, only their count is given.
  static let entriesListedMaximum: UInt64 = 1_024

  let symbols: TraceSymbols
  /// Indexed by server number.
  var views: [CCFServerView] = []
  var leaderLogs = CCFLeaderLogs()
  /// Whether a line was lost, so that a server that seems new may have appeared before.
  private var hasLoss = false

  init(symbols: TraceSymbols) {
    self.symbols = symbols
  }

  /// Appends the events of a line in the order in which they happened; throws if a required field is missing.
  mutating func append(
    _ line: CCFLine, at position: SourcePosition, to events: inout [TraceEvent]
  ) throws(MissingField) {
    let function = try require(Observed(line.function), "msg.function")
    let server = try require(Observed(line.state.server), "msg.state.node_id")
    var step = CCFStep(
      line: line, function: function, server: server, number: Int(server.rawValue), position: position)
    while views.count <= step.number { views.append(CCFServerView()) }
    if !views[step.number].isKnown { begin(&step) }
    try emitEvents(&step)
    views[step.number].role = Observed(line.state.leadership?.role).or(views[step.number].role)
    views[step.number].appended = step.appended
    events.append(contentsOf: step.events)
  }

  /// Forgets what the servers have shown, because a line was lost that may have been about any of them.
  mutating func forgetServers() {
    views = []
    leaderLogs = CCFLeaderLogs()
    hasLoss = true
  }

  /// Emits the start of a new server: with an empty state, and as leader if it is the first.
  private mutating func begin(_ step: inout CCFStep) {
    views[step.number].isKnown = true
    views[step.number].last = step.state.last
    let isFirst =
      switch step.function {
      case .bootstrap: true
      case .becomeLeader: step.state.last == .known(.zero) && step.line.configurations?.isEmpty ?? false
      default: false
      }
    guard !hasLoss, isFirst || step.state.isBlank else { return }
    var blank = Observation()
    blank.currentTerm = step.state.view
    blank.role = .known(isFirst ? .leader : .follower)
    blank.lastLogIndex = .known(.zero)
    blank.lastLogTerm = .known(.zero)
    blank.commitIndex = .known(.zero)
    if !isFirst { blank.votedFor = .known(nil) }
    step.emit(.start, blank)
    views[step.number].role = blank.role
    views[step.number].last = .known(.zero)
  }

  private mutating func emitEvents(_ step: inout CCFStep) throws(MissingField) {
    switch step.function {
    case .bootstrap: try bootstrap(&step)
    case .replicate: try replicate(&step)
    case .addConfiguration: try addConfiguration(&step)
    case .executeAppendEntries: execute(&step)
    case .commit: try commit(&step)
    case .becomePreVoteCandidate: becomes(.preCandidate, &step)
    case .becomeCandidate: becomes(.candidate, &step)
    case .becomeLeader: becomeLeader(&step)
    case .becomeFollower: becomeFollower(&step)
    case .sendAppendEntries, .send: try send(&step)
    case .receiveAppendEntries, .receive: try receive(&step)
    case .dropPending: try drop(&step)
    case .other:
      catchUp(&step)
      step.emit(.observed, observation(step, .before))
    }
  }

  /// The state that a line shows.
  func observation(_ step: CCFStep, _ moment: Observation.Moment) -> Observation {
    var observation = Observation()
    observation.moment = moment
    observation.currentTerm = step.state.view
    observation.role = Observed(step.state.leadership?.role)
    observation.commitIndex = step.state.commit
    observation.lastLogIndex = step.state.last
    observation.configuration = views[step.number].configuration(symbols)
    return observation
  }

  /// The observation of an event in the middle of a step, where only the term is certain.
  func passing(_ step: CCFStep) -> Observation {
    var observation = Observation()
    observation.currentTerm = step.state.view
    return observation
  }
}

/// A line and the events that it yields.
struct CCFStep {
  let line: CCFLine
  let function: CCFFunction
  let server: ServerID
  /// The server's index in `CCFInterpreter.views`.
  let number: Int
  let position: SourcePosition
  var events: [TraceEvent] = []
  /// The last entry that the line appends.
  var appended: LogIndex?

  var state: CCFState { line.state }

  mutating func emit(_ kind: EventKind, _ observation: Observation) {
    events.append(TraceEvent(server: server, position: position, kind: kind, observation: observation))
  }
}
