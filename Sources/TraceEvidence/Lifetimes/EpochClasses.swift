import TraceCore

/// The epochs of one cluster, in classes that are proven to belong to one lifetime.
struct EpochClasses {
  let epochs: [ServerEpoch]
  let symbols: TraceSymbols
  /// The epochs that show each election.
  private(set) var holders: [Election: [Int]] = [:]
  private var sets: DisjointSets
  /// By the root of each class, its epochs and the leaders that they show for each term.
  private var members: [[Int]]
  private var leaders: [[Term: Set<ServerID>]]

  init(_ epochs: [ServerEpoch], _ symbols: TraceSymbols) {
    var epochs = epochs
    leaders = []
    for i in epochs.indices {
      epochs[i].collectElections(symbols)
      var own: [Term: Set<ServerID>] = [:]
      for election in epochs[i].elections.keys {
        holders[election, default: []].append(i)
        if let term = election.term, election.voter == nil { own[term, default: []].insert(election.leader) }
      }
      leaders.append(own)
    }
    (self.epochs, self.symbols) = (epochs, symbols)
    sets = DisjointSets(count: epochs.count)
    members = epochs.indices.map { [$0] }
  }

  func root(of epoch: Int) -> Int { sets.root(of: epoch) }

  var roots: [Int] { epochs.indices.filter { root(of: $0) == $0 } }

  /// The epochs in the class of an epoch, in ascending order.
  func peers(of epoch: Int) -> [Int] { members[root(of: epoch)] }

  func areUnited(_ a: Int, _ b: Int) -> Bool { root(of: a) == root(of: b) }

  /// The terms for which the class of an epoch shows a leader.
  func ledTerms(of epoch: Int) -> some Collection<Term> { leaders[root(of: epoch)].keys }

  mutating func unite(_ a: Int, _ b: Int) {
    let (first, second) = (min(root(of: a), root(of: b)), max(root(of: a), root(of: b)))
    guard first != second else { return }
    sets.unite(first, second)
    members[first] = (members[first] + members[second]).sorted()
    if leaders[first].count < leaders[second].count { leaders.swapAt(first, second) }
    leaders[first].merge(leaders[second]) { $0.union($1) }
    (members[second], leaders[second]) = ([], [:])
  }

  /// Whether the two classes show different leaders of one term, and neither shows all of them.
  func conflict(_ a: Int, _ b: Int) -> Bool {
    let (first, second) = (leaders[root(of: a)], leaders[root(of: b)])
    let (fewer, more) = first.count < second.count ? (first, second) : (second, first)
    return fewer.contains { term, own in
      more[term].map { !$0.isSubset(of: own) && !own.isSubset(of: $0) } ?? false
    }
  }

  /// Whether the two classes show the same vote in a term for which they show different leaders, as a double vote causes.
  func shareDisputedElection(_ a: Int, _ b: Int) -> Bool {
    holders.contains { election, all in
      guard let term = election.term, let first = leaders[root(of: a)][term],
        let second = leaders[root(of: b)][term], first != second
      else { return false }
      return all.contains { areUnited($0, a) } && all.contains { areUnited($0, b) }
    }
  }

  /// Whether one server has an epoch in each of the two classes, with a reset in between that its own lines show or suggest.
  func areAcrossReset(_ a: Int, _ b: Int) -> Bool {
    peers(of: a).contains { first in
      peers(of: b).contains { second in
        epochs[first].server == epochs[second].server
          && epochs[(min(first, second) + 1)...max(first, second)].contains { $0.reset != .restart }
      }
    }
  }

  /// Whether an election identifies a lifetime: no server shows it on both sides of a reset.
  ///
  /// A candidate does not log the votes that arrive late, so a vote for a leader of both sides counts only if its voter was reset.
  func isDistinctive(_ election: Election) -> Bool {
    let all = holders[election] ?? []
    if let voter = election.voter, !isDistinctive(Election(term: election.term, leader: election.leader)),
      !all.contains(where: {
        epochs[$0].server == voter && (epochs[$0].previous != nil || !epochs[$0].isLast)
      })
    {
      return false
    }
    return zip(all, all.dropFirst()).allSatisfy { a, b in
      epochs[a].server != epochs[b].server || areUnited(a, b)
        || epochs[(a + 1)...b].allSatisfy { $0.reset == .restart }
    }
  }

  /// The epochs whose own lines show a reset, and that are not proven to continue the lifetime before it.
  var openResets: [Int] {
    epochs.indices.filter { epoch in
      epochs[epoch].reset?.isShown == true && epochs[epoch].previous.map { !areUnited(epoch, $0) } ?? true
    }
  }

  /// The members that the class of an epoch shows: those of its last configurations, or else all servers that it mentions.
  func membership(of epoch: Int) -> (servers: Set<ServerID>, isConfiguration: Bool) {
    let own = peers(of: epoch).map { epochs[$0] }
    let configured = own.compactMap { $0.members(symbols) }
    let others = configured.isEmpty ? own.map { $0.peers(symbols) } : configured
    return (others.reduce(Set(own.map(\.server))) { $0.union($1) }, !configured.isEmpty)
  }

  /// The servers that lines mention, and that have no lines of their own.
  var serversWithoutLog: Set<ServerID> {
    epochs.reduce(Set()) { $0.union($1.peers(symbols)) }.subtracting(epochs.map(\.server))
  }

  /// Unites the classes that show the same distinctive election, unless they contradict each other or a reset divides them.
  ///
  /// The highest terms come first, because two lifetimes most often agree by chance on their first leader.
  mutating func uniteByElections() {
    for election in holders.keys.filter({ $0.term != nil }).sorted(by: >) where isDistinctive(election) {
      let all = holders[election] ?? []
      for (i, a) in all.enumerated() {
        for b in all[..<i] where !areUnited(a, b) && !conflict(a, b) && !areAcrossReset(a, b) { unite(a, b) }
      }
    }
  }

  /// Unites the corresponding epochs of servers with resets: all if they have equally many, and otherwise the last ones.
  ///
  /// Corresponding classes that contradict each other are united only next to a pair that is united already.
  mutating func uniteByPosition() {
    let byServer = Dictionary(grouping: epochs.indices) { epochs[$0].server }.values.sorted { $0[0] < $1[0] }
    let sequences = byServer.filter {
      $0.contains { epochs[$0].reset != .restart && epochs[$0].previous != nil }
    }
    for allowsConflict in [false, true] {
      for (i, first) in sequences.enumerated() {
        for second in sequences[..<i] {
          let (a, b) = (distinctClasses(first), distinctClasses(second))
          guard a.count > 1, b.count > 1 else { continue }
          let pairs = a.count == b.count ? Array(zip(a, b)) : [(a[a.count - 1], b[b.count - 1])]
          for (k, pair) in pairs.enumerated()
          where !areUnited(pair.0, pair.1) && !areAcrossReset(pair.0, pair.1) {
            let hasUnitedNeighbor = [k - 1, k + 1].contains {
              pairs.indices.contains($0) && areUnited(pairs[$0].0, pairs[$0].1)
            }
            if !conflict(pair.0, pair.1) || allowsConflict && hasUnitedNeighbor { unite(pair.0, pair.1) }
          }
        }
      }
    }
  }

  /// One epoch of each class through which a server passes.
  private func distinctClasses(_ sequence: [Int]) -> [Int] {
    sequence.filter { epoch in epochs[epoch].previous.map { !areUnited(epoch, $0) } ?? true }
  }
}
