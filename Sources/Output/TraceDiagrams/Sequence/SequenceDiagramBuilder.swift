import RaftTraceChecker
import TraceFormat

/// Turns chosen events into arrows and notes.
struct SequenceDiagramBuilder {
  private typealias Arrow = SequenceDiagram.Arrow
  private typealias Note = SequenceDiagram.Note

  /// The requests of one type from one participant to another.
  private struct Channel: Hashable {
    var caller: ServerID
    var callee: Observed<ServerID>
    var reply: MessageType
  }

  private static let noteLineMaximum = 4

  let participants: Participants
  /// The number of events that would only repeat a note, or show a server's message to itself.
  private(set) var skipped = 0
  /// The timestamp of each element; for a message, that of the end at which it is drawn.
  private(set) var times: [WallTime?] = []
  private(set) var stagings: [SequenceDiagram.Staging] = []
  private let lines: LinePlaces

  @Indirect private var selection: EventSelection
  private let events: [SelectedEvent]
  private let pairing: MessagePairing
  private let order: [Int]
  private let words: SequenceWords
  private let conditionNotes: [Int?: [(change: ConditionPlacement.Change, text: String)]]
  /// The places (indices into `events`) of the vote decisions whose response is drawn as an arrow.
  private var answered: Set<Int> = []
  /// For each event of such an exchange, the place of the decision.
  private var decisions: [Int: Int] = [:]
  private var elements: [SequenceDiagram.Element] = []
  /// When each participant last started, stopped or changed its role, as a step in the order of display.
  private var lastTurn: [Int]
  private var lastNote: [String]
  /// Each event's position in the display order; -1 until the event is drawn.
  private var stepOfPlace: [Int]
  /// The number of drawn requests without a drawn reply.
  private var unanswered: [Channel: Int] = [:]
  /// The places of the sent requests that wait to be drawn at their arrival.
  private var inFlight: [Channel: [Int]] = [:]
  /// The places of the requests that were drawn before their arrival, so that they precede their replies.
  private var drawnEarly: Set<Int> = []
  private var latestSendings: [[Int]: Int] = [:]
  /// The current position in the display order, and what encloses its elements.
  private var step = 0
  private var cut = LinkCut()
  private var loop: Repetitions.Loop?
  /// The ordinals of the events at which interrupted handlers end.
  private var handlerEnds: Set<Int> = []

  init(_ selection: EventSelection, symbols: TraceSymbols) {
    self.selection = selection
    events = selection.events
    pairing = MessagePairing(rows: events)
    order = DisplayOrder(events, pairing: pairing, byTime: selection.marks != nil).places
    lines = LinePlaces(symbols)
    words = SequenceWords(selection, symbols: symbols)
    let notes = selection.conditions.hasPeriods ? ConditionRows(selection).notes : [:]
    conditionNotes = notes
    let noted = Set(notes.values.joined().map(\.change.server))
    let bystanders = selection.background.filter(\.isAdmitted).map(\.event.server).filter(noted.contains)
    participants = Participants(
      events, bystanders: bystanders + selection.voters + events.flatMap { $0.cue?.cut.servers ?? [] },
      sentences: words.labels.sentences)
    lastTurn = Array(repeating: -1, count: participants.names.count)
    lastNote = Array(repeating: "", count: participants.names.count)
    stepOfPlace = Array(repeating: -1, count: events.count)
    for exchange in Exchanges(of: events, pairing: pairing).all
    where exchange.contains(where: { events[$0].event.kind.message?.body.isVoteAnswer == true }) {
      let votes = exchange.filter { events[$0].event.kind.countedAs == .votes }
      answered.formUnion(votes)
      for place in exchange { decisions[place] = votes.first }
    }
  }

  mutating func build() -> [SequenceDiagram.Element] {
    let endings = selection.marks == nil ? violationEndings() : [:]
    let named = NamedArrows(events, drawn: order)
    for (step, place) in order.enumerated() {
      self.step = step
      if loop != events[place].cue?.loop { loop = nil }
      drawConditions(before: events[place].ordinal)
      let selected = events[place]
      drawPartition(selected.cue?.cut ?? LinkCut())
      loop = selected.cue?.loop
      for arrow in named.arriving(at: place) { drawNamed(arrow) }
      for request in selected.cue?.inferred ?? [] { drawInferred(request, at: place) }
      draw(place)
      for arrow in named.open(from: place) { drawNamed(arrow) }
      drawHandlers(at: selected)
      stepOfPlace[place] = step
      if selected.isTurn, let lane = participants.lane(of: selected.event) { lastTurn[lane] = step }
      for violation in endings[place] ?? [] { add(.violation(violation), at: nil) }
    }
    loop = nil
    cut = LinkCut()
    drawConditions(before: nil)
    drawAcross(selection.correctRun?.closing?.caption)
    return elements
  }

