/// Chooses the turning points of a run: the episode that drops the most entries, and what surrounds it.
struct TurnChoice {
  /// Enough for a partition with its repair, and for a further change of leader.
  static let maximum = 6

  /// How much a turn matters, the least first.
  private enum Weight: Comparable {
    case none
    case catchUp
    case commit
    case stepDown
    case snapshot
    case disturbance
    case election
    case faultOfLeader
    case vainAppend
    case loss(Int)
  }

  /// The places of the chosen turns.
  private(set) var points: Set<Int> = []
  private let turns: [Turn]
  private let weights: [Weight]

  init(_ turns: [Turn]) {
    self.turns = turns
    weights = turns.map(Self.weight)
    let major = turns.indices.filter { weights[$0] >= .disturbance }
    guard let heaviest = heaviestFirst(major).first else {
      add(heaviestFirst(turns.indices))
      return
    }
    let origins = origins(of: heaviest)
    let episode = (origins.min() ?? heaviest)...heaviest
    add([heaviest] + origins + heaviestFirst(major.filter(episode.contains)))
    add(major.filter { $0 > episode.upperBound } + major.filter { $0 < episode.lowerBound }.reversed())
    let isWholeRun = points.count == major.count
    let drawn = isWholeRun ? 0...turns.count : (points.min() ?? 0)...(points.max() ?? 0)
    add(heaviestFirst(turns.indices.filter(drawn.contains)))
  }

  private mutating func add(_ places: [Int]) {
    for place in places where points.count < Self.maximum && weights[place] > .none { points.insert(place) }
  }

  private func heaviestFirst(_ places: some Sequence<Int>) -> [Int] {
    places.sorted { weights[$0] != weights[$1] ? weights[$0] > weights[$1] : $0 < $1 }
  }

  /// The append of the entries that a turn drops, the next election, and the fault that kept them from a quorum.
  private func origins(of place: Int) -> [Int] {
    let terms = turns[place].facts.compactMap { ($0.loss ?? $0.vainEntries)?.term }
    let append = turns[...place].lastIndex { $0.facts[0].vainEntries?.term.map(terms.contains) ?? false }
    guard let append else { return [] }
    let leader = turns[append].facts[0].servers[0]
    let took = turns[..<append].lastIndex { $0.kind == .election && $0.facts[0].servers == [leader] } ?? -1
    let faults = turns[(took + 1)..<append].indices.filter { turns[$0].kind == .fault }
    let fault = faults.last { turns[$0].facts.contains { $0.servers.contains(leader) } } ?? faults.last
    let election = turns[(took + 1)...place].firstIndex { $0.kind == .election }
    return [append] + election.asList + fault.asList
  }

  private static func weight(of turn: Turn) -> Weight {
    if turn.lossCount > 0 { return .loss(turn.lossCount) }
    switch turn.kind {
    case .recovery: return .none
    case .commit: return .commit
    case .membership, .failedElection: return .disturbance
    case .election: return .election
    case .fault: return turn.facts.contains(where: \.hitsLeader) ? .faultOfLeader : .disturbance
    case .vainAppend: return .vainAppend
    case .repair:
      if turn.facts.contains(where: { $0.repair?.installation != nil }) { return .snapshot }
      return turn.facts.contains { $0.kind == .stepsDown } ? .stepDown : .catchUp
    }
  }
}
