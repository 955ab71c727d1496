// The replay takes events and checks each against Raft's rules. It hands on a `ReplayResult`, with a
// `Finding` for a step that is proven unsafe and a `ReplayDeviation` for one that is not. Start with
// `EventRules`, which says which rules run for an event, and `Rule`, which names the file of each rule.
// `StepReader` lists what a rule can read, and the folder State has what the rules remember.

/// Replays a trace against Raft's rules, server by server and line by line.
///
/// A step of Raft changes one server, based on its state and the message that it receives. Each server is therefore tracked
/// separately, and an unknown value may be anything. A line is rejected if no step explains it for any unknown values. The order
/// of different servers' lines is used only if the source declares it causal.
package struct Replay {
  let symbols: TraceSymbols
  /// Holds all that the rules remember; copies of the replay share it until one of them goes on.
  private var step: ReplayedStep
  private var lineCount = 0
  /// By input.
  private var kinds: [Int: ShownKinds] = [:]
  private var latestKinds = ShownKinds()
  private var latestInput: Int?
  private var inputsWithGaps: Set<Int> = []
  /// Whether all steps of all servers come in one order, cause before effect.
  package private(set) var isInOrder = true

  package init(symbols: TraceSymbols) {
    self.symbols = symbols
    step = ReplayedStep(of: ReplayMemory(quorums: QuorumRecord(symbols: symbols)), symbols: symbols)
  }

  /// Only to be read.
  var run: ReplayMemory { step.run }

  private mutating func ownRun() -> ReplayMemory {
    if !isKnownUniquelyReferenced(&step) { step = ReplayedStep(of: run.copy(), symbols: symbols) }
    return run
  }

  /// What a correct server would have after its lines so far.
  package func implied(in slot: Int) -> TrackedState { run.servers[slot].implied }

  package var outdatedTerms: OutdatedTerms { run.outdatedTerms }

  /// Whether the membership of a group seems to change without a line.
  package func hasUnrecordedChange(in group: GroupID) -> Bool {
    run.quorums[group].unrecordedChange != nil
  }

  mutating func declare(_ configurations: [GroupID: ConfigurationID]) {
    ownRun().quorums.declared = configurations
  }

  /// Takes in the next event of a server.
  ///
  /// - Parameters:
  ///   - slot: a dense number for the server's lines in one file.
  ///   - carried: the server's state before the event; `inout` only spares a copy.
  ///   - isEarlierVote: whether the event only gives the term of a vote that an earlier line has shown.
  /// - Returns: what the properties must see, if that differs from the line.
  package mutating func consider(
    _ event: TraceEvent, slot: Int, carried: inout CarriedState, dialect: SourceDialect,
    input: Int,
    isEarlierVote: Bool
  ) -> EventKind? {
    let run = ownRun()
    if !isEarlierVote { count(event, dialect) }
    include(event, slot: slot, input: input)
    if dialect.isComplete { latestKinds.note(event.kind) }
    if !dialect.needs.denies(.oneCluster), let repeated = run.repeatedCampaigns.consider(event, slot: slot) {
      run.findings.deviations.add(repeated, at: event)
    }
    step.begin(
      event, dialect: dialect, kinds: latestKinds, lineCount: lineCount)
    step.enter(slot: slot, input: input, from: &carried)
    defer { step.leave(to: &carried) }
    let rules = EventRules(step: step)
    if let removed = event.summarizes {
      rules.resume(after: removed)
      return nil
    }
    guard isEarlierVote else { return rules.run() }
    rules.runOnEarlierVote()
    return nil
  }

  /// Takes in a diagnostic that shows nothing about its server's state.
  package mutating func pass(diagnostic event: TraceEvent, dialect: SourceDialect) {
    ownRun().quorums.consider(diagnostic: event)
    if !dialect.isComplete { count(event, dialect) }
  }

  /// Takes in a restart that has no line.
  package mutating func noteRestart(_ start: TraceEvent, slot: Int, dialect: SourceDialect) {
    let run = ownRun()
    guard run.servers.indices.contains(slot) else { return }
    if !dialect.isComplete { run.forgetSteps(in: slot) }
    if start.isUnseen || !dialect.isComplete { run.servers[slot].implied.forget() }
    if dialect.reusesIdentities { run.servers[slot].promises = Promises() }
    run.servers[slot].promises.committed = nil
    run.processes[slot].comparedLogs = nil
  }

  /// Forgets what a server keeps only in memory, before a state that may be the first of another process.
  mutating func notePossibleRestart(slot: Int) {
    let run = ownRun()
    guard run.servers.indices.contains(slot) else { return }
    run.forgetSteps(in: slot)
    run.servers[slot].implied.forget()
    run.servers[slot].promises.committed = nil
  }

  /// Forgets all that missing lines may have changed in the servers of an input.
  package mutating func noteGap(input: Int) {
    let run = ownRun()
    inputsWithGaps.insert(input)
    run.findings.noteGap(input: input)
    for slot in run.servers.indices where run.servers[slot].recording.key?.input == input {
      run.noteGap(in: slot)
    }
  }

  private mutating func count(_ event: TraceEvent, _ dialect: SourceDialect) {
    lineCount += 1
    run.findings.count(event, isComplete: dialect.isComplete)
    if !dialect.isOrdered || !dialect.isComplete { isInOrder = false }
  }

  private mutating func include(_ event: TraceEvent, slot: Int, input: Int) {
    if let other = latestInput, other != input {
      kinds[other] = latestKinds
      latestKinds = kinds[input] ?? ShownKinds()
      isInOrder = false
    }
    latestInput = input
    let group = Int(event.group.rawValue)
    run.include(slot: slot, group: group)
    guard run.servers[slot].recording.key == nil else { return }
    run.servers[slot].recording.key = HistoryKey(event, input: input)
    if inputsWithGaps.contains(input) { run.noteGap(in: slot) }
    run.groups[group].record.slots[event.server, default: []].append(slot)
    run.quorums.include(slot: slot, group: group)
  }
}