  private mutating func add(_ element: SequenceDiagram.Element, at time: WallTime?) {
    elements.append(element)
    times.append(time)
    stagings.append(SequenceDiagram.Staging(isInPartition: !cut.isEmpty, loop: loop))
  }

  /// Gives the latest element the lines and the part of the story's events that it stands for.
  private mutating func stage(_ places: [Int]) {
    for selected in places.map({ events[$0] }) {
      guard let cue = selected.cue else { continue }
      let position = selected.event.position
      let state = selection.behavior?.steps.first { $0.state.position == position }?.state.number
      let line = SourcePosition(
        file: position.file, line: position.line, state: state == nil ? position.state : 0)
      let source = lines.location(line, isNamed: true) + words.labels.sentences.caller(of: position)
      stagings[stagings.count - 1].sources.append(state.map { "state \($0) at \(source)" } ?? source)
      if cue.part == .wrongStep { stagings[stagings.count - 1].isWrong = true }
    }
  }

  private mutating func drawPartition(_ next: LinkCut) {
    guard next != cut else { return }
    cut = next
    drawAcross(words.sentence(next))
  }

  private mutating func drawAcross(_ text: String?) {
    guard let text else { return }
    add(.note(Note(participant: 0, lines: [text], witness: nil, isAcross: true)), at: nil)
  }

  private mutating func drawInferred(_ request: ImpliedRequest, at place: Int) {
    guard let source = participants.lane(of: request.sender),
      let destination = participants.lane(of: request.receiver)
    else { return }
    let label = ChapterWords.label(of: request, isInferred: true)
    add(.arrow(Arrow(from: source, to: destination, requesting: label)), at: nil)
    stage([place])
  }

  private mutating func drawHandlers(at selected: SelectedEvent) {
    guard let cue = selected.cue, let lane = participants.lane(of: selected.event),
      let last = stagings.indices.last
    else { return }
    if let end = cue.handlerEnd, handlerEnds.insert(end).inserted { stagings[last].activates.append(lane) }
    if handlerEnds.contains(selected.ordinal) {
      stagings[last].deactivates.append(lane)
    }
  }

  /// Whether a story's message keeps the order of both lanes better if it is drawn where it is sent.
  private func isBestDrawnAtOnce(_ sent: Int, _ arrival: Int) -> Bool {
    guard events[sent].cue != nil, events[arrival].event.kind.name == .messageReceived else { return false }
    let between = order[(step + 1)...].lazy.prefix { $0 != arrival }.map { [events] in events[$0] }
    let isReply = events[sent].event.departingMessage?.body.isResponse == true
    return !between.contains { other in
      let isInSameTerm = other.term.agrees(with: events[sent].term)
      let isOtherRequest = isReply && other.cue?.isSilent == true && isInSameTerm && !other.isTurn
      return other.event.server == events[arrival].event.server && !isOtherRequest
    }
  }

  private mutating func drawConditions(before ordinal: Int?) {
    for (change, text) in conditionNotes[ordinal] ?? [] {
      guard let lane = participants.lane(of: change.server) else { continue }
      add(.note(Note(participant: lane, lines: [text], witness: nil)), at: WallTime(nanoseconds: change.time))
      lastNote[lane] = text
    }
  }

  /// A message that arrives is drawn at its arrival.
  private func placeOfDrawing(_ place: Int) -> Int {
    events[place].event.kind.message == nil ? place : pairing.arrivals[place] ?? place
  }

  /// The violations by the place of their last drawn witness; without one, at the end.
  private func violationEndings() -> [Int: [ViolationSummary]] {
    var result: [Int: [ViolationSummary]] = [:]
    for ending in selection.endings(in: order, drawn: placeOfDrawing) {
      guard let place = ending.place ?? order.last else { continue }
      let summary = ViolationSummary(ending.violation, in: selection, saying: words.labels.sentences)
      result[place, default: []].append(summary)
    }
    return result
  }

