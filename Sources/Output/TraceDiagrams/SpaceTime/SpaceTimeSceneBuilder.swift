import RaftTraceChecker
import TraceFormat

/// Turns chosen events into the lanes, notes, arrows and bands of a space-time diagram.
///
/// The bands also follow the changes of role that have no note, so they stay true however few events are drawn.
struct SpaceTimeSceneBuilder {
  private typealias Band = SpaceTimeScene.Band

  /// In a cluster of more servers than this, a server gets a lane only if a drawn event involves it.
  private static let bystanderMaximum = 5

  private(set) var scene = SpaceTimeScene()

  private let rows: ConditionRows
  private let hasPeriods: Bool
  /// Whether a lack of lines is drawn as a possible fault, which would only distract from a test's violation.
  private let showsSilences: Bool
  /// The time of the last line, if an incident is drawn up to it.
  private let end: Int64?
  private let participants: Participants
  private let words: SequenceWords
  private let clock: ClockWords
  private let lines: LinePlaces
  /// The highest log index that the story is about.
  private let focus: LogIndex?
  private let showsLines: Bool
  private let hasTimes: Bool
  private var bands: [Band]
  /// The indices of the events after which the selection omits turns of the server (see `SelectedEvent.isTurn`).
  private var beforeGaps: Set<Int> = []
  /// The band that each lane's own events give, and the condition that replaces it.
  private var ownBands: [Band]
  private var pauses = Pauses()
  private var isInPause = false
  private var conditions: [Int: ServerCondition] = [:]
  /// The cue of the latest drawn event, and the ordinals at which interrupted handlers end.
  private var latestCue = SequenceScript.Cue.usual
  private var handlerEnds: Set<Int> = []
  /// The log entries that each lane showed last.
  private var strips: [[LogStrip.Cell]]

  private var events: [SelectedEvent] { rows.events }
  private var drawn: Set<Int> { rows.drawn }

  init(_ selection: EventSelection, symbols: TraceSymbols) {
    rows = ConditionRows(selection)
    hasPeriods = selection.conditions.hasPeriods
    showsSilences = selection.isFromLogs || selection.marks?.isViolation != true && !selection.isStoryOfLines
    end = selection.begin == .max ? nil : selection.conditions.end
    let events = rows.events
    let servers = Set(events.map(\.event.server))
    words = SequenceWords(selection, symbols: symbols)
    participants = Participants(
      selection.events,
      bystanders: servers.count <= Self.bystanderMaximum || selection.begin != .max && servers.count <= 9
        ? servers.sorted() + selection.voters : selection.voters,
      sentences: words.labels.sentences)
    clock = ClockWords(symbols)
    lines = LinePlaces(symbols)
    focus = selection.marks?.logIndices.max()
    showsLines = selection.behavior == nil && Set(events.map(\.event.position.file)).count == 1
    hasTimes = !selection.isStoryOfLines && selection.events.contains { $0.event.time.isKnown }
    bands = Array(repeating: .unknown, count: participants.names.count)
    ownBands = bands
    strips = Array(repeating: [], count: participants.names.count)
    scene.hasAtomicSteps = selection.behavior != nil
    build(selection)
    if scene.hasAtomicSteps { scene.axis = "state" }
  }

  private mutating func build(_ selection: EventSelection) {
    let pairing = rows.pairing
    let order = rows.order
    let arrows = SpaceTimeArrows(
      events, order: order.filter(drawn.contains), pairing: pairing, participants: participants, words: words,
      of: selection)
    scene.arrows = arrows.arrows
    scene.lanes = participants.names.map { SpaceTimeScene.Lane(name: $0) }
    findGaps()
    guard var range = rows.range else { return }
    // An atomic step can also change the roles of other servers, in the rows after its note.
    let steps = Set(drawn.filter { events[$0].step != nil }.map { events[$0].event.position })
    if let last = order.lastIndex(where: { steps.contains(events[$0].event.position) }) {
      range = range.lowerBound...max(last, range.upperBound)
    }
    for row in 0..<range.lowerBound { open(with: row) }
    changeConditions(before: range.lowerBound, hasNotes: false) { [begin = rows.begin] in $0 < begin }
    for lane in bands.indices {
      if lane >= participants.serverCount { bands[lane] = .idle }
      scene.lanes[lane].band = bands[lane]
      if let condition = conditions[lane], hasPeriods {
        scene.lanes[lane].state = condition.state == .unknown ? "" : condition.word
      } else if rows.begin != .max, bands[lane] == .role(.follower) {
        scene.lanes[lane].state = Role.follower.word
      }
    }
    // The changes of band before the first drawn event are now part of the lanes.
    scene.items = []
    if hasTimes || end != nil { pauses = Pauses(in: range, of: rows, among: participants, until: end) }
    for row in range {
      let begin = row > range.lowerBound ? .min : rows.begin
      changeConditions(before: row, hasNotes: true) { $0 >= begin }
      guard row < order.count else { break }
      let place = order[row]
      reach(Pauses.Moment(row: row))
      let cue = events[place].cue
      if let cue { addFrames(of: cue) }
      for request in cue?.inferred ?? [] { addInferred(request) }
      scene.items += (arrows.arrivals[place] ?? []).map { .arrival($0) }
      let hasWords = cue.map { !$0.isSilent } ?? !arrows.shown.contains(place)
      let hasNote =
        drawn.contains(place) && (hasWords || events[place].mark != nil || events[place].step != nil)
      if hasNote { addNote(at: place) }
      let hasElection = !hasNote && cue == nil && drawn.contains(place) && addElection(at: place)
      changeBand(at: row, isAtNote: hasNote || hasElection || steps.contains(events[place].event.position))
      scene.items += (arrows.departures[place] ?? []).map { .departure($0) }
      addHandler(at: events[place])
      endBands(after: row)
    }
    if latestCue.loop != nil { scene.items.append(.frame(.loop, nil)) }
    if !latestCue.cut.isEmpty { scene.items.append(.frame(.partition, nil)) }
    reach(.endOfLogs)
    scene.axis = hasTimes ? scene.notes.lazy.compactMap(\.date).first ?? "time" : showsLines ? "line" : ""
  }

