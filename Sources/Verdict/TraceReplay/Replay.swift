// TraceReplay takes events and checks each against Raft's rules. It hands on a `ConformanceResult`, with a
// `Refutation` for a step that can break safety and a `ReplayDeviation` for one that cannot. Start with
// `Replay`, which checks complete traces, and `RuleTable`, which lists the rules. `PartialReplay` checks
// server logs, and `MessageReplay` recordings of messages.

package import TraceCore

/// Replays a trace against Raft's rules, server by server and line by line.
///
/// A step of Raft changes one server, based on its state and the message that it receives. Each server is therefore tracked
/// separately, and an unknown value may be anything. A line is rejected if no step explains it for any unknown values. The order
/// of different servers' lines is used only if the source declares it causal.
///
/// In the files under Rules, `s` is a slot (an index into `servers`). A `settle` method checks a value that a
/// line shows and then stores it. A `misses` method returns the failed requirements (`NearMiss`).
///
/// These sequences are accepted:
///
/// - A server may crash after changing its state but before logging the change. It may therefore restart with more than its
///   last line showed, if the last message, an untraced message, an election or a leader's next entry explains the
///   difference.
/// - Background events may come between the receipt of a message and the step-down that it causes, and may still show the
///   old term and role. These are `persisted`, `applied`, `snapshotTaken`, `observed`, client events and diagnostics. The
///   server's next other event must show the step-down.
/// - A state shown *before* an event may precede the whole step. If the trace has no log events, the log may grow before a
///   commit. If it has neither role changes nor messages, a leader may step down before it truncates its log or appends an
///   entry of a later term.
/// - State that a server recovered at its start, or received in a snapshot, counts as committed even if its commit index is
///   lower.
package struct Replay {
  let symbols: TraceSymbols
  var servers: [ReplayedServer] = []
  var leaders = LeaderLogs()
  var configurations = ConfigurationEntries()
  var sent = SentMessages()
  /// The kinds of events that each input has shown so far.
  private var kinds: [Int: ShownKinds] = [:]
  private var lastKinds: (input: Int, kinds: ShownKinds)?
  var findings = ReplayFindings()

  /// A server's lines in different files are not ordered, so each file has its own slot.
  private var slots: [HistoryKey: Int] = [:]
  private var lastSlot: (key: HistoryKey, slot: Int)?
  /// The slots of each group in each input, in ascending order.
  private var clusters: [Cluster: [Int]] = [:]
  /// The first slot of each server in each group and input.
  private var firstSlots: [Member: Int] = [:]
  /// Whether the lines of all servers come in one order, cause before effect.
  package private(set) var isInOrder = true

  private struct Cluster: MixedKey {
    var input: Int
    var group: GroupID

    var mixed: UInt64 { UInt64(input) << 32 ^ UInt64(group.rawValue) }
  }

  private struct Member: MixedKey {
    var cluster: Cluster
    var server: ServerID

    var mixed: UInt64 { cluster.mixed.mixed ^ UInt64(server.rawValue) }
  }

  package init(symbols: TraceSymbols) { self.symbols = symbols }

  /// Takes in the next event of a server whose source is complete; `PartialReplay` takes the others.
  package mutating func consider(_ event: TraceEvent, dialect: SourceDialect, input: Int) {
    findings.countEvent()
    let slot = slot(of: event, input)
    if !dialect.isOrdered || input != servers[0].input { isInOrder = false }
    if lastKinds?.input != input { lastKinds = (input, kinds[input] ?? ShownKinds()) }
    var shown = lastKinds?.kinds ?? ShownKinds()
    shown.note(event.kind)
    if shown != lastKinds?.kinds { (kinds[input], lastKinds) = (shown, (input, shown)) }
    let line = ReplayLine(
      event: event, dialect: dialect, kinds: shown, slot: slot,
      isContinued: servers[slot].position == event.position, termBefore: servers[slot].term,
      roleBefore: servers[slot].role, configurationBefore: servers[slot].configuration)
    if !servers[slot].receivedSnapshots.isEmpty { resumeSnapshot(line) }
    // A line that is logged concurrently with a message's handler may show the earlier state.
    if line.has(.handlesInSteps), event.observation.currentTerm.isKnown, !event.isStart,
      precedesAdoption(line)
    {
      return
    }
    if line.isBackground, precedesAdoption(line),
      event.observation.currentTerm.isKnown || event.observation.isEmpty
    {
      return carryOut(line)
    }
    switch event.kind {
    case .start: restart(line)
    case .stop, .crash:
      servers[slot].withdrawAdoption(to: event.observation.currentTerm.value)
      if !event.observation.isEmpty { settle(line) }
    case .serverNamed, .clientCalled, .clientReturned, .leaseHeld, .troubleReported, .messageDropped,
      .messageDuplicated:
      // Such a line changes no server, so it can be skipped if it shows no state.
      if event.observation.isEmpty || precedesAdoption(line) { return }
      settle(line)
    case .messageReceived(let message):
      if event.observation.moment == .before { settle(line) }
      receive(message, line)
      if event.observation.moment == .after { settle(line) }
    case .roleChanged, .campaignStarted, .voteDecided, .leaderObserved, .messageSent, .entriesAppended,
      .logTruncated, .persisted, .committed, .applied, .snapshotTaken, .snapshotInstalled,
      .configurationProposed, .configurationInUse, .observed:
      if event.observation.moment == .before {
        if !precedesAdoption(line) { settle(line) }
        allowForEarlierEffects(line)
        carryOut(line)
      } else {
        settleTermAndRole(line)
        carryOut(line)
        settleRest(line)
      }
      if case .messageSent(let message) = event.kind { send(message, line) }
    }
    followConfiguration(line)
    followVolatileState(line)
    end(line)
  }

  /// Forgets the state of every server of an input, because an unreadable line may have been any event.
  package mutating func noteGap(input: Int) {
    for s in servers.indices where servers[s].input == input {
      servers[s] = ReplayedServer(group: servers[s].group, server: servers[s].server, input: input)
      servers[s].loseTerm()
      servers[s].hasUnknownEffect = true
    }
  }

  /// What the replay has found so far.
  package var result: ConformanceResult { findings.result }

  private mutating func slot(of event: TraceEvent, _ input: Int) -> Int {
    let key = HistoryKey(event, input: input)
    if let lastSlot, lastSlot.key == key { return lastSlot.slot }
    let slot = slots[key] ?? servers.count
    if slot == servers.count {
      slots[key] = slot
      let member = Member(cluster: Cluster(input: input, group: event.group), server: event.server)
      clusters[member.cluster, default: []].append(slot)
      if firstSlots[member] == nil { firstSlots[member] = slot }
      servers.append(ReplayedServer(group: event.group, server: event.server, input: input))
      // The server may have been running, and may have received anything, before its first line.
      servers[slot].loseTerm()
      servers[slot].hasUnknownEffect = true
      if event.kind == .start { servers[slot].seenSince = event.observation.currentTerm.value }
    }
    lastSlot = (key, slot)
    return slot
  }

  /// The slots of the servers of the same group whose lines are in the same input.
  func peerSlots(of s: Int) -> [Int] {
    clusters[Cluster(input: servers[s].input, group: servers[s].group)] ?? []
  }

  /// The first of those slots that belongs to a server.
  func slot(of server: ServerID, beside s: Int) -> Int? {
    firstSlots[Member(cluster: Cluster(input: servers[s].input, group: servers[s].group), server: server)]
  }

  /// Whether a line shows its server's state from before it adopted the term of the last received message.
  private func precedesAdoption(_ line: ReplayLine) -> Bool {
    let s = line.slot
    guard servers[s].causeIsFresh, let from = servers[s].adopted?.from ?? servers[s].lost?.termBeforeAdoption
    else {
      return false
    }
    return line.event.observation.currentTerm.value.map { $0 == from } ?? true
  }

  /// Applies the effect of an event itself, apart from its observation.
  private mutating func carryOut(_ line: ReplayLine) {
    switch line.event.kind {
    case .voteDecided(let vote): decide(vote, line)
    case .entriesAppended(let batch): append(batch, line)
    case .logTruncated(let index): truncate(from: index, line)
    case .snapshotInstalled(let snapshot): install(snapshot, line)
    case .snapshotTaken(let snapshot): take(snapshot, line)
    case .configurationProposed(let change): propose(change, line)
    case .configurationInUse(let change): servers[line.slot].configuration = change.configuration
    case .applied(let entry): apply(entry, line)
    case .roleChanged(let role) where line.event.observation.moment == .before: expect(role, line)
    case .committed(let commit) where line.event.observation.moment == .before:
      settleCommit(commit.index, line)
    case .start, .stop, .crash, .serverNamed, .roleChanged, .campaignStarted, .leaderObserved, .messageSent,
      .messageReceived, .messageDropped, .messageDuplicated, .persisted, .committed,
      .clientCalled, .clientReturned, .leaseHeld, .troubleReported, .observed:
      break
    }
  }

  /// Records that a line has been processed.
  private mutating func end(_ line: ReplayLine) {
    servers[line.slot].position = line.event.position
    var isReceived = false
    if case .messageReceived = line.event.kind { isReceived = true }
    if !line.isBackground { servers[line.slot].causeIsFresh = isReceived }
    servers[line.slot].isUpToDate = isReceived || line.event.observation.moment == .after
  }

  /// Takes in all that a line shows of its server.
  private mutating func settle(_ line: ReplayLine) {
    settleTermAndRole(line)
    settleRest(line)
  }

  private mutating func settleRest(_ line: ReplayLine) {
    settleVote(line)
    settleLog(line)
    settleConfiguration(line)
    settleCommit(line.shownCommit, line)
    settleApplied(line)
  }
}

