import TraceEvents

/// Joins the sightings of each leader and term into one leadership, and orders these.
///
/// The order is by term unless some server's term regressed, as after disks were wiped or restored. Then each server's lines give
/// the order, and terms only order the remaining leaderships.
struct LeaderTerms {
  /// Two leaderships that one server shows, one after the other.
  private struct Step {
    var from: Int
    var to: Int
    /// The number of the server's term regressions in between.
    var falls: Int
  }

  private var all: [LeaderTerm] = []
  /// The indices in `all` for each leader and term; there are several if the leader's term regressed.
  private var places: [Candidacy: [Int]] = [:]

  /// All leaderships, sorted by `rank` and then by the leader's name.
  ///
  /// - Parameter sightings: those of each server.
  static func all(_ sightings: [[LeaderSighting]], by servers: [ServerRecord], _ symbols: TraceSymbols)
    -> [LeaderTerm]
  {
    var leaderTerms = LeaderTerms()
    let falls = servers.map { $0.falls(symbols) }
    for i in servers.indices { leaderTerms.addOwn(sightings[i], of: servers[i], falls[i]) }
    leaderTerms.addWitnessed(sightings.joined())
    if falls.compactMap(\.last).contains(where: { $0 > 0 }) { leaderTerms.order(by: servers, falls) }
    leaderTerms.all.sort {
      $0.rank != $1.rank
        ? $0.rank < $1.rank : NaturalOrder.isBefore(symbols[$0.leader], symbols[$1.leader])
    }
    return leaderTerms.all
  }

  /// The leaderships of a program that logs no terms, in the order of their timestamps.
  ///
  /// Empty for an excerpt of one server's log, whose leaders may have had any predecessors and successors.
  static func termless(_ sightings: [[LeaderSighting]], by servers: [ServerRecord], _ clocks: HostClocks)
    -> [LeaderTerm]
  {
    guard servers.allSatisfy({ $0.segments.allSatisfy { $0.term == nil } }),
      servers.count > 1
        || servers.contains(where: { $0.logsProcessesApart || $0.milestones.contains(where: \.isStart) })
    else { return [] }
    let logged = Set(servers.filter { $0.segments.contains(where: \.leads) }.map(\.server))
    let all = zip(servers, sightings).flatMap { record, own in
      own.flatMap { seen -> [LeaderTerm] in
        if case .leading(let i) = seen.kind { return record.announcedLeaderships(in: i) }
        guard case .followed = seen.kind, let leader = seen.leader, !logged.contains(leader) else {
          return []
        }
        return [LeaderTerm(leader: leader, term: .zero, begin: seen.stamp, witness: seen.witness)]
      }
    }
    let dated = all.compactMap { led in
      clocks.time(of: led.begin, by: led.witness).map { (led: led, time: $0) }
    }
    guard dated.count == all.count else { return [] }
    var ordered: [(led: LeaderTerm, time: WallTime)] = []
    for (var led, time) in dated.sorted(byTime: \.time) {
      if let last = ordered.last, last.led.leader == led.leader {
        // Several followers name one leader, and a leader may announce itself twice.
        if !led.isShownByLeader { continue }
        if time - last.time < Thresholds.usualTimeout, last.led.end == led.end { continue }
      }
      led.hasTerm = false
      led.turn = ordered.count
      ordered.append((led, time))
    }
    return ordered.map(\.led)
  }

  private mutating func addOwn(_ sightings: [LeaderSighting], of history: ServerRecord, _ falls: [Int]) {
    var turns: [Term: (turn: Int, place: Int)] = [:]
    for seen in sightings {
      // Some programs are in term 0 until they hear of another one; only a leader's own line proves that term 0 had a leader.
      guard case .leading(let i) = seen.kind, let term = seen.term,
        term > .zero || history.segments[i].termIsShown
      else { continue }
      let leaderTerm = LeaderTerm(history, segment: i)
      if let known = turns[term], known.turn == falls[i] {
        all[known.place].extend(by: leaderTerm)
      } else {
        turns[term] = (falls[i], all.count)
        places[Candidacy(group: 0, server: history.server, term: term), default: []].append(all.count)
        all.append(leaderTerm)
      }
    }
  }

  /// Adds the leaders that only other servers show; one that they only assume must have no rival in its term.
  private mutating func addWitnessed(_ sightings: some Collection<LeaderSighting>) {
    let assumed = LeaderSighting.Kind.followed(isAssumed: true)
    var leaders: [Term?: ServerID] = [:]
    var contested: Set<Term?> = []
    for seen in sightings {
      if let known = leaders[seen.term], known != seen.leader { contested.insert(seen.term) }
      leaders[seen.term] = seen.leader
    }
    for kind in [.followed(isAssumed: false), .heard, assumed] {
      for seen in sightings where seen.kind == kind {
        if kind == assumed, contested.contains(seen.term) { continue }
        guard let leader = seen.leader, let term = seen.term, term > .zero,
          case let key = Candidacy(group: 0, server: leader, term: term), places[key] == nil
        else { continue }
        places[key] = [all.count]
        all.append(LeaderTerm(leader: leader, term: term, begin: seen.stamp, witness: seen.witness))
      }
    }
  }