  private mutating func reach(_ moment: Pauses.Moment) {
    if let pause = pauses.beginnings[moment] {
      scene.items.append(pause)
      isInPause = true
    }
    if pauses.ends.contains(moment) { isInPause = false }
  }

  private mutating func addFrames(of cue: SequenceScript.Cue) {
    if latestCue.loop != nil, cue.loop != latestCue.loop { scene.items.append(.frame(.loop, nil)) }
    if cue.cut != latestCue.cut {
      if !latestCue.cut.isEmpty { scene.items.append(.frame(.partition, nil)) }
      if !cue.cut.isEmpty {
        scene.items.append(.frame(.partition, words.sentence(cue.cut)))
      }
    }
    if let loop = cue.loop, loop != latestCue.loop {
      scene.items.append(.frame(.loop, "\(Numerals.grouped(loop.count)) times"))
    }
    latestCue = cue
  }

  private mutating func addInferred(_ request: ImpliedRequest) {
    guard let source = participants.lane(of: request.sender),
      let destination = participants.lane(of: request.receiver)
    else { return }
    scene.addRequest(from: source, to: destination, ChapterWords.label(of: request, isInferred: true))
  }

  private mutating func addHandler(at selected: SelectedEvent) {
    guard let cue = selected.cue, let lane = participants.lane(of: selected.event) else { return }
    if let end = cue.handlerEnd, handlerEnds.insert(end).inserted {
      scene.items.append(.handler(lane: lane, begins: true))
    }
    if handlerEnds.contains(selected.ordinal) {
      scene.items.append(.handler(lane: lane, begins: false))
    }
  }

  private mutating func findGaps() {
    var previous: [ServerID: Int] = [:]
    for (place, selected) in events.enumerated() {
      if let last = previous.updateValue(place, forKey: selected.event.server) {
        if events[last].earlierTurns + (events[last].isTurn ? 1 : 0) != selected.earlierTurns {
          beforeGaps.insert(last)
        }
      } else if selected.earlierTurns > 0, let lane = participants.lane(of: selected.event.server) {
        bands[lane] = .omitted
        ownBands[lane] = .omitted
      }
    }
  }

  /// Takes the state at the top of the diagram from an event before the first drawn one.
  private mutating func open(with row: Int) {
    let place = rows.order[row]
    changeConditions(before: row, hasNotes: false)
    changeBand(at: row, isAtNote: false)
    endBands(after: row)
    guard let lane = participants.lane(of: events[place].event.server) else { return }
    // A follower's term changes without a turn, so only the term of a leader or candidate is certain here.
    let view = events[place].after
    let band = bands[lane]
    let isStanding = band == .role(.leader) || band == .role(.candidate)
    scene.lanes[lane].state =
      isStanding ? (view.role.value?.word ?? "") + (view.term.value.map { " in term \($0)" } ?? "") : ""
  }

  /// Says that a server has become leader if only its next message shows that; returns whether it did.
  private mutating func addElection(at place: Int) -> Bool {
    let selected = events[place]
    guard selected.step == nil, selected.becomes(.leader), let term = selected.after.term.value else {
      return false
    }
    addNote(at: place, text: "leader in term \(term)")
    return true
  }

  private mutating func addNote(at place: Int, text: String? = nil) {
    let selected = events[place]
    let event = events[place].event
    guard let lane = participants.lane(of: event) else { return }
    let line = String(lines.location(event.position, isNamed: false).drop { $0 == ":" || $0 == " " })
    let note = SpaceTimeScene.Note(
      lane: lane, text: text ?? words.deeds(selected).joined(separator: ", "),
      verdict: selected.cue?.verdict, symbol: Self.symbol(of: selected), mark: selected.mark,
      log: strip(of: selected, lane: lane),
      moment: hasTimes
        ? event.time.value.map(clock.stamp) : showsLines ? line : selected.step.map { "\($0.number)" },
      date: hasTimes ? event.time.value.flatMap(clock.date) : nil,
      citesLine: hasTimes || !showsLines || selected.cue.map { $0.part == .wrongStep || $0.isPlain } ?? true)
    scene.items.append(.note(note))
  }