/// An event with its source's dialect and its server's slot.
struct ReplayLine {
  let event: TraceEvent
  let dialect: SourceDialect
  /// What the input has shown so far, this line included.
  let kinds: ShownKinds
  let slot: Int
  /// Whether an earlier event of the server comes from the same line, so that nothing happened between the two.
  let isContinued: Bool
  /// What was known before the line.
  let termBefore: Term?
  let roleBefore: Role?
  let configurationBefore: ConfigurationID?

  /// Whether the end of the log is known from the event, or from an earlier event of the same line.
  var showsEndOfLog: Bool {
    switch event.kind {
    case .entriesAppended, .logTruncated: true
    case .start, .stop, .crash, .serverNamed, .roleChanged, .campaignStarted, .voteDecided, .leaderObserved,
      .messageSent, .messageReceived, .messageDropped, .messageDuplicated, .persisted, .committed, .applied,
      .snapshotTaken, .snapshotInstalled, .configurationProposed, .configurationInUse, .clientCalled,
      .clientReturned, .leaseHeld, .troubleReported, .observed:
      isContinued
    }
  }

  /// Whether the event changes no term, vote, role or log entry, and so can happen while a message is being handled.
  var isBackground: Bool {
    switch event.kind {
    case .persisted, .observed, .applied, .snapshotTaken, .serverNamed, .clientCalled, .clientReturned,
      .leaseHeld, .troubleReported, .messageDropped, .messageDuplicated:
      true
    case .start, .stop, .crash, .roleChanged, .campaignStarted, .voteDecided, .leaderObserved, .messageSent,
      .messageReceived, .entriesAppended, .logTruncated, .committed, .snapshotInstalled,
      .configurationProposed, .configurationInUse:
      false
    }
  }

  /// The role after the event, where it is shown.
  var shownRole: Role? { event.shownRole }

  /// The commit index in the state that the line shows.
  var shownCommit: LogIndex? {
    if case .committed(let commit) = event.kind, event.observation.moment == .after { return commit.index }
    return event.observation.commitIndex.value
  }

  func has(_ divergence: Divergence) -> Bool { dialect.divergences.contains(divergence) }

  /// Whether every message that a server receives has a line before its effects.
  var showsEveryCause: Bool { dialect.showsMessages && !has(.untracedMessages) }

  func witness(_ statement: Statement) -> Witness { event.witness(statement) }
}
