/// Assigns the spans of one group of the input to clusters, lifetimes and scopes.
struct GroupDecision {
  /// By span.
  private(set) var placements: [LifetimeSurvey.Placement]
  private(set) var lifetimes = ClusterLifetimes()

  private let spans: [ServerSpan]
  private let symbols: TraceSymbols
  private let removed: Set<ServerID>
  /// By span, the lowest span that lines connect with it.
  private var components: [Int] = []
  /// The spans of each cluster.
  private var clusters: [[Int]] = []
  private var links: [Survivor] = []
  /// The pairs of lines that the division into lifetimes takes to be of one period.
  private var premises: [Survivor] = []

  /// The first and the last lifetime of a cluster.
  private struct Ends {
    var first: (group: GroupID, epochs: [ServerEpoch])
    var last: (group: GroupID, epochs: [ServerEpoch])
  }

  init(_ spans: [ServerSpan], of source: GroupID, removed: Set<ServerID>, symbols: TraceSymbols) {
    self.spans = spans
    self.symbols = symbols
    self.removed = Set(removed.map(symbols.canonical))
    placements = spans.map { _ in LifetimeSurvey.Placement(group: source) }
    // The lines that a process logs outside of its groups belong to no cluster.
    guard
      spans.contains(where: {
        $0.hasSteps || $0.recoveredIndex != nil && $0.isAmongServerLogs || $0.loggedGroup != source
      })
    else { return }
    if spans.contains(where: { $0.beginning == .groupReused }) {
      // Not every server logs the deletion, so no line can be assigned to one of the two groups.
      for span in spans.indices { placements[span].scope = TraceEvent.noScope }
      return
    }
    let separate = SeparateClusters(spans, symbols)
    components = separate.components
    clusters = separate.clusters.map(\.spans)
    let isSourceTaken = separate.clusters.contains { $0.loggedGroup == source }
    var count = 1
    let ends = separate.clusters.enumerated().map { i, cluster in
      if cluster.loggedGroup == nil, i > 0 || isSourceTaken { count += 1 }
      let isFirst = i == 0 && !isSourceTaken
      let group =
        cluster.loggedGroup ?? (isFirst ? source : symbols.group("cluster \(count)", derivedFrom: source))
      return place(cluster.spans, in: group)
    }
    if ends.count > 1 { linkClusters(ends) }
    for own in clusters where spans[0].isAmongServerLogs && isEveryServerReset(in: own) {
      lifetimes.groupsWithEveryServerReset.formUnion(own.map { placements[$0].group })
    }
  }

  /// Whether each server of a cluster starts without its state after an election, by the timestamps and in any order of the lines.
  private func isEveryServerReset(in numbers: [Int]) -> Bool {
    let byServer = Dictionary(grouping: numbers.map { spans[$0] }) { symbols.canonical($0.key.server) }
    let members = byServer.values.filter { own in own.contains { !$0.elections.isEmpty } }
    let firstElection = members.joined().flatMap(\.elections.values).compactMap(\.time).min()
    guard let firstElection else { return false }
    return members.allSatisfy { own in
      own.contains { $0.beginning.isReset && $0.first.time ?? .min > firstElection }
    }
  }

  /// The new IDs under which a host's address appears in a later lifetime, each with the server that had the address before.
  ///
  /// Within one lifetime, an address that passes to another ID makes both ambiguous. Call this while the two are united.
  ///
  /// - Parameter pairs: the servers that used the same name, each with the IDs of its later server as they were before the union.
  func successors(among pairs: [(server: ServerID, later: Set<ServerID>)]) -> [(ServerID, ServerID)] {
    var taken: [ServerID: Set<GroupID>] = [:]
    return pairs.compactMap { server, later in
      let groups = Set(
        spans.indices.filter { !later.isDisjoint(with: spans[$0].peers + [spans[$0].key.server]) }.map {
          placements[$0].group
        })
      guard groups.count == 1, let group = groups.first, let lifetime = lifetimes.beginning(of: group),
        lifetime.split == nil,
        taken[symbols.canonical(server), default: []].insert(group).inserted, let successor = later.min()
      else { return nil }
      return (successor, server)
    }
  }

  /// The periods of the clusters whose logs leave a gap; they are known only when all logs have ended.
  func periods(_ division: PeriodDivision) -> [LogPeriods] {
    clusters.compactMap { own in
      let periods = division.periods(of: own.map { spans[$0] }, links: links)
      guard !periods.isEmpty else { return nil }
      return LogPeriods(periods, of: Set(own.map { placements[$0].group }), survivors: premises)
    }
  }

