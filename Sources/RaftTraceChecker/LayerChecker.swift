/// Passes each event to the properties and to the replay, which compare all events of one group.
struct LayerChecker {
  private let symbols: TraceSymbols
  private var readings: Readings
  /// Serves both layers, because some properties take their findings from its rules.
  private var replay: Replay
  private let reportsConformance: Bool
  private var preCandidates = PreCandidates()
  private var joiner: StepJoiner
  private var killedInstances = KilledInstances()
  /// Whether the events name their processes, so that the reader has already dropped those of killed ones.
  private var batchNamesProcesses = false
  private var separateRuns = SeparateRuns()
  private var slots: ServerSlots
  private var nameless = NamelessServers()
  private var suspicions = Suspicions()
  private var clients = ClientEvents()
  private var serverHistories = ServerHistories()
  private var voteTerms = VoteTerms()
  private var terms = TermRecorder()
  /// The groups whose states alone show more than all their lines do.
  private var groupsJudgedByStates: Set<GroupID> = []
  private var events = 0
  private var unusedEvidence: [UnusedEvidence] = []
  private var guessedFiles: Set<FileID> = []
  private var printedFiles: Set<FileID> = []
  private var showsLeader = false
  private var promise = PromiseWatch()
  private var isExcerpt = false
  private var firstAssignedState: SourcePosition?
  /// The first line of a program's own trace that appends an entry at index 0.
  private var entryZero: [GroupID: SourcePosition] = [:]
  /// After `findings()`, the violations that further lines could explain.
  private(set) var excuses: [Finding: PossibleExcuse] = [:]

  /// Begins a check with the given layers, for events whose numbers `symbols` resolves.
  init(symbols: TraceSymbols, layers: Set<CheckLayer>, catalogue: [PropertyKind]) {
    self.symbols = symbols
    slots = ServerSlots(symbols: symbols)
    joiner = StepJoiner(symbols: symbols)
    readings = Readings(layers.contains(.facts) ? catalogue : nil)
    replay = Replay(symbols: symbols)
    reportsConformance = layers.contains(.conformance)
  }

  /// Takes in the events of a batch, with its gaps and assumed restarts.
  mutating func consider(_ events: [TraceEvent], in batch: some EventSource) {
    let events = events.span
    let dialect = batch.dialect
    let input = batch.source
    batchNamesProcesses = batch.namesProcesses
    replay.note(namesProcesses: batchNamesProcesses)
    for i in events.indices { consider(events[i], dialect: dialect, input: input) }
    for (source, note) in batch.notes {
      switch note {
      case .gap: noteGap(dialect: dialect, input: source)
      case .assumedStart: suspicions.hasAssumedStarts = true
      case .unread, .unreadElection: break
      }
    }
    if readings.main.properties?.hasViolationWithPayloads == true { symbols.gate.keepsOldCommands = true }
  }

  /// Takes in the next event of a source with this dialect.
  ///
  /// - Parameter input: distinguishes the sources of one trace, as `TraceInput.Batch.source` does.
  mutating func consider(_ event: TraceEvent, dialect: SourceDialect, input: Int = 0) {
    guard event.position.time == event.time.value else {
      var stamped = event
      stamped.position.time = event.time.value
      return consider(stamped: stamped, dialect, input)
    }
    consider(stamped: event, dialect, input)
  }

  /// Takes in an event whose `position.time` has been set to the event's time.
  private mutating func consider(stamped event: TraceEvent, _ dialect: SourceDialect, _ input: Int) {
    events += 1
    if dialect.isExcerpt { isExcerpt = true }
    if dialect.isGuess { guessedFiles.insert(event.position.file) }
    if dialect.isFromPrints, !dialect.declaresOneRun(symbols) { printedFiles.insert(event.position.file) }
    if !showsLeader { event.forEachLeadership { _ in showsLeader = true } }
    suspicions.consider(asRead: event)
    promise.consider(event, dialect: dialect, symbols)
    switch event.kind {
    case .reported(let report) where event.observation.isEmpty:
      guard report.trouble == .secondVote, let slot = slots.knownSlot(of: event, input: input) else {
        return replay.pass(diagnostic: event, dialect: dialect)
      }
      if let vote = judge(event, slot: slot, dialect, input) { take(event.with(vote), slot: slot, dialect) }
    case .reported: check(event, slot: slots.slot(of: event, input: input), dialect, input)
    case .clientCalled, .clientReturned:
      var event = event
      if clients.accepts(&event, dialect: dialect, input: input, symbols) {
        takeClients(event, dialect, input)
      } else if readings.main.properties != nil {
        serverHistories.consider(event, dialect: dialect, followsGap: clients.hasGap(input: input))
      }
      // Clients are not servers, and nothing about a server follows from their lines.
      if symbols.areClients(event.server) { return suspicions.consider(ofServerOrClient: event) }
      check(event, slot: slots.slot(of: event, input: input), dialect, input)
    default: takeStep(event, dialect, input)
    }
  }

