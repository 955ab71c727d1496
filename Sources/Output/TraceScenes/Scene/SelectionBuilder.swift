import RaftTraceChecker
import TraceFormat
import TraceWording

/// Makes the `EventSelection` of the events that a `StorySelector` has pooled.
///
/// `selection` chooses one of four forms: a correct run, a number of events that the user asked for, the beats of a story, or the
/// events of a run without one. Whatever a form leaves out must be counted in the selection's `omission`.
struct SelectionBuilder {
  /// The most events of a history of clients, unless the proof has more.
  private static let operationMaximum = 30

  private let pass: StorySelector
  private let pooled: PooledEvents
  private let sentences: Sentences

  private var marks: StoryMarks { pass.marks }
  private var symbols: TraceSymbols { pass.symbols }
  private var isSequence: Bool { pass.picture == .sequenceDiagram }

  init(after pass: StorySelector) {
    self.pass = pass
    pooled = PooledEvents(pass.pool.events, marks: pass.marks)
    sentences = Sentences(forDiagrams: pass.symbols)
  }

  var selection: EventSelection {
    if let chapters = marks.chapters, let outline = pass.outline { return selection(of: chapters, outline) }
    let argued = beatsOfFinding
    if case .upTo(let maximum) = pass.extent { return selection(upTo: maximum, argued) }
    if let argued {
      var selection = selection(of: argued)
      selection.markOnly(argued, LinePlaces(symbols))
      return selection
    }
    return drawsLandmarksAsBeats ? selection(of: beatsOfLandmarks) : selectionWithoutStory
  }

  /// Nil unless the drawn group has a finding.
  private var beatsOfFinding: EventBeats? {
    guard let finding = marks.finding, finding.group == pass.group else { return nil }
    return EventBeats(finding, in: pooled.markedPool, recording: pass.recording, sentences)
  }

  /// The time from which an incident of the drawn group is shown; nil if the logs are drawn whole.
  private var incidentBegin: Int64? { marks.group.mayEqual(pass.group) ? marks.focus?.begin : nil }

  // MARK: - A correct run

  private func selection(of chapters: Chapters, _ outline: Outline) -> EventSelection {
    let ordered = OrderedEvents(pooled.markedPool, appliedAt: [], recording: pass.recording, sentences)
    let script = SequenceScript(Scene(servers: ordered.servers), in: ordered, sentences)
    let hasWholeMessages = pass.hasMessages && !pass.hasPrintedMessages
    let isPlainRun = outline.isUneventful && !chapters.recording.endsWithCleanUp
    let mayDrawEachStep = isSequence && hasWholeMessages && isPlainRun
    let whole = mayDrawEachStep ? script.withCausalPast() : nil
    var selection =
      whole.map(selection(drawing:))
      ?? EventSelection(events: [], omission: pass.tally.omission(keeping: []), context: pass.context)
    selection.marks = marks
    selection.beats = RunScene(chapters, outline, in: ordered, sentences).scene
    selection.drawsEachStep = whole != nil
    selection.isStory = true
    selection.conditions = ConditionPlacement()
    return selection
  }

  // MARK: - Beats

  /// False for a history of clients, and for the state graph of a cluster without a violation.
  private var drawsLandmarksAsBeats: Bool {
    if pooled.events.contains(where: { symbols.areClients($0.event.server) }) { return false }
    return isSequence || marks.focus == nil
  }

  private var beatsOfLandmarks: EventBeats {
    let ordinals = pooled.landmarks(since: incidentBegin ?? .min).map { pooled.events[$0].ordinal }
    return EventBeats(of: ordinals, in: pooled.markedPool, recording: pass.recording, sentences)
  }

  /// A cluster's faults are rows too, so they leave less room for messages.
  private func selection(of chosen: EventBeats) -> EventSelection {
    let fullest = selection(of: chosen, rowMaximum: SequenceScript.rowMaximum)
    guard fullest.conditions.hasPeriods else { return fullest }
    let faultCount = ConditionRows(fullest).notes.values.joined().count
    return faultCount == 0
      ? fullest : selection(of: chosen, rowMaximum: SequenceScript.rowMaximum - faultCount)
  }

  private func selection(of chosen: EventBeats, rowMaximum: Int) -> EventSelection {
    var story = SequenceScript(chosen.beats, in: chosen.ordered, rowMaximum: rowMaximum, sentences)
    if pass.hasPrintedMessages { story.addPrintedMessages(within: rowMaximum) }
    var whole = scriptOfEachStep(story)
    if !pass.hasMessages, let supports = pass.supports {
      story.addInferredRequests(supports, within: rowMaximum)
      whole?.addInferredRequests(supports, within: rowMaximum)
    }
    var drawn = story
    if let whole, whole.inferred.count >= story.inferred.count { drawn = whole }

    var selection = selection(drawing: drawn)
    selection.drawsEachStep = pass.hasMessages && whole != nil
    let isOfCluster = pass.recording.hasServerLogs || marks.finding == nil
    if isOfCluster {
      selection.beats = story.beats
    } else {
      selection.beats = ViolationScene(story, SequenceWords(selection, symbols: symbols)).scene
    }
    selection.isStory = true
    // What a diagnosis guesses about silent servers would only distract from such a story.
    if selection.isStoryOfLines { selection.conditions = ConditionPlacement() }
    if let source = source(ofValuesIn: chosen.beats, selection) { selection.beats?.sources = [source] }
    focusOnIncident(&selection)
    return selection
  }

