/// Works out which epochs of one cluster are proven to belong to one lifetime.
///
/// Without a reset, all of them are. Otherwise two epochs belong together only if their elections or the positions of their
/// resets show it, and the two sides of a reset only if a member survived it.
///
/// Two leaders of a term also have two readings in these cases:
///
/// - Servers recover older state, as after a restore of their files.
/// - A leader has restarted in between, and its program does not log whether a start is blank.
/// - One log shows a server to vote or lead, and that server's own log, from its first start on, does not.
/// - A new server follows a leader whose log is missing or cut, and the other side does not know the new server.
struct LifetimeProof {
  private(set) var classes: EpochClasses
  private(set) var survivors: [Survivor] = []
  /// The survivors whose logs fit a reset closely enough to belong with it, even if their periods differ.
  private(set) var links: [Survivor] = []
  private(set) var hasAssumedSurvivor = false
  /// The epochs of a server that was a standalone cluster until it joined this one.
  private(set) var standalone: Set<Int> = []

  /// The classes whose logs begin with empty state and contradict the others, with no line that connects the two sides.
  private(set) var bootstrappedSeparately: [Int] = []

  /// Whether logs without a reset may still be of two lifetimes: one begins with empty state, and a term has two leaders.
  static func mayBeBootstrappedTwice(_ epochs: [ServerEpoch], _ symbols: TraceSymbols) -> Bool {
    epochs.contains(where: \.mayBeginEmpty) && EpochDivision.isContested(epochs, symbols)
  }

  init(_ epochs: [ServerEpoch], _ symbols: TraceSymbols) {
    var epochs = epochs
    for i in epochs.indices where epochs[i].reset == .blank || epochs[i].reset == .lowerTerm {
      guard let before = epochs[i].previous, Self.wasStandalone(before, epochs, symbols) else { continue }
      standalone.insert(before)
      epochs[i].reset = nil
      epochs[i].previous = nil
    }
    for i in standalone {
      epochs[i].reset = nil
      epochs[i].previous = nil
    }
    classes = EpochClasses(epochs, symbols)
    let hasAllLogs = classes.serversWithoutLog.isEmpty
    repeat {
      classes.uniteByPosition(isLastResort: false)
      classes.uniteByElections()
      classes.uniteByPosition(isLastResort: true)
    } while uniteAcrossResets(hasAllLogs: hasAllLogs)
    if !classes.openResets.contains(where: beginsLifetime) { uniteRest() }
  }

  /// The resets that are taken to lead into the same lifetime, each with the first of its class.
  var matchedResets: [Survivor] {
    classes.roots.flatMap { root -> [Survivor] in
      let resets = classes.peers(of: root).map { classes.epochs[$0] }.filter { $0.reset?.isShown == true }
      return resets.dropFirst().map { Survivor(restart: $0.beginning, line: resets[0].beginning) }
    }
  }

  /// Whether an epoch knows no peer and no other server knows it as a candidate, in a cluster that has further servers.
  ///
  /// A standalone server elects itself at each start, and the lines that show its configuration may be missing.
  private static func wasStandalone(_ epoch: Int, _ epochs: [ServerEpoch], _ symbols: TraceSymbols) -> Bool {
    let own = epochs[epoch]
    guard own.peers(symbols).isEmpty, epochs.contains(where: { !$0.peers(symbols).isEmpty }) else {
      return false
    }
    if own.members(symbols) != nil { return true }
    // It leads each term that it shows, and each of its restarts begins one.
    let highest = own.spans.map(\.highestTerm).max() ?? .zero
    guard own.spans.allSatisfy(\.dialect.mixesClusters), highest > .zero,
      highest == Term(1)
        || highest.rawValue <= own.spans.count && own.spans.allSatisfy({ $0.firstWin != nil })
    else { return false }
    func wins(in epochs: [ServerEpoch]) -> Set<Term> {
      let elections = epochs.flatMap(\.spans).flatMap(\.elections.keys)
      return Set(elections.filter { symbols.canonical($0.leader) == own.server }.compactMap(\.term))
    }
    let witnessed = wins(in: epochs.filter { $0.server != own.server })
    let later = wins(in: epochs[(epoch + 1)...].filter { $0.server == own.server }).subtracting([Term(1)])
    return !witnessed.subtracting(later).contains { $0 <= highest }
  }

