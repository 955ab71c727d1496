// RaftTraceChecker takes files or events, and hands on a `CheckResult`: the `CheckReport`, which holds what
// is proven, and the `Diagnosis`, which explains it. Start with `TraceChecker.check(paths:options:)`. Its
// `CheckPass` gives the same steps to all rules and to the statistics, and `LiveCheck` serves
// `check --follow`. `Stepper` turns lines into steps, and `StepRules` passes each to the replay and to every
// `FactProperty` listed in PropertyCatalogue.swift; `StateHashAgreesProperty` is a short example. The target
// re-exports the diagnosis.

public import TraceFormat

/// Checks a trace, either from files or event by event.
///
/// To check files or folders, call ``check(paths:options:)``:
///
/// ```swift
/// let result = try TraceChecker.check(paths: ["n1.log", "n2.log", "n3.log"])
/// if result.verdict == .violates { report(result.violations) }
/// ```
///
/// To check events that a program produces, create a checker, pass each event to ``consider(_:dialect:input:)``, and call
/// ``finish()``. The events of one server must come in the order of its lines; those of different servers may come in any
/// order. Memory grows with servers, groups and terms, not with the length of the trace.
public struct TraceChecker {
  // Only events of one scope prove a violation together. If a lifetime has several scopes, a second check treats them as one, to
  // find out whether the doubt matters.
  private let symbols: TraceSymbols
  /// Compares all events of a lifetime.
  @Indirect private var joined: LayerChecker
  /// Compares only the events of one scope; nil as long as that is the same.
  @Indirect private var proven: LayerChecker?
  /// For the events that do not come from a `TraceInput`, which has a stage of its own.
  private var stage: LifetimeStage<DirectSource>
  private var usesStage = false
  private var buffer: [TraceEvent] = []

  /// The descriptions of all properties, in the order of `PropertyKind.all`.
  package static var descriptions: [PropertyDescription] { PropertyKind.all.map { PropertyDescription($0) } }

  /// Begins a check with the given layers, for events whose numbers `symbols` resolves.
  public init(symbols: TraceSymbols, layers: Set<CheckLayer> = Set(CheckLayer.allCases)) {
    self.init(symbols: symbols, layers: layers, catalogue: PropertyKind.all)
  }

  package init(
    symbols: TraceSymbols, layers: Set<CheckLayer>, catalogue: [PropertyKind],
    accepting acceptance: Acceptance = Acceptance(),
    knowing recording: Recording = Recording()
  ) {
    self.symbols = symbols
    joined = LayerChecker(symbols: symbols, layers: layers, catalogue: catalogue, accepting: acceptance)
    stage = LifetimeStage(symbols: symbols)
    stage.consider(items: recording.sourceItems)
    joined.recording = recording
  }

  /// Takes in declarations and notes that come with no batch.
  package mutating func consider(items: [TraceItem]) {
    stage.consider(items: items)
    joined.consider(items: items)
    proven?.consider(items: items)
  }

  /// Takes in the events of a batch, which have their lifetimes, with its items.
  package mutating func consider(_ events: [TraceEvent], in batch: some EventSource) {
    // Going by the indices avoids a copy of each event.
    if proven == nil, events.indices.contains(where: { events[$0].scope != nil }) {
      proven = joined
      proven?.untakenSteps = nil
    }
    joined.consider(events, in: batch)
    proven?.consider(events.compactMap(\.inOwnScope), in: batch)
  }

  /// Makes the checker keep its steps for `takeSteps()`.
  mutating func keepSteps() { joined.untakenSteps = StepRuns() }

  /// Removes and returns the steps that it has judged since the last call.
  mutating func takeSteps() -> StepRuns {
    guard let steps = joined.untakenSteps else { return StepRuns() }
    keepSteps()
    return steps
  }

  /// Takes in the next event of a source.
  ///
  /// - Parameters:
  ///   - event: an event whose numbers come from the checker's symbols.
  ///   - dialect: what the checker may assume about the source.
  ///   - input: distinguishes the sources of one trace, as `TraceInput.Batch.source` does.
  public mutating func consider(_ event: TraceEvent, dialect: SourceDialect, input: Int = 0) {
    guard usesStage || stage.surveys(dialect) else {
      return joined.consider(event, dialect: dialect, input: input)
    }
    buffer.append(event)
    pass(DirectSource(source: input, dialect: dialect))
  }

  /// Records that a line of an input could not be read, so that any of its servers may have restarted there.
  ///
  /// What was proven before stays proven; facts that hold only within one incarnation are no longer compared.
  public mutating func noteGap(dialect: SourceDialect, input: Int = 0) {
    guard usesStage else { return joined.noteGap(dialect: dialect, input: input) }
    pass(DirectSource(source: input, dialect: dialect, items: [.gap(source: input, location: nil)]))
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
  package mutating func finishInput(only: [PropertyKind]? = nil, tellsChapters: Bool = false) -> CheckReport {
    joined.considerWholeLogs()
    var ruling = conclude()
    ruling.considerBehaviors(only: only)
    var report = ruling.report
    let hasServerLogs = report.recording.hasServerLogs
    guard tellsChapters, !report.findsViolation, !hasServerLogs || report.isGuess else {
      return report
    }
    // Guessed prose shows too little; a guess that shows every server's log is of printed states.
    report.chapters = joined.chapters().filter { !hasServerLogs || $0.value.showsEveryLog }
    return report
  }

  /// Ends the check and draws the conclusions.
  public mutating func finish() -> CheckReport { finishInput(tellsChapters: true) }

  /// Ends the check of events that may be a part of an input, so that a model's states do not decide it.
  package mutating func finishEvents() -> CheckReport { conclude().report }

  /// The supports of a group's steps; unlike a check, this needs memory for every step.
  ///
  /// - Parameter feed: passes all events to the checker.
  mutating func supports(in group: GroupID, feed: (inout TraceChecker) -> Void) -> StepSupports {
    joined.keepEveryState()
    feed(&self)
    finishStage()
    return joined.supports(in: group)
  }

  private mutating func finishStage() {
    guard usesStage else { return }
    stage.finish()
    checkReleased()
  }

  private mutating func conclude() -> Ruling {
    finishStage()
    let lifetimes = usesStage ? stage.lifetimes : joined.recording.lifetimes
    var ruling = joined.findings()

    ruling.object(across: lifetimes.periods)
    if ruling.hasProof, proven != nil || !lifetimes.groupsDecidedLate.isEmpty {
      var narrower = proven?.findings() ?? ruling
      narrower.object(across: lifetimes.periods)
      ruling.prefer(narrower, lifetimes)
    }
    ruling.assume(.survivor) { lifetimes.groupsWithAssumedSurvivor.contains($0.group) }
    joined.complete(&ruling, lifetimes)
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
