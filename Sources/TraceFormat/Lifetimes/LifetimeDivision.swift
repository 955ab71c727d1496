/// Divides the proven classes of one cluster into lifetimes.
///
/// A class begins a lifetime only if lines show a forced recovery, a restore, or the wipe of all members. After any other reset
/// it stays in the lifetime before it as a separate scope, and the question is left open. A program's own trace needs a
/// line that says so, because there a restart without state may be the bug.
///
/// etcd's restore shows as a start in term 1 with several entries of term 1. A wipe shows as an empty start of every member,
/// followed by a first election. New IDs on the same hosts show as a new cluster ID, or as servers with no earlier member in
/// the same log or under the same host name.
struct LifetimeDivision {
  struct Lifetime {
    /// Nil for the first lifetime.
    var origin: ClusterLifetime.Origin?
    /// The index of the lifetime that it succeeds.
    var predecessor = 0
    /// The epochs whose resets begin it.
    var founders: [Int] = []
    var epochs: [Int] = []
  }

  /// The first is the one without a shown beginning; it may be empty.
  private(set) var lifetimes = [Lifetime()]
  /// By epoch, the index of its lifetime, and a number that it shares with the epochs that it may be compared with.
  private(set) var placements: [(lifetime: Int, scope: Int)] = []
  /// The classes that may be lost disks or a new lifetime, each as its resets.
  private(set) var undecided: [[Int]] = []

  private let proof: LifetimeProof
  private var classes: EpochClasses { proof.classes }
  private var epochs: [ServerEpoch] { proof.classes.epochs }
  private var symbols: TraceSymbols { proof.classes.symbols }
  private var lifetimesOfRoots: [Int: Int] = [:]

  /// - Parameter removed: the servers whose name an operator may have given to a new server.
  init(_ proof: LifetimeProof, removed: Set<ServerID>) {
    self.proof = proof
    let resets = Dictionary(grouping: classes.openResets.filter(proof.beginsLifetime), by: classes.root(of:))
    let ordered = resets.map { root, own in
      (root: root, own: own, rank: (own.map { epochs[$0].generation }.max() ?? 0, own[0]))
    }
    for (root, own, _) in ordered.sorted(by: { $0.rank < $1.rank }) {
      if let origin = origin(of: own) {
        lifetimesOfRoots[root] = lifetimes.count
        let founders =
          origin == .wipe || origin == .restore ? own : own.filter { epochs[$0].reset?.isForced == true }
        lifetimes.append(Lifetime(origin: origin, founders: founders))
      } else if case let unexplained = own.filter({ !mayBeReplacement($0, removed) }),
        !unexplained.isEmpty
      {
        undecided.append(unexplained)
      }
    }
    undecided += proof.bootstrappedSeparately.map { root in
      classes.peers(of: root).filter { epochs[$0].mayBeginEmpty }
    }
    for epoch in epochs.indices {
      let lifetime = lifetime(of: epoch)
      lifetimes[lifetime].epochs.append(epoch)
      let isReplacement =
        mayBeReplacement(epoch, removed)
        && epochs[epoch].previous.map { classes.areUnited($0, epoch) } == true
      placements.append((lifetime, isReplacement ? epoch : classes.root(of: epoch)))
    }
    for i in lifetimes.indices {
      let earlier = lifetimes[i].founders.compactMap { epochs[$0].previous }.map { placements[$0].lifetime }
      lifetimes[i].predecessor = earlier.filter { $0 < i }.max() ?? 0
    }
  }

  /// Whether a reset may be the start of a server that joins under an earlier member's name (Raft §6).
  private func mayBeReplacement(_ reset: Int, _ removed: Set<ServerID>) -> Bool {
    guard epochs[reset].reset?.isShown == true else { return false }
    if epochs[reset].spans.contains(where: \.isAdded) { return true }
    guard removed.contains(epochs[reset].server) else { return false }
    // A server that learns of its removal only after the reset was still a member then.
    func reportsRemoval(_ epoch: Int?) -> Bool {
      epoch.map { epochs[$0].spans.contains(where: \.isRemoved) } ?? false
    }
    return reportsRemoval(epochs[reset].previous) || !reportsRemoval(reset)
  }

  /// How the resets of one class begin a lifetime; nil if they are not shown to.
  private func origin(of resets: [Int]) -> ClusterLifetime.Origin? {
    let kinds = resets.compactMap { epochs[$0].reset }
    if kinds.contains(.forcedCluster) { return .forcedCluster }
    if kinds.contains(.forcedMembership) { return .forcedMembership }
    guard !epochs[resets[0]].spans[0].isFromOwnTrace else { return nil }
    if kinds.contains(.restored) { return .restore }
    if resets.allSatisfy({ epochs[$0].spans.contains(where: \.isAdded) }) { return nil }
    // Servers that never had a leader have no earlier lifetime.
    let earlier = resets.compactMap { epochs[$0].previous }.flatMap(classes.peers(of:))
    guard earlier.contains(where: { !epochs[$0].elections.isEmpty }) else { return nil }
    // Servers also lose recent state if they all fail without having synced it.
    return !kinds.contains(.rollback) && possibleSurvivors(of: resets)?.isEmpty == true
      && isBootstrapped(resets)
      ? .wipe : nil
  }

