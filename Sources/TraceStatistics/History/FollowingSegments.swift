import TraceCore

/// The segments of a group by the leader that they name, so that the followers of a term are found without a search.
struct FollowingSegments {
  /// The index of a server in its group, and of one of its segments.
  struct Place {
    var server: Int
    var segment: Int
  }

  private struct Key: Hashable {
    var leader: ServerID
    var term: Term?
  }

  private struct Pair: Hashable {
    var leader: ServerID
    var follower: Int
  }

  let group: GroupHistory
  private var byTerm: [Key: [Place]] = [:]
  /// The segments without a term, by their beginning on the common clock, and those that have no time either.
  private var byTime: [ServerID: [(begin: Int64, place: Place)]] = [:]
  private var timeless: [ServerID: [Place]] = [:]
  /// The shortest time from a leader's election to a server's first line about it, each by its own clock.
  private var delays: [Pair: Int64] = [:]

  init(_ group: GroupHistory) {
    self.group = group
    for (server, history) in group.servers.enumerated() {
      for (i, segment) in history.segments.enumerated() {
        guard let leader = segment.leader else { continue }
        byTerm[Key(leader: leader, term: segment.term), default: []].append(Place(server: server, segment: i))
      }
    }
    for leaderTerm in group.leaderTerms where leaderTerm.witness == leaderTerm.leader {
      noteDelays(of: leaderTerm)
    }
  }

  /// The segments that name a leader and are in a term, by server and in order.
  func places(of leader: ServerID, in term: Term?) -> [Place] {
    byTerm[Key(leader: leader, term: term)] ?? []
  }

  func placesWithoutTermOrTime(of leader: ServerID) -> [Place] { timeless[leader] ?? [] }

  /// The segments without a term that began in a period of the common clock, after `sortByTime`.
  func placesWithoutTerm(of leader: ServerID, from: Int64, to end: Int64) -> [Place] {
    let all = byTime[leader] ?? []
    return all[all.partitioningIndex { $0.begin >= from }...].prefix { $0.begin < end }.map(\.place)
  }

  /// - Parameter shifts: for each server, what turns its clock into the common one, in nanoseconds.
  mutating func sortByTime(shifts: [Int64]) {
    for (key, places) in byTerm where key.term == nil {
      timeless[key.leader] = places.filter { begin(of: $0) == nil }
      byTime[key.leader] = places.compactMap { place in
        begin(of: place).map { ($0 &+ shifts[place.server], place) }
      }
      .sorted { $0.begin < $1.begin }
    }
  }

  /// How far the second server's clock is ahead of the first's, for a diagram.
  ///
  /// It is in the middle of what messages allow, or else as small as lets no server follow a leader before its election.
  func probableOffset(from first: Int, to second: Int) -> Int64 {
    if first == second { return 0 }
    let (a, b) = (group.servers[first].server, group.servers[second].server)
    let bounds = group.offsets.bounds(from: a, to: b)
    if bounds.isConsistent, let lower = bounds.lower, let upper = bounds.upper {
      return lower / 2 &+ upper / 2
    }
    let upper = delays[Pair(leader: a, follower: second)] ?? .max
    let lower = delays[Pair(leader: b, follower: first)].map { 0 &- $0 } ?? .min
    let least = lower <= upper ? min(max(0, lower), upper) : 0
    return least.magnitude < 1_000_000 ? 0 : least
  }

  private mutating func noteDelays(of leaderTerm: LeaderTerm) {
    guard let elected = leaderTerm.begin.time.value?.nanoseconds else { return }
    var previous: Int?
    for place in places(of: leaderTerm.leader, in: leaderTerm.term)
    where place.server != previous && group.servers[place.server].segments[place.segment].leaderTermIsShown {
      previous = place.server
      guard let seen = begin(of: place) else { continue }
      let pair = Pair(leader: leaderTerm.leader, follower: place.server)
      delays[pair] = min(delays[pair] ?? .max, seen &- elected)
    }
  }

  private func begin(of place: Place) -> Int64? {
    group.servers[place.server].segments[place.segment].begin.time.value?.nanoseconds
  }
}
