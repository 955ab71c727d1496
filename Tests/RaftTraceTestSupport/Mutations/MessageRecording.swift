package import RaftModel
package import RaftTraceChecker
package import TraceFormat

/// A run as a recorder at the network layer writes it: starts, memberships and messages, and at most the state after each step.
package struct MessageRecording {
  package let symbols = TraceSymbols()
  package private(set) var events: [TraceEvent] = []
  package var dialect = SourceDialect()
  /// The names of the model's servers, which start in the order of their numbers.
  private(set) var names: [ServerID] = []
  private var configurations: [ServerID: Observed<ConfigurationID>] = [:]

  /// For each step, the number of events up to its end; the first element counts the starts.
  package private(set) var ends: [Int] = []

  private var followsGuide = false

  /// - Parameters:
  ///   - showsState: whether each step is followed by its server's state, as a lab's `TraceState` gives it.
  ///   - followsGuide: whether it also has the configurations that come into use, and the operations of clients.
  package init(
    _ steps: [ModelStep], of model: RaftModel, showsState: Bool = false, followsGuide: Bool = false
  ) {
    self.followsGuide = followsGuide
    var trace = BehaviorTrace(of: model, symbols: symbols)
    dialect.showsMessages = true
    dialect.coverage = .whole
    dialect.isOrdered = true
    for i in model.initialState.allServers {
      trace.begin(model.initialState, servers: [i])
      take(&trace.events, state: showsState ? model.initialState[i] : nil)
    }
    ends = [events.count]
    for step in steps {
      trace.record(step)
      take(&trace.events, state: showsState ? step.action.server.map { step.after[$0] } : nil)
    }
  }

  /// A recording to which `take` adds the steps.
  init() {
    dialect.showsMessages = true
    dialect.coverage = .whole
    dialect.isOrdered = true
  }

  /// Moves the events of one step into the recording, without what a recorder does not see.
  mutating func take(_ step: inout [TraceEvent], state: ServerState?) {
    for whole in step {
      if whole.observation.configuration.isKnown {
        configurations[whole.server] = whole.observation.configuration
      }
      if case .configurationInUse(let change) = whole.kind {
        configurations[whole.server] = .known(change.configuration)
      }
      var event = TraceEvent(
        server: whole.server, position: whole.position, kind: whole.kind, time: whole.time)
      event.rpc = whole.rpc
      switch whole.kind {
      case .start:
        event.observation.configuration = whole.observation.configuration
        if !names.contains(whole.server) { names.append(whole.server) }
      case .messageSent, .messageReceived, .configurationProposed: break
      case .configurationInUse, .clientCalled, .clientReturned: if !followsGuide { continue }
      default: continue
      }
      add(event)
    }
    if let state, let last = step.last {
      var event = TraceEvent(server: last.server, position: last.position, kind: .observed, time: last.time)
      event.observation.currentTerm = .known(state.currentTerm)
      event.observation.role = .known(state.role)
      event.observation.lastLogIndex = .known(state.lastLog.index)
      event.observation.lastLogTerm = .known(state.lastLog.term)
      event.observation.commitIndex = .known(state.commitIndex)
      event.observation.lastApplied = .known(state.lastApplied)
      event.observation.snapshotIndex = .known(state.log.snapshot.position.index)
      event.observation.configuration = configurations[last.server] ?? .unknown
      event.observation.votedFor = .known(state.votedFor.map { names[Int($0.rawValue)] })
      add(event)
    }
    step.removeAll(keepingCapacity: true)
    ends.append(events.count)
  }

  private mutating func add(_ event: TraceEvent) {
    events.append(event)
    events[events.count - 1].position.line = UInt32(events.count)
  }

  package func check() -> CheckReport {
    var checker = TraceChecker(symbols: symbols)
    for event in events { checker.consider(event, dialect: dialect) }
    return checker.finish()
  }

  /// Logs as a recorder without the server's lock may: responses and requests late, and receipts early.
  ///
  /// A line stays on its side of a start, and a message is still sent before it is received.
  package mutating func blurOrder(using random: inout SeededRandom) {
    for _ in 0..<3 * events.count where events.count > 1 {
      let i = Int.random(in: 0..<events.count - 1, using: &random)
      let first = events[i]
      let second = events[i + 1]
      guard let earlier = first.message, let later = second.message, earlier != later else { continue }
      if first.server != second.server || first.kind.name == .messageSent { events.swapAt(i, i + 1) }
    }
  }

  /// Removes two thirds of the states, as a recorder that polls misses them.
  package mutating func hideSomeStates(using random: inout SeededRandom) {
    events.removeAll { $0.kind == .observed && Int.random(in: 0..<3, using: &random) > 0 }
  }

  /// Leaves the configurations to the starts and to the lines about them.
  package mutating func hideConfigurationsInStates() {
    for i in events.indices where events[i].kind == .observed {
      events[i].observation.configuration = .unknown
    }
  }

  package mutating func hide(_ name: EventName) { events.removeAll { $0.kind.name == name } }

  /// Calls each pre-candidate a candidate.
  package mutating func hidePreCandidates() {
    for i in events.indices where events[i].observation.role == .known(.preCandidate) {
      events[i].observation.role = .known(.candidate)
    }
  }

  /// Removes the `matchIndex` that Figure 2's response does not have.
  package mutating func hideMatchIndices() {
    for i in events.indices {
      guard var message = events[i].message, case .appendEntriesResponse(var response) = message.body else {
        continue
      }
      response.matchIndex = .unknown
      message.body = .appendEntriesResponse(response)
      events[i].kind = events[i].kind.name == .messageSent ? .messageSent(message) : .messageReceived(message)
    }
  }

  /// Puts the lines of one server after those of another, as if each had a file of its own.
  package mutating func groupByServer() {
    events = Set(events.map(\.server)).sorted().flatMap { server in events.filter { $0.server == server } }
    dialect.isOrdered = false
  }
}
