import RaftTraceChecker
import TraceFormat
import TraceWording

/// Chooses the steps of a behavior that a diagram shows, and gives a sequence diagram its rows.
struct BehaviorSelector {
  /// The places of the steps that pass the filter, the most important first.
  private let ranked: [Int]
  private let picture: PictureKind
  @Indirect private var behavior: DrawnBehavior
  @Indirect private var marks: StoryMarks
  /// The messages of each step.
  private let messages: [[End]]

  /// A sending or an arrival, with the place of the step at the message's other end.
  private typealias End = (event: TraceEvent, partner: Int?)

  init(
    _ behavior: DrawnBehavior, marks: StoryMarks, for picture: PictureKind, filter: EventFilter,
    _ symbols: TraceSymbols
  ) {
    let steps = behavior.steps
    self.picture = picture
    let ends = steps.indices.flatMap { place in steps[place].messages.map { (event: $0, place: place) } }
    let pairing = MessagePairing(ends.map(\.event))
    var messages = [[End]](repeating: [], count: steps.count)
    for (i, end) in ends.enumerated() {
      messages[end.place].append(
        (end.event, (pairing.departures[i] ?? pairing.arrivals[i]).map { ends[$0].place }))
    }
    self.behavior = behavior
    self.marks = marks
    self.messages = messages

    func places(_ numbers: [Int]?) -> [Int] {
      let wanted = Set(numbers ?? [])
      return steps.indices.reversed().filter { wanted.contains(steps[$0].state.number) }
    }
    /// What a reader needs beside a step: the state before it, or the step that sent its message.
    func lead(_ place: Int) -> [Int] {
      (picture == .stateGraph ? [place - 1] : messages[place].compactMap(\.partner)).filter(
        (0..<place).contains)
    }
    let essential = [steps.count - 1] + places(behavior.wrongState.asList)
    let told = steps.indices.reversed().filter { marks.mark(at: steps[$0].state.position) != nil }
    let needed = places(behavior.story?.dependencies)
    func changes(_ place: Int) -> Bool {
      guard place > 0 else { return false }
      return !steps[place].state.servers.elementsEqual(steps[place - 1].state.servers) {
        // A box does not show the counted votes and the followers' progress.
        $0.observation == $1.observation && $0.log == $1.log
          && (picture == .stateGraph || $0.volatile == $1.volatile)
      }
    }
    /// The latest step that sent something to a step's server, which may read a message without taking it.
    func request(_ place: Int) -> Int? {
      guard picture == .sequenceDiagram, lead(place).isEmpty else { return nil }
      return messages[..<place].lastIndex { ends in
        ends.contains {
          $0.event.departingMessage?.destination == .known(steps[place].event.server)
            && $0.partner ?? .max > place
        }
      }
    }
    let all = Array(steps.indices.reversed())
    let elections = all.filter { steps[$0].event.kind == .roleChanged(.leader) }
    let others = told + elections.prefix(4) + (needed + all).filter(changes)
    let tiers: [[Int]] = [
      essential, told, essential.reversed().flatMap(lead),
      places(behavior.wrongState.asList).compactMap(request),
      picture == .stateGraph ? [0] + others : others.flatMap { [$0] + lead($0) },
    ]
    let telling = Array(tiers.joined()).uniqued
    ranked = (telling + needed + all).uniqued.filter { steps[$0].passes(filter, symbols) }
  }

  /// The beats, with the messages behind them.
  func selectionOfBeats(context: WitnessContext, _ sentences: Sentences) -> EventSelection {
    var selection = selection(of: behavior.beats.all.map(\.place), context: context)
    selection.isStory = true
    guard hasScript else { return selection }
    let (beats, ordered) = placedBeats(sentences)
    let story = SequenceScript(beats, in: ordered, sentences)
    guard picture == .sequenceDiagram else { return drawing(story, in: selection) }
    let numbers = Set(behavior.story?.dependencies ?? [])
    let needed = Set(behavior.steps.filter { numbers.contains($0.state.number) }.map(\.state.position))
    let whole = story.withCausalPast() ?? story.withCausalPast { needed.contains($0.event.position) }
    return drawing(whole ?? story, in: selection)
  }

  /// The steps of another protocol are only listed.
  private var hasScript: Bool {
    messages.contains { !$0.isEmpty } || picture == .sequenceDiagram && !behavior.beats.servers.isEmpty
  }

  private func placedBeats(_ sentences: Sentences) -> (Scene, OrderedEvents) {
    let rows = rows(of: Set(behavior.steps.indices), messages: messagesAtFirstEffect)
    let ordered = OrderedEvents(
      rows.drawn + rows.background, appliedAt: [], recording: Recording(), sentences)
    var beats = behavior.beats
    beats.all = beats.all.compactMap { beat in
      guard let place = ordered.events.firstIndex(where: { $0.step?.number == beat.number }) else {
        return nil
      }
      var placed = beat
      placed.place = place
      return placed
    }
    return (beats, ordered)
  }