  /// Places the spans of one cluster, whose first lifetime has this group.
  private mutating func place(_ numbers: [Int], in group: GroupID) -> Ends {
    let epochs = EpochDivision(numbers, of: spans, symbols).epochs
    guard epochs.contains(where: { $0.reset != nil }) || LifetimeProof.mayBeBootstrappedTwice(epochs, symbols)
    else {
      place(epochs.map { ($0, 0) }, in: group)
      return Ends(first: (group, epochs), last: (group, epochs))
    }
    let proof = LifetimeProof(epochs, symbols)
    let division = LifetimeDivision(proof, removed: removed)
    let shown = division.lifetimes.indices.filter { !division.lifetimes[$0].epochs.isEmpty }
    var groups = division.lifetimes.map { _ in group }
    func own(_ lifetime: Int) -> [ServerEpoch] { division.lifetimes[lifetime].epochs.map { epochs[$0] } }
    for (position, i) in shown.enumerated() {
      let lifetime = division.lifetimes[i]
      if position > 0 { groups[i] = symbols.group("lifetime \(position + 1)", derivedFrom: group) }
      place(lifetime.epochs.map { (epochs[$0], division.placements[$0].scope) }, in: groups[i])
      guard position > 0, let origin = lifetime.origin else { continue }
      let predecessor = shown.contains(lifetime.predecessor) ? lifetime.predecessor : shown[position - 1]
      let succession = LifetimeSuccession(
        earlier: own(predecessor), later: own(i), founders: lifetime.founders.map { epochs[$0] },
        symbols: symbols)
      add(succession, origin, from: groups[predecessor], to: groups[i], hasNewIdentity: false)
    }
    lifetimes.survivors += proof.survivors
    links += proof.links
    premises += proof.survivors + proof.matchedResets
    if proof.hasAssumedSurvivor { lifetimes.groupsWithAssumedSurvivor.formUnion(groups) }
    for resets in division.undecided where spans[0].isAmongServerLogs || spans[0].isFromOwnTrace {
      addQuestion(resets, in: groups[division.placements[resets[0]].lifetime], division, proof.classes.epochs)
    }
    let first = shown[0]
    let last = shown[shown.count - 1]
    return Ends(first: (groups[first], own(first)), last: (groups[last], own(last)))
  }

  /// Places the epochs of one lifetime; those of its earliest span form the main scope.
  private mutating func place(_ epochs: [(epoch: ServerEpoch, scope: Int)], in group: GroupID) {
    struct Scope: Hashable {
      var proven: Int
      var component: Int
    }
    var scopes: [Scope: GroupID?] = [:]
    let all = epochs.flatMap { epoch, scope in epoch.numbers.map { (span: $0, scope: scope) } }
    // Lines without Raft's steps, such as a start that failed, do not decide which scope is the main one.
    let ranked = all.sorted {
      (spans[$0.span].hasSteps ? 0 : 1, $0.span) < (spans[$1.span].hasSteps ? 0 : 1, $1.span)
    }
    for (span, proven) in ranked {
      let key = Scope(proven: proven, component: components[span])
      let scope = scopes[key] ?? (scopes.isEmpty ? nil : symbols.scope(span, of: group))
      scopes[key] = .some(scope)
      placements[span] = LifetimeSurvey.Placement(group: group, scope: scope)
    }
  }

  private mutating func add(
    _ succession: LifetimeSuccession, _ origin: ClusterLifetime.Origin, from predecessor: GroupID,
    to group: GroupID,
    hasNewIdentity: Bool
  ) {
    var lifetime = ClusterLifetime(
      group: group, predecessor: predecessor, number: (lifetimes.beginning(of: predecessor)?.number ?? 1) + 1,
      origin: origin, beginnings: succession.founders.map(\.beginning))
    lifetime.split = succession.split(hasNewIdentity: hasNewIdentity)
    if origin == .forcedCluster || origin == .forcedMembership {
      lifetime.abandonedQuorum = succession.abandonedQuorum(besides: lifetime.split)
      lifetime.loss = succession.loss
      lifetime.returningServers = succession.later.filter { $0.reset == .restart }.map(\.server).uniqued
    }
    lifetimes.later.append(lifetime)
    lifetimes.formerServers.formUnion(
      Set(succession.earlier.map(\.server)).subtracting(succession.later.map(\.server)))
  }

  private mutating func addQuestion(
    _ resets: [Int], in group: GroupID, _ division: LifetimeDivision, _ epochs: [ServerEpoch]
  ) {
    let members = (division.possibleSurvivors(of: resets) ?? []).sorted {
      NaturalOrder.isBefore(symbols.displayName($0), symbols.displayName($1))
    }
    let withLog = Set(epochs.map(\.server))
    lifetimes.undecided.append(
      UndecidedRestart(
        group: group, restarts: resets.map { epochs[$0].beginning },
        kind: kind(of: resets.map { epochs[$0].reset }),
        withoutLog: members.filter { !withLog.contains($0) }, withShortLog: members.filter(withLog.contains)))
  }

  private func kind(of resets: [ServerEpoch.Reset?]) -> UndecidedRestart.Kind {
    if spans[0].isFromOwnTrace { return .rerun }
    if resets.allSatisfy({ $0?.isShown != true }) { return .start }
    return resets.allSatisfy { $0 == .rollback } ? .rollback : .wipe
  }

  /// Finds the clusters that succeed another one under new identities.
  private mutating func linkClusters(_ clusters: [Ends]) {
    func start(_ cluster: Ends) -> Int64 {
      cluster.first.epochs.compactMap { $0.spans[0].first.time }.min() ?? 0
    }
    let ordered = clusters.sorted { start($0) < start($1) }
    for (i, cluster) in ordered.enumerated() {
      for earlier in ordered[..<i].reversed() {
        guard
          let succession = LifetimeSuccession(
            from: earlier.last.epochs, toOtherCluster: cluster.first.epochs, symbols)
        else { continue }
        let resets = succession.founders.compactMap(\.reset)
        let origin: ClusterLifetime.Origin =
          resets.contains(.forcedCluster) ? .forcedCluster : resets.contains(.restored) ? .restore : .wipe
        let own = Set(
          cluster.first.epochs.flatMap(\.numbers).map { placements[$0].group } + [cluster.last.group])
        let offset = lifetimes.beginning(of: earlier.last.group)?.number ?? 1
        for j in lifetimes.later.indices where own.contains(lifetimes.later[j].group) {
          lifetimes.later[j].number += offset
        }
        add(succession, origin, from: earlier.last.group, to: cluster.first.group, hasNewIdentity: true)
        break
      }
    }
    lifetimes.later.sort { $0.number < $1.number }
  }
}
