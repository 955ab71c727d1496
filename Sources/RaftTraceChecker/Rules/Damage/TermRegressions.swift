/// Collects the restarts at which a server's term is lower than before.
struct TermRegressions {
  /// That of the latest line with a term.
  private var scopes = SlotArray<GroupID?>(nil)
  /// A start that no term has followed yet, the term before it and its scope, and whether it shows any recovered state.
  private var starts = SlotArray<
    (position: SourcePosition, from: Term, scope: GroupID?, isTermLogged: Bool)?
  >(nil)
  private var found: [TermRegression] = []

  /// The most regressions that are reported.
  private static let maximum = 100

  mutating func consider(_ event: TraceEvent, _ context: EventContext) {
    // If lines show only durable state, a lower term is a violation instead.
    guard context.dialect.durability == .onEvidence else { return }
    let slot = context.slot
    if event.isStart {
      // A member that is re-created under its old name was stopped first, and starts with an empty log.
      let isOld =
        event.observation.lastLogIndex.value.map { $0 > .zero || !context.state.before.hasEnded } ?? false
      if !event.isUnseen, isOld || !context.dialect.mayBeNewServer(event),
        let from = context.state.before.term
      {
        starts[slot] = (event.position, from, scopes[slot], !event.observation.isEmpty)
      }
    }
    guard let term = event.observation.currentTerm.value else { return }
    scopes[slot] = event.scope
    guard let start = starts[slot] else { return }
    starts[slot] = nil
    guard term < start.from, found.count < Self.maximum else { return }
    // A crash before one write can lose a single term; losing more, or all, suggests a lost disk.
    let isFar = term == .zero || start.from.rawValue - term.rawValue > 1
    found.append(
      TermRegression(
        server: event.server, position: start.position, from: start.from, to: term,
        mayBeNewCluster: event.scope != start.scope,
        suggestsLostDisk: start.isTermLogged && isFar && !context.dialect.isComplete))
  }

  /// The regressions that no violation already reports.
  func unreported(by violations: [Finding], _ lifetimes: ClusterLifetimes, _ recording: Recording)
    -> [TermRegression]
  {
    let reported = Set(violations.flatMap { $0.witnesses.map(\.position) })
    let undecided = Set(lifetimes.undecided.flatMap(\.restarts).map(\.position))
    return found.filter { !reported.contains($0.position) }.map { regression in
      var regression = regression
      // Operators' logs show their restores, so only those can begin a new cluster.
      if recording.hasServerLogs { regression.mayBeNewCluster = false }
      if undecided.contains(regression.position) { regression.mayBeNewCluster = true }
      return regression
    }
  }
}
