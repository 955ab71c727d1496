package import RaftTraceChecker
import TraceFormat

/// Keeps, in one pass, the events that the viewer shows.
///
/// It keeps all events up to a limit. Of a longer trace it keeps windows around given lines, the beginning and the end: it divides the
/// trace into blocks, and evicts the block that is furthest from all of these. Memory depends on the limit and the number of servers.
package struct ViewerRecording {
  /// One server in one group.
  struct Lane: Hashable {
    var group: GroupID
    var server: ServerID
  }

  /// What the trace has shown of a lane after a number of its events.
  struct LaneState {
    var eventCount = 0
    var view = ShownState()
    var log = ShownLog()
    var latest: TraceEvent?
  }

  /// An event that is kept.
  struct Record {
    var event: TraceEvent
    /// The number of earlier events of the group that passed the filter.
    var groupOrdinal: Int
    /// The number of earlier events of the lane.
    var laneOrdinal: Int
    var before: ShownState
    var after: ShownState
    /// The log before the event, if the lane's previous event may not be kept.
    var logBefore: ShownLog?
    var logAfter = ShownLog()
    /// Counted from 1 in the order of reading.
    var ordinal: Int
    /// Whether the source shows every event; `showsArrivals` is set if it also shows every message.
    var isComplete: Bool
    var showsArrivals: Bool
    /// Whether the source lists every cause before its effect.
    var isOrdered: Bool
    /// Whether the event is a further line about the start or shutdown that the lane's previous event reported.
    var isContinuation: Bool
    var isFirstStart: Bool
    /// The place of the step that the event stands for, in its group's behavior.
    var place: Int?
  }

  private struct Block {
    var number: Int
    var records: [Record] = []
    /// The lowest rank in `anchors` among the block's lines; nil if it has no anchor line.
    var anchor: Int?
  }

  package static let defaultLimit = 100_000
  /// In long server logs, nearly all events are about single entries, and their lines say as much.
  package static let defaultLimitForLogs = 20_000
  private static let blockCount = 200

  @Indirect private(set) var result: CheckResult
  let findings: [ViewerFinding]
  let limit: Int
  let filter: EventFilter
  /// The model checker's behaviors, of which each state is one record.
  private(set) var behaviors: [GroupID: DrawnBehavior] = [:]
  private var tracker: StateTracker
  /// Chooses the events that explain the first finding, as the sequence diagram does.
  private var story: StorySelector?
  /// Chooses the turning points, with every server's state at each.
  private var turns: StorySelector?
  private var ordinal = 0
  /// The lines to keep windows around, each with its rank; 0 is the most important.
  private let anchors: [SourcePosition: Int]
  private var blocks = [Block(number: 0)]
  private var states: [Lane: LaneState] = [:]
  /// The lanes whose latest event is in the last block.
  private var continuedLanes: Set<Lane> = []
  /// Each lane's state after its last event that passed the filter.
  private(set) var finalStates: [Lane: LaneState] = [:]
  /// The group of the test that failed among several, whose events are kept before those of the others.
  private let failedTest: GroupID?
  /// The number of events of each group that passed the filter.
  private(set) var groupCounts: [GroupID: Int] = [:]
  package private(set) var keptCount = 0
  private(set) var filteredCount = 0
  private(set) var eventLines = EventLines()

  /// - Parameters:
  ///   - result: a check of the same events.
  ///   - anchors: the lines to keep windows around, the most important first; by default those that the findings cite.
  ///   - selectsStory: whether the page gets the story and the scene of the static diagrams.
  package init(
    of result: CheckResult, anchors: [SourcePosition]? = nil, filter: EventFilter = EventFilter(),
    limit: Int = defaultLimit, selectsStory: Bool = true
  ) {
    self.result = result
    self.filter = filter
    tracker = StateTracker(result)
    self.limit = max(limit, 1)
    let behavior = DrawnBehavior(result)
    let findings = behavior.map { ViewerFinding.all(in: $0, result) } ?? ViewerFinding.all(in: result)
    self.findings = findings
    failedTest = findings.first?.failedTest.flatMap { $0 == TraceSymbols.defaultGroup ? nil : $0 }
    self.anchors = Dictionary(zip(anchors ?? findings.flatMap { $0.marks.map(\.position) }, 0...)) {
      first, _ in first
    }
    story =
      findings.isEmpty || !selectsStory || behavior != nil
      ? nil : StorySelector(for: .sequenceDiagram, of: result, filter: filter)
    turns = selectsStory && anchors == nil ? StorySelector(for: .stateGraph, of: result, filter: filter) : nil
    // A comparison, which gives its own anchors, aligns events and not states.
    for group in result.report.recording.behaviors.keys.sorted() where anchors == nil && behavior != nil {
      if let own = group == behavior?.group ? behavior : DrawnBehavior(group, result) { add(own) }
    }
  }

  /// The beats that the static diagrams choose to explain the first finding: the ordinals of their events, and their marks.
  var beats: (ordinals: Set<Int>, marks: [StoryMark]?) {
    let selection = story?.finish()
    return (Set(selection?.events.map(\.ordinal) ?? []), selection?.beatMarks)
  }

  /// The scene of the static pictures, and its group; nil for a cluster's incident, and without servers.
  var scene: (group: GroupID, scene: Scene)? {
    guard let turns, case let selection = turns.finish(), let scene = selection.beats,
      let group = selection.behavior?.group ?? turns.group
    else { return nil }
    let tellsRun = scene.isCorrectRun || selection.beatMarks != nil || !behaviors.isEmpty
    let hasServers = scene.servers.contains { !result.symbols.areClients($0) }
    return tellsRun && hasServers && !scene.rows.isEmpty ? (group, scene) : nil
  }

  /// The number of events that passed the filter.
  package var totalCount: Int { groupCounts.values.reduce(0, +) }

  /// The kept events in the order in which they were read.
  var records: some Sequence<Record> { blocks.lazy.flatMap(\.records) }

  /// Adds the next events of the trace.
  package mutating func add(_ events: [TraceEvent], dialect: SourceDialect) {
    for event in events where behaviors[event.group] == nil {
      story?.add(event, dialect: dialect)
      turns?.add(event, dialect: dialect)
      add(event.withCanonicalServers(result.symbols), dialect)
    }
  }

  private mutating func add(_ event: TraceEvent, _ dialect: SourceDialect) {
    ordinal += 1
    eventLines.add(event)
    let lane = Lane(group: event.group, server: event.server)
    let before = states[lane] ?? LaneState()
    var after = before
    after.eventCount += 1
    after.latest = event
    (after.view, after.log) = tracker.state(after: event, from: before.view, dialect: dialect)
    states[lane] = after
    guard isWanted(event, term: event.latestTerm(leaving: after.view)) else {
      filteredCount += 1
      continuedLanes.remove(lane)
      return
    }
    finalStates[lane] = after
    beginBlockIfFull()
    keep(
      Record(
        event: event, groupOrdinal: groupCounts[event.group, default: 0], laneOrdinal: before.eventCount,
        before: before.view, after: after.view,
        logBefore: continuedLanes.insert(lane).inserted ? before.log : nil, logAfter: after.log,
        ordinal: ordinal,
        isComplete: dialect.isComplete, showsArrivals: dialect.isComplete && dialect.showsMessages,
        isOrdered: dialect.isOrdered,
        isContinuation: before.latest.map { SelectedEvent.continues($0, with: event) } ?? false,
        isFirstStart: tracker.isFirstStart(event)))
  }

  private mutating func add(_ behavior: DrawnBehavior) {
    let group = behavior.group
    behaviors[group] = behavior
    if filter.group.mayEqual(group) { groupCounts[group] = behavior.source.droppedStates }
    for server in behavior.servers { finalStates[Lane(group: group, server: server)] = LaneState() }
    for (place, step) in behavior.steps.enumerated() {
      ordinal += 1
      eventLines.add(step.event)
      guard filter.group.mayEqual(group), step.passes(filter, result.symbols) else {
        filteredCount += 1
        continue
      }
      beginBlockIfFull()
      keep(
        Record(
          event: step.event, groupOrdinal: groupCounts[group, default: 0], laneOrdinal: 0,
          before: behavior.steps[max(place - 1, 0)].view(of: step.event.server),
          after: step.view(of: step.event.server), ordinal: ordinal, isComplete: true, showsArrivals: false,
          isOrdered: true, isContinuation: false, isFirstStart: !step.isRestart, place: place))
    }
  }

  private mutating func beginBlockIfFull() {
    guard blocks[blocks.count - 1].records.count >= max(limit / Self.blockCount, 1) else { return }
    blocks.append(Block(number: blocks[blocks.count - 1].number + 1))
    continuedLanes.removeAll(keepingCapacity: true)
  }

  private mutating func keep(_ record: Record) {
    let last = blocks.count - 1
    let event = record.event
    blocks[last].records.append(record)
    if let rank = anchors[event.position] ?? (event.group == failedTest ? anchors.count : nil) {
      blocks[last].anchor = min(rank, blocks[last].anchor ?? rank)
    }
    groupCounts[event.group, default: 0] += 1
    keptCount += 1
    if keptCount > limit { evict() }
  }

  private func isWanted(_ event: TraceEvent, term: Observed<Term>) -> Bool {
    guard filter.group == nil || filter.group == event.group else { return false }
    var located = event
    located.position = result.symbols.located(event.position)
    return filter.admits(located, term: term)
  }

  /// Removes the block that is furthest from an anchor and from both ends; if all are anchors, the least important one.
  private mutating func evict() {
    var distances = blocks.map { min($0.number, blocks[blocks.count - 1].number - $0.number) + 1 }
    for order in [Array(blocks.indices), blocks.indices.reversed()] {
      var nearest: Int?
      for i in order {
        if blocks[i].anchor != nil { nearest = blocks[i].number }
        if let nearest { distances[i] = min(distances[i], abs(blocks[i].number - nearest)) }
      }
    }
    let worst = blocks.indices.dropLast().max {
      (distances[$0], blocks[$0].anchor ?? 0) < (distances[$1], blocks[$1].anchor ?? 0)
    }
    if let worst { keptCount -= blocks.remove(at: worst).records.count }
  }
}
