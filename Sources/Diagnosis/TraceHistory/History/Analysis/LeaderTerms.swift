import TraceCore

/// Collects the leaderships that the servers' lines show, and orders them.
///
/// The order is by term unless some server's term regressed, as after disks were wiped or restored. Then each server's lines give
/// the order, and terms only order the remaining leaderships.
struct LeaderTerms {
  private struct Key: Hashable {
    var leader: ServerID
    var term: Term
  }

  /// Two leaderships that one server shows, one after the other.
  private struct Step {
    var from: Int
    var to: Int
    /// The number of the server's term regressions in between.
    var falls: Int
  }

  private var all: [LeaderTerm] = []
  /// The indices in `all` for each leader and term; there are several if the leader's term regressed.
  private var places: [Key: [Int]] = [:]

  /// All leaderships, sorted by `rank` and then by the leader's name.
  static func all(_ servers: [ServerRecord], _ symbols: TraceSymbols) -> [LeaderTerm] {
    var leaderTerms = LeaderTerms()
    let falls = servers.map { $0.falls(symbols) }
    for (history, falls) in zip(servers, falls) { leaderTerms.addOwn(of: history, falls) }
    for history in servers { leaderTerms.addFollowed(by: history) }
    for history in servers { leaderTerms.addHeard(by: history) }
    leaderTerms.addAssumed(by: servers)
    if falls.contains(where: { $0.last ?? 0 > 0 }) { leaderTerms.order(by: servers, falls) }
    leaderTerms.all.sort {
      $0.rank != $1.rank
        ? $0.rank < $1.rank : NaturalOrder.isBefore(symbols[$0.leader], symbols[$1.leader])
    }
    return leaderTerms.all
  }

  private mutating func addOwn(of history: ServerRecord, _ falls: [Int]) {
    var turns: [Term: (turn: Int, place: Int)] = [:]
    for (i, segment) in history.segments.enumerated() {
      // Some programs are in term 0 until they hear of another one; only a leader's own line proves that term 0 had a leader.
      guard let term = segment.ledTerm, term > .zero || segment.termIsShown else { continue }
      let leaderTerm = LeaderTerm(
        history, segment, next: i + 1 < history.segments.count ? history.segments[i + 1] : nil)
      if let known = turns[term], known.turn == falls[i] {
        all[known.place].extend(by: leaderTerm)
      } else {
        turns[term] = (falls[i], all.count)
        places[Key(leader: history.server, term: term), default: []].append(all.count)
        all.append(leaderTerm)
      }
    }
  }

  private mutating func addFollowed(by history: ServerRecord) {
    for segment in history.segments where segment.leaderTermIsShown && !segment.leaderIsAssumed {
      guard let leader = segment.leader, leader != history.server, let term = segment.term else {
        continue
      }
      add(leader, term, segment.begin, history)
    }
  }

  /// Adds the leaders that servers only assume, unless another leader is shown or assumed for the same term.
  private mutating func addAssumed(by servers: [ServerRecord]) {
    var leaders: [Term?: Set<ServerID?>] = [:]
    for leaderTerm in all { leaders[leaderTerm.term, default: []].insert(leaderTerm.leader) }
    for segment in servers.lazy.flatMap(\.segments) where segment.leaderIsAssumed {
      leaders[segment.term, default: []].insert(segment.leader)
    }
    for history in servers {
      for segment in history.segments where segment.leaderIsAssumed {
        guard let leader = segment.leader, let term = segment.term, leaders[term]?.count == 1 else {
          continue
        }
        add(leader, term, segment.begin, history)
      }
    }
  }

  private mutating func addHeard(by history: ServerRecord) {
    for heard in history.heardLeaders where heard.leader != history.server {
      add(heard.leader, heard.term, heard.stamp, history)
    }
  }

  private mutating func add(
    _ leader: ServerID, _ term: Term, _ begin: Stamp, _ history: ServerRecord
  ) {
    let key = Key(leader: leader, term: term)
    guard term > .zero, places[key] == nil else { return }
    places[key] = [all.count]
    all.append(LeaderTerm(leader: leader, term: term, begin: begin, witness: history.server))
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
      let (from, to) = (all[step.from].term, all[step.to].term)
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
    while let place = next.popLast() {
      let last = turns.last.map { ($0.turn, all[$0.place].term) } ?? (0, .zero)
      let isBack = all[place].term < last.1 || all[place].term == last.1 && repeatsTerm[place]
      turns.append((place, last.0 + (isBack ? 1 : 0)))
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
    guard let term = segment.term, segment.firstMilestone < history.milestones.count,
      case let rise = history.milestones[segment.firstMilestone], rise.stamp == segment.begin,
      case .termRaised(let sender?, _) = rise.kind, let known = places[Key(leader: sender, term: term)],
      known.count == 1
    else { return nil }
    return known[0]
  }

  /// The leadership that a segment shows, if it is unambiguous.
  private func place(of segment: Segment, _ server: ServerID) -> Int? {
    if segment.leads {
      guard let term = segment.ledTerm, let own = places[Key(leader: server, term: term)] else {
        return nil
      }
      return own.last {
        all[$0].begin.position.file == segment.begin.position.file
          && all[$0].begin.position <= segment.begin.position
      } ?? own.first
    }
    guard segment.leaderTermIsShown, let leader = segment.leader, let term = segment.term,
      let known = places[Key(leader: leader, term: term)], known.count == 1
    else { return nil }
    return known[0]
  }
}

extension ServerRecord {
  /// The number of term regressions up to each segment; without a restart or a new file, a lower term is only a late line.
  fileprivate func falls(_ symbols: TraceSymbols) -> [Int] {
    var (count, isNewIncarnation) = (0, false)
    var term: Term?
    return segments.indices.map { i in
      if i > 0,
        startsIncarnation(i) || segments[i].begin.position.file != segments[i - 1].begin.position.file
      {
        isNewIncarnation = true
        // The parts of one file have no known order, so a lower term in another part shows nothing.
        let (previous, file) = (segments[i - 1].begin.position.file, segments[i].begin.position.file)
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
