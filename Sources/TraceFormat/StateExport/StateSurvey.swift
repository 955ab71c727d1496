/// Surveys a whole trace before its states are written, because every state needs all variables of all servers.
///
/// A variable is written if it is known for every server in every state. A state cannot hold a bound, and must not combine an old
/// role with a new term. An event that leaves a written variable uncertain therefore repeats all previous values of its server.
/// That is allowed if the event shows nothing new, or if it is part of a step whose last event shows the server's state.
///
/// A server's initial state comes from its first event: the state of a start, the state before an event, or the state of an event
/// that changes nothing.
package struct StateSurvey {
  private let symbols: TraceSymbols
  /// Decides which values may have changed between two events of a server.
  package let dialect: SourceDialect
  private var servers: [ServerID: ExportedServer] = [:]
  private(set) var initial: [ServerID: ExportedServer] = [:]
  /// The variables that cannot be written, because a state would lack their value for some server.
  private var unknown: Set<StateVariable> = [.action]
  /// The variables that a server has not shown again since its latest change.
  private var pending: [ServerID: [StateVariable]] = [:]
  /// Whether the payload of every entry is known.
  private(set) var entriesHaveValues = true
  /// Whether every message has all fields of its record in raft.tla.
  private var messagesAreWhole = true
  /// The groups, in the order of their numbers.
  package private(set) var groups: [GroupID] = []
  package private(set) var eventCount = 0

  /// Surveys a trace that shows every change of a server's state.
  package init(symbols: TraceSymbols) {
    var dialect = SourceDialect()
    dialect.isComplete = true
    self.init(symbols: symbols, dialect: dialect)
  }

  /// Surveys a trace of a given dialect; unless that is complete, a value is known only at the events that show it.
  package init(symbols: TraceSymbols, dialect: SourceDialect) {
    self.symbols = symbols
    self.dialect = dialect
  }

  package mutating func consider(_ event: TraceEvent) {
    eventCount += 1
    if !groups.contains(event.group) { groups = (groups + [event.group]).sorted() }
    if servers[event.server] == nil { initial[event.server] = state(before: event) }
    let earlier = servers[event.server] ?? initial[event.server] ?? ExportedServer()
    var server = earlier
    server.follow(event, dialect: dialect, symbols: symbols)
    servers[event.server] = server
    let uncertain = StateVariable.allCases.filter { !server.knows($0) }
    let endsLeadership = earlier.role == .known(.leader) && server.role != earlier.role
    let showsNews = server.showsNews(since: earlier)
    if uncertain.isEmpty {
      pending[event.server] = nil
    } else if dialect.isComplete || event.name == .start || (showsNews && !event.observation.isEmpty) {
      unknown.formUnion(uncertain)
      pending[event.server] = nil
    } else if endsLeadership || (showsNews && event.message == nil) {
      pending[event.server] = uncertain
    } else {
      pending[event.server]?.removeAll { !uncertain.contains($0) }
    }
    note(event.kind)
    let listsValues = event.observedLog?.entries.allSatisfy(\.payload.isKnown) ?? false
    if event.summarizes != nil, !listsValues, event.observation.lastLogIndex != .known(.zero) {
      entriesHaveValues = false
    }
  }

  var serversByName: [ServerID] { symbols.sortedByName(Array(initial.keys)) }

  /// The variables that are known throughout, in the order of raft.tla.
  ///
  /// Messages are written only if the trace shows all of them, each after its cause.
  func variables(dialect: SourceDialect) -> [StateVariable] {
    StateVariable.allCases.filter { variable in
      switch variable {
      case .messages: dialect.showsMessages && dialect.isOrdered && messagesAreWhole && !dialect.isExcerpt
      case .action: true
      case .stepsMayBeMissing: !dialect.isComplete || !dialect.isOrdered || dialect.isExcerpt
      case .currentTerm, .state, .votedFor, .log, .commitIndex: isKnown(variable)
      }
    }
  }

  /// Whether a variable is known for every server in every state.
  private func isKnown(_ variable: StateVariable) -> Bool {
    switch variable {
    case .currentTerm, .state, .votedFor, .log, .commitIndex:
      !unknown.contains(variable) && !pending.values.joined().contains(variable)
        && initial.values.allSatisfy { $0.knows(variable) }
    case .messages, .action, .stepsMayBeMissing: false
    }
  }

  /// Whether any per-server variable can be written.
  package var knowsServers: Bool { StateVariable.allCases.contains { isKnown($0) } }

  private mutating func note(_ kind: EventKind) {
    switch kind {
    case .entriesAppended(let batch):
      if batch.entries.contains(where: { !$0.payload.isKnown }) { entriesHaveValues = false }
    case .messageSent(let message), .messageReceived(let message), .messageDropped(let message),
      .messageDuplicated(let message):
      if message.valueInTLA(entriesHaveValues: false, symbols: symbols) == nil { messagesAreWhole = false }
      if case .appendEntriesRequest(let request) = message.body,
        request.entries.entries.contains(where: { !$0.payload.isKnown })
      {
        entriesHaveValues = false
      }
    default: break
    }
  }

  private func state(before event: TraceEvent) -> ExportedServer {
    var shown = ExportedServer()
    let holds = event.observation.moment == .before || event.kind.leavesServerUnchanged
    if holds {
      var event = event
      event.kind = .observed
      shown.follow(event, dialect: dialect, symbols: symbols)
    }
    return shown
  }
}

extension EventKind {
  /// Whether the state that the event shows also held before it.
  fileprivate var leavesServerUnchanged: Bool {
    switch self {
    case .start, .stop, .crash, .serverNamed, .messageSent, .messageDropped, .messageDuplicated, .persisted,
      .applied, .clientCalled, .clientReturned, .reported, .observed:
      true
    case .roleChanged, .campaignStarted, .voteDecided, .leaderObserved, .messageReceived, .entriesAppended,
      .logTruncated, .committed, .snapshotTaken, .snapshotInstalled, .configurationProposed,
      .configurationInUse, .leaseHeld:
      false
    }
  }
}
