package import TraceEvents

/// The roles that lines show of a server: its own, and those of the servers that follow it.
extension HistoryAnalysis {
  package typealias Span = StatisticsTimeline.Span

  /// - Parameter count: how many of the latest segments or leaderships to read.
  package func spans(of server: ServerID, last count: Int = .max) -> [Span] {
    let own = history.leaderships.indices.filter { history.leaderships[$0].leader == server }.suffix(count)
    guard let record = evidence.group.history(of: server) else {
      return own.flatMap { spans(ofLeaderWithoutLog: history.leaderships[$0]) }
    }
    let offices = Dictionary(own.map { (history.leaderships[$0].start, $0) }) { first, _ in first }
    return record.segments.indices.suffix(count).flatMap { place in
      let span = record.span(of: place)
      let next = place + 1 < record.segments.count ? record.segments[place].end : nil
      let spans = span.state == .leader ? leading(record, place, offices, until: next) : [span]
      // No line shows the state from the last line of a process to the start of the next.
      guard let next, let last = spans.last?.end, last.isBefore(next) else { return spans }
      return spans + [Span(state: .unknown, term: span.term, begin: last, end: next)]
    }
  }

  /// Ends a leader's span when it stopped serving without noticing, or extends it while followers still follow it.
  ///
  /// - Parameter offices: the server's leaderships, by the lines of their starts.
  private func leading(
    _ record: ServerRecord, _ place: Int, _ offices: [SourcePosition: Int], until next: Stamp?
  ) -> [Span] {
    let span = record.span(of: place)
    let clock = evidence.clock
    let announcements = record.milestones(
      of: record.segments[place], next: next == nil ? nil : record.segments[place + 1]
    ).map(\.stamp)
    let begins = ([span.begin] + announcements).uniqued.filter { offices[$0.position] != nil && $0 != next }
    guard !begins.isEmpty else { return [span] }
    return zip(begins, begins.dropFirst() + [span.end]).flatMap { begin, end -> [Span] in
      var led = Span(state: .leader, term: span.term, begin: begin, end: end)
      guard let index = offices[begin.position], let sign = lastFollowed[index] else { return [led] }
      var followed = sign.stamp.shifted(by: clock.shift(of: sign.server) - clock.shift(of: record.server))
      guard let time = followed.time.value, let last = end.time.value, begin.isBefore(followed) else {
        return [led]
      }
      if time < last, [.silent, .stalled, .unknown].contains(history.leaderships[index].end?.reason) {
        led.end = followed
        return [led, Span(state: .unknown, term: span.term, begin: followed, end: end)]
      }
      if let next, next.isBefore(followed) { followed = next }
      guard time >= last, begin == begins.last, end.isBefore(followed) else { return [led] }
      return [led, Span(state: .followed, term: span.term, begin: end, end: followed, leadership: index)]
    }
  }

  /// The time in which the first server that names a leader follows it, by the common clock.
  private func spans(ofLeaderWithoutLog leadership: ClusterHistory.Leadership) -> [Span] {
    evidence.group.servers.compactMap { record in
      let first = record.firstSegment(at: leadership.start) ?? record.segments.count
      let places = (first..<record.segments.count).prefix {
        record.segments[$0].begin.position == leadership.start
      }
      guard let place = places.first(where: { record.segments[$0].leader == leadership.leader }) else {
        return nil
      }
      let span = record.span(of: place)
      let shift = evidence.clock.shift(of: record.server)
      return Span(
        state: .followed, term: leadership.term, begin: span.begin.shifted(by: shift),
        end: span.end.shifted(by: shift))
    }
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
