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
  /// By the root of each class, the generations in which each server belongs to it.
  private var generations: [[ServerID: ClosedRange<Int>]]
  /// The epochs of each server, in order.
  private let sequences: [ServerID: [Int]]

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
    self.epochs = epochs
    self.symbols = symbols
    sets = DisjointSets(count: epochs.count)
    members = epochs.indices.map { [$0] }
    generations = epochs.map { [$0.server: $0.generation...$0.generation] }
    sequences = Dictionary(grouping: epochs.indices) { epochs[$0].server }
  }

  func root(of epoch: Int) -> Int { sets.root(of: epoch) }

  var roots: [Int] { epochs.indices.filter { root(of: $0) == $0 } }

  /// The epochs in the class of an epoch, in ascending order.
  func peers(of epoch: Int) -> [Int] { members[root(of: epoch)] }

  func areUnited(_ a: Int, _ b: Int) -> Bool { root(of: a) == root(of: b) }

  /// The terms for which the class of an epoch shows a leader.
  func ledTerms(of epoch: Int) -> some Collection<Term> { leaders[root(of: epoch)].keys }

  mutating func unite(_ a: Int, _ b: Int) {
    let first = min(root(of: a), root(of: b))
    let second = max(root(of: a), root(of: b))
    guard first != second else { return }
    sets.unite(first, second)
    members[first] = (members[first] + members[second]).sorted()
    if leaders[first].count < leaders[second].count { leaders.swapAt(first, second) }
    leaders[first].merge(leaders[second]) { $0.union($1) }
    generations[first].merge(generations[second]) {
      min($0.lowerBound, $1.lowerBound)...max($0.upperBound, $1.upperBound)
    }
    members[second] = []
    leaders[second] = [:]
    generations[second] = [:]
  }

  /// Whether the two classes show different leaders of one term, and neither shows all of them.
  func conflict(_ a: Int, _ b: Int) -> Bool {
    let first = leaders[root(of: a)]
    let second = leaders[root(of: b)]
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
    let first = generations[root(of: a)]
    let second = generations[root(of: b)]
    return first.contains { server, own in second[server].map { !own.overlaps($0) } ?? false }
  }

  /// Whether an election identifies a lifetime: no server shows it on both sides of a reset.
  ///
  /// A candidate does not log the votes that arrive late, so a vote for a leader of both sides counts only if the voter's log
  /// shows both sides.
  func isDistinctive(_ election: Election) -> Bool {
    let all = holders[election] ?? []
    if let voter = election.voter, let term = election.term,
      !isDistinctive(Election(term: term, leader: election.leader))
    {
      let own = sequences[voter] ?? []
      guard own.count > 1, all.contains(where: { epochs[$0].server == voter }),
        own.allSatisfy({ epochs[$0].reachesBack(to: term) })
      else { return false }
    }
    return zip(all, all.dropFirst()).allSatisfy { a, b in
      epochs[a].server != epochs[b].server || epochs[a].generation == epochs[b].generation || areUnited(a, b)
    }
  }

  /// Whether another class shows a server to lead or vote in a term, although the server's own epoch does not.
  func contradicts(_ other: Int, ownLinesOf epoch: Int) -> Bool {
    peers(of: other).contains { witness in
      epochs[witness].elections.keys.contains { election in
        var refusal = election
        refusal.isRefusal = true
        return election.term != nil && (election.voter ?? election.leader) == epochs[epoch].server
          && epochs[epoch].elections[election] == nil && epochs[epoch].elections[refusal] == nil
      }
    }
  }

  /// Whether another class does not know a server, and the log of the server's first leader is missing or cut.
  ///
  /// That leader may have been forced to found a cluster, which the server then joined.
  func isUnknown(_ epoch: Int, to other: Int) -> Bool {
    let leaders = epochs[epoch].elections.keys.filter { $0.term != nil && $0.voter == nil }
    guard epochs[epoch].beginsEmpty, let first = leaders.min(), first.leader != epochs[epoch].server,
      holders[first]?.contains(where: { epochs[$0].server == first.leader && epochs[$0].beginsEmpty }) != true
    else { return false }
    return !peers(of: other).contains { epochs[$0].peers(symbols).contains(epochs[epoch].server) }
  }

  /// Whether an epoch's own lines show a reset, and it is not proven to continue the lifetime before it.
  func isOpenReset(_ epoch: Int) -> Bool {
    epochs[epoch].reset?.isShown == true && epochs[epoch].previous.map { !areUnited(epoch, $0) } ?? true
  }

  var openResets: [Int] { epochs.indices.filter(isOpenReset) }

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
    unitePrintedRuns()
    // Classes only grow, so a pair that contradicts itself once is not examined again.
    var rejected: Set<[Int]> = []
    for election in holders.keys.filter({ $0.term != nil }).sorted(by: >) {
      guard case let all = (holders[election] ?? []).map(root(of:)).uniqued, all.count > 1,
        isDistinctive(election)
      else { continue }
      for (i, a) in all.enumerated() {
        for b in all[..<i] where !areUnited(a, b) && !areAcrossReset(a, b) {
          let pair = [root(of: a), root(of: b)].sorted()
          if rejected.contains(pair) || conflict(a, b) { rejected.insert(pair) } else { unite(a, b) }
        }
      }
    }
  }

  /// Unites the servers of each run in a program's prints, even if they disagree about a leader.
  ///
  /// The runs are known if all servers start equally often, and the first one also if a single log has all of them.
  private mutating func unitePrintedRuns() {
    guard epochs.allSatisfy({ !$0.spans[0].dialect.needs.grants(.oneRun) }) else { return }
    let startEqually = Set(sequences.values.map(\.count)).count == 1
    let isOneLog = Set(epochs.map(\.first.position.file)).count == 1
    let firstReset = epochs.filter { $0.previous != nil }.map(\.first.position.line).min() ?? .max
    var founders: [Int: Int] = [:]
    for (run, epoch) in sequences.values.flatMap({ $0.enumerated() }).sorted(by: { $0.1 < $1.1 }) {
      guard startEqually || isOneLog && epochs[epoch].first.position.line < firstReset else { continue }
      if let founder = founders[run] { unite(founder, epoch) } else { founders[run] = epoch }
    }
  }

  /// Unites the corresponding epochs of servers that have equally many resets.
  ///
  /// - Parameter isLastResort: whether to unite also the last epochs of servers with unequally many, and corresponding classes that
  ///   contradict each other next to a pair that is united.
  mutating func uniteByPosition(isLastResort: Bool) {
    let withResets = sequences.values.filter {
      $0.contains { epochs[$0].generation > 0 && epochs[$0].previous != nil }
    }.sorted { $0[0] < $1[0] }
    for (i, first) in withResets.enumerated() {
      for second in withResets[..<i] {
        let a = distinctClasses(first)
        let b = distinctClasses(second)
        guard a.count > 1, b.count > 1, a.count == b.count || isLastResort else { continue }
        let pairs = a.count == b.count ? Array(zip(a, b)) : [(a[a.count - 1], b[b.count - 1])]
        // The logs may begin in different lifetimes, which only their elections can show.
        guard isLastResort || !pairs.contains(where: { !areUnited($0, $1) && conflict($0, $1) }) else {
          continue
        }
        for (k, pair) in pairs.enumerated()
        where !areUnited(pair.0, pair.1) && !areAcrossReset(pair.0, pair.1) {
          let hasUnitedNeighbor = [k - 1, k + 1].contains {
            pairs.indices.contains($0) && areUnited(pairs[$0].0, pairs[$0].1)
          }
          if hasUnitedNeighbor || !conflict(pair.0, pair.1) { unite(pair.0, pair.1) }
        }
      }
    }
  }

  /// One epoch of each class through which a server passes.
  private func distinctClasses(_ sequence: [Int]) -> [Int] {
    sequence.filter { epoch in epochs[epoch].previous.map { !areUnited(epoch, $0) } ?? true }
  }
}