  /// Takes in a step of a server, allowing for the ways in which implementations record their steps.
  private mutating func takeStep(_ event: TraceEvent, _ dialect: SourceDialect, _ input: Int) {
    let slot = slots.slot(of: event, input: input)
    if event.summarizes != nil { return takeSummary(event, slot: slot, dialect, input) }
    if !batchNamesProcesses { killedInstances.consider(event, slot: slot, dialect: dialect) }
    if event.appendsEntryZero, !dialect.isFromDeployedSystem {
      entryZero[event.group] = entryZero[event.group] ?? event.position
    }
    separateRuns.consider(event, slot: slot, dialect: dialect)
    guard let lines = preCandidates.lines(for: event, slot: slot, dialect: dialect, input: input) else {
      return join(event, slot: slot, dialect, input)
    }
    for line in lines { join(line.event, slot: slot, line.dialect, line.input) }
  }

  /// Takes in a state that the server has reached by steps which `minimize` has removed.
  private mutating func takeSummary(_ event: TraceEvent, slot: Int, _ dialect: SourceDialect, _ input: Int) {
    let isFromRecorder = dialect.isComplete && !dialect.isExcerpt
    if isFromRecorder {
      firstAssignedState = firstAssignedState ?? event.position
    } else {
      isExcerpt = true
    }
    for line in preCandidates.release(slot) { join(line.event, slot: slot, line.dialect, line.input) }
    for line in joiner.release(slot) { check(line.event, slot: slot, line.dialect, line.input) }
    if event.summarizes == .restart {
      let start = event.unseenStart
      let vote = voteTerms.confirmed(by: start, slot)
      readings.consider(start, vote: vote, slot: slot, dialect: dialect, symbols: symbols) { _ in }
    }
    check(event, slot: slot, dialect, input)
  }

  private mutating func join(_ event: TraceEvent, slot: Int, _ dialect: SourceDialect, _ input: Int) {
    readings.main.current.select(slot)
    if joiner.passes(event, slot: slot, dialect: dialect, input: input, after: &readings.main.current) {
      return check(event, slot: slot, dialect, input)
    }
    while let line = joiner.next(slot: slot, after: &readings.main.current) {
      check(line.event, slot: slot, line.dialect, line.input)
    }
  }

  private mutating func check(_ event: TraceEvent, slot: Int, _ dialect: SourceDialect, _ input: Int) {
    readings.main.current.select(slot)
    // A server that logs after its end has restarted, whether or not a line says so.
    if readings.main.current.after.hasEnded, !event.isStart {
      restart(
        TraceEvent(group: event.group, server: event.server, position: event.position, kind: .start),
        slot: slot, dialect)
    }
    if event.isState(in: dialect, symbols),
      let restart = PossibleRestart(at: event, after: readings.main.current.after)
    {
      // A lower commit index alone hides nothing in a trace whose lines are in time, and mark each restart.
      let isRuledOut = restart == .notExcluded && dialect.marksRestarts
      if !isRuledOut { allow(for: restart, before: event, slot: slot, dialect) }
    }
    let vote = voteTerms.confirmed(by: event, slot)
    if let vote { _ = judge(vote.event, slot: slot, dialect, input, isEarlierVote: true) }
    let corrected = judge(event, slot: slot, dialect, input)
    // A verdict may rest only on the state that a diagnostic shows.
    guard let kind = event.name == .troubleReported ? .observed : corrected else {
      return evaluate(event, vote: vote, slot: slot, dialect)
    }
    evaluate(event.with(kind), vote: vote, slot: slot, dialect, isDiagnostic: event.name == .troubleReported)
    if let entries = event.entriesWithoutTerm(removedIn: kind) {
      readings.considerEntries(of: entries, slot: slot, dialect: dialect, symbols: symbols)
    }
  }

