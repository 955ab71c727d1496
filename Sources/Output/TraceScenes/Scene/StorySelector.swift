// TraceScenes takes the result of a check and a second pass over its events, and hands on what a diagram
// shows. Start with `StorySelector`, which finds the events of the check's `Story` and keeps them in an
// `EventSelection`. A `Scene` has its turning points with the servers' values, and `SequenceScript` adds the
// messages behind them. Code that runs for each event or state belongs here; TraceDiagrams does the drawing.

package import RaftTraceChecker
package import TraceFormat

/// Chooses, in one pass and bounded memory, the events that explain the result of a check.
package struct StorySelector {
  /// How much of a trace is drawn.
  package enum Extent: Equatable {
    /// The beats; for a cluster's boxes and for a history of clients, the story and what makes it understandable.
    case story
    /// Up to this many events, the most relevant first.
    case upTo(Int)

    /// Every event, up to a number that viewers of diagrams can still open.
    package static var all: Extent { .upTo(20_000) }
  }

  /// The most events of a history of clients, unless the proof has more.
  private static let operationMaximum = 30

  private let picture: PictureKind
  private let extent: Extent
  private let filter: EventFilter
  private let symbols: TraceSymbols
  @Indirect private var marks: StoryMarks
  private let context: WitnessContext
  private let isComplete: Bool
  private let isFromLogs: Bool
  private let conditions: ConditionPlacement
  @Indirect private var behavior: DrawnBehavior?
  package private(set) var group: GroupID?
  private var pool: EventPool
  private var tally = EventTally()
  private var ordinal = 0
  private var hasPrintedMessages = false
  private var hasMessages = false
  /// Nil unless a correct run is told.
  @Indirect private var outline: Outline?
  @Indirect private var supports: StepSupports?

  /// - Parameters:
  ///   - result: a check of the same events; it needs statistics to find the cause and the warnings.
  ///   - title: replaces the report's sentence; see `PictureNotes`.
  package init(
    for picture: PictureKind, of result: CheckResult, filter: EventFilter = EventFilter(),
    extent: Extent = .story, title: String? = nil
  ) {
    self.picture = picture
    self.extent = extent
    self.filter = filter
    symbols = result.symbols
    let reported = DrawnBehavior(result, group: filter.group)
    var marks = StoryMarks(result, behavior: reported, title: title)
    let group =
      filter.group ?? marks.group ?? result.diagnosis.statistics?.groups.mostEventful(1).first?.group
    if extent == .story, reported == nil {
      marks.tellChapters(of: group ?? TraceSymbols.defaultGroup, result)
    }
    self.marks = marks
    self.group = group
    context = WitnessContext(ReportedViolation.all(in: result.report))
    isComplete = result.report.conformance?.completeEvents == result.report.events
    // The states that were exported from a cluster or a test also keep their numbers and values.
    behavior =
      reported == nil && picture == .stateGraph && result.files.count == 1
      ? DrawnBehavior(group ?? TraceSymbols.defaultGroup, symbols) : reported
    isFromLogs = result.hasServerLogs
    // A guess misses too many lines to call a server silent.
    let isGuessedTest = result.report.guess != nil && symbols.run.kind == .test
    conditions = isGuessedTest ? ConditionPlacement() : ConditionPlacement(result, group: group)
    let outline = marks.chapters.map { Outline($0, result.symbols.run.testNotes) }
    self.outline = outline
    let mayInfer = picture == .sequenceDiagram && marks.finding != nil && !result.symbols.hasServerLogs
    supports = mayInfer ? group.flatMap { StepSupports(of: $0, in: result.report, result.symbols) } : nil
    var capacity = 0
    if case .upTo(let maximum) = extent { capacity = maximum }
    let endsWithMarks = extent == .story && marks.finding != nil && result.files.count == 1 && !isFromLogs
    let tracker = StateTracker(result)
    pool =
      outline.map { EventPool(outline: $0, tracker: tracker) }
      ?? EventPool(marks: marks, tracker: tracker, capacity: capacity, endsWithMarks: endsWithMarks)
  }

  /// The number of events in memory.
  var held: Int { pool.held }

  /// Adds the next event, in reading order.
  package mutating func add(_ event: TraceEvent, dialect: SourceDialect) {
    guard behavior == nil else { return }
    ordinal += 1
    if group == nil { group = event.group }
    guard event.group == group else {
      tally.ofOtherGroups += 1
      return
    }
    if event.kind.message != nil { hasMessages = true }
    if picture == .sequenceDiagram, event.kind.message != nil, symbols.run.printsSomeMessages(dialect) {
      hasPrintedMessages = true
    }
    var selected = pool.advance(event.withCanonicalServers(symbols), ordinal: ordinal, dialect: dialect)
    selected.isAdmitted = filter.admits(selected, symbols)
    tally.count(event, isAdmitted: selected.isAdmitted)
    if !pool.isComplete { pool.add(selected) }
  }

  /// The chosen events, and what was left out.
  package func finish() -> EventSelection {
    if let behavior { return selection(of: behavior) }
    let pooled = PooledEvents(pool.events, marks: marks)
    if let chapters = marks.chapters, let outline { return selection(of: chapters, outline, pooled) }
    let argued = marks.finding.flatMap {
      $0.group == group ? EventBeats($0, in: pooled.markedPool, Sentences(forDiagrams: symbols)) : nil
    }
    guard case .upTo(let maximum) = extent else {
      return selectionOfBeats(argued, pooled) ?? selectionWithoutStory(pooled)
    }
    let story =
      argued.map { SequenceScript($0.beats, in: $0.ordered, Sentences(forDiagrams: symbols)).events } ?? []
    return selection(pooled, pooled.places(upTo: maximum, story: Set(story.map(\.ordinal))), argued)
  }

  private func selection(of chapters: Chapters, _ outline: Outline, _ pooled: PooledEvents) -> EventSelection
  {
    let sentences = Sentences(forDiagrams: symbols)
    let ordered = OrderedEvents(pooled.markedPool, appliedAt: [], sentences)
    let mayDrawEachStep =
      picture == .sequenceDiagram && outline.isUneventful && hasMessages && !hasPrintedMessages
      && !chapters.recording.endsWithCleanUp
    let script = SequenceScript(Scene(servers: ordered.servers), in: ordered, sentences)
    let whole = mayDrawEachStep ? script.withCausalPast() : nil
    var selection =
      whole.map { self.selection(pooled, drawing: $0) }
      ?? EventSelection(events: [], omission: tally.omission(keeping: []), context: context)
    selection.marks = marks
    selection.beats = RunScene(chapters, outline, in: ordered, sentences).scene
    selection.drawsEachStep = whole != nil
    selection.isStory = true
    selection.conditions = ConditionPlacement()
    return selection
  }

  private func selectionWithoutStory(_ pooled: PooledEvents) -> EventSelection {
    let maximum =
      picture == .stateGraph ? picture.defaultMaximum : max(Self.operationMaximum, marks.all.count)
    guard let incident = marks.focus else {
      return selection(pooled, pooled.operations(upTo: maximum) ?? pooled.places(upTo: maximum), nil)
    }
    let begin = group == marks.group ?? group ? incident.begin : nil
    var selection = selection(
      pooled, Array(pooled.landmarks(since: begin ?? .min, citing: maximum).prefix(maximum)), nil)
    if let begin { focus(&selection, on: begin) }
    return selection
  }

  private func selection(of behavior: DrawnBehavior) -> EventSelection {
    let selector = BehaviorSelector(behavior, marks: marks, for: picture, filter: filter, symbols)
    guard case .upTo(let maximum) = extent else {
      return selector.selectionOfBeats(context: context, Sentences(forDiagrams: symbols))
    }
    var selection = selector.selection(upTo: maximum, context: context, Sentences(forDiagrams: symbols))
    selection.isExhaustive = extent == .all
    return selection
  }

  /// Nil for a history of clients, and for the state graph of a cluster without a violation.
  private func selectionOfBeats(_ argued: EventBeats?, _ pooled: PooledEvents) -> EventSelection? {
    let sentences = Sentences(forDiagrams: symbols)
    let hasClients = pooled.events.contains { symbols.areClients($0.event.server) }
    guard argued != nil || !hasClients && (picture == .sequenceDiagram || marks.focus == nil) else {
      return nil
    }
    let begin = group == marks.group ?? group ? marks.focus?.begin : nil
    let chosen =
      argued
      ?? EventBeats(
        of: pooled.landmarks(since: begin ?? .min).map { pooled.events[$0].ordinal }, in: pooled.markedPool,
        sentences)
    var selection = selection(of: chosen, pooled, rowMaximum: SequenceScript.rowMaximum, since: begin)
    // A cluster's faults are rows too.
    let faults = selection.conditions.hasPeriods ? ConditionRows(selection).notes.values.joined().count : 0
    if faults > 0 {
      selection = self.selection(
        of: chosen, pooled, rowMaximum: SequenceScript.rowMaximum - faults, since: begin)
    }
    if let argued { selection.markOnly(argued, LinePlaces(symbols)) }
    return selection
  }

  private func selection(of chosen: EventBeats, _ pooled: PooledEvents, rowMaximum: Int, since begin: Int64?)
    -> EventSelection
  {
    var script = SequenceScript(
      chosen.beats, in: chosen.ordered, rowMaximum: rowMaximum, Sentences(forDiagrams: symbols))
    if hasPrintedMessages { script.addPrintedMessages(within: rowMaximum) }
    let showsEachStep = picture == .sequenceDiagram && !isFromLogs && !hasPrintedMessages && begin == nil
    var whole =
      showsEachStep ? script.withCausalPast() ?? script.withCausalPast(where: \.isOwnStepOrLoss) : nil
    if !hasMessages, let supports {
      script.addInferredRequests(supports, within: rowMaximum)
      whole?.addInferredRequests(supports, within: rowMaximum)
    }
    let story = script
    if let whole, whole.inferred.count >= script.inferred.count { script = whole }
    var selection = selection(pooled, drawing: script)
    selection.drawsEachStep = hasMessages && whole != nil
    let isOfCluster = symbols.hasServerLogs || marks.finding == nil
    selection.beats = isOfCluster ? story.beats : story.scene(SequenceWords(selection, symbols: symbols))
    selection.isStory = true
    // What a diagnosis guesses about silent servers would only distract from such a story.
    if selection.isStoryOfLines { selection.conditions = ConditionPlacement() }
    if Set(chosen.beats.all.map { symbols.located($0.position).file }).count > 1 {
      let hasTimes = selection.events.contains { $0.event.time.isKnown }
      selection.beats?.sources = [
        "Each step has the latest values of each log\(hasTimes ? ", by their timestamps" : "")."
      ]
    } else if pool.tracker.hasLogsFromMessages, [.logs, .commands].contains(chosen.beats.argument.subject) {
      selection.beats?.sources = ["Logs are drawn as far as messages show them."]
    }
    if let begin { focus(&selection, on: begin) }
    return selection
  }

  /// Leaves out the servers that were no longer members when an incident began.
  private func focus(_ selection: inout EventSelection, on begin: Int64) {
    selection.begin = begin
    let former = conditions.servers(removedBefore: begin).subtracting(selection.events.map(\.event.server))
    selection.background.removeAll { former.contains($0.event.server) }
    selection.preceding.removeAll { former.contains($0.event.server) }
  }

  /// Every one of these events, with the story's words for its steps among them.
  private func selection(_ pooled: PooledEvents, _ places: [Int], _ argued: EventBeats?) -> EventSelection {
    let events = places.sorted().map { pooled.events[$0] }
    guard picture == .sequenceDiagram else {
      var selection = selection(pooled, keeping: events)
      selection.beats = argued?.beats
      return selection
    }
    let sentences = Sentences(forDiagrams: symbols)
    let ordered = argued?.ordered ?? OrderedEvents(pooled.markedPool, appliedAt: [], sentences)
    let ordinals = Set(events.map(\.ordinal))
    let shown = Set(ordered.events.indices.filter { ordinals.contains(ordered.events[$0].ordinal) })
    let script = SequenceScript(
      argued?.beats ?? Scene(servers: ordered.servers), in: ordered, showing: shown,
      drawsBroadcasts: hasPrintedMessages, sentences)
    var selection = selection(pooled, drawing: script)
    selection.beats = argued?.beats
    if let argued { selection.markOnly(argued, LinePlaces(symbols)) }
    return selection
  }

  private func selection(_ pooled: PooledEvents, drawing script: SequenceScript) -> EventSelection {
    var selection = selection(pooled, keeping: script.events)
    selection.takeWords(of: script)
    selection.omission = tally.omission(keeping: script.shownEvents)
    return selection
  }

  private func selection(_ pooled: PooledEvents, keeping events: [SelectedEvent]) -> EventSelection {
    let kept = events.map(marks.withoutMisstatedLog)
    var selection = EventSelection(events: kept, omission: tally.omission(keeping: kept), context: context)
    selection.marks = pooled.marks
    selection.isComplete = isComplete
    selection.infersRequests = !hasMessages
    selection.hasServerLogs = isFromLogs && symbols.hasServerLogs
    if hasPrintedMessages {
      let messages = pooled.events.compactMap(\.event.kind.message)
      let ends = messages.map(\.source) + messages.compactMap(\.destination.value)
      selection.printingServers = (pooled.events.map(\.event.server) + ends).uniqued.sorted()
    }
    selection.isExhaustive = extent == .all
    selection.background = pooled.background(besides: kept).map(marks.withoutMisstatedLog)
    selection.conditions = conditions
    selection.isFromLogs = isFromLogs
    selection.end = filter.to != nil || filter.key != nil ? .min : filter.period?.until?.nanoseconds ?? .max
    guard picture == .stateGraph else { return selection }
    selection.preceding = pooled.latest(before: kept).map(marks.withoutMisstatedLog)
    return selection
  }
}

