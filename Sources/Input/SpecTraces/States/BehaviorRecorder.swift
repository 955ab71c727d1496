package import TraceEvents

/// Keeps the states of a file's behaviors, within a bound on memory.
///
/// The oldest states are dropped first, so those that remain are consecutive and end with the failing one.
package struct BehaviorRecorder {
  /// The most servers, log entries, events and differences that the kept states may hold in all.
  var capacity = 400_000
  package var behaviors: [GroupID: CheckedBehavior] = [:]

  private let symbols: TraceSymbols
  /// The groups that have states, the oldest first.
  private var groups: ArraySlice<GroupID> = []
  private var size = 0
  private var previous: (number: Int, variables: [String: SpecValue])?
  private var comparison = StateComparison(first: [:])

  package init(_ symbols: TraceSymbols) { self.symbols = symbols }

  /// The number of a group's latest state.
  func lastNumber(in group: GroupID) -> Int? { groups.last == group ? previous?.number : nil }

  /// A state with its action and its differences from the previous one, which it then replaces.
  mutating func compare(_ state: SpecState, _ vocabulary: SpecVocabulary, in group: GroupID) -> BehaviorState
  {
    if groups.last != group { begin(group) }
    let name = state.action ?? SpecLayout.action(in: state, vocabulary)
    let arguments = state.parameters.map { $0.name ?? $0.textTLA }
    var kept = BehaviorState(
      number: state.number ?? (previous?.number ?? 0) + 1, position: state.position,
      action: state.definition ?? name.map { BehaviorState.Action($0, arguments: arguments) })
    // Quint keeps the action in variables of its own.
    let variables = state.variables.filter { !$0.key.hasPrefix("mbt::") }
    if previous == nil { comparison = StateComparison(first: variables) }
    kept.differences = comparison.differences(from: previous?.variables ?? [:], to: variables)
    if previous != nil { kept.changedVariables = kept.differences.map(\.variable).uniqued }
    previous = (kept.number, (previous?.variables ?? [:]).merging(variables) { $1 })
    return kept
  }

  /// Adds a state to a behavior that has begun.
  package mutating func keep(_ kept: BehaviorState, in group: GroupID) {
    if size + kept.size > capacity { dropOldStates() }
    size += kept.size
    behaviors[group]?.states.append(kept)
  }

  /// Fills in the variables that have just been recognized, which have had the same values in all kept states.
  mutating func complete(_ concepts: [SpecConcept], from servers: SpecServers, in group: GroupID) {
    var states = behaviors[group]?.states ?? []
    for i in states.indices {
      for k in states[i].servers.indices {
        guard let server = servers[symbols[states[i].servers[k].id]] else { continue }
        states[i].servers[k].copy(concepts, from: server)
      }
    }
    behaviors[group]?.states = states
  }

  /// Records the first value that could be a configuration and is not understood.
  mutating func note(_ membership: SpecMembership, in group: GroupID) {
    let wasExplained = membership.unread == nil
    if wasExplained { behaviors[group]?.unreadMembership = nil }
    guard let unread = membership.unread, let behavior = behaviors[group],
      behavior.unreadMembership == nil,
      let state = unread.coversPast ? behavior.states.first : behavior.states.last
    else { return }
    behaviors[group]?.unreadMembership = .init(variable: unread.variable, state: state.number)
  }

  /// Says that all servers were voters in the kept states, or withdraws that assumption.
  mutating func revise(configuration: Observed<ConfigurationID>, in group: GroupID) {
    var states = behaviors[group]?.states ?? []
    for i in states.indices {
      for k in states[i].servers.indices { states[i].servers[k].observation.configuration = configuration }
      for k in states[i].events.indices { states[i].events[k].observation.configuration = configuration }
    }
    behaviors[group]?.states = states
  }

  /// Begins a behavior, and discards any earlier states of its group.
  package mutating func begin(_ group: GroupID) {
    groups.append(group)
    previous = nil
    behaviors[group, default: CheckedBehavior()].states = []
    behaviors[group]?.droppedStates = 0
  }

  /// Frees half of the capacity, so that the cost of moving the other states is amortized.
  private mutating func dropOldStates() {
    while let group = groups.first {
      let states = behaviors[group]?.states ?? []
      var count = 0
      while count < states.count, size > capacity / 2 {
        size -= states[count].size
        count += 1
      }
      behaviors[group]?.states = Array(states[count...])
      behaviors[group]?.droppedStates += count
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
  /// Each 256 bytes of a value count as one more difference.
  fileprivate var size: Int {
    let texts = differences.flatMap { [$0.key, $0.old, $0.new] }.reduce(0) { $0 + ($1?.utf8.count ?? 0) }
    let messages = namedSendings.count + namedArrivals.count
    return servers.reduce(1 + events.count + messages + differences.count + texts / 256) {
      $0 + 1 + ($1.log?.count ?? 0)
    }
  }
}
