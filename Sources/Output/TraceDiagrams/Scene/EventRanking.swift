import RaftTraceChecker
import TraceFormat

/// Groups the events of a pool into `Exchanges`, and orders these by how much a diagram needs them.
///
/// A "place" is an index into `events`. A "step" is a position in the display order.
struct EventRanking {
  /// A trace of one file with at most this many events is a counterexample, in which every step matters.
  private static let shortTraceMaximum = 150
  /// A story of fewer events is filled up with routine events.
  private static let storyMinimum = 2

  private static let repetitionMaximum = 4

  private struct Repetition: Hashable {
    let server: ServerID
    let relevance: Relevance
    let category: EventCategory
  }

  /// The events that the filter admits, in the order of reading and with their marks.
  let events: [SelectedEvent]
  /// All events of the pool, in the order of reading.
  let pool: [SelectedEvent]
  /// The story's marks, with warnings numbered in the order of display.
  @Indirect private(set) var marks: StoryMarks
  /// The events that change a server's role or end its log, whether the filter admits them or not.
  private let turns: [SelectedEvent]
  /// The places of the marked events, the numbered ones first.
  private let marked: [Int]
  private let exchanges: [(places: [Int], relevance: Relevance)]

  init(_ pool: [SelectedEvent], marks: StoryMarks) {
    let pool = Self.ordered(pool)
    var marks = marks
    var events = pool.filter { selected in
      let isRepeat = selected.event.kind == .observed && !selected.after.showsNews(since: selected.before)
      return selected.isAdmitted && (!isRepeat || marks.mark(at: selected.event.position) != nil)
    }
    let marked = Self.attach(marks, to: &events)
    if !marks.isViolation {
      let order = marked.sorted { events[$0].displayKey < events[$1].displayKey }
      marks.renumber(startingWith: order.map { events[$0].event.position })
      for place in marked { events[place].mark = marks.mark(at: events[place].event.position) }
    }
    self.pool = pool
    self.marks = marks
    self.events = events
    self.marked = marked
    turns = pool.filter { $0.isTurn || $0.sequel != .more }
    exchanges = Self.rank(events, marks: marks, marked: marked)
  }

  /// All events of the pool, with their marks.
  var markedPool: [SelectedEvent] {
    let cited = Dictionary(marked.map { (events[$0].ordinal, events[$0]) }) { first, _ in first }
    return pool.map { cited[$0.ordinal] ?? $0 }
  }

  /// The places of the most relevant events; only a marked event is separated from its exchange.
  ///
  /// - Parameters:
  ///   - limit: excludes the exchanges of this relevance and all less relevant ones.
  ///   - begin: excludes the exchanges that begin before this time, in nanoseconds, and then also repetitions.
  func places(upTo maximum: Int, above limit: Relevance? = nil, since begin: Int64 = .min) -> [Int] {
    var chosen = Set(marked.prefix(maximum))
    var repeats: [Repetition: Int] = [:]
    for exchange in exchanges where limit.map({ exchange.relevance < $0 }) ?? true {
      guard events[exchange.places[0]].event.time.value?.nanoseconds ?? .min >= begin else { continue }
      let new = exchange.places.filter { !chosen.contains($0) }
      if begin > .min, exchange.relevance > .landmark {
        // A crash loop or a lasting campaign must not fill the page.
        let event = events[exchange.places[0]].event
        let key = Repetition(
          server: event.server, relevance: exchange.relevance, category: event.kind.countedAs)
        repeats[key, default: 0] += 1
        let isError = if case .troubleReported = event.kind { true } else { false }
        if repeats[key, default: 0] > (isError ? 1 : Self.repetitionMaximum) { continue }
      }
      if chosen.count + new.count <= maximum { chosen.formUnion(new) }
    }
    return chosen.sorted()
  }

  /// The places of the events that explain the story.
  ///
  /// - Parameter eventCount: the number of events in the trace.
  func storyPlaces(upTo maximum: Int, eventCount: Int) -> [Int] {
    let isShort = events.areFromOneFile && eventCount <= Self.shortTraceMaximum
    for limit in isShort ? [Relevance.noise] : [.routine, .noise] {
      let places = places(upTo: maximum, above: limit)
      if places.count >= Self.storyMinimum { return places }
    }
    return places(upTo: maximum)
  }

