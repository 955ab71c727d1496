/// Keeps the states of an input's behaviors in `TraceSymbols.behaviors`, within a bound on memory.
///
/// The oldest states are dropped first, so those that remain are consecutive and end with the failing one.
package struct BehaviorRecorder {
  /// The most servers, log entries and events that the kept states may hold in all.
  var capacity = 400_000

  private let symbols: TraceSymbols
  /// The groups that have states, the oldest first.
  private var groups: ArraySlice<GroupID> = []
  private var size = 0
  private var previous: (number: Int, variables: [String: SpecValue])?

  package init(_ symbols: TraceSymbols) { self.symbols = symbols }

  /// Adds a state with the events of its step.
  mutating func record(
    _ state: SpecState, servers: [BehaviorState.Server], events: [TraceEvent], _ reading: SpecReading,
    in group: GroupID
  ) {
    if groups.last != group { begin(group) }
    let name = state.action ?? SpecLayout.action(in: state, reading.vocabulary)
    let arguments = state.parameters.map { $0.name ?? $0.textTLA }
    var kept = BehaviorState(
      number: state.number ?? (previous?.number ?? 0) + 1, position: state.position,
      action: state.definition ?? name.map { BehaviorState.Action($0, arguments: arguments) })
    kept.servers = servers
    kept.globalTerm = reading.globalTerm(in: state)
    kept.events = events
    if let earlier = previous?.variables {
      kept.changedVariables = state.variables.filter {
        earlier[$0.key] != $0.value && earlier[$0.key]?.canonical != $0.value.canonical
      }.keys.sorted()
    }
    previous = (kept.number, state.variables)
    keep(kept, in: group)
  }

  /// Adds a state to a behavior that has begun.
  package mutating func keep(_ kept: BehaviorState, in group: GroupID) {
    if size + kept.size > capacity { dropOldStates() }
    size += kept.size
    symbols.behaviors[group]?.states.append(kept)
  }

  /// Fills in the variables that have just been recognized, which have had the same values in all kept states.
  func complete(_ concepts: [SpecConcept], from servers: SpecServers, in group: GroupID) {
    var states = symbols.behaviors[group]?.states ?? []
    for i in states.indices {
      for k in states[i].servers.indices {
        guard let server = servers[symbols[states[i].servers[k].id]] else { continue }
        states[i].servers[k].copy(concepts, from: server)
      }
    }
    symbols.behaviors[group]?.states = states
  }

  /// Discards the states of an earlier reading of the same input.
  package mutating func begin(_ group: GroupID) {
    groups.append(group)
    previous = nil
    symbols.behaviors[group, default: CheckedBehavior()].states = []
    symbols.behaviors[group]?.droppedStates = 0
  }

  /// Frees half of the capacity, so that the cost of moving the other states is amortized.
  private mutating func dropOldStates() {
    while let group = groups.first {
      let states = symbols.behaviors[group]?.states ?? []
      var count = 0
      while count < states.count, size > capacity / 2 {
        size -= states[count].size
        count += 1
      }
      symbols.behaviors[group]?.states = Array(states[count...])
      symbols.behaviors[group]?.droppedStates += count
      guard count == states.count, groups.count > 1 else { return }
      groups.removeFirst()
    }
  }
}

extension BehaviorState.Server {
  fileprivate mutating func copy(_ concepts: [SpecConcept], from server: SpecServer) {
    if concepts.contains(.currentTerm) { observation.currentTerm = server.currentTerm }
    if concepts.contains(.votedFor) { observation.votedFor = server.votedFor }
    if concepts.contains(.commitIndex) { observation.commitIndex = server.commitIndex }
    guard concepts.contains(.log) else { return }
    log = server.log?.entries
    observation.lastLogIndex = server.observation.lastLogIndex
    observation.lastLogTerm = server.observation.lastLogTerm
    observation.durableIndex = server.observation.durableIndex
  }
}

extension BehaviorState {
  fileprivate var size: Int { servers.reduce(1 + events.count) { $0 + 1 + ($1.log?.count ?? 0) } }
}
