/// Checks the events of each group together: it has their steps judged, and gathers the findings of both layers.
struct LayerChecker {
  private let symbols: TraceSymbols
  private var stepper: Stepper
  private var rules: StepRules
  private let reportsConformance: Bool
  private let acceptance: Acceptance
  private var clients = ClientEvents()
  private var serverHistories = ServerHistories()
  private var unusedEvidence: [UnusedEvidence] = []
  private var promise = PromiseWatch()

  /// Begins a check with the given layers, for events whose numbers `symbols` resolves.
  init(symbols: TraceSymbols, layers: Set<CheckLayer>, catalogue: [PropertyKind], accepting: Acceptance) {
    self.symbols = symbols
    acceptance = accepting
    stepper = Stepper(symbols: symbols)
    rules = StepRules(symbols: symbols, catalogue: layers.contains(.facts) ? catalogue : nil)
    reportsConformance = layers.contains(.conformance)
  }

  /// What the items so far say; the record of terms holds the only copy, so that adding to it copies nothing.
  var recording: Recording {
    get { rules.terms.recording }
    set {
      rules.terms.recording = newValue
      rules.replay.declare(newValue.configurations)
    }
  }

  /// The steps that the rules of progress have not taken yet; none are kept while this is nil.
  var untakenSteps: StepRuns? {
    get { rules.untaken }
    set { rules.untaken = newValue }
  }

  mutating func consider(items: [TraceItem]) {
    guard !items.isEmpty else { return }
    rules.terms.recording.add(items)
    rules.replay.declare(rules.terms.recording.configurations)
  }

  /// Takes in the events of a batch, with its items.
  mutating func consider(_ events: [TraceEvent], in batch: some EventSource) {
    let events = events.span
    let dialect = batch.dialect
    let input = batch.source
    consider(items: batch.items)
    for i in events.indices { consider(events[i], dialect: dialect, input: input) }
    for case .gap(let source, _) in batch.items { noteGap(dialect: dialect, input: source) }
    if rules.properties?.hasViolationWithPayloads == true {
      symbols.gate.keepsOldCommands = true
    }
  }

  /// Takes in the next event of a source with this dialect.
  ///
  /// - Parameter input: distinguishes the sources of one trace, as `TraceInput.Batch.source` does.
  mutating func consider(_ event: TraceEvent, dialect: SourceDialect, input: Int = 0) {
    var line = SourceLine(event: event, dialect: dialect, input: input)
    line.event.position.time = event.time.value
    rules.suspicions.consider(asRead: line.event)
    promise.consider(line.event, dialect: dialect, rules.terms.recording)
    if event.name == .clientCalled || event.name == .clientReturned { addToHistory(&line) }
    stepper.add(line, passingTo: &rules)
  }

  /// Completes a call or a return, and adds it to the history of the clients, or to that of its server.
  private mutating func addToHistory(_ line: inout SourceLine) {
    let followsGap = clients.hasGap(input: line.input)
    guard clients.accepts(&line.event, dialect: line.dialect, input: line.input, symbols) else {
      guard rules.properties != nil else { return }
      return serverHistories.consider(line.event, dialect: line.dialect, followsGap: followsGap)
    }
    if followsGap { unusedEvidence.note(.operationsAfterGap, at: line.event) }
    EventContext.ofClient(in: line.event.group, dialect: line.dialect, symbols: symbols) {
      rules.properties?.considerClients(line.event, $0, followsGap: followsGap)
    }
  }

  /// Records that a line of an input could not be read, so that any of its servers may have restarted there.
  ///
  /// What was proven before stays proven; facts that hold only within one incarnation are no longer compared.
  mutating func noteGap(dialect: SourceDialect, input: Int = 0) {
    stepper.release(to: &rules)
    clients.noteGap(input: input)
    rules.replay.noteGap(input: input)
    stepper.addGap(in: input, dialect, passingTo: &rules)
  }

  /// Takes in the logs of a model's states, after the last event.
  mutating func considerWholeLogs() {
    guard recording.grants(.wholeStates) else { return }
    stepper.release(to: &rules)
    for (group, behavior) in recording.behaviors where behavior.resemblesRaft {
      rules.trees.take(logsOf: behavior, in: group)
    }
  }