  private static func symbol(of selected: SelectedEvent) -> DiagramSymbol {
    if let mark = selected.mark, mark.part != .context { return .mark(mark.number, mark.part) }
    if selected.isContinuation { return .event }
    switch selected.event.kind {
    case .start: return .restart
    case .stop: return .stop
    case .crash: return .crash
    default: return .event
    }
  }

  /// The log at an event that changes it; in a story about logs, also at elections and marked events.
  private mutating func strip(of selected: SelectedEvent, lane: Int) -> LogStrip? {
    let strip = LogStrip(
      selected.logAfter, commitIndex: selected.commitIndex, focus: focus,
      sentences: words.labels.sentences)
    guard let strip else { return nil }
    // A trace that shows no appends reveals only the end of a log, which is out of date at later events.
    let isCurrent =
      selected.step != nil || selected.event.kind.countedAs == .log
      || selected.event.observation.lastLogIndex.isKnown
      || strip.cells.count > 1
    guard isCurrent else { return nil }
    let isNew = strip.cells != strips[lane]
    let isWanted =
      switch selected.event.kind {
      case _ where selected.step != nil: isNew || selected.mark != nil
      case .entriesAppended, .logTruncated, .snapshotInstalled, .committed: isNew || selected.mark != nil
      case .messageSent, .messageReceived: focus != nil && isNew
      default:
        focus != nil && (selected.mark != nil || selected.becomes(.leader) || selected.event.kind == .start)
      }
    guard isWanted else { return nil }
    strips[lane] = strip.cells
    return strip
  }

  private mutating func changeBand(at row: Int, isAtNote: Bool) {
    let selected = events[rows.order[row]]
    let own = rows.changes[row].filter { $0.change.isAtRow && $0.change.server == selected.event.server }
    guard let lane = participants.lane(of: selected.event) else { return }
    if lane >= participants.serverCount {
      let isCall = if case .clientCalled = selected.event.kind { true } else { false }
      let isOpen = isCall || selected.event.kind.operation?.outcome == .known(.indefinite)
      return set(isOpen ? .waiting : .idle, of: lane, isAtNote: isAtNote)
    }
    guard !selected.isSetting || hasPeriods else { return }
    ownBands[lane] = Band(DrawnRole(selected.after))
    for (change, note) in own { apply(change, note: note, isAtNote: isAtNote) }
    refresh(lane, isAtNote: isAtNote)
  }

  /// Ends the bands that the trace or the selection no longer supports.
  private mutating func endBands(after row: Int) {
    let place = rows.order[row]
    let server = events[rows.order[row]].event.server
    if beforeGaps.contains(place), let lane = participants.lane(of: server) {
      ownBands[lane] = .omitted
      refresh(lane, isAtNote: false)
    }
    for (change, note) in rows.changes[row] where change.isAtRow && change.server != server {
      apply(change, note: note)
    }
  }

  private mutating func changeConditions(
    before row: Int, hasNotes: Bool, at isDue: (_ time: Int64) -> Bool = { _ in true }
  ) {
    for (i, (change, note)) in rows.changes[row].enumerated() where !change.isAtRow && isDue(change.time) {
      reach(Pauses.Moment(row: row, change: i))
      apply(change, note: hasNotes ? note : nil)
    }
  }

  private mutating func apply(_ change: ConditionPlacement.Change, note: String?, isAtNote: Bool = false) {
    guard let lane = participants.lane(of: change.server) else { return }
    if let note {
      let time = WallTime(nanoseconds: change.time)
      scene.items.append(
        .note(
          SpaceTimeScene.Note(
            lane: lane, text: note, symbol: .event, moment: clock.stamp(time), date: clock.date(time))))
    }
    conditions[lane] = change.condition
    refresh(lane, isAtNote: isAtNote || note != nil)
  }

  /// Draws a lane's condition if it has one, and otherwise the band of its own events.
  private mutating func refresh(_ lane: Int, isAtNote: Bool) {
    let band = conditions[lane].map { condition -> Band in
      guard hasPeriods else { return showsSilences ? .silent : .unknown }
      let role: Role? = condition.isGuess ? nil : [.leader: .leader, .follower: .follower][condition.state]
      return role.map(Band.role) ?? .condition(condition)
    }
    set(band ?? ownBands[lane], of: lane, isAtNote: isAtNote)
  }

  private mutating func set(_ band: Band, of lane: Int, isAtNote: Bool) {
    guard bands[lane] != band else { return }
    bands[lane] = band
    let timing: SpaceTimeScene.Timing = isAtNote ? .atNote : isInPause ? .inPause : .betweenItems
    scene.items.append(.band(lane: lane, band, timing))
  }
}
