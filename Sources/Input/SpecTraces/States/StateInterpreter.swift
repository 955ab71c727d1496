package import TraceEvents
import TraceIO

/// Translates the states of a specification's behavior into Raft events.
///
/// Each step is derived from the difference between two states, never from Raft's rules, so that a faulty specification's trace
/// shows what it really did. A server's events within a step have the order of the model's own traces: received messages, term,
/// vote, role, log, commit index, sent messages.
///
/// - Payloads are compared without the order of their elements, because TLC's JSON writes sets and sequences alike.
/// - With one global term, a leader has the term of its election, and followers have none.
/// - A commit point with a term and an index counts only at a server whose log holds that entry.
/// - A message is delivered in the step that handles it, not in an earlier one that only adopts its term, such as
///   `UpdateTerm`.
/// - A message is lost if it leaves the network without changing its destination, although it should have had an effect.
///   Otherwise it was handled.
/// - No verdict depends on an action's name, unless a mapping declares what that action does.
package struct StateInterpreter {
  /// The assumptions that the checker may make about the specification, given its states so far.
  package private(set) var dialect: SourceDialect

  /// Whether `nextIndex` and `matchIndex` are read; false for a tool whose states may be in the middle of a step.
  var readsProgress = true
  var recorder: BehaviorRecorder
  /// The number of a behavior's first state; nil for a tool whose numbers skip although no step is missing.
  var firstNumber: Int? = 1
  /// The first state that could not be read as Raft's, which the reader reports after the differences of the later ones.
  var refusal: ReadingError?

  private let vocabulary: SpecVocabulary
  let symbols: TraceSymbols
  @Indirect private var behavior: Behavior?
  private(set) var group: GroupID = TraceSymbols.defaultGroup
  private var behaviorCount = 0
  /// Whether the rest of the behavior is only compared, because it is of another system.
  private var onlyCompares = false
  /// Whether events are emitted for sent and received messages; the kept states have them in any case.
  private var emitsMessages = true
  /// Whether a message enters the network in a later step than the one that sends it.
  private var holdsMessagesBack = false

  /// What is kept of a behavior (TLA+'s term for one run): mainly its first and its latest state.
  private struct Behavior {
    var reading: SpecReading
    var recognition: SpecRecognition
    let firstState: SpecState
    var state: SpecState
    var inventory = SpecInventory()
    /// By server, the request that it has begun to handle.
    var unfinished: [String: Message] = [:]
    var initial: [String: SpecServer] = [:]
    var servers: SpecServers = []
    var network = SpecNetwork()
    var calls = CallInterpreter()
    var progress: SpecProgress?
    var commitHistory: SpecCommitHistory?
    /// By server, the vote of an older term that the state still shows.
    var oldVotes: [String: Observed<ServerID?>] = [:]
  }

  /// Interns names in `symbols`, which all readers of an input share.
  package init(mapping: SpecMapping = .standard, symbols: TraceSymbols) {
    vocabulary = SpecVocabulary(mapping)
    self.symbols = symbols
    dialect = mapping.dialect
    recorder = BehaviorRecorder(symbols)
  }

  /// Begins an independent behavior, which becomes a separate group; the first is the default group.
  package mutating func beginBehavior() {
    behavior = nil
    onlyCompares = false
    behaviorCount += 1
    group = behaviorCount == 1 ? TraceSymbols.defaultGroup : symbols.group("behavior \(behaviorCount)")
  }

  /// Forgets the last state because the next one could not be read; the following state restarts the behavior.
  package mutating func forgetState() {
    behavior = nil
    dialect.isComplete = false
  }

  /// Appends the events of the step to a state, or the servers' starts for a behavior's first state.
  ///
  /// Throws if the variables are not those of Raft, or hold invalid values.
  package mutating func append(
    _ state: SpecState, to events: inout [TraceEvent]
  ) throws(StateError) {
    try interpret(state, compare(state), &events)
  }

  /// Appends the events of a state if it can be read as Raft's, and records its differences in any case.
  mutating func append(_ printed: SpecState, of file: String, to events: inout [TraceEvent]) {
    var state = printed
    let qualifier = state.removeQualifier()
    let compared = compare(state)
    recorder.behaviors[group]?.qualifier = qualifier
    do throws(StateError) {
      if !onlyCompares { return try interpret(state, compared, &events) }
    } catch {
      let isFirst = recorder.behaviors[group]?.states.isEmpty != false
      if isFirst {
        SpecInventory.describe(foreign: state, in: &recorder.behaviors[group, default: CheckedBehavior()])
      }
      onlyCompares = isFirst && error.isAboutWholeState
      if !onlyCompares { refusal = refusal ?? error.reading(file: file, line: Int(state.position.line)) }
      forgetState()
    }
    recorder.keep(compared, in: group)
  }

  /// Compares a state with the previous one, and starts the servers again if states are missing between them.
  private mutating func compare(_ state: SpecState) -> BehaviorState {
    if behaviorCount == 0 { beginBehavior() }
    vocabulary.mapping.collector?.add(state, in: group)
    let expected = firstNumber.map { first in recorder.lastNumber(in: group).map { $0 + 1 } ?? first }
    var compared = recorder.compare(state, vocabulary, in: group)
    if let expected, compared.number > expected {
      compared.followsGap = true
      forgetState()
    }
    return compared
  }

  private mutating func interpret(_ state: SpecState, _ compared: BehaviorState, _ events: inout [TraceEvent])
    throws(StateError)
  {
    if state.saysThatStepsMayBeMissing { dialect.isComplete = false }
    var kept = compared
    if var last = behavior {
      try advance(&last, to: state, &events, kept: &kept)
      keep(last, kept)
    } else {
      let first = events.count
      let new = try begin(state, &events)
      kept.events = Array(events[first...])
      keep(new, kept)
    }
  }

  /// Stores a behavior that has reached a new state, and records that state.
  private mutating func keep(_ behavior: Behavior, _ compared: BehaviorState) {
    var kept = behavior
    var state = compared
    let layout = behavior.reading.layout
    state.servers = behavior.servers.map { name, server in
      var observation = server.observation
      observation.votedFor = behavior.oldVotes[name] ?? server.votedFor
      return BehaviorState.Server(
        symbols.server(name), observation, log: server.log?.entries,
        volatile: behavior.progress?.volatileState(of: name, server, behavior.reading))
    }
    state.globalTerm = behavior.reading.globalTerm(in: behavior.state)
    for (i, difference) in state.differences.enumerated() {
      state.differences[i].part =
        behavior.reading.part(of: difference, behavior.servers, behavior.network)?.rawValue
    }
    recorder.keep(state, in: group)
    if layout.globalTerm != nil || !layout.unread.isEmpty { dialect.isComplete = false }
    recorder.note(behavior.reading.membership, in: group)
    kept.inventory.noteRoles(behavior.servers, after: self.behavior?.servers ?? [], behavior.state, layout)
    kept.inventory.describe(
      behavior.state, behavior.reading, commits: behavior.commitHistory?.variable,
      in: &recorder.behaviors[group, default: CheckedBehavior()])
    self.behavior = kept
  }

  /// Reads the last state again if the step to `state` reveals the meaning of further variables.
  private mutating func recognizeVariables(_ last: inout Behavior, _ state: SpecState) throws(StateError) {
    let concepts = last.recognition.recognize(from: last.state, to: state, &last.reading)
    guard !concepts.isEmpty else { return }
    last.servers = try last.reading.servers(in: last.state, after: (last.state, last.servers))
    last.initial = [:]
    for (name, server) in try last.reading.servers(in: last.firstState, after: nil) {
      last.initial[name] = server
    }
    recorder.complete(concepts, from: last.servers, in: group)
  }

  /// Reads the first variable that gains a request before the first election as the network; a second one with messages makes it partial.
  private mutating func recognizeNetwork(_ last: inout Behavior, _ state: SpecState) {
    let networks = last.recognition.newNetworks(from: last.state, to: state, last.reading)
    if last.reading.layout.messages != nil {
      if !networks.isEmpty { noteHiddenReception() }
    } else if let network = networks.sole,
      !last.servers.contains(where: { $0.server.role == .known(.leader) })
    {
      last.reading.layout.messages = network
      dialect.showsMessages = emitsMessages && vocabulary.mapping.dialect.showsMessages
    }
  }

  /// Corrects what was assumed of the voters in all states so far.
  private mutating func revise(_ last: inout Behavior, configuration: Observed<ConfigurationID>) {
    for i in last.servers.indices { last.servers[i].server.configuration = configuration }
    recorder.revise(configuration: configuration, in: group)
  }

  /// Appends the events of a step, and gives its kept state the events and messages that reports show.
  private mutating func advance(
    _ last: inout Behavior, to state: SpecState, _ events: inout [TraceEvent], kept: inout BehaviorState
  ) throws(StateError) {
    try recognizeVariables(&last, state)
    recognizeNetwork(&last, state)
    let action = state.action ?? SpecLayout.action(in: state, vocabulary)
    let source = last.reading.membership.source
    let wasUnread = last.reading.membership.unread != nil
    var next = try read(state, &last.reading, after: (last.state, last.servers))
    if source != last.reading.membership.source {
      // The first configuration is a constant of the specification, and need not be all servers.
      revise(&last, configuration: .unknown)
    } else if wasUnread, last.reading.membership.unread == nil, source == .allServers {
      revise(&last, configuration: next.servers.first?.server.configuration ?? .unknown)
    }
    // The replay of a complete trace would require the paper's own way to change the membership.
    if next.servers.contains(where: { $0.server.log?.configurations.isEmpty == false }) {
      dialect.isComplete = false
    }
    noteElectionsInOneStep(last, next.servers)
    noteUnknownWords(next.servers)
    note(next.network, in: last.reading)
    var step = StepInterpreter(
      before: last.servers, after: next.servers, initial: last.initial, networkBefore: last.network,
      networkAfter: next.network, state: state,
      action: state.isExported ? action : vocabulary.declared(action), hint: action,
      vocabulary: vocabulary, symbols: symbols, group: group, indexShift: last.reading.indexShift,
      hasNetwork: last.reading.layout.messages != nil)
    step.touchedServers = Set(
      last.reading.layout.servers.filter { name in
        last.reading.layout.unusedColumns.contains {
          $0.value(of: name, in: last.state) != $0.value(of: name, in: state)
        }
      })
    if forgetOldVotes(&last, &next.servers, step) { step.after = next.servers }
    if step.hidesReception { noteHiddenReception() }
    if !holdsMessagesBack, step.handlesInSteps { dialect.divergences[.handlesInSteps] = true }
    step.emitsMessages = !holdsMessagesBack
    step.volatileStates = progressChanges(&last, next.servers, next.network)
    step.unfinished = last.unfinished
    var known: [TraceEvent] = []
    last.calls.emit(&step, last.reading, to: &known)
    if last.calls.hidesSteps { dialect.isComplete = false }
    var told = step
    let calls = known
    step.emit(to: &known)
    last.unfinished = step.unfinished
    var commits: [TraceEvent] = []
    emitCommitHistory(&last, next.servers, state, &commits)
    events += (emitsMessages ? known : known.compactMap(\.withoutMessage)) + commits
    // The check gets the reading that is legal, and reports tell the step as its name suggests.
    if told.isAmbiguous {
      told.action = action
      known = calls
      told.emit(to: &known)
    }
    noteConfigurations(last.servers, next.servers)
    last.servers = next.servers
    last.network = next.network
    for (name, server) in next.servers where last.initial[name] == nil { last.initial[name] = server }
    last.state = state
    kept.events = told.includingOwnMessages(known + commits)
    told.addNamedMessages(to: &kept)
  }

  private func progressChanges(_ last: inout Behavior, _ servers: SpecServers, _ network: SpecNetwork)
    -> [String: VolatileState]
  {
    let earlierNetwork = last.network
    let earlierServers = last.servers
    let reading = last.reading
    last.progress?.note(earlierNetwork)
    last.progress?.note(network)
    return last.progress?.changes(from: earlierServers, to: servers, reading) ?? [:]
  }

  private func emitCommitHistory(
    _ last: inout Behavior, _ servers: SpecServers, _ state: SpecState,
    _ events: inout [TraceEvent]
  ) {
    let reading = last.reading
    for (name, server, entry) in last.commitHistory?.newCommits(in: state, servers, reading) ?? [] {
      StateStory(of: symbols.server(name), as: server, group, state.position)
        .emit(.committed(CommitAdvance(index: entry.index, entryTerm: .known(entry.term))), &events)
    }
  }

  /// Marks votes of older terms as unknown, and returns whether there were any.
  ///
  /// Some specifications do not reset `votedFor` when a server adopts a new term.
  private func forgetOldVotes(_ last: inout Behavior, _ servers: inout SpecServers, _ step: StepInterpreter)
    -> Bool
  {
    var isChanged = false
    for (i, (name, server)) in servers.enumerated() {
      if step.keepsOldVote(name, server) { last.oldVotes[name] = server.votedFor }
      guard let vote = last.oldVotes[name] else { continue }
      if vote == server.votedFor, !server.hasCampaigned {
        servers[i].server.votedFor = .unknown
        isChanged = true
      } else {
        last.oldVotes[name] = nil
      }
    }
    return isChanged
  }

  /// Marks the trace incomplete if a server becomes leader of a new term in one step, without messages or together with its voters.
  private mutating func noteElectionsInOneStep(_ last: Behavior, _ servers: SpecServers) {
    let changes = servers.count { $0.server != last.servers[$0.name] }
    guard last.reading.layout.messages == nil || changes > 1 else { return }
    let isElected = servers.contains { name, server in
      guard server.role == .known(.leader), let earlier = last.servers[name] else { return false }
      return server.currentTerm.value ?? .zero > earlier.currentTerm.value ?? .zero
    }
    if isElected { dialect.isComplete = false }
  }

  private mutating func begin(
    _ state: SpecState, _ events: inout [TraceEvent]
  ) throws(StateError) -> Behavior {
    let reading = try SpecReading(state, vocabulary, symbols)
    var new = Behavior(
      reading: reading, recognition: SpecRecognition(reading.layout, state), firstState: state, state: state)
    let first = try read(state, &new.reading, after: nil)
    if new.reading.layout.messages == nil { dialect.showsMessages = false }
    // Only the messages and the votes would show how a candidate handles its own vote.
    if new.reading.layout.messages == nil || first.servers.allSatisfy({ !$0.server.votedFor.isKnown }) {
      dialect.divergences[.asksItself] = true
    }
    noteStages(state)
    noteUnknownWords(first.servers)
    note(first.network, in: new.reading)
    new.servers = first.servers
    new.network = first.network
    if readsProgress {
      new.progress = SpecProgress(first: state, first.servers.map { $0.server }, new.reading)
    }
    new.commitHistory = SpecCommitHistory(first: state, new.reading)
    for (name, server) in first.servers {
      new.initial[name] = server
      StateStory(of: symbols.server(name), as: server, group, state.position).start(&events)
    }
    return new
  }

  /// Marks the trace incomplete if an entry's term or a server's role is unknown.
  ///
  /// Entries could then not be distinguished by term, or a server could be leader unnoticed.
  private mutating func noteUnknownWords(_ servers: SpecServers) {
    if servers.contains(where: { $0.server.log?.entries.last?.term == .unknown || !$0.server.role.isKnown }) {
      dialect.isComplete = false
    }
  }

  /// Detects specifications that split one Raft step into several, with separate durable state or a queue of outgoing messages.
  private mutating func noteStages(_ state: SpecState) {
    let names = state.variables.keys.map { SpecWord($0) }
    func has(_ parts: [String]) -> Bool {
      parts.contains { part in names.contains { $0.contains(SpecWord(part)) } }
    }
    if has(["durable", "persist"]) {
      dialect.durability = .onEvidence
      // These variables determine what a restart loses, and they are not interpreted.
      dialect.isComplete = false
    }
    if has(["pendingMessages", "pendingMsgs", "outbox"]) {
      holdsMessagesBack = true
      emitsMessages = false
      dialect.showsMessages = false
    }
  }

  private func read(
    _ state: SpecState, _ reading: inout SpecReading, after previous: SpecReading.Previous?
  ) throws(StateError) -> (servers: SpecServers, network: SpecNetwork) {
    let servers = try reading.servers(in: state, after: previous)
    guard let value = reading.layout.messages?.value(in: state) else {
      return (servers, SpecNetwork())
    }
    let network = try SpecNetwork(value, reading)
    return reading.renumber(by: network) ? try read(state, &reading, after: previous) : (servers, network)
  }

  /// Adjusts the dialect to how completely the network shows messages.
  ///
  /// A set hides resent messages and those that are handled without removal. No message events are emitted
  /// for it, because the checker would assume that none is missing, unless they are all that there is to check. A message that is not understood may be
  /// an acknowledgement.
  private mutating func note(_ network: SpecNetwork, in reading: SpecReading) {
    let hasOnlyTerms = [SpecConcept.role, .votedFor, .log].allSatisfy { reading.layout.places[$0] == nil }
    if hasOnlyTerms { dialect.isComplete = false }
    if network.hidesRepetitions {
      if !hasOnlyTerms { emitsMessages = false }
      dialect.showsMessages = false
    }
    if !network.isUnderstood {
      dialect.showsMessages = false
      if emitsMessages { dialect.isComplete = false }
    }
    if network.asksItself { dialect.divergences[.asksItself] = true }
    if network.showsLastIndexAsMatch { dialect.divergences[.acknowledgesLastIndex] = true }
  }

  /// A configuration of an unknown shape would leave the previous one in force, so the trace becomes incomplete.
  private mutating func noteConfigurations(_ before: SpecServers, _ after: SpecServers) {
    let isLost = after.contains { name, server in
      !server.configuration.isKnown && before.contains { $0.name == name && $0.server.configuration.isKnown }
    }
    if isLost { dialect.isComplete = false }
  }

  /// Records that messages are handled without being removed from the network, so that some receipts are invisible.
  private mutating func noteHiddenReception() {
    guard emitsMessages else { return }
    emitsMessages = false
    dialect.showsMessages = false
    dialect.isComplete = false
  }
}

extension TraceEvent {
  /// What remains of the event in a trace that shows no messages.
  fileprivate var withoutMessage: TraceEvent? {
    guard kind.message != nil else { return self }
    guard volatileState != nil else { return nil }
    var event = self
    event.kind = .observed
    event.observation.moment = .after
    return event
  }
}

extension SpecState {
  /// The variable by which an exported behavior declares that it does not show every step.
  private static let stepsMayBeMissing = "stepsMayBeMissing"

  fileprivate var saysThatStepsMayBeMissing: Bool { variables[Self.stepsMayBeMissing] == .boolean(true) }
}
