package import RaftTraceChecker
import TraceFormat
import TraceWording

/// The rows that a sequence diagram draws for a story: its beats, and as many of the messages behind them as fit.
///
/// Mermaid, SVG and the viewer draw the same script. A "place" is an index into the ordered events.
///
/// `BeatMessages` lists the exchanges that are worth drawing, and this type adds each one that still fits. `ScriptCues` then words the
/// drawn events, so `rowCount` must count a row for everything that a diagram makes of them.
package struct SequenceScript {
  /// What is written at an event.
  package struct Cue: Sendable {
    /// Empty if the arrows say all; nil for the event's usual words.
    var lines: [String]?
    /// The red caption of the wrong step or the damage.
    package var verdict: String?
    package var part = Story.Part.origin
    /// The requests that the event implies, in a trace without messages.
    package var inferred: [ImpliedRequest] = []
    /// For the arrival of a request whose handler is interrupted, the ordinal of the handler's last event.
    package var handlerEnd: Int?
    /// Whether the event is no part of a story, so that it may share a note with its neighbors.
    package var isPlain = false
    /// Whether the event's usual words follow `lines`.
    var keepsOwnWords = false
    package var loop: Repetitions.Loop?
    /// For an arrival, the ordinal of its sending.
    var sending: Int?
    /// What the test has done to the links.
    package var cut = LinkCut()

    /// The event's usual words, and nothing else.
    package static var usual: Cue { Cue() }

    package var isSilent: Bool { lines == [] && verdict == nil }
  }

  /// With the notes of its title and its remarks, a diagram has 25.
  static let rowMaximum = 23
  /// A story with more changes of partition than this draws none.
  private static let partitionMaximum = 4
  /// The same for stops and restarts.
  private static let faultMaximum = 8

  let ordered: OrderedEvents
  @Indirect private(set) var beats: Scene
  let sentences: Sentences
  /// The events that are drawn as they are.
  private(set) var exchanged: Set<Int> = []
  /// Whether a request without a receiver is drawn to all servers.
  private(set) var drawsBroadcasts = false
  /// The elections that no beat tells, of leaders that act in the diagram.
  private(set) var elections: Set<Int> = []
  /// The stops and restarts between the beats, of the servers that act in them or are down at one.
  private(set) var faults: [Int] = []
  /// The exchanges on which each decision rests, by the place of its beat.
  private(set) var backings: [Int: [Int]] = [:]
  /// The elections of which a request or a vote is drawn.
  private(set) var solicited: Set<ServerTerm> = []
  /// If every step of a stretch is drawn, their cues.
  private(set) var wholeCues: [Int: Cue]?
  /// The requests that no line shows, by the place of the event that implies them.
  var inferred: [Int: [ImpliedRequest]] = [:]
  private var repetitions: Repetitions?

  /// Draws each of these events, and the beats that are among them; of `signs`, only the beat is drawn.
  init(
    _ story: Scene, in ordered: OrderedEvents, showing places: Set<Int>, signs: Set<Int> = [],
    isBrief: Bool = false,
    drawsBroadcasts: Bool = false, _ sentences: Sentences
  ) {
    var beats = story
    beats.all.removeAll { !places.contains($0.place) }
    self.beats = beats
    self.ordered = ordered
    self.sentences = sentences
    self.drawsBroadcasts = drawsBroadcasts
    for beat in beats.all {
      backings[beat.place] = messages.backing(of: beat).filter { ordered.message(at: $0) != nil }
    }
    if isBrief { faults = faultsBetweenBeats }
    let drawn = places.subtracting(signs).sorted()
    for place in drawn { draw(place) }
    var notes = StepCues(at: drawn, in: self, isBrief: isBrief).all
    for beat in beats.all where notes[beat.place] == nil { notes[beat.place] = Cue() }
    let found = Repetitions(notes, sparing: Set(beats.all.map(\.place)), in: ordered)
    for place in found.folded { notes[place] = nil }
    for (place, loop) in found.loops { notes[place]?.loop = loop }
    exchanged = Set(notes.keys).subtracting(signs)
    wholeCues = notes
    repetitions = found
  }

  init(_ beats: Scene, in ordered: OrderedEvents, rowMaximum: Int = rowMaximum, _ sentences: Sentences) {
    self.ordered = ordered
    self.beats = beats
    self.sentences = sentences
    if beats.argument.reason != nil { addElectionsOfActors() }
    for beat in beats.all { backings[beat.place] = messages.backing(of: beat) }
    faults = faultsBetweenBeats
    let ranked = beats.all.reversed().sorted { $0.rank < $1.rank }
    let own = ranked.flatMap(messages.own)
    let wanted = own + messages.deliveries + messages.replies + ranked.compactMap { backings[$0.place] }
    for places in wanted where !exchanged.isSuperset(of: places) {
      add(places, within: rowMaximum)
    }
  }

  private mutating func addElectionsOfActors() {
    for beat in beats.all {
      guard let term = ordered.events[beat.place].before.ledTerm else { continue }
      addElection(of: ServerTerm(server: beat.server, term: term), before: beat.place)
    }
  }

  /// For each pair of beats, the last stop of each server that matters, and the restart after it.
  private var faultsBetweenBeats: [Int] {
    guard !beats.areStates, !ordered.hasServerLogs else { return [] }
    let actors = Set(beats.all.map(\.server))
    let interludes = FaultInterludes(self)
    let all = zip(beats.all, beats.all.dropFirst()).flatMap { earlier, later in
      let places = interludes.lifecycle(after: earlier.place, before: later.place)
      return Dictionary(grouping: places) { ordered.events[$0].event.server }.flatMap { server, own in
        let isDown = [earlier, later].contains { $0.values[server]?.role == .down }
        let matters = actors.contains(server) || isDown
        return matters ? own.suffix(2) : []
      }
    }
    return all.count <= Self.faultMaximum ? all.sorted() : []
  }

  /// The exchanges behind the beats.
  var messages: BeatMessages { BeatMessages(beats, in: ordered, sentences.symbols) }

  /// Adds the messages around each election, or around each beat if there is none, where lines may lack the fields that link them.
  mutating func addPrintedMessages(within rowMaximum: Int) {
    drawsBroadcasts = true
    let wins = beats.all.filter { messages.ledTerm(at: $0) != nil }
    let rounds = (wins.isEmpty ? beats.all : wins).map { ordered.firstRound(around: $0.place) }
    let wanted = rounds.flatMap { $0.enumerated() }.sorted { $0.offset < $1.offset }.map(\.element)
    for place in wanted where !exchanged.contains(place) {
      add(ordered.exchange(of: place), within: rowMaximum)
    }
  }

  private mutating func add(_ places: [Int], within rowMaximum: Int) {
    var fuller = self
    fuller.add(places)
    if fuller.rowCount <= rowMaximum { self = fuller }
  }

  private mutating func add(_ places: [Int]) {
    for place in places {
      // A duplicate without its original would be a riddle.
      let original = ordered.pairing.originals[place].flatMap { exchanged.contains($0) ? nil : $0 }
      draw(original ?? place)
      guard let request = ordered.message(at: place), request.body.comesFromLeader,
        let term = request.term.value
      else { continue }
      addElection(of: ServerTerm(server: request.source, term: term), before: place)
    }
  }

  private mutating func draw(_ place: Int) {
    exchanged.insert(place)
    let step = ordered.events[place]
    let isRequest = step.event.departingMessage?.body.type == .requestVoteRequest
    let isOthersVote = step.event.kind.grantsVote && !step.isBookkeeping && !step.becomes(.candidate)
    if isRequest || isOthersVote, let election = step.election { solicited.insert(election) }
  }

  private mutating func addElection(of leader: ServerTerm, before place: Int) {
    let isTold = beats.all.contains { $0.server == leader.server && $0.statement?.ledTerm == leader.term }
    if !isTold, let election = ordered.election(leader, before: place) { elections.insert(election) }
  }

  /// The rows that a diagram of the script has: its arrows, its notes and its changes of partition.
  var rowCount: Int {
    let arrows = exchanged.count(where: addsArrow)
    var cues = cues
    let partitions = addPartitions(to: &cues)
    let named = NamedArrows(ordered.events, drawn: Array(cues.keys)).count
    let implied = inferred.values.joined().count
    return arrows + named + implied + partitions + cues.values.count { !$0.isSilent }
  }

  /// A message is counted at its first drawn end, and a vote without a request implies one.
  private func addsArrow(at place: Int) -> Bool {
    let event = ordered.events[place].event
    let impliesRequest = event.kind.category == .votes && ordered.exchange(of: place).first == place
    if impliesRequest { return true }
    let hasDrawnSending = ordered.pairing.departures[place].flatMap(ordered.message) != nil
    return event.kind.message != nil && !hasDrawnSending
  }

  /// - Returns: how often the drawn partition changes.
  private func addPartitions(to cues: inout [Int: Cue]) -> Int {
    let places = cues.keys.sorted()
    let cuts = places.map { ordered.links[$0].cut }
    let changes = zip([LinkCut()] + cuts, cuts).count { $0 != $1 }
    guard wholeCues != nil || changes <= Self.partitionMaximum else { return 0 }
    for (place, cut) in zip(places, cuts) { cues[place]?.cut = cut }
    return changes
  }

  /// The events that are drawn, or that a loop stands for.
  var shownEvents: [SelectedEvent] { (cues.keys + (repetitions?.folded ?? [])).map { ordered.events[$0] } }

  /// The events to draw, with their cues, in the order of reading.
  var events: [SelectedEvent] {
    var cues = cues
    addHandlers(to: &cues)
    _ = addPartitions(to: &cues)
    let events = cues.map { place, cue in
      var selected = ordered.events[place]
      selected.cue = cue
      selected.cue?.sending = ordered.pairing.departures[place].map { ordered.events[$0].ordinal }
      let isOnlySign = selected.event.kind.message != nil && !exchanged.contains(place)
      if isOnlySign { selected.event.kind = .observed }
      return selected
    }
    return events.sorted { $0.ordinal < $1.ordinal }
  }

  /// Marks each request whose server takes another step of the story before it is done with it.
  private func addHandlers(to cues: inout [Int: Cue]) {
    for arrival in exchanged where ordered.message(at: arrival)?.body.isResponse == false {
      let event = ordered.events[arrival].event
      let handler = ordered.exchange(of: arrival).filter { ordered.events[$0].event.server == event.server }
      guard case .messageReceived = event.kind, let end = handler.last(where: { cues[$0] != nil }) else {
        continue
      }
      let isInterrupted = stride(from: arrival + 1, to: end, by: 1).contains { place in
        guard cues[place] != nil, !handler.contains(place) else { return false }
        return ordered.events[place].interruptsHandler(of: event)
      }
      if isInterrupted { cues[arrival]?.handlerEnd = ordered.events[end].ordinal }
    }
  }
}

extension SelectedEvent {
  /// Whether the receiver of a request votes, campaigns or takes office at another line.
  fileprivate func interruptsHandler(of arrival: TraceEvent) -> Bool {
    guard event.server == arrival.server, event.position != arrival.position else { return false }
    let votes = event.kind.grantsVote && event.arrivingMessage == nil
    return votes || becomes(.leader) || becomes(.candidate)
  }
}
