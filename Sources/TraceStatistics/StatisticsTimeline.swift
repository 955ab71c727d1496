public import TraceCore

/// Roles and terms of each server along its lines: what the picture shows.
public struct StatisticsTimeline: Sendable {
  /// What a server is for a while.
  public enum State: String, Sendable {
    case unknown
    case follower
    /// A follower that knows no leader.
    case leaderless
    case candidate
    case leader
    /// Its own lines do not show it any more; the others follow it as the leader that it was.
    case followed
    case learner
    case down
  }

  public struct Span: Sendable {
    public var state: State
    public var term: Term?
    /// From its first line to the line that ended it, or the server's last one.
    public var begin: Stamp
    public var end: Stamp
  }

  public struct Lane: Sendable {
    public var server: ServerID
    public var spans: [Span]
    public var restarts: [Stamp]
    /// Where its process ended itself.
    public var panics: [Stamp]
  }

  /// A stretch without a leader, by the clock of one server.
  public struct Gap: Sendable {
    public var from: Stamp
    public var to: Stamp
    public var server: ServerID
  }

  public var lanes: [Lane]
  public var gaps: [Gap]
  /// Nanoseconds to add to each lane's times to come to the first lane's clock, where messages bound it; otherwise 0.
  public var shifts: [Int64]
  /// Whether every line has a time; otherwise the picture goes by terms.
  public var hasTimes: Bool
}

extension StatisticsTimeline {
  init(_ group: GroupHistory, gaps: [Gap]) {
    lanes = group.servers.map { history in
      Lane(
        server: history.server,
        spans: history.segments.indices.flatMap { history.spans(of: $0) },
        restarts: history.milestones.filter { $0.isStart && $0.stamp != history.first }.map(\.stamp),
        panics: history.troubles.filter { $0.trouble == .panic }.map(\.first))
    }
    self.gaps = gaps
    var following = FollowingSegments(group)
    shifts = group.servers.indices.map { 0 &- following.probableOffset(from: 0, to: $0) }
    following.sortByTime(shifts: shifts)
    hasTimes = !lanes.isEmpty && group.servers.allSatisfy { $0.times.allSatisfy { $0.withTime == $0.count } }
    for i in lanes.indices { lanes[i].spans = withFollowers(of: i, following) }
    addLeadersWithoutLines(group, following)
  }

  /// Leaders that have no lines of their own, as long as a server follows them that shows their term.
  private mutating func addLeadersWithoutLines(_ group: GroupHistory, _ following: FollowingSegments) {
    var spans: [ServerID: [Span]] = [:]
    for leaderTerm in group.leaderTerms where group.place(of: leaderTerm.leader) == nil {
      guard let place = group.place(of: leaderTerm.witness) else { continue }
      for own in following.places(of: leaderTerm.leader, in: leaderTerm.term) where own.server == place {
        // By the clock of the first lane, as there is none of its own.
        spans[leaderTerm.leader, default: []] += group.servers[place].spans(of: own.segment).prefix(1).map {
          span in
          Span(
            state: .followed, term: leaderTerm.term, begin: span.begin.shifted(by: shifts[place]),
            end: span.end.shifted(by: shifts[place]))
        }
      }
    }
    for leader in group.participants {
      guard let own = spans[leader] else { continue }
      lanes.append(Lane(server: leader, spans: own, restarts: [], panics: []))
      shifts.append(0)
    }
  }

  /// The spans of a lane; a leader whose process ended without a line goes on as long as others follow it.
  private func withFollowers(of i: Int, _ following: FollowingSegments) -> [Span] {
    var spans: [Span] = []
    for span in lanes[i].spans {
      guard span.state == .unknown, let leader = spans.last, leader.state == .leader,
        let begin = span.begin.time.value, let end = span.end.time.value,
        let seen = lastFollowed(i, leader, until: end, following), seen > begin.nanoseconds
      else {
        spans.append(span)
        continue
      }
      var (followed, rest) = (span, span)
      followed.state = .followed
      followed.end.time = .known(WallTime(nanoseconds: min(seen, end.nanoseconds)))
      rest.begin = followed.end
      spans += [followed, rest]
    }
    return spans
  }

  /// A follower that shows so many lines of its leader's work shows all, and has followed it to the last one.
  private static let signMinimum = 10

  /// Until when another server follows this one as the leader that it was, in nanoseconds of its own clock.
  ///
  /// A follower that was killed too followed nobody until its next start. One that names no term counts if it began to follow
  /// before this server's next start.
  private func lastFollowed(_ i: Int, _ leader: Span, until end: WallTime, _ following: FollowingSegments)
    -> Int64?
  {
    let server = lanes[i].server
    let period = leader.begin.time.value.map {
      (from: $0.nanoseconds &+ shifts[i], to: end.nanoseconds &+ shifts[i])
    }
    var places = following.places(of: server, in: leader.term)
    if let period {
      // A segment with a time and no term belongs to the leader's term only if it began in that period.
      if leader.term == nil { places = following.placesWithoutTermOrTime(of: server) }
      places += following.placesWithoutTerm(of: server, from: period.from, to: period.to)
    }
    return places.filter { $0.server != i }.compactMap { place -> Int64? in
      let other = following.group.servers[place.server]
      let segment = other.segments[place.segment]
      guard segment.role == .follower else { return nil }
      let isKilled = place.segment + 1 < other.segments.count && other.startsLife(place.segment + 1)
      let end = isKilled ? segment.last : segment.end ?? segment.last
      let last = segment.leaderSigns < Self.signMinimum ? end : segment.leaderSign ?? end
      return last.time.value.map { $0.nanoseconds &+ shifts[place.server] &- shifts[i] }
    }.max()
  }
}

extension ServerRecord {
  /// A stretch as it is drawn.
  ///
  /// Where a process ends without a line, nothing is shown from its last line to the next start; nor while a leader stood still.
  fileprivate func spans(of place: Int) -> [StatisticsTimeline.Span] {
    let segment = segments[place]
    let state = StatisticsTimeline.State(segment)
    func span(_ state: StatisticsTimeline.State, _ begin: Stamp, _ end: Stamp) -> StatisticsTimeline.Span {
      StatisticsTimeline.Span(state: state, term: segment.term, begin: begin, end: end)
    }
    guard place + 1 < segments.count, let end = segment.end else {
      return [span(state, segment.begin, segment.isUp ? segment.lastAlive : segment.last)]
    }
    if segment.leads, let still = standstill(until: end), segment.begin.duration(to: still).isKnown {
      return [span(state, segment.begin, still), span(.unknown, still, end)]
    }
    guard startsLife(place + 1), segment.isUp, segment.last.time.isKnown else {
      return [span(state, segment.begin, end)]
    }
    return [span(state, segment.begin, segment.lastAlive), span(.unknown, segment.lastAlive, end)]
  }
}

extension Stamp {
  fileprivate func shifted(by nanoseconds: Int64) -> Stamp {
    Stamp(position: position, time: time.map { WallTime(nanoseconds: $0.nanoseconds &+ nanoseconds) })
  }
}

extension StatisticsTimeline.State {
  fileprivate init(_ segment: Segment) {
    guard segment.isUp else {
      self = .down
      return
    }
    switch segment.role {
    case nil: self = .unknown
    case .follower?: self = segment.leader == nil ? .leaderless : .follower
    case .preCandidate?, .candidate?: self = .candidate
    case .leader?: self = .leader
    case .learner?: self = .learner
    }
  }
}

extension Milestone {
  var isStart: Bool {
    if case .start = kind { return true }
    return false
  }
}