  private func drawing(_ script: SequenceScript, in steps: EventSelection) -> EventSelection {
    var selection = steps
    selection.events = script.events
    selection.takeWords(of: script)
    let drawn = Set(selection.events.map(\.ordinal))
    selection.background = script.ordered.events.filter {
      !drawn.contains($0.ordinal) && $0.event.kind.message == nil
    }
    if selection.isStory { selection.omission.shown = Set(script.shownEvents.map(\.event.position)).count }
    return selection
  }

  /// A step such as `UpdateTerm` reads a message and leaves it in the network, so its arrival is moved to that step.
  private var messagesAtFirstEffect: [[End]] {
    var messages = messages
    for (place, step) in behavior.steps.enumerated().dropFirst() where messages[place].isEmpty {
      let server = step.event.server
      guard let now = step.state[server]?.observation, now.role != .known(.candidate),
        now.currentTerm != behavior.steps[place - 1].state[server]?.observation.currentTerm
      else { continue }
      let isRead = { (end: End) in
        end.event.server == server && end.event.kind.name == .messageReceived
          && end.event.kind.message?.term == now.currentTerm && end.partner.isKnownBelow(place)
      }
      guard let later = messages[place...].firstIndex(where: { $0.contains(where: isRead) }),
        let offset = messages[later].firstIndex(where: isRead)
      else { continue }
      messages[place] = [messages[later].remove(at: offset)]
      messages[place][0].event.position = step.state.position
    }
    return messages
  }

  /// The most important steps.
  func selection(upTo maximum: Int, context: WitnessContext, _ sentences: Sentences) -> EventSelection {
    let selection = selection(of: Array(ranked.prefix(maximum)), context: context)
    guard picture == .sequenceDiagram, hasScript else { return selection }
    let (beats, ordered) = placedBeats(sentences)
    let lines = Set(selection.places.map { behavior.steps[$0].state.position })
    let chosen = ordered.events.indices.filter { place in
      let ends = [place, ordered.pairing.departures[place], ordered.pairing.arrivals[place]].compactMap(
        \.self)
      return ends.allSatisfy { lines.contains(ordered.events[$0].event.position) }
    }
    return drawing(SequenceScript(beats, in: ordered, showing: Set(chosen), sentences), in: selection)
  }

  private func selection(of chosen: [Int], context: WitnessContext) -> EventSelection {
    var omission = Omission(
      shown: chosen.count, total: ranked.count + behavior.source.droppedStates, leftOut: [],
      filtered: behavior.steps.count - ranked.count, ofOtherGroups: 0)
    omission.unit = "state"
    let rows = rows(of: Set(chosen), messages: messages)
    var selection = EventSelection(events: rows.drawn, omission: omission, context: context)
    selection.marks = marks
    selection.background = rows.background
    selection.isComplete = true
    selection.behavior = behavior
    selection.places = chosen
    selection.beats = behavior.beats
    return selection
  }

  /// One note for each chosen step, between its arrivals and its departures, and the other changes of role.
  private func rows(of chosen: Set<Int>, messages: [[End]]) -> (
    drawn: [SelectedEvent], background: [SelectedEvent]
  ) {
    var drawn: [SelectedEvent] = []
    var background: [SelectedEvent] = []
    var latest: [ServerID: SelectedEvent] = [:]
    let namedArrows = NamedArrow.byState(of: behavior.source.states)
    func row(_ event: TraceEvent, reaching step: DrawnStep? = nil) -> SelectedEvent {
      let previous = latest[event.server]
      let before = previous?.after ?? ShownState()
      var row = SelectedEvent(
        event: event, ordinal: drawn.count + background.count + 1, before: before,
        after: step?.view(of: event.server) ?? before)
      row.displayRank = row.ordinal
      row.logBefore = previous?.logAfter ?? ShownLog()
      row.logAfter = step?.log(of: event.server) ?? row.logBefore
      row.earlierTurns = previous.map { $0.earlierTurns + ($0.isTurn ? 1 : 0) } ?? 0
      latest[event.server] = row
      return row
    }
    for (place, step) in behavior.steps.enumerated() {
      // The initial state is the top of the lanes, unless it is the only state.
      let isDrawn = chosen.contains(place) && (place > 0 || chosen.count == 1)
      // Half of an arrow could be paired with another message of the same content.
      let ends = messages[place].filter { isDrawn && $0.partner.map(chosen.contains) != false }.map(\.event)
      let (earlier, later) = step.split(ends)
      for event in earlier { drawn.append(row(event)) }
      var event = step.event
      if isDrawn {
        event.kind = step.isRestart ? .start : .observed
        var note = row(event, reaching: step)
        note.mark = marks.mark(at: event.position)
        note.step = (step.state.number, step.sentence)
        note.namedArrows = namedArrows[step.state.position] ?? []
        drawn.append(note)
      }
      for server in behavior.servers {
        let shown = latest[server]?.after
        let values = step.state[server]?.observation
        guard shown?.role != values?.role || shown?.term.exact != values?.currentTerm else { continue }
        event.server = server
        event.kind = .observed
        background.append(row(event, reaching: step))
      }
      for event in later { drawn.append(row(event)) }
    }
    return (drawn, background)
  }
}