  /// Ends the check, and returns the findings of both layers with the objections that the recording gives rise to.
  mutating func findings() -> Ruling {
    stepper.release(to: &rules)
    rules.terms.decideHabits(symbols)
    let names = ServerNames(symbols: symbols, nameless: rules.nameless)
    var replayed = ReplayResult(rules.replay)

    let steps = checkSteps(beside: &replayed)
    let changes = stepper.changes
    var findings = rules.properties?.finish(rules.trees, changes, replayed, names) ?? []
    let violations = findings.flatMap(\.violations).filter { !changes.refutes($0) }
    replayed.add(harmful: replayed.riskySteps.compactMap { $0.refutation(given: violations) })
    let doubtedOperation = serverHistories.add(to: &findings, names)

    var found = CheckReport(
      verdict: .inconclusive, events: stepper.survey.lineCount, servers: stepper.slots.servers,
      groups: stepper.slots.groupCount,
      properties: findings.map { PropertyResult(testsOf: $0) }, violations: findings.violationsInOrder,
      conformance: reportsConformance ? replayed.conformance : nil)
    found.faultySteps = steps.proven
    found.excusedStates = steps.excused
    found.comparesCommits = steps.comparesCommits
    found.stepCounts = steps.counts
    found.voteAssumedSent = replayed.conformance.voteAssumedSent

    found.recording = recording
    found.recording.changes = changes
    found.acceptance = acceptance
    found.lineOrder = LineOrder(symbols)
    found.reservation = doubtedOperation.map { .unorderedOperations($0) }
    found.unprovenHabits = stepper.unprovenHabits
    found.doubts = findings.compactMap(\.doubt) + replayed.ownDoubts.compactMap(changes.weighing)
    found.doubts += steps.suspected
    found.partlyCheckedGroups = Set(findings.flatMap(\.partlyCheckedGroups))
    for unused in replayed.conformance.unusedEvidence + steps.unusedEvidence + serverHistories.unusedEvidence
      + unusedEvidence
    {
      found.unusedEvidence.note(unused.reason, server: unused.server, at: unused.position)
    }
    keepRecords(in: &found)
    var ruling = Ruling(found, symbols: symbols)
    ruling.objectToCarriedValues(suspecting: findings.compactMap(\.openViolation))
    ruling.doubtedProperties = steps.doubtedProperties
    ruling.mayHideFinding = replayed.mayHideFinding
    ruling.unjudged = findings.lazy.compactMap(\.unjudged).first
    if let step = steps.unjudged { ruling.leaveUnjudged(step, for: StepCheck.properties) }
    if let line = replayed.unjudgedMatch {
      ruling.leaveUnjudged(UnjudgedLine(subject: .step, position: line), for: [.commitQuorum])
    }
    ruling.isInOrder = rules.replay.isInOrder
    ruling.object(by: names)
    stepper.survey.object(in: &ruling, outdatedTerms: rules.replay.outdatedTerms)
    return ruling
  }

  mutating func keepEveryState() { rules.terms.keepsEveryState = true }

  /// The habits stay open, because an excerpt that rests on an answer would need the line that gave it.
  mutating func supports(in group: GroupID) -> StepSupports {
    stepper.release(to: &rules)
    return StepSupports(record(of: group), symbols)
  }

  /// The chapters of each group that has them; only after `findings()`.
  func chapters() -> [GroupID: Chapters] {
    let all = rules.terms.groupsWithTurns.compactMap { rules.terms.chapters(of: record(of: $0), symbols) }
    return Dictionary(uniqueKeysWithValues: all.map { ($0.group, $0) })
  }

  private func checkSteps(beside replayed: inout ReplayResult) -> StepCheck {
    StepCheck(
      (0..<rules.terms.groupCount).lazy.map { record(of: GroupID(UInt32($0))) }, beside: &replayed, symbols)
  }

  /// Keeps what causes and stories need.
  private func keepRecords(in report: inout CheckReport) {
    let violated = Set(report.violations.filter { !stepper.changes.refutes($0) }.map(\.group))
    let steps = (report.conformance?.departures ?? []) + (report.conformance?.suspects ?? [])
    let suspected = report.doubts.filter(\.withholdsVerdict).filter(\.isRecorded).map(\.group)
    for group in violated.union(steps.map(\.group) + suspected) {
      let record = record(of: group)
      report.records[group] = record
      if violated.contains(group) { report.tracers[group] = DamageTracer(record, symbols) }
    }
  }

  private func record(of group: GroupID) -> TermRecord {
    rules.terms.record(
      of: group, symbols, omissions: stepper.changes[group].omissions,
      hasUnrecordedChange: rules.replay.hasUnrecordedChange(in: group))
  }

  /// Adds what the events suggest without proving it, and the doubts about the input.
  mutating func complete(_ ruling: inout Ruling, _ lifetimes: ClusterLifetimes) {
    ruling.frame.doubtfulServers = stepper.slots.servers.filter(symbols.isDoubtful)
    ruling.frame.serversInSeveralFiles = stepper.slots.serversInSeveralFiles
    ruling.frame.serversInParts = stepper.slots.serversInParts
    stepper.survey.describe(in: &ruling.frame)
    rules.suspicions.complete(&ruling, lifetimes)
    for doubt in ruling.frame.doubts where doubt.isRecorded {
      if let property = doubt.threatenedProperty { ruling.doubtedProperties[property] = doubt.needs.evidence }
    }
    ruling.objectToMixedRuns()
    ruling.object(by: recording.doubts, lifetimes)
    ruling.object(toFallingTermsIn: stepper.survey.filesOfSeveralRuns(given: recording))
    ruling.considerGuesses(in: stepper.survey.guessedFiles)
    ruling.considerIgnoredValues(recording.doubts)
    ruling.considerOmittedLines()
    ruling.considerPrintedCommands()
    ruling.consider(promise)
  }
}

extension PropertyResult {
  /// The result if no violation stands.
  fileprivate init(testsOf findings: Findings) {
    let isHeld = findings.facts > 0 && findings.doubt == nil && findings.unjudged == nil
    let lacking = (findings.lacking + [findings.doubt?.needs.evidence].compactMap(\.self)).uniqued
    let needs = lacking.isEmpty ? findings.property.text.needs : lacking
    self.init(
      kind: findings.property, status: isHeld ? .held : .notObservable,
      facts: isHeld || findings.violationCount > 0 ? findings.facts : 0, violationCount: 0,
      missing: isHeld ? [] : needs)
    if !isHeld { gaveUp = findings.abandonment }
    hasUncheckedReads = kind == .linearizability && !isHeld && !findings.lacking.isEmpty
  }
}
