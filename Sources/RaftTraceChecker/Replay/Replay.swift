// The replay takes events and checks each against Raft's rules. It hands on a `ReplayResult`, with a
// `Finding` for a step that is proven unsafe and a `ReplayDeviation` for one that is not. Start with
// `EventRules`, which says which rules run for an event, and `Rule`, which names the file of each rule. The
// stored properties of a rule list the parts of the folder State that it reads and changes.

/// Replays a trace against Raft's rules, server by server and line by line.
///
/// A step of Raft changes one server, based on its state and the message that it receives. Each server is therefore tracked
/// separately, and an unknown value may be anything. A line is rejected if no step explains it for any unknown values. The order
/// of different servers' lines is used only if the source declares it causal.
package struct Replay {
  /// What belongs to no single group.
  struct Shared {
    var findings = ReplayFindings()
    var quorums: QuorumRecord
    var outdatedTerms = OutdatedTerms()
    var repeatedCampaigns = RepeatedCampaigns()
    var sent = SentMessages()
    /// Whether the lines name their process, so that those of a killed one are already left out.
    var namesProcesses = false
    var lineCount = 0
  }

  /// The rules, and the cells in which they find the state; it holds nothing between two events.
  private final class Engine {
    let state: LentState
    let step: EventRules

    init(symbols: TraceSymbols) {
      state = LentState(symbols: symbols)
      step = EventRules(Wiring(state))
    }
  }

  let symbols: TraceSymbols
  private(set) var shared: Shared
  private(set) var servers = ReplayedServers()
  private(set) var groups: [ReplayedGroup] = []
  private var engine: Engine
  /// By input.
  private var kinds: [Int: ShownKinds] = [:]
  private var latestKinds = ShownKinds()
  private var latestInput: Int?
  private var inputsWithGaps: Set<Int> = []
  /// Whether all steps of all servers come in one order, cause before effect.
  package private(set) var isInOrder = true

  package init(symbols: TraceSymbols) {
    self.symbols = symbols
    engine = Engine(symbols: symbols)
    shared = Shared(quorums: QuorumRecord(symbols: symbols))
  }

  package var outdatedTerms: OutdatedTerms { shared.outdatedTerms }

  /// Whether the membership of a group seems to change without a line.
  package func hasUnrecordedChange(in group: GroupID) -> Bool {
    shared.quorums[group].unrecordedChange != nil
  }

  package mutating func note(namesProcesses: Bool) { shared.namesProcesses = namesProcesses }

  /// Takes in the next event of a server.
  ///
  /// - Parameters:
  ///   - slot: a dense number for the server's lines in one file.
  ///   - carried: the server's state before the event, whose implied values are advanced.
  ///   - isEarlierVote: whether the event only gives the term of a vote that an earlier line has shown.
  /// - Returns: what the properties must see, if that differs from the line.
  package mutating func consider(
    _ event: TraceEvent, slot: Int, carried: inout CarriedState, dialect: SourceDialect,
    input: Int,
    isEarlierVote: Bool
  ) -> EventKind? {
    if !isEarlierVote { count(event, dialect) }
    include(event, slot: slot, input: input)
    if dialect.isComplete { latestKinds.note(event.kind) }
    if !dialect.isFromDeployedSystem, let step = shared.repeatedCampaigns.consider(event, slot: slot) {
      shared.findings.deviations.add(step.nearMisses[0], at: event) { step }
    }
    if !isKnownUniquelyReferenced(&engine) { engine = Engine(symbols: symbols) }
    let state = engine.state
    state.current.begin(
      event, dialect: dialect, kinds: latestKinds, lineCount: shared.lineCount,
      namesProcesses: shared.namesProcesses)
    state.current.place(
      slot: slot, input: input, after: servers.processes[slot].previousStep.position, prior: carried.implied)
    carried.implied.isExact = dialect.isComplete

    let group = Int(event.group.rawValue)
    state.borrow(&servers, slot: slot, &carried)
    state.exchange(&shared, &groups[group])
    defer {
      state.exchange(&shared, &groups[group])
      state.giveBack(&servers, slot: slot, &carried)
    }
    if let removed = event.summarizes {
      engine.step.resume(after: removed)
      return nil
    }
    guard isEarlierVote else { return engine.step.run() }
    engine.step.runOnEarlierVote()
    return nil
  }

  /// Takes in a diagnostic that shows nothing about its server's state.
  package mutating func pass(diagnostic event: TraceEvent, dialect: SourceDialect) {
    shared.quorums.consider(diagnostic: event)
    if !dialect.isComplete { count(event, dialect) }
  }

  /// Takes in a restart that has no line.
  package mutating func noteRestart(slot: Int, dialect: SourceDialect) {
    guard servers.slots.contains(slot) else { return }
    if !dialect.isComplete { servers.processes[slot].forgetSteps() }
    if dialect.reusesIdentities { servers.lasting[slot].promises = Promises() }
    servers.lasting[slot].promises.committed = nil
    servers.processes[slot].comparedLogs = nil
  }

  /// Forgets what a server keeps only in memory, before a state that may be the first of another process.
  mutating func notePossibleRestart(slot: Int) {
    guard servers.slots.contains(slot) else { return }
    servers.processes[slot].forgetSteps()
    servers.lasting[slot].promises.committed = nil
  }

  /// Forgets all that missing lines may have changed in the servers of an input.
  package mutating func noteGap(input: Int) {
    inputsWithGaps.insert(input)
    shared.findings.noteGap(input: input)
    for slot in servers.slots where servers.lasting[slot].recording.key?.input == input {
      servers.noteGap(in: slot)
    }
  }

  private mutating func count(_ event: TraceEvent, _ dialect: SourceDialect) {
    shared.lineCount += 1
    shared.findings.count(event, isComplete: dialect.isComplete)
    if !dialect.isOrdered || !dialect.isComplete { isInOrder = false }
  }

  private mutating func include(_ event: TraceEvent, slot: Int, input: Int) {
    if let other = latestInput, other != input {
      kinds[other] = latestKinds
      latestKinds = kinds[input] ?? ShownKinds()
      isInOrder = false
    }
    latestInput = input
    servers.extend(through: slot)
    guard !servers.hasLines(in: slot) else { return }
    let group = Int(event.group.rawValue)
    while groups.count <= group { groups.append(ReplayedGroup()) }
    servers.lasting[slot].recording.key = HistoryKey(event, input: input)
    if inputsWithGaps.contains(input) { servers.noteGap(in: slot) }
    groups[group].record.slots[event.server, default: []].append(slot)
    shared.quorums.include(slot: slot, group: group)
  }
}