  /// The ordinals of the events that may be beats of a run in which no step is blamed, the most important first.
  ///
  /// - Parameter begin: excludes the unmarked events before this time, in nanoseconds, unless none is left.
  func landmarks(since begin: Int64) -> [Int] {
    let leading = exchanges.filter { $0.relevance < .noise }.map { places, relevance in
      let place = places.first {
        events[$0].mark != nil || events[$0].becomes(.leader) || events[$0].stepsDown
      }
      return (event: events[place ?? places[0]], relevance: relevance)
    }
    let turns = leading.filter { $0.relevance <= .turn && !$0.event.becomes(.candidate) }.map(\.event)
    let recent = turns.filter { $0.event.time.value?.nanoseconds ?? .min >= begin }
    // An incident that no event shows is drawn after the latest election.
    let latest = events.filter { $0.becomes(.leader) }.max { $0.displayKey < $1.displayKey }
    let chosen = marked.prefix(3).map { events[$0] } + (recent.isEmpty ? latest.asList : recent)
    let isEnough = begin > .min ? !chosen.isEmpty : chosen.count >= Self.storyMinimum
    return (chosen + (isEnough ? [] : leading.map(\.event) + events.suffix(Self.storyMinimum))).map(\.ordinal)
      .uniqued
  }

  /// The events that a diagram needs to show roles correctly, although it does not label them.
  func background(besides kept: [SelectedEvent]) -> [SelectedEvent] {
    let ordinals = Set(kept.map(\.ordinal))
    return turns.filter { !ordinals.contains($0.ordinal) }.map { selected in
      var selected = selected
      if ![.lifecycle, .roles].contains(selected.event.kind.countedAs) { selected.event.kind = .observed }
      return selected
    }
  }

  /// Gives each event its place in the order of display, while the messages that prove this order are at hand.
  private static func ordered(_ pool: [SelectedEvent]) -> [SelectedEvent] {
    // If the pool has gaps, messages may be paired wrongly, so one file's line order is more reliable.
    if pool.contains(where: { $0.knownUntil != nil }), DisplayOrder.areInterleaved(pool) { return pool }
    var pool = pool
    let order = DisplayOrder(pool, pairing: MessagePairing(pool.map(\.event)), byTime: true).places
    for (rank, place) in order.enumerated() { pool[place].displayRank = rank }
    return pool
  }

  /// Gives each mark to the event of its line that fits it best, and returns their places.
  private static func attach(_ marks: StoryMarks, to events: inout [SelectedEvent]) -> [Int] {
    var best: [SourcePosition: Int] = [:]
    for (place, selected) in events.enumerated() {
      guard let mark = marks.mark(at: selected.event.position) else { continue }
      if let rival = best[mark.position], mark.fit(events[rival].event) >= mark.fit(selected.event) {
        continue
      }
      best[mark.position] = place
    }
    var places: [Int] = []
    for mark in marks.numbered + marks.all.filter({ $0.number == nil }) {
      guard let place = best[mark.position] else { continue }
      events[place].mark = mark
      places.append(place)
    }
    return places
  }

  /// Sorts by relevance, then by the distance from a marked event, or without marks from an end of the trace.
  private static func rank(_ events: [SelectedEvent], marks: StoryMarks, marked: [Int])
    -> [(places: [Int], relevance: Relevance)]
  {
    let pairing = MessagePairing(events.map(\.event))
    var steps = [Int](repeating: 0, count: events.count)
    for (step, place) in DisplayOrder(events, pairing: pairing, byTime: true).places.enumerated() {
      steps[place] = step
    }
    let rating = RelevanceRating(events, marks: marks, marked: marked, steps: steps)
    let anchors = marked.isEmpty ? [0, events.count] : marked.prefix(20).map { steps[$0] }
    let rated = Exchanges.all(of: events, pairing: pairing).map { places in
      let relevance = places.map { place -> Relevance in
        events[place].mark == nil ? rating.relevance(of: events[place], step: steps[place]) : .cited
      }
      let distance = anchors.map { abs($0 - steps[places[0]]) }.min() ?? 0
      // A message that nobody is seen to receive explains nothing.
      let isUnheard =
        places.count == 1 && events[places[0]].event.departingMessage != nil && relevance != [.cited]
      return (places: places, relevance: isUnheard ? .noise : relevance.min() ?? .noise, distance: distance)
    }
    return rated.sorted {
      ($0.relevance, $0.distance, $0.places[0]) < ($1.relevance, $1.distance, $1.places[0])
    }
    .map { ($0.places, $0.relevance) }
  }
}
