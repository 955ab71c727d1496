// TraceScenes takes the result of a check and a second pass over its events, and hands on what a diagram
// shows. Start with `StorySelector`, which finds the events of the check's `Story` and keeps them in an
// `EventSelection`. A `Scene` has its turning points with the servers' values, and `SequenceScript` adds the
// messages behind them. Code that runs for each event or state belongs here; TraceDiagrams does the drawing.

package import RaftTraceChecker
import TraceFormat
import TraceWording

/// Chooses, in one pass and bounded memory, the events that explain the result of a check.
///
/// This type makes the pass: it counts every event, and offers those of one group to an `EventPool`. `SelectionBuilder` then chooses among
/// the pooled events. `add` runs for each event, so whatever it keeps must be bounded. `StorySelectionTests` tests both.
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

  let picture: PictureKind
  let extent: Extent
  let filter: EventFilter
  let symbols: TraceSymbols
  @Indirect private(set) var marks: StoryMarks
  let context: WitnessContext
  /// Whether the trace is known to lack no event.
  let isComplete: Bool
  let isFromLogs: Bool
  @Indirect private(set) var recording: Recording
  let conditions: ConditionPlacement
  /// If the input has whole states, they are drawn, and the pass ignores the events.
  @Indirect private(set) var behavior: DrawnBehavior?
  package private(set) var group: GroupID?
  private(set) var pool: EventPool
  private(set) var tally = EventTally()
  private var ordinal = 0
  /// Whether a sequence diagram has messages of a program that prints only some of their sides.
  private(set) var hasPrintedMessages = false
  private(set) var hasMessages = false
  /// Nil unless a correct run is told.
  @Indirect private(set) var outline: Outline?
  /// Nil unless requests that no line shows may be inferred.
  @Indirect private(set) var supports: StepSupports?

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
    let group = filter.group ?? marks.group ?? result.mostEventfulGroup
    if extent == .story, reported == nil {
      marks.tellChapters(of: group ?? TraceSymbols.defaultGroup, result)
    }
    self.marks = marks
    self.group = group
    context = WitnessContext(result.report.distinctFindings)
    isComplete = result.report.conformance?.completeEvents == result.report.events
    // The states that were exported from a cluster or a test also keep their numbers and values.
    let mayHaveExportedStates = reported == nil && picture == .stateGraph && result.files.count == 1
    behavior = mayHaveExportedStates ? DrawnBehavior(group ?? TraceSymbols.defaultGroup, result) : reported
    isFromLogs = result.hasServerLogs
    recording = result.report.recording
    // A guess misses too many lines to call a server silent.
    let isGuessedTest = result.report.guess != nil && result.report.recording.kind == .test
    conditions = isGuessedTest ? ConditionPlacement() : ConditionPlacement(result, group: group)
    let outline = marks.chapters.map { Outline($0, result.report.recording.test) }
    self.outline = outline
    let mayInfer =
      picture == .sequenceDiagram && marks.finding != nil && !result.report.recording.hasServerLogs
    supports = mayInfer ? group.flatMap { StepSupports(of: $0, in: result.report, result.symbols) } : nil
    if let outline {
      pool = EventPool(outline: outline, tracker: StateTracker(result))
    } else {
      pool = Self.pool(for: extent, marks: marks, of: result)
    }
  }

  private static func pool(for extent: Extent, marks: StoryMarks, of result: CheckResult) -> EventPool {
    let tracker = StateTracker(result)
    switch extent {
    case .upTo(let maximum):
      return EventPool(marks: marks, tracker: tracker, capacity: maximum, endsWithMarks: false)
    case .story:
      let isOneTrace = result.files.count == 1 && !result.hasServerLogs
      return EventPool(
        marks: marks, tracker: tracker, capacity: 0, endsWithMarks: isOneTrace && marks.finding != nil)
    }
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
    if event.kind.message != nil {
      hasMessages = true
      if picture == .sequenceDiagram, dialect.printsSomeMessages { hasPrintedMessages = true }
    }
    var selected = pool.advance(event.withCanonicalServers(symbols), ordinal: ordinal, dialect: dialect)
    selected.isAdmitted = filter.admits(selected, symbols)
    tally.count(event, isAdmitted: selected.isAdmitted)
    if !pool.isComplete { pool.add(selected) }
  }

  /// The chosen events, and what was left out.
  package func finish() -> EventSelection {
    guard let behavior else { return SelectionBuilder(after: self).selection }
    let selector = BehaviorSelector(behavior, marks: marks, for: picture, filter: filter, symbols)
    let sentences = Sentences(forDiagrams: symbols)
    guard case .upTo(let maximum) = extent else {
      return selector.selectionOfBeats(context: context, sentences)
    }
    var selection = selector.selection(upTo: maximum, context: context, sentences)
    selection.isExhaustive = extent == .all
    return selection
  }
}

extension CheckResult {
  fileprivate var mostEventfulGroup: GroupID? { diagnosis.statistics?.groups.mostEventful(1).first?.group }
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