  /// Takes in a start that has no line.
  private mutating func restart(_ start: TraceEvent, slot: Int, _ dialect: SourceDialect) {
    take(start, vote: voteTerms.confirmed(by: start, slot), slot: slot, dialect)
    replay.noteRestart(slot: slot, dialect: dialect)
    if start.isUnseen || !dialect.isComplete { readings.main.current.implied.forget() }
  }

  /// Begins a new process for the replay and the properties; that start has no line, so no finding can cite it.
  private mutating func allow(
    for restart: PossibleRestart, before event: TraceEvent, slot: Int, _ dialect: SourceDialect
  ) {
    let start = TraceEvent(group: event.group, server: event.server, position: event.position, kind: .start)
    let unseen = event.unseenStart
    let vote = voteTerms.confirmed(by: unseen, slot)
    readings.consider(unseen, vote: vote, slot: slot, dialect: dialect, symbols: symbols) { context in
      guard restart == .suggested else { return }
      suspicions.consider(start, context)
      terms.consider(possibleStart: start, context)
    }
    replay.notePossibleRestart(slot: slot)
    readings.main.current.implied.forget()
  }

  /// Passes an event to the replay, and returns what the properties must see if that differs from the line.
  private mutating func judge(
    _ event: TraceEvent, slot: Int, _ dialect: SourceDialect, _ input: Int, isEarlierVote: Bool = false
  ) -> EventKind? {
    readings.main.prepare(for: event, slot: slot, dialect)
    return replay.consider(
      event, slot: slot, carried: &readings.main.current, dialect: dialect, input: input,
      isEarlierVote: isEarlierVote)
  }

  /// Checks the lines that are held back, because nothing will complete their step.
  private mutating func releaseHeldLines() {
    for line in preCandidates.releaseAll() {
      join(line.event, slot: slots.slot(of: line.event, input: line.input), line.dialect, line.input)
    }
    for slot in joiner.slotsWithHeldLines {
      for line in joiner.release(slot) { check(line.event, slot: slot, line.dialect, line.input) }
    }
  }

  private mutating func evaluate(
    _ event: TraceEvent, vote: VoteTerms.Vote?, slot: Int, _ dialect: SourceDialect,
    isDiagnostic: Bool = false
  ) {
    suspicions.consider(ofServerOrClient: event)
    take(event, vote: vote, slot: slot, dialect, isDiagnostic: isDiagnostic)
  }

  private mutating func takeClients(_ event: TraceEvent, _ dialect: SourceDialect, _ input: Int) {
    if clients.hasGap(input: input) { unusedEvidence.note(.operationsAfterGap, at: event) }
    EventContext.ofClient(in: event.group, dialect: dialect, symbols: symbols) {
      readings.considerClients(event, $0, followsGap: clients.hasGap(input: input))
    }
  }

  /// Passes an event to the properties.
  private mutating func take(
    _ event: TraceEvent, vote: VoteTerms.Vote? = nil, slot: Int, _ dialect: SourceDialect,
    isDiagnostic: Bool = false
  ) {
    nameless.consider(event, symbols)
    readings.consider(event, vote: vote, slot: slot, dialect: dialect, symbols: symbols) { context in
      suspicions.consider(event, context)
      terms.consider(event, context, isDiagnostic: isDiagnostic)
    }
  }

  /// Records that a line of an input could not be read, so that any of its servers may have restarted there.
  ///
  /// What was proven before stays proven; facts that hold only within one incarnation are no longer compared.
  mutating func noteGap(dialect: SourceDialect, input: Int = 0) {
    releaseHeldLines()
    clients.noteGap(input: input)
    readings.noteGap()
    replay.noteGap(input: input)
    for key in slots.keys(ofInput: input) {
      let unseenStart = TraceEvent(
        group: key.group, server: key.server, position: SourcePosition(file: key.file, line: 0), kind: .start)
      restart(unseenStart, slot: slots.slot(of: unseenStart, input: input), dialect)
    }
  }

