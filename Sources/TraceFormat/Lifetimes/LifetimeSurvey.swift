/// Divides each server's events into spans, and assigns the spans to the lifetimes of their clusters.
///
/// Memory grows with the number of servers, groups and terms, and with the number of restarts up to a limit.
package struct LifetimeSurvey {
  /// Where the events of a span belong.
  package struct Placement: Equatable {
    /// The cluster's lifetime.
    package var group: GroupID
    /// Nil for the lifetime's main scope, which is the only one unless lines leave a doubt.
    package var scope: GroupID?
  }

  /// The spans of one group of the input.
  private struct Group {
    var spans: [Int] = []
    /// The servers that a membership change removed; an operator may give the name to a new server.
    var removed: Set<ServerID> = []
    var lifetimes: ClusterLifetimes?
    var isDecidedLate = false
    var isUnitedLate = false
  }

  /// The most restarts with their state, and the most without it, of one server in one group and file that begin a span.
  private static let spanMaximum = 1024

  private let symbols: TraceSymbols
  private var spans: [ServerSpan] = []
  /// By span; a placement is final, because events have been passed on with it.
  private var placements: [Placement?] = []
  private var current: [HistoryKey: (span: Int, restarts: Int, resets: Int)] = [:]
  private var latest: (key: HistoryKey, group: GroupID, span: Int)?
  private var groups: [GroupID: Group] = [:]
  /// The groups with a span that has no placement.
  private var undecidedGroups: Set<GroupID> = []

  /// The number of spans so far that begin with a restart without the server's earlier state, or with a forced recovery.
  package private(set) var resetCount = 0
  var logEnds: [SourcePosition] = []
  private(set) var hasServerLogs = false

  package init(symbols: TraceSymbols) { self.symbols = symbols }

  /// Takes in that some source is a server's log, which holds for the spans so far too.
  mutating func noteServerLogs() {
    hasServerLogs = true
    for i in spans.indices { spans[i].isAmongServerLogs = true }
  }

  /// Frees the spans, because no event follows.
  mutating func keepOnlyPlacements() {
    spans = []
    current = [:]
    latest = nil
    groups = [:]
  }

  /// Whether `decide()` is needed before the events so far can be placed.
  package var needsDecision: Bool { !undecidedGroups.isEmpty }

  package func placement(ofSpan span: Int) -> Placement? { placements[span] }

  /// Takes in the next event of a server, and returns the number of its span.
  package mutating func consider(_ event: TraceEvent, dialect: SourceDialect, input: Int) -> Int {
    var key = HistoryKey(event, input: input)
    var span: Int?
    if let latest, latest.group == event.group, latest.key.server == key.server, latest.key.file == key.file,
      latest.key.input == input
    {
      key = latest.key
      span = latest.span
    } else {
      if symbols.isClusterID(event.group) { key.group = symbols.source(of: event.group) }
      span = current[key]?.span
    }
    let number = spanOf(event, after: span, key, dialect)
    latest = (key, event.group, number)
    spans[number].loggedGroup = event.group
    spans[number].consider(event, symbols)
    // An entry that only requests a removal may have been rejected.
    if case .reported(let report) = event.kind, report.notice == .memberRemoved, !report.index.isKnown {
      groups[key.group]?.removed.insert(report.peer.value ?? event.server)
    }
    return number
  }

  private mutating func spanOf(
    _ event: TraceEvent, after previous: Int?, _ key: HistoryKey, _ dialect: SourceDialect
  ) -> Int {
    let beginning = beginning(at: event, after: previous)
    if let previous, beginning == nil { return previous }
    var counts = current[key] ?? (0, 0, 0)
    if let previous, let beginning {
      if [.silent, .recovered, .unseen].contains(beginning) {
        // The starts of a crash loop show nothing new.
        let isRepeated =
          beginning == spans[previous].beginning && beginning != .unseen && spans[previous].elections.isEmpty
          && spans[previous].highestTerm == event.observation.currentTerm.value ?? .zero
        // A guess may see nothing but the starts of a follower.
        let mayEndRun =
          !dialect.needs.grants(.oneRun)
          || spans[previous].hasSteps && spans[previous].isFromOwnTrace
        guard !isRepeated || mayEndRun, counts.restarts < Self.spanMaximum else { return previous }
        counts.restarts += 1
      } else {
        guard counts.resets < Self.spanMaximum else {
          if hasServerLogs, !dialect.reusesIdentities { groups[key.group]?.isDecidedLate = true }
          return previous
        }
        counts.resets = counts.resets + 1
        resetCount = resetCount + 1
      }
    }
    spans.append(ServerSpan(event, key: key, dialect: dialect, beginning: beginning ?? .unseen))
    spans[spans.count - 1].isAmongServerLogs = hasServerLogs
    placements.append(nil)
    current[key] = (spans.count - 1, counts.restarts, counts.resets)
    groups[key.group, default: Group()].spans.append(spans.count - 1)
    undecidedGroups.insert(key.group)
    return spans.count - 1
  }

  /// How a new span begins with this event; nil if the event continues the previous span.
  private func beginning(at event: TraceEvent, after previous: Int?) -> ServerSpan.Beginning? {
    // A process may report a forced recovery in several lines, all of which precede its start.
    let awaitsStart =
      previous.map { spans[$0].beginning.isForced && !spans[$0].hasStarted && !spans[$0].hasSteps } ?? false
    switch event.kind {
    case .reported(let report) where report.trouble == .newClusterForced:
      return awaitsStart ? nil : .forcedCluster
    case .reported(let report) where report.trouble == .membershipForced:
      return awaitsStart ? nil : .forcedMembership
    case .reported, .stop, .roleChanged(.follower):
      // A deleted replica may still log that it stops or steps down.
      break
    default: if let previous, spans[previous].hasDeletedGroup { return .groupReused }
    }
    if event.isStart { return awaitsStart ? nil : ServerSpan.Beginning(recovered: event.observation) }
    guard let previous else { return nil }
    if event.group != spans[previous].loggedGroup, hasClusterID(previous) { return .unseen }
    // Only a server with a blank disk is in term 0, so a standalone server's start is missing here.
    let isBlank =
      event.observation.currentTerm == .known(.zero) && spans[previous].highestTerm == Term(1)
      && spans[previous].peers.isEmpty && spans[previous].dialect.mixesClusters
    return isBlank ? .blank : nil
  }

  private func hasClusterID(_ span: Int) -> Bool {
    spans[span].loggedGroup != spans[span].key.group
      || symbols.hasLoggedFirstCluster(spans[span].key.server, of: spans[span].key.group)
  }

  /// Places all spans so far.
  ///
  /// - Parameter isFinal: whether no event follows, so that groups which have no new span are decided again too.
  package mutating func decide(isFinal: Bool) {
    let division = PeriodDivision(logEnds: logEnds, symbols: symbols)
    for id in isFinal ? groups.keys.sorted() : undecidedGroups.sorted() {
      guard var group = groups[id] else { continue }
      let own = group.spans.map { spans[$0] }
      uniteSuccessors(own, of: id, group.removed)
      let decision = GroupDecision(own, of: id, removed: group.removed, symbols: symbols)
      var scopes: [(earlier: Placement, now: Placement)] = []
      for (span, placement) in zip(group.spans, decision.placements) {
        if placements[span] == nil { placements[span] = placement }
        if let earlier = placements[span], !spans[span].elections.isEmpty {
          scopes.append((earlier, placement))
        }
      }
      // Events that were compared must not turn out to be of two lifetimes, and those of one must not stay apart.
      let hasDoubt =
        !decision.lifetimes.undecided.isEmpty || scopes.contains { $0.now.scope == TraceEvent.noScope }
      let isOne =
        scopes.allSatisfy { $0.now == scopes[0].now && $0.earlier.group == $0.now.group } && !hasDoubt
      group.isUnitedLate = isOne && scopes.contains { $0.earlier.scope != nil }
      if !isOne,
        scopes.contains(where: {
          $0.earlier.group != $0.now.group
            || $0.earlier.scope != $0.now.scope && (hasDoubt || $0.now.scope == nil)
        })
      {
        group.isDecidedLate = true
      }
      group.lifetimes = decision.lifetimes
      if isFinal, hasServerLogs { group.lifetimes?.periods = decision.periods(division) }
      groups[id] = group
    }
    undecidedGroups = []
  }

  /// Treats a host as one server if it has a new ID only in a later lifetime, as a wiped server of Consul or Nomad does.
  private func uniteSuccessors(_ own: [ServerSpan], of id: GroupID, _ removed: Set<ServerID>) {
    let pairs = symbols.ambiguousPairs.filter { $0.0 != $0.1 }.map { server, other in
      (
        server: server,
        later: Set([symbols.canonical(other)] + symbols.namesakes(of: symbols.canonical(other)))
      )
    }
    guard !pairs.isEmpty, resetCount > 0 else { return }
    let successors = symbols.withProvisionalUnions {
      for (server, later) in pairs { for other in later { symbols.unite(other, server) } }
      return GroupDecision(own, of: id, removed: removed, symbols: symbols).successors(among: pairs)
    }
    for (successor, server) in successors { symbols.unite(successor, server) }
  }

  /// The lifetimes according to the latest decision.
  package var lifetimes: ClusterLifetimes {
    var all = ClusterLifetimes()
    for (id, group) in groups.sorted(by: { $0.key < $1.key }) {
      if let lifetimes = group.lifetimes { all.add(lifetimes) }
      if group.isUnitedLate { all.groupsUnitedLate.insert(id) }
      guard group.isDecidedLate else { continue }
      all.groupsDecidedLate.formUnion([id] + group.spans.compactMap { placements[$0]?.group })
    }
    return all
  }
}