  /// The script with every step that the story depends on; nil if these are too many, or may lack lines.
  private func scriptOfEachStep(_ story: SequenceScript) -> SequenceScript? {
    guard isSequence, !pass.isFromLogs, !pass.hasPrintedMessages, incidentBegin == nil else { return nil }
    return story.withCausalPast() ?? story.withCausalPast(where: \.isOwnStepOrLoss)
  }

  /// A sentence on where the drawn values come from; nil if the lines simply state them.
  private func source(ofValuesIn beats: Scene, _ selection: EventSelection) -> String? {
    let files = Set(beats.all.map { symbols.located($0.position).file })
    if files.count > 1 {
      let hasTimes = selection.events.contains { $0.event.time.isKnown }
      return "Each step has the latest values of each log\(hasTimes ? ", by their timestamps" : "")."
    }
    let drawsLogs = [.logs, .commands].contains(beats.argument.subject)
    guard drawsLogs, pass.pool.tracker.hasLogsFromMessages else { return nil }
    return "Logs are drawn as far as messages show them."
  }

  /// Leaves out the servers that were no longer members when an incident began.
  private func focusOnIncident(_ selection: inout EventSelection) {
    guard let begin = incidentBegin else { return }
    selection.begin = begin
    let former = pass.conditions.servers(removedBefore: begin).subtracting(
      selection.events.map(\.event.server))
    selection.background.removeAll { former.contains($0.event.server) }
    selection.preceding.removeAll { former.contains($0.event.server) }
  }

  // MARK: - Lists of events

  private var selectionWithoutStory: EventSelection {
    let isGraph = pass.picture == .stateGraph
    let maximum = isGraph ? pass.picture.defaultMaximum : max(Self.operationMaximum, marks.all.count)
    guard marks.focus != nil else {
      return selection(at: pooled.operations(upTo: maximum) ?? pooled.places(upTo: maximum), nil)
    }
    let landmarks = pooled.landmarks(since: incidentBegin ?? .min, citing: maximum)
    var selection = selection(at: Array(landmarks.prefix(maximum)), nil)
    focusOnIncident(&selection)
    return selection
  }

  private func selection(upTo maximum: Int, _ argued: EventBeats?) -> EventSelection {
    let story = argued.map { SequenceScript($0.beats, in: $0.ordered, sentences).events } ?? []
    return selection(at: pooled.places(upTo: maximum, story: Set(story.map(\.ordinal))), argued)
  }

  /// Every one of these events, with the story's words for its steps among them.
  private func selection(at places: [Int], _ argued: EventBeats?) -> EventSelection {
    let events = places.sorted().map { pooled.events[$0] }
    var selection =
      isSequence ? selection(drawing: script(showing: events, argued)) : selection(keeping: events)
    selection.beats = argued?.beats
    if isSequence, let argued { selection.markOnly(argued, LinePlaces(symbols)) }
    return selection
  }

  private func script(showing events: [SelectedEvent], _ argued: EventBeats?) -> SequenceScript {
    let ordered =
      argued?.ordered ?? OrderedEvents(pooled.markedPool, appliedAt: [], recording: pass.recording, sentences)
    let ordinals = Set(events.map(\.ordinal))
    let shown = Set(ordered.events.indices.filter { ordinals.contains(ordered.events[$0].ordinal) })
    return SequenceScript(
      argued?.beats ?? Scene(servers: ordered.servers), in: ordered, showing: shown,
      drawsBroadcasts: pass.hasPrintedMessages, sentences)
  }

  // MARK: - What all forms share

  private func selection(drawing script: SequenceScript) -> EventSelection {
    var selection = selection(keeping: script.events)
    selection.takeWords(of: script)
    selection.omission = pass.tally.omission(keeping: script.shownEvents)
    return selection
  }

  private func selection(keeping events: [SelectedEvent]) -> EventSelection {
    let kept = events.map(marks.withoutMisstatedLog)
    var selection = EventSelection(
      events: kept, omission: pass.tally.omission(keeping: kept), context: pass.context)
    selection.marks = pooled.marks
    selection.isComplete = pass.isComplete
    selection.infersRequests = !pass.hasMessages
    selection.hasServerLogs = pass.isFromLogs && pass.recording.hasServerLogs
    if pass.hasPrintedMessages { selection.printingServers = serversAndPeers }
    selection.isExhaustive = pass.extent == .all
    selection.background = pooled.background(besides: kept).map(marks.withoutMisstatedLog)
    selection.conditions = pass.conditions
    selection.isFromLogs = pass.isFromLogs
    selection.end = endOfFaults
    if pass.picture == .stateGraph {
      selection.preceding = pooled.latest(before: kept).map(marks.withoutMisstatedLog)
    }
    return selection
  }

  /// The servers that have an event, or that a message names.
  private var serversAndPeers: [ServerID] {
    let messages = pooled.events.compactMap(\.event.kind.message)
    let ends = messages.map(\.source) + messages.compactMap(\.destination.value)
    return (pooled.events.map(\.event.server) + ends).uniqued.sorted()
  }

  /// See `EventSelection.end`; a filter that does not end at a time admits no later fault.
  private var endOfFaults: Int64 {
    guard pass.filter.to == nil, pass.filter.key == nil else { return .min }
    return pass.filter.period?.until?.nanoseconds ?? .max
  }
}