  /// Ends the check, and returns the findings of both layers with the objections that the recording gives rise to.
  mutating func findings() -> Ruling {
    releaseHeldLines()
    terms.decideHabits(symbols)
    let names = ServerNames(symbols: symbols, nameless: nameless)
    var replayed = ReplayResult(replay)
    chooseRecords(beside: replayed)
    let steps = checkSteps(beside: &replayed)
    var (findings, reading) = readings.finish(names, replayed)
    let violations = findings.flatMap(\.violations)
    replayed.add(harmful: replayed.riskySteps.compactMap { $0.refutation(given: violations) })
    let doubtedOperation = serverHistories.add(to: &findings, names)
    for i in findings.indices {
      excuses.merge(findings[i].excuses) { first, _ in first }
    }
    var found = CheckReport(
      verdict: .inconclusive, events: events, servers: slots.servers, groups: slots.groupCount,
      properties: findings.map { PropertyResult(testsOf: $0) }, violations: findings.flatMap(\.violations),
      conformance: reportsConformance ? replayed.conformance : nil)
    found.faultySteps = steps.proven
    found.excusedStates = steps.excused
    found.comparesCommits = steps.comparesCommits
    found.voteAssumedSent = replayed.conformance.voteAssumedSent

    found.lineOrder = LineOrder(symbols)
    found.reservation = doubtedOperation.map { .unorderedOperations($0) }
    found.writtenReading = reading
    found.writtenReading.unprovenHabits = joiner.unprovenHabits
    found.doubts = findings.compactMap(\.doubt) + replayed.doubtedSteps.compactMap(reading.doubt)
    found.doubts += steps.suspected.map(Doubt.init)
    found.partlyCheckedGroups = Set(findings.flatMap(\.partlyCheckedGroups))
    for unused in replayed.conformance.unusedEvidence + steps.unusedEvidence + serverHistories.unusedEvidence
      + unusedEvidence
    {
      found.unusedEvidence.note(unused.reason, server: unused.server, at: unused.position)
    }
    keepRecords(in: &found)
    var ruling = Ruling(found, symbols: symbols)
    ruling.doubtedProperties = steps.doubtedProperties
    ruling.mayHideFinding = replayed.mayHideFinding
    ruling.unjudged = findings.lazy.compactMap(\.unjudged).first
    if let step = steps.unjudged { ruling.leaveUnjudged(step, for: StepCheck.properties) }
    if let line = replayed.unjudgedMatch {
      ruling.leaveUnjudged(UnjudgedLine(subject: .step, position: line), for: [.commitQuorum])
    }
    ruling.isInOrder = replay.isInOrder
    ruling.object(by: names)
    ruling.object(toCountingFromZeroAt: entryZero)
    ruling.object(by: replay.outdatedTerms)
    ruling.object(by: killedInstances.found)
    if let files = separateRuns.files(symbols) { ruling.object(toComparing: files) }
    return ruling
  }

  mutating func keepEveryState() { terms.keepsEveryState = true }

  /// The habits stay open, because an excerpt that rests on an answer would need the line that gave it.
  mutating func supports(in group: GroupID) -> StepSupports {
    releaseHeldLines()
    chooseRecords(beside: ReplayResult(replay))
    return StepSupports(record(of: group), symbols)
  }

  /// The chapters of each group that has them; only after `findings()`.
  func chapters() -> [GroupID: Chapters] {
    let all = terms.groupsWithTurns.compactMap { terms.chapters(of: recordOfAllLines(of: $0), symbols) }
    return Dictionary(uniqueKeysWithValues: all.map { ($0.group, $0) })
  }

  private func checkSteps(beside replayed: inout ReplayResult) -> StepCheck {
    StepCheck((0..<terms.groupCount).lazy.map { record(of: GroupID(UInt32($0))) }, beside: &replayed, symbols)
  }

  /// Keeps what causes and stories need.
  private func keepRecords(in report: inout CheckReport) {
    let violated = Set(report.violations.map(\.group))
    let steps = (report.conformance?.departures ?? []) + (report.conformance?.suspects ?? [])
    let suspected = report.doubts.filter(\.withholdsVerdict).compactMap(\.suspicion?.faulty.group)
    for group in violated.union(steps.map(\.group) + suspected) {
      let record = record(of: group)
      report.records[group] = record
      if violated.contains(group) { report.tracers[group] = DamageTracer(record, symbols) }
    }
  }