  private mutating func draw(_ place: Int) {
    let event = events[place].event
    let cue = events[place].cue
    // An arrow has no room for the report's sentence.
    let hasNote = event.kind.message != nil && cue.map { !$0.isSilent } ?? (events[place].mark != nil)
    let isNoteFirst = cue != nil && event.departingMessage != nil
    if hasNote, isNoteFirst { drawNote(at: place) }
    switch event.kind {
    case .messageSent(let message), .messageDuplicated(let message):
      if pairing.arrivals[place] == nil {
        let fate: Arrow.Fate = selection.hasPrintedMessages ? .arrived : .unseen
        for copy in selection.copies(of: message) { drawArrow(copy, at: place, fate) }
      } else if let arrival = pairing.arrivals[place], message.destination.isKnown,
        isBestDrawnAtOnce(place, arrival)
      {
        drawArrow(message, at: arrival, .arrived)
        drawnEarly.insert(place)
      } else if let channel = Self.channel(of: message) {
        inFlight[channel, default: []].append(place)
      }
    case .messageReceived(let message): drawArrow(event.arrivingMessage ?? message, at: place, .arrived)
    case .messageDropped(let message): drawArrow(message, at: place, .lost)
    case .voteDecided(let vote):
      let request = vote.request(to: event.server)
      let isReceived = Self.channel(of: request).map { unanswered[$0, default: 0] > 0 } ?? false
      if let sent = pairing.departures[place] {
        drawArrow(request, at: place, .arrived, witnesses: [sent])
      } else if vote.candidate != event.server, !isReceived {
        drawArrow(request, at: place, .arrived, witnesses: [])
      }
      if cue != nil || !answered.contains(place) || witness([place]) != nil { drawNote(at: place) }
      // No reply will be drawn, so the next decision is about another request.
      if !answered.contains(place), let channel = Self.channel(of: request) { unanswered[channel] = 0 }
    default: drawNote(at: place)
    }
    if hasNote, !isNoteFirst { drawNote(at: place) }
  }

  private mutating func drawArrow(
    _ message: Message, at place: Int, _ fate: Arrow.Fate, witnesses: [Int]? = nil
  ) {
    guard let source = participants.lane(of: message.source),
      let destination = message.destination.value.flatMap({ participants.lane(of: $0) })
    else {
      if events[place].mark == nil, events[place].cue == nil { drawNote(at: place) }
      return
    }
    let sent = pairing.departures[place]
    let mark = witness(witnesses ?? ends(of: place))
    guard source != destination || mark != nil else {
      skipped += 1
      return
    }
    if let sent, drawnEarly.contains(sent) { return }
    if message.body.isResponse { drawRequest(answeredBy: message) }
    if let channel = Self.channel(of: message) {
      if fate != .lost { unanswered[channel, default: 0] += 1 }
      inFlight[channel]?.removeAll { $0 == sent }
    }
    let isOvertaken = sent.map { noteSending($0, on: [source, destination]) } ?? false
    let isDelayed =
      isOvertaken || sent.map { stepOfPlace[$0] >= 0 && lastTurn[source] > stepOfPlace[$0] } == true
    let isRepeat = events[sent ?? place].event.kind.name == .messageDuplicated
    let content = sent.flatMap { events[$0].event.kind.message } ?? message
    add(
      .arrow(
        Arrow(
          source: source, destination: destination,
          label: (isRepeat ? "duplicate: " : "") + words.label(content),
          fate: fate, isResponse: message.body.isResponse, isDelayed: isDelayed && source != destination,
          witness: mark)), at: events[place].event.time.value)
    let decision = message.body.isResponse ? sent.flatMap { decisions[$0] } : nil
    stage([decision, sent, place].compactMap(\.self).uniqued)
  }

  private mutating func drawNamed(_ named: NamedArrows.Placed) {
    guard let source = participants.lane(of: named.arrow.message.source),
      let destination = participants.lane(of: named.arrow.message.destination)
    else { return }
    let isDelayed = named.end != nil && named.start.map { lastTurn[source] > stepOfPlace[$0] } == true
    let arrow = Arrow(
      source: source, destination: destination, label: named.arrow.label,
      fate: named.end == nil ? .unseen : .arrived, isResponse: false, isDelayed: isDelayed, witness: nil)
    add(.arrow(arrow), at: nil)
    stage(named.start.asList + named.end.asList)
  }