  /// Whether an open reset may begin a lifetime that differs from that of other epochs.
  ///
  /// A restart before the first election looks like a restore, so a log that begins with one needs elections of its own.
  func beginsLifetime(_ reset: Int) -> Bool {
    guard classes.epochs[reset].previous == nil else { return true }
    let others = classes.roots.filter { !classes.areUnited($0, reset) && !standalone.contains($0) }
    if classes.epochs[reset].reset != .restored { return !others.isEmpty }
    return !classes.ledTerms(of: reset).isEmpty && others.contains { !classes.ledTerms(of: $0).isEmpty }
  }

  /// Unites the two sides of each reset that a member survived, and returns whether there was one.
  private mutating func uniteAcrossResets(hasAllLogs: Bool) -> Bool {
    var hasUnited = false
    for reset in classes.openResets {
      guard let before = classes.epochs[reset].previous, !classes.areUnited(reset, before),
        !isAfterForce(reset, before)
      else { continue }
      let search = SurvivorSearch(classes: classes, hasAllLogs: hasAllLogs)
      let found = search.survivor(of: reset)
      let mayAssume = !classes.epochs[reset].spans[0].isAmongServerLogs
      guard found != nil || mayAssume && search.assumesSurvivor(of: reset) else { continue }
      if let found {
        let restarts = classes.peers(of: reset).filter { classes.isOpenReset($0) }
        survivors += restarts.map { Survivor(restart: classes.epochs[$0].beginning, line: found.line) }
        links += restarts.flatMap(search.links) + classes.epochs[found.epoch].resumptions
        classes.unite(reset, found.epoch)
      } else {
        hasAssumedSurvivor = true
      }
      classes.unite(reset, before)
      hasUnited = true
    }
    return hasUnited
  }

  /// Whether a server rejoins, with an empty disk, the lifetime that a forced recovery began.
  private func isAfterForce(_ reset: Int, _ before: Int) -> Bool {
    classes.peers(of: reset).contains { classes.epochs[$0].reset?.isForced == true }
      && !classes.areUnited(reset, before)
  }

  /// Unites the classes of a cluster in which no reset divides two lifetimes.
  private mutating func uniteRest() {
    let epochs = classes.epochs
    func beginning(_ root: Int) -> Int64 {
      classes.peers(of: root).compactMap { epochs[$0].spans[0].first.time }.min() ?? 0
    }
    // The timestamps only choose the class that a report calls the later one.
    let roots = classes.roots.filter { !standalone.contains($0) }.sorted {
      (beginning($0), $0) < (beginning($1), $1)
    }
    let isInDoubt = survivors.isEmpty && Self.mayBeBootstrappedTwice(epochs, classes.symbols)
    for root in roots.dropFirst() {
      let fresh = [root, roots[0]].first { side in
        let other = side == root ? roots[0] : root
        return classes.peers(of: side).contains { epoch in
          guard !epochs[epoch].elections.isEmpty else { return false }
          return epochs[epoch].reset == .possible
            || epochs[epoch].mayBeginEmpty
              && (classes.contradicts(other, ownLinesOf: epoch) || classes.isUnknown(epoch, to: other))
        }
      }
      if isInDoubt, let fresh, classes.conflict(roots[0], root),
        !classes.shareDisputedElection(roots[0], root)
      {
        bootstrappedSeparately.append(fresh)
      } else {
        classes.unite(roots[0], root)
      }
    }
  }
}