  /// Takes the states alone for a group's record, where its other lines would hide what they show.
  private mutating func chooseRecords(beside replayed: ReplayResult) {
    // Messages refine the blame, so a finding of the replay that cannot be allowed is enough.
    let refuted = symbols.run.allowedNames.isEmpty ? Set(replayed.conformance.refutations.map(\.group)) : []
    let groups = (0..<terms.groupCount).map { GroupID(UInt32($0)) }
    groupsJudgedByStates = Set(groups.filter { !refuted.contains($0) && statesShowMore(in: $0) })
  }

  private func statesShowMore(in group: GroupID) -> Bool {
    guard let states = recordOfStates(of: group) else { return false }
    let gravity = StepCheck.gravity(of: states, symbols)
    // After a possible change of the voters, only the record of the states can count a quorum.
    let countsMore = states.kinds.mayHaveAddedVoter
    guard gravity > .nothing || countsMore else { return false }
    let all = recordOfAllLines(of: group)
    // The replay knows better which reply or write a step lacks.
    let leavesRemarksToReplay = all.kinds.hasReplies || all.kinds.hasWriteLines
    if gravity == .remark, leavesRemarksToReplay { return false }
    let gravityOfAll = StepCheck.gravity(of: all, symbols)
    return gravity > gravityOfAll || countsMore && gravityOfAll == .nothing
  }

  private func record(of group: GroupID) -> TermRecord {
    let states = groupsJudgedByStates.contains(group) ? recordOfStates(of: group) : nil
    return states ?? recordOfAllLines(of: group)
  }

  private func recordOfStates(of group: GroupID) -> TermRecord? {
    terms.recordOfStates(of: group, symbols, hasUnrecordedChange: replay.hasUnrecordedChange(in: group))
  }

  private func recordOfAllLines(of group: GroupID) -> TermRecord {
    terms.record(
      of: group, symbols, omissions: readings.main.omissions(in: group),
      hasUnrecordedChange: replay.hasUnrecordedChange(in: group))
  }

  /// Adds what the events suggest without proving it, and the doubts about the input.
  mutating func complete(_ ruling: inout Ruling, _ lifetimes: ClusterLifetimes, _ doubts: InputDoubts) {
    ruling.frame.doubtfulServers = slots.servers.filter(symbols.isDoubtful)
    ruling.frame.serversInSeveralFiles = slots.serversInSeveralFiles
    ruling.frame.serversInParts = slots.serversInParts
    ruling.frame.showsLeader = showsLeader
    ruling.frame.isExcerpt = isExcerpt
    ruling.frame.firstAssignedState = firstAssignedState
    suspicions.complete(&ruling, lifetimes)
    for doubt in ruling.frame.doubts where doubt.suspicion != nil {
      if let property = doubt.property { ruling.doubtedProperties[property] = doubt.need }
    }
    ruling.objectToMixedRuns()
    ruling.object(by: doubts, lifetimes)
    ruling.object(toFallingTermsIn: printedFiles)
    ruling.considerGuesses(in: guessedFiles)
    ruling.considerOmissions(doubts)
    ruling.considerWrittenReading()
    ruling.considerPrintedCommands()
    ruling.consider(promise)
  }
}

extension PropertyResult {
  /// The result if no violation stands.
  fileprivate init(testsOf findings: Findings) {
    let isHeld = findings.facts > 0 && findings.doubt == nil && findings.unjudged == nil
    let lacking = (findings.lacking + [findings.doubt?.need].compactMap(\.self)).uniqued
    let needs = lacking.isEmpty ? findings.property.text.needs : lacking
    self.init(
      kind: findings.property, status: isHeld ? .held : .notObservable,
      facts: isHeld || findings.violationCount > 0 ? findings.facts : 0, violationCount: 0,
      missing: isHeld ? [] : needs)
    if !isHeld { gaveUp = findings.abandonment }
    hasUncheckedReads = kind == .linearizability && !isHeld && !findings.lacking.isEmpty
  }
}

extension TraceEvent {
  /// A start of the same server that has no line.
  fileprivate var unseenStart: TraceEvent {
    TraceEvent(
      group: group, server: server, position: SourcePosition(file: position.file, line: 0), kind: .start)
  }

  /// A placeholder at index 0 has term 0.
  fileprivate var appendsEntryZero: Bool {
    guard case .entriesAppended(let batch) = kind, let first = batch.entries.first else { return false }
    return first.index == .zero && first.term.value.isKnownAbove(.zero)
  }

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