  /// Returns whether a story has already drawn a message that was sent later between the same lanes.
  private mutating func noteSending(_ sent: Int, on route: [Int]) -> Bool {
    let latest = latestSendings[route] ?? sent
    latestSendings[route] = max(latest, sent)
    return events[sent].cue != nil && latest > sent
  }

  /// Draws a request now if its reply would otherwise come first.
  private mutating func drawRequest(answeredBy reply: Message) {
    guard let caller = reply.destination.value else { return }
    let channel = Channel(caller: caller, callee: .known(reply.source), reply: reply.body.type)
    if unanswered[channel, default: 0] == 0, let sent = inFlight[channel]?.first,
      let arrival = pairing.arrivals[sent], let request = events[sent].event.kind.message,
      request.term.agrees(with: reply.term), events[arrival].event.server == reply.source
    {
      if events[arrival].event.kind.name != .messageDropped {
        drawArrow(request, at: arrival, .arrived)
        drawnEarly.insert(sent)
      }
    }
    unanswered[channel] = max(unanswered[channel, default: 0] - 1, 0)
  }

  private static func channel(of request: Message) -> Channel? {
    request.body.replyType.map { Channel(caller: request.source, callee: request.destination, reply: $0) }
  }

  /// The places of both ends of a message, except vote decisions and marked events, which get notes.
  private func ends(of place: Int) -> [Int] {
    let sent = pairing.departures[place].flatMap { events[$0].event.kind.message == nil ? nil : $0 }
    return [sent, place].compactMap { $0 }.filter { events[$0].mark == nil }
  }

  /// Consecutive notes of one server share a box, unless one is marked, follows a wait, or starts or ends the server.
  private mutating func drawNote(at place: Int) {
    let selected = events[place]
    guard let lane = participants.lane(of: selected.event) else { return }
    if let cue = selected.cue, !cue.isPlain {
      guard !cue.isSilent else { return }
      let location = cue.part == .wrongStep && !selection.isStory ? selected.mark?.location : nil
      add(
        .note(Note(participant: lane, lines: words.lines(selected) + location.asList, witness: nil)),
        at: selected.event.time.value)
      return stage([place])
    }
    let state = selected.step.map { "State \($0.number), " } ?? ""
    let line = state + words.note(selected)
    let mark = witness([place])
    let isAlone = mark != nil || selected.event.kind.countedAs == .lifecycle
    guard isAlone || selected.cue != nil || line != lastNote[lane] || selected.event.kind.operation != nil
    else {
      skipped += 1
      return
    }
    lastNote[lane] = line
    let time = selected.event.time.value
    var wait: String?
    if let time, case let start?? = times.last {
      wait = Wait.words(from: start.nanoseconds, to: time.nanoseconds)
    }
    if !isAlone, wait == nil, case .note(var note)? = elements.last, note.participant == lane,
      note.witness == nil, !note.isAcross, stagings.last?.loop == loop, stagings.last?.sources == [],
      note.lines.count < Self.noteLineMaximum
    {
      note.lines.append(line)
      elements[elements.count - 1] = .note(note)
    } else {
      add(.note(Note(participant: lane, lines: [line], witness: mark)), at: time)
    }
  }

  private func witness(_ places: [Int]) -> SequenceDiagram.WitnessMark? {
    guard selection.marks == nil else {
      guard let mark = places.compactMap({ events[$0].mark }).first, mark.part != .context,
        events[places[0]].cue?.isPlain ?? true
      else { return nil }
      let caller = words.labels.sentences.caller(of: mark.position)
      return SequenceDiagram.WitnessMark(
        numbers: selection.behavior == nil ? mark.number.asList : [], locations: [mark.location],
        word: String(((mark.role ?? "") + caller).drop { $0 == " " }), isWrong: mark.word != "origin")
    }
    var mark = SequenceDiagram.WitnessMark(numbers: [], locations: [])
    for position in places.map({ events[$0].event.position }) {
      guard let number = selection.context.number(of: position), !mark.numbers.contains(number) else {
        continue
      }
      mark.numbers.append(number)
      mark.locations.append(words.labels.sentences.location(position))
    }
    return mark.numbers.isEmpty ? nil : mark
  }
}
