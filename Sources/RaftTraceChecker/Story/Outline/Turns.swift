import SafetyRules

/// Consecutive facts of one kind, which may become a turning point.
struct Turn {
  enum Kind {
    case fault
    /// A server runs again, or is connected again.
    case recovery
    case membership
    case vainAppend
    case failedElection
    case election
    case commit
    case repair
  }

  let kind: Kind
  var facts: [ChapterFact]
  /// The order of the last step that is known to precede it.
  let precedingOrder: Int
  var endOrder: Int

  /// The most entries that one of its servers loses.
  var lossCount: Int { facts.compactMap(\.loss?.count).max() ?? 0 }
}

/// Divides a run's facts into turns, and leaves out the routine: the first election and most commits.
struct Turns {
  /// A caption has no room for more faults.
  private static let faultMaximum = 3

  private(set) var all: [Turn] = []
  /// Whether a leader is in office before the first turn.
  private(set) var hasOpening = false
  private(set) var isUneventful = false
  /// The commits since the latest turn.
  private var commit: ChapterFact?
  private var latestOrder = 0
  private var down: Set<ServerID> = []

  init(_ facts: [ChapterFact], _ steps: RunSteps) {
    let told = facts.filter { $0.kind != .startsElection }
    let others = told.filter { !$0.isCommit }
    isUneventful = others.count == 1
    hasOpening = !isUneventful && others.first?.electedTerm != nil
    for fact in told {
      if !hasOpening || fact.order != others[0].order || fact.isCommit { take(fact) }
      latestOrder = max(latestOrder, fact.endOrder)
    }
    if isUneventful { addCommit() }
    includeCopiesOfVainEntries(steps)
  }

  private mutating func take(_ fact: ChapterFact) {
    let kind = kind(of: fact)
    guard kind != .commit else {
      commit = commit?.joined(with: fact) ?? fact
      return
    }
    if fact.fault == .crash || fact.fault == .stop, !fact.isUndone { down.formUnion(fact.servers) }
    if case .restarts = fact.kind { down.subtract(fact.servers) }
    // The last commit before a repair shows how far the server lags.
    let disturbances: [Turn.Kind?] = [.fault, .vainAppend, .failedElection, .election]
    let mends = kind == .repair || fact.isReturn
    if mends, disturbances.contains(all.last?.kind) { addCommit() }
    commit = nil
    guard continuesLatestTurn(kind) else {
      let preceding = kind == .fault ? max(fact.order - 1, 0) : latestOrder
      return all.append(Turn(kind: kind, facts: [fact], precedingOrder: preceding, endOrder: fact.endOrder))
    }
    // Of a server's catch-ups, the last one says all.
    if fact.repair != nil {
      all[all.count - 1].facts.removeAll { $0.isCatchUp && $0.servers == fact.servers }
    }
    all[all.count - 1].facts.append(fact)
    all[all.count - 1].endOrder = max(all[all.count - 1].endOrder, fact.endOrder)
  }

  private mutating func addCommit() {
    guard let commit else { return }
    let preceding = all.last?.endOrder ?? commit.order
    all.append(Turn(kind: .commit, facts: [commit], precedingOrder: preceding, endOrder: commit.order))
  }

  private func continuesLatestTurn(_ kind: Turn.Kind) -> Bool {
    guard let latest = all.last, latest.kind == kind else { return false }
    switch kind {
    case .fault, .membership: return latest.facts.count < Self.faultMaximum
    case .recovery, .failedElection, .repair: return true
    case .vainAppend, .election, .commit: return false
    }
  }

  private func kind(of fact: ChapterFact) -> Turn.Kind {
    switch fact.kind {
    case .suffers: .fault
    // Without a line about its stop, a restart is the only sign of the fault.
    case .restarts: fact.loss != nil || down.isDisjoint(with: fact.servers) ? .fault : .recovery
    case .isReconnected, .starts: .recovery
    case .changesMembers: .membership
    case .appendsInVain: .vainAppend
    case .failsElections: .failedElection
    case .isElected, .startsElection: .election
    case .commits: .commit
    case .stepsDown, .isRepaired: .repair
    }
  }

  /// Prolongs each append that is never committed until its last copy before the next turn.
  private mutating func includeCopiesOfVainEntries(_ steps: RunSteps) {
    for place in all.indices {
      guard let entries = all[place].facts[0].vainEntries else { continue }
      let limit = place + 1 < all.count ? all[place + 1].facts[0].order : steps.all.count
      var copied: [ServerID: LogIndex] = [all[place].facts[0].servers[0]: entries.indices.upperBound]
      for order in stride(from: all[place].endOrder + 1, to: limit, by: 1) {
        let step = steps.all[order]
        guard let last = steps.state(of: step)?.log.lastKnown, last.term == entries.term,
          last.index > copied[step.server] ?? entries.indices.lowerBound.previous
        else { continue }
        copied[step.server] = last.index
        all[place].endOrder = order
      }
    }
  }
}

extension ChapterFact {
  fileprivate var isCatchUp: Bool { repair != nil && loss == nil }
}
