package import RaftTraceChecker
import TraceFormat

/// The rows that a sequence diagram draws for a story: its beats, and as many of the messages behind them as fit.
///
/// Mermaid, SVG and the viewer draw the same script. A "place" is an index into the ordered events.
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
  let beats: Scene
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
      backings[beat.place] = backing(of: beat).filter { ordered.message(at: $0) != nil }
    }
    if isBrief { faults = faultsBetweenBeats }
    let drawn = places.subtracting(signs).sorted()
    for place in drawn { draw(place) }
    var notes = notes(at: drawn, isBrief: isBrief)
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
    for beat in beats.all {
      guard let term = ordered.events[beat.place].before.ledTerm, beats.argument.reason != nil else {
        continue
      }
      addElection(of: ServerTerm(server: beat.server, term: term), before: beat.place)
    }
    for beat in beats.all { backings[beat.place] = backing(of: beat) }
    faults = faultsBetweenBeats
    let ranked = beats.all.reversed().sorted { $0.rank < $1.rank }
    let wanted = ranked.flatMap(ownMessages) + deliveries + replies + ranked.compactMap { backings[$0.place] }
    for places in wanted where !exchanged.isSuperset(of: places) {
      add(places, within: rowMaximum)
    }
  }

  /// For each pair of beats, the last stop of each server that matters, and the restart after it.
  private var faultsBetweenBeats: [Int] {
    guard !beats.areStates, !sentences.symbols.hasServerLogs else { return [] }
    let actors = Set(beats.all.map(\.server))
    let all = zip(beats.all, beats.all.dropFirst()).flatMap { earlier, later in
      let places = lifecycle(after: earlier.place, before: later.place)
      return Dictionary(grouping: places) { ordered.events[$0].event.server }.flatMap { server, own in
        let isDown = [earlier, later].contains { $0.values[server]?.role == .down }
        return actors.contains(server) || isDown ? own.suffix(2) : []
      }
    }
    return all.count <= Self.faultMaximum ? all.sorted() : []
  }

  /// Adds the messages around each election, or around each beat if there is none, where lines may lack the fields that link them.
  mutating func addPrintedMessages(within rowMaximum: Int) {
    drawsBroadcasts = true
    let wins = beats.all.filter { ledTerm(at: $0) != nil }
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

  var rowCount: Int {
    let arrows = exchanged.count { place in
      let event = ordered.events[place].event
      let impliesRequest = event.kind.countedAs == .votes && ordered.exchange(of: place).first == place
      let hasDrawnSending = ordered.pairing.departures[place].map { ordered.message(at: $0) != nil } == true
      return impliesRequest || event.kind.message != nil && !hasDrawnSending
    }
    var cues = cues
    let partitions = addPartitions(to: &cues)
    let named = NamedArrows(ordered.events, drawn: Array(cues.keys)).count
    let implied = inferred.values.joined().count
    return arrows + named + implied + partitions + cues.values.count { !$0.isSilent }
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

  /// The term that the beat's server begins to lead.
  func ledTerm(at beat: Beat) -> Term? {
    let selected = ordered.events[beat.place]
    return beat.statement?.ledTerm ?? (selected.isElected ? selected.after.term.value : nil)
  }

  /// The index that the beat's server commits as leader.
  func commitIndex(at beat: Beat) -> LogIndex? {
    let change = ordered.changes[beat.place]
    let advanced = change.after.commit == change.before.commit ? nil : change.after.commit
    let index = beat.statement == nil ? advanced : beat.statement?.commitIndex
    return change.after.leads && index != .zero ? index : nil
  }

  /// The exchanges of the beat's own lines; a leader's decision needs none, even if a message is its only sign.
  func ownMessages(of beat: Beat) -> [[Int]] {
    let selected = ordered.events[beat.place]
    let change = ordered.changes[beat.place]
    let cited = beat.places.map(ordered.conversation)
    let isMessage = ordered.message(at: beat.place) != nil
    let isArrow = beat.statement?.isAboutMessage ?? (isMessage && !selected.becomes(.leader))
    if isArrow || isMessage && beat.part == .wrongStep {
      return [ordered.conversation(at: beat.place)] + cited
    }
    if selected.event.kind.countedAs == .lifecycle {
      return beat.statement == nil ? [ordered.exchange(of: beat.place)] : []
    }
    if case .configurationIs? = beat.statement, beat.part == .origin { return cited }
    let isPartOfExchange = !isMessage && ordered.exchange(of: beat.place).count > 1
    let isModelsMessage = selected.step != nil && change.before == change.after
    let isOwnDecision = change.after.leads || selected.becomes(.candidate)
    let isReaction = !isOwnDecision && (beat.statement != nil || selected.step != nil)
    return isReaction || isPartOfExchange || isModelsMessage
      ? [ordered.handledMessage(at: beat.place)] + cited : cited
  }

  /// The exchanges that brought the compared entries to their servers.
  private var deliveries: [[Int]] {
    let end = beats.all.first { $0.part == .wrongStep }?.place ?? 0
    return beats.argument.sides.compactMap { side in
      guard let value = side.value, case .entry = value,
        let change = ordered.changes[..<end].last(where: { $0.server == side.server && $0.brings(value) }),
        change.after.role == .role(.follower)
      else { return nil }
      let places = ordered.handledMessage(at: change.place)
      return places.contains { ordered.message(at: $0)?.body.isReplication == true } ? places : nil
    }
  }

  /// The replies that a server had when it wrongly took office or answered a read, whether they support it or not.
  var replies: [[Int]] {
    guard let wrong = beats.all.first(where: { $0.part == .wrongStep }) else { return [] }
    let own = (0..<wrong.place).filter { ordered.events[$0].event.server == wrong.server }
    let beginning: Int?
    if case .clientAnswered? = wrong.statement {
      beginning =
        beats.all.last { $0.place < wrong.place && ordered.events[$0.place].event.kind.operation != nil }?
        .place
    } else {
      guard let term = ledTerm(at: wrong) else { return [] }
      beginning = own.last {
        ordered.events[$0].becomes(.candidate) && ordered.events[$0].after.term.value == term
      }
    }
    guard let beginning else { return [] }
    let arrivals = own.filter {
      $0 > beginning && ordered.events[$0].event.arrivingMessage?.body.isResponse == true
    }
    return arrivals.suffix(beats.servers.count).map(ordered.conversation)
  }

  private func backing(of beat: Beat) -> [Int] {
    if let term = ledTerm(at: beat) {
      return ordered.votes(electing: beat.place, in: term, sentences.symbols)
    }
    return commitIndex(at: beat).map {
      ordered.acknowledgements(of: $0, committedAt: beat.place, sentences.symbols)
    } ?? []
  }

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
      let isInterrupted = (arrival..<max(arrival, end)).contains { place in
        guard cues[place] != nil else { return false }
        let other = ordered.events[place]
        guard place > arrival, other.event.position != event.position,
          other.event.server == event.server, !handler.contains(place)
        else { return false }
        return other.event.kind.grantsVote && other.event.arrivingMessage == nil || other.becomes(.leader)
          || other.becomes(.candidate)
      }
      if isInterrupted { cues[arrival]?.handlerEnd = ordered.events[end].ordinal }
    }
  }
}
