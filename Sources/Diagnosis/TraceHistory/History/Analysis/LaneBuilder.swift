import TraceCore

/// Lays out one server's lane of the timeline: its own lines, and what the history adds where they are silent.
struct LaneBuilder {
  private typealias Span = StatisticsTimeline.Span

  private let record: ServerRecord
  private let analysis: HistoryAnalysis
  /// The server's leaderships, by the lines of their starts.
  private let leaderships: [SourcePosition: Int]

  init(_ record: ServerRecord, _ analysis: HistoryAnalysis) {
    (self.record, self.analysis) = (record, analysis)
    let own = analysis.history.leaderships.indices.filter {
      analysis.history.leaderships[$0].leader == record.server
    }
    leaderships = Dictionary(own.map { (analysis.history.leaderships[$0].start, $0) }) { first, _ in first }
  }

  var spans: [StatisticsTimeline.Span] { record.segments.indices.flatMap(spans) }

  private func spans(of place: Int) -> [Span] {
    let span = record.span(of: place)
    let next = place + 1 < record.segments.count ? record.segments[place].end : nil
    var spans = span.state == .leader ? leading(span, place, until: next) : [span]
    func add(_ state: StatisticsTimeline.State, until end: Stamp) {
      guard let begin = spans.last?.end, begin.isBefore(end) else { return }
      spans.append(Span(state: state, term: span.term, begin: begin, end: end))
    }
    guard span.state != .down else { return spans }
    // The state is unknown from the last line of a process to the line that shows that it has ended.
    if next == nil || record.startsIncarnation(place + 1),
      let ended = analysis.evidence.lifetime(of: record.server, at: span.begin)?.ended,
      ended.stamp != next
    {
      add(.unknown, until: own(ended))
      add(.down, until: next ?? own(analysis.evidence.lastLine ?? ended))
    } else if let next {
      add(.unknown, until: next)
    }
    return spans
  }

  /// Ends a leader's span when it stopped serving without noticing, or extends it while followers still follow it.
  private func leading(_ span: Span, _ place: Int, until next: Stamp?) -> [Span] {
    let announcements = record.milestones(
      of: record.segments[place], next: next == nil ? nil : record.segments[place + 1]
    ).map(\.stamp)
    let begins = ([span.begin] + announcements).uniqued.filter {
      leaderships[$0.position] != nil && $0 != next
    }
    guard !begins.isEmpty else { return [span] }
    return begins.indices.flatMap { i -> [Span] in
      var led = Span(
        state: .leader, term: span.term, begin: begins[i],
        end: i + 1 < begins.count ? begins[i + 1] : span.end)
      guard let index = leaderships[begins[i].position], var followed = analysis.lastFollowed[index].map(own),
        let time = followed.time.value, let last = led.end.time.value, led.begin.isBefore(followed)
      else { return [led] }
      if time < last {
        guard [.silent, .stalled, .unknown].contains(analysis.history.leaderships[index].end?.reason) else {
          return [led]
        }
        let rest = Span(state: .unknown, term: span.term, begin: followed, end: led.end)
        led.end = followed
        return [led, rest]
      }
      if let next, next.isBefore(followed) { followed = next }
      guard i + 1 == begins.count, led.end.isBefore(followed) else { return [led] }
      return [led, Span(state: .followed, term: span.term, begin: led.end, end: followed)]
    }
  }

  /// Converts a sighting to this server's clock.
  private func own(_ sighting: Sighting) -> Stamp {
    let clock = analysis.evidence.clock
    return sighting.stamp.shifted(by: clock.shift(of: sighting.server) &- clock.shift(of: record.server))
  }
}

extension ServerRecord {
  /// A segment as far as the server's own lines show it.
  func span(of place: Int) -> StatisticsTimeline.Span {
    let segment = segments[place]
    var end = segment.isUp ? segment.lastAlive : segment.last
    if place + 1 < segments.count, let next = segment.end,
      !startsIncarnation(place + 1) || !segment.isUp || !segment.last.time.isKnown
    {
      end = next
    }
    return StatisticsTimeline.Span(
      state: StatisticsTimeline.State(segment), term: segment.term, begin: segment.begin, end: end)
  }
}