  /// The members from before the resets that are not shown to be wiped or left out; nil if no line shows the members.
  func possibleSurvivors(of resets: [Int]) -> Set<ServerID>? {
    let earlier = resets.compactMap { epochs[$0].previous }.map(classes.membership(of:))
    let later = classes.membership(of: resets[0])
    var members = earlier.reduce(Set(resets.map { epochs[$0].server })) { $0.union($1.servers) }
    if later.isConfiguration {
      members.formIntersection(later.servers)
    } else {
      // A follower may mention only some members, so every server with a log counts.
      members.formUnion(later.servers.union(epochs.map(\.server)))
      if members.count == 1, !earlier.contains(where: \.isConfiguration) { return nil }
    }
    let before = resets.compactMap { epochs[$0].previous }.map(classes.root(of:))
    // A log that begins with empty state may be that of a survivor, unless it shows elections and none is of the earlier lifetime.
    func isWiped(_ epoch: Int) -> Bool {
      classes.isOpenReset(epoch)
        || epochs[epoch].reset == nil && epochs[epoch].beginsEmpty && !epochs[epoch].elections.isEmpty
          && !epochs[epoch].elections.keys.contains { election in
            election.term != nil
              && classes.holders[election]?.contains { before.contains(classes.root(of: $0)) } == true
          }
    }
    let wiped = classes.peers(of: resets[0]).filter(isWiped).map { epochs[$0].server }
    return members.subtracting(wiped + epochs.filter { $0.reset == .possible }.map(\.server))
  }

  /// Whether the class holds a first election, and does not continue the terms of a cluster that was wiped server by server.
  ///
  /// A server with an empty log gets no vote from a server that has kept its log (Raft §5.4.1).
  private func isBootstrapped(_ resets: [Int]) -> Bool {
    let spans = classes.peers(of: resets[0]).flatMap { epochs[$0].spans }
    if spans.allSatisfy(\.elections.isEmpty) {
      return spans.allSatisfy(\.contacts.isEmpty) && resets.count == 1
    }
    let reached =
      resets.compactMap { epochs[$0].previous }.flatMap { classes.ledTerms(of: $0) }.max() ?? .zero
    let founders = classes.peers(of: resets[0]).compactMap { epoch in
      epochs[epoch].spans.first { !$0.elections.isEmpty }.flatMap { $0.firstWin == nil ? nil : (epoch, $0) }
    }
    return founders.contains { epoch, span in
      if let term = span.firstCandidacy ?? span.firstTerm { return term <= max(reached, Term(2)) }
      // Without terms, all servers must know this leader first.
      return classes.peers(of: epoch).allSatisfy { other in
        epochs[other].elections.min { $0.value.order < $1.value.order }.map {
          $0.key.leader == epochs[epoch].server
        } ?? true
      }
    }
  }

  private mutating func lifetime(of epoch: Int) -> Int {
    let root = classes.root(of: epoch)
    if let known = lifetimesOfRoots[root] { return known }
    lifetimesOfRoots[root] = 0
    guard lifetimes.count > 1 else { return 0 }
    let own = classes.peers(of: root)
    var found = 0
    if proof.standalone.contains(root) {
      found = lifetime(of: root + 1)
    } else if let before = own.lazy.filter({ [epochs] in epochs[$0].reset?.isShown == true }).compactMap({
      [epochs] in epochs[$0].previous
    }).first(where: { !own.contains($0) }) {
      found = lifetime(of: before)
    } else if !own.contains(where: { !epochs[$0].isLast && epochs[$0 + 1].reset?.isShown == true }) {
      found = likeliestLifetime(of: own)
    }
    lifetimesOfRoots[root] = found
    return found
  }

  /// The last lifetime that knows one of the servers, agrees with their elections, and began before they did.
  ///
  /// The epochs keep a scope of their own, so the timestamps decide only where they are shown.
  private func likeliestLifetime(of own: [Int]) -> Int {
    let servers = Set(own.map { epochs[$0].server })
    return lifetimes.indices.dropFirst().last { lifetime in
      let founders = lifetimes[lifetime].founders
      let members = classes.membership(of: founders[0]).servers
      let isKnown =
        servers.allSatisfy(symbols.isNamedByFile) || !members.isDisjoint(with: servers)
        || own.contains { !epochs[$0].peers(symbols).isDisjoint(with: members) && epochs[$0].beginsEmpty }
      // A founder's previous epoch ends before the other servers start again.
      let since = founders.compactMap {
        (epochs[$0].previous.map { epochs[$0].last } ?? epochs[$0].first).position.time
      }.min()
      return isKnown && !classes.conflict(own[0], founders[0])
        && own.allSatisfy { epoch in
          since.flatMap { since in epochs[epoch].first.position.time.map { $0 >= since } } ?? false
        }
    } ?? 0
  }
}