  /// Sorts the leaderships topologically by the servers' lines, then by term, and counts the term regressions.
  ///
  /// If the lines form a cycle, the order by term stays.
  private mutating func order(by servers: [ServerRecord], _ falls: [[Int]]) {
    // Kahn's algorithm: `followers` holds each leadership's successors, `waiting` counts its predecessors.
    var followers = [[Int]](repeating: [], count: all.count)
    var waiting = [Int](repeating: 0, count: all.count)
    var repeatsTerm = [Bool](repeating: false, count: all.count)
    for step in zip(servers, falls).flatMap({ self.steps(of: $0, $1) }) {
      let from = all[step.from].term
      let to = all[step.to].term
      // Without a restart in between, a lower term is only a late line.
      guard step.falls > 0 || from <= to else { continue }
      followers[step.from].append(step.to)
      waiting[step.to] += 1
      if step.falls > 0, from == to { repeatsTerm[step.to] = true }
    }
    func isBefore(_ a: Int, _ b: Int) -> Bool {
      all[a].term != all[b].term ? all[a].term < all[b].term : !repeatsTerm[a] && repeatsTerm[b]
    }
    var next = all.indices.filter { waiting[$0] == 0 }.sorted { isBefore($1, $0) }
    var turns: [(place: Int, turn: Int)] = []
    var turn = 0
    var previousTerm = Term.zero
    while let place = next.popLast() {
      let term = all[place].term
      let isRegression = term < previousTerm || term == previousTerm && repeatsTerm[place]
      if isRegression { turn += 1 }
      turns.append((place, turn))
      previousTerm = term
      for follower in followers[place] {
        waiting[follower] -= 1
        guard waiting[follower] == 0 else { continue }
        next.insert(follower, at: next.firstIndex { isBefore($0, follower) } ?? next.count)
      }
    }
    guard turns.count == all.count else { return }
    for (place, turn) in turns { all[place].turn = turn }
  }

  private func steps(of history: ServerRecord, _ falls: [Int]) -> [Step] {
    var steps: [Step] = []
    var last: (place: Int, falls: Int)?
    for (i, segment) in history.segments.enumerated() {
      guard let place = place(of: segment, history.server) ?? placeOfSender(of: segment, history) else {
        continue
      }
      if let last, last.place != place {
        steps.append(Step(from: last.place, to: place, falls: falls[i] - last.falls))
      }
      last = (place, falls[i])
    }
    return steps
  }

  /// The leadership of the server whose message raised the term for a segment, if that server won the term.
  private func placeOfSender(of segment: Segment, _ history: ServerRecord) -> Int? {
    guard let term = segment.term, let rise = history.milestones(from: segment).first,
      rise.stamp == segment.begin, case .termRaised(let sender?, _) = rise.kind
    else { return nil }
    return places[Candidacy(group: 0, server: sender, term: term)]?.sole
  }

  /// The leadership that a segment shows, if it is unambiguous.
  private func place(of segment: Segment, _ server: ServerID) -> Int? {
    guard let leader = segment.leads ? server : segment.leader, let term = segment.term,
      let known = places[Candidacy(group: 0, server: leader, term: term)]
    else { return nil }
    if segment.leads { return known.last { all[$0].begin.isAtOrAbove(segment.begin) } ?? known.first }
    return segment.leaderTermIsShown ? known.sole : nil
  }
}

extension ServerRecord {
  /// Without terms, a leader may be replaced without a line, so each of its announcements begins a leadership.
  fileprivate func announcedLeaderships(in place: Int) -> [LeaderTerm] {
    let announcements = milestones(of: segments[place], next: segments[(place + 1)...].first).filter {
      if case .role(.leader) = $0.kind { true } else { false }
    }
    let begins = ([segments[place].begin] + announcements.map(\.stamp)).uniqued
    return begins.map { begin in
      let isLast = !begin.duration(to: begins[begins.count - 1]).isAtLeast(Thresholds.usualTimeout)
      var led = LeaderTerm(leader: server, term: .zero, begin: begin, witness: server, last: begin)
      if isLast { led = LeaderTerm(self, segment: place) }
      led.begin = begin
      led.lastLed = begin
      return led
    }
  }

  /// The number of term regressions up to each segment; without a restart or a new file, a lower term is only a late line.
  fileprivate func falls(_ symbols: TraceSymbols) -> [Int] {
    var count = 0
    var isNewIncarnation = false
    var term: Term?
    return segments.indices.map { i in
      let previous = segments[max(i - 1, 0)].begin.position.file
      let file = segments[i].begin.position.file
      if i > 0, startsIncarnation(i) || previous != file {
        isNewIncarnation = true
        // The parts of one file have no known order, so a lower term in another part shows nothing.
        if previous != file, symbols[previous] == symbols[file] { term = nil }
      }
      if let now = segments[i].term {
        if isNewIncarnation, let term, now < term { count += 1 }
        if isNewIncarnation || now > term ?? .zero { term = now }
        isNewIncarnation = false
      }
      return count
    }
  }
}