extension EventSelection {
  /// Chooses from events that are all in memory, and marks the story of their check.
  package init(
    of events: [TraceEvent], dialect: SourceDialect, checkedAs result: CheckResult,
    for picture: PictureKind = .sequenceDiagram,
    filter: EventFilter = EventFilter(), extent: StorySelector.Extent = .all
  ) {
    var selector = StorySelector(for: picture, of: result, filter: filter, extent: extent)
    for event in events { selector.add(event, dialect: dialect) }
    self = selector.finish()
  }
}

extension TraceEvent {
  /// The event with one number for each server, even if the trace uses several names for it.
  package func withCanonicalServers(_ symbols: TraceSymbols) -> TraceEvent {
    func canonical(_ message: Message) -> Message {
      Message(
        source: symbols.canonical(message.source), destination: message.destination.map(symbols.canonical),
        term: message.term, body: message.body)
    }
    var event = self
    event.server = symbols.canonical(server)
    switch kind {
    case .messageSent(let message): event.kind = .messageSent(canonical(message))
    case .messageReceived(let message): event.kind = .messageReceived(canonical(message))
    case .messageDropped(let message): event.kind = .messageDropped(canonical(message))
    case .messageDuplicated(let message): event.kind = .messageDuplicated(canonical(message))
    case .leaderObserved(let leader): event.kind = .leaderObserved(symbols.canonical(leader))
    case .voteDecided(var vote):
      vote.candidate = symbols.canonical(vote.candidate)
      event.kind = .voteDecided(vote)
    default: break
    }
    return event
  }
}
