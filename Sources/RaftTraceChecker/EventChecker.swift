// `EventChecker` takes events and hands on the `CheckReport`, which holds the verdict.
// Its `LayerChecker` passes each event to the replay and to every `FactProperty` listed in
// PropertyCatalogue.swift. A property looks for lines that contradict each other, and reports a `Finding`
// that cites them. `StateHashAgreesProperty` is a short example.

/// Checks the events of each lifetime of a cluster, and combines the results into a report.
///
/// Only events of one scope prove a violation together. If a lifetime has several scopes, a second check treats them as one, to
/// find out whether the doubt matters.
package struct EventChecker {
  private let symbols: TraceSymbols
  /// Compares all events of a lifetime.
  @Indirect private var joined: LayerChecker
  /// Compares only the events of one scope; nil as long as that is the same.
  @Indirect private var proven: LayerChecker?
  /// For the events that do not come from a `TraceInput`, which has a stage of its own.
  private var stage: LifetimeStage<DirectSource>
  private var usesStage = false
  private var buffer: [TraceEvent] = []
  package var doubts = InputDoubts()
  /// After `finish()`, the violations that further lines could explain.
  package private(set) var excuses: [Finding: PossibleExcuse] = [:]

  /// Begins a check with the given layers, for events whose numbers `symbols` resolves.
  package init(
    symbols: TraceSymbols, layers: Set<CheckLayer> = Set(CheckLayer.allCases),
    catalogue: [PropertyKind] = PropertyKind.all
  ) {
    self.symbols = symbols
    joined = LayerChecker(symbols: symbols, layers: layers, catalogue: catalogue)
    stage = LifetimeStage(symbols: symbols)
  }

  /// Takes in the events of a batch, which have their lifetimes, with its gaps and assumed restarts.
  package mutating func consider(_ events: [TraceEvent], in batch: some EventSource) {
    doubts.add(batch.doubts)
    // Going by the indices avoids a copy of each event.
    if proven == nil, events.indices.contains(where: { events[$0].scope != nil }) { proven = joined }
    joined.consider(events, in: batch)
    proven?.consider(events.compactMap(\.inOwnScope), in: batch)
  }

  /// Takes in the next event of a source with this dialect.
  ///
  /// - Parameter input: distinguishes the sources of one trace, as `TraceInput.Batch.source` does.
  package mutating func consider(_ event: TraceEvent, dialect: SourceDialect, input: Int = 0) {
    guard usesStage || stage.surveys(dialect) else {
      return joined.consider(event, dialect: dialect, input: input)
    }
    buffer.append(event)
    pass(DirectSource(source: input, dialect: dialect))
  }

  /// Records that a line of an input could not be read, so that any of its servers may have restarted there.
  ///
  /// What was proven before stays proven; facts that hold only within one incarnation are no longer compared.
  package mutating func noteGap(dialect: SourceDialect, input: Int = 0) {
    guard usesStage else { return joined.noteGap(dialect: dialect, input: input) }
    pass(DirectSource(source: input, dialect: dialect, notes: [(input, .gap(location: nil))]))
  }

  /// Passes the buffered events through the stage, and checks those that leave it.
  private mutating func pass(_ batch: DirectSource) {
    usesStage = true
    if stage.add(&buffer, from: 0, in: batch) { consider(buffer, in: batch) }
    checkReleased()
  }

  private mutating func checkReleased() {
    buffer.removeAll(keepingCapacity: true)
    while let batch = stage.next(into: &buffer) {
      consider(buffer, in: batch)
      buffer.removeAll(keepingCapacity: true)
    }
  }

  /// Ends the check of all events of an input, and also draws the conclusions from a model's states.
  ///
  /// - Parameter tellsChapters: whether the report is for a reader.
  package mutating func finishInput(isStrict: Bool = false, tellsChapters: Bool = false) -> CheckReport {
    var ruling = conclude()
    ruling.considerBehaviors(isStrict: isStrict)
    var report = ruling.report
    guard tellsChapters, !report.findsViolation, !symbols.hasServerLogs || report.isGuess else {
      return report
    }
    // Guessed prose shows too little; a guess that shows every server's log is of printed states.
    report.chapters = joined.chapters().filter { !symbols.hasServerLogs || $0.value.showsEveryLog }
    return report
  }

  /// Ends the check and draws the conclusions.
  package mutating func finish() -> CheckReport { conclude().report }

  /// The supports of a group's steps; unlike a check, this needs memory for every step.
  ///
  /// - Parameter feed: passes all events to the checker.
  package static func supports(in group: GroupID, symbols: TraceSymbols, feed: (inout EventChecker) -> Void)
    -> StepSupports
  {
    var checker = EventChecker(symbols: symbols, layers: [])
    checker.joined.keepEveryState()
    feed(&checker)
    checker.finishStage()
    return checker.joined.supports(in: group)
  }

  private mutating func finishStage() {
    guard usesStage else { return }
    stage.finish()
    checkReleased()
  }

  private mutating func conclude() -> Ruling {
    finishStage()
    let lifetimes = usesStage ? stage.lifetimes : symbols.run.lifetimes
    var ruling = joined.findings()
    excuses = joined.excuses
    ruling.object(across: lifetimes.periods)
    if ruling.hasProof, proven != nil || !lifetimes.groupsDecidedLate.isEmpty {
      var narrower = proven?.findings() ?? ruling
      narrower.object(across: lifetimes.periods)
      ruling.prefer(narrower, lifetimes)
    }
    for violation in ruling.standing
    where lifetimes.groupsWithAssumedSurvivor.contains(violation.group) {
      excuses[violation.alone] = .clusterRecreated
    }
    joined.complete(&ruling, lifetimes, doubts)
    return ruling
  }
}

extension TraceEvent {
  /// The event with its scope as its group; nil if it can be compared with no other.
  fileprivate var inOwnScope: TraceEvent? {
    guard let scope else { return self }
    var event = self
    event.group = scope
    return scope == Self.noScope ? nil : event
  }
}
