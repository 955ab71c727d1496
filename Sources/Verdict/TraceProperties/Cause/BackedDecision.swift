import TraceCore

/// A leadership or a commit, with the step by which each supporter backs it.
struct BackedDecision {
  let decision: KeyStep
  /// For a commit, the entry that is in dispute.
  let index: LogIndex?
  /// One for each supporter whose own lines show its support.
  let support: [KeyStep]
  /// These include the server that decides.
  let supporters: [ServerID]
  /// Nil if the trace shows none.
  let configuration: ConfigurationID?
  /// The voters among whom the supporters are no majority; nil if they are a quorum.
  let votersWithoutMajority: [ServerID]?

  /// - Parameter backings: what a replay has seen arrive at the servers that decide.
  init(_ decision: KeyStep, index: LogIndex? = nil, in keySteps: KeySteps, _ backings: Backings?) {
    let counted = (index == nil ? backings?.leaderships : backings?.recent)?.first {
      $0.position == decision.position && $0.server == decision.server
    }
    let shown =
      index.map { Self.copies(of: $0, for: decision, keySteps) } ?? Self.votes(for: decision, keySteps)
    var seen: Set<ServerID> = []
    let support = shown.filter { counted?.includes($0.server) != false && seen.insert($0.server).inserted }
    let supporters = seen.union([decision.server] + (counted?.supporters.map(\.server) ?? []))
    let own = keySteps.all.last { $0.configuration != nil && $0.precedes(decision) }?.configuration
    let possible = (counted?.configurations ?? []) + [own].compactMap(\.self)
    func shortfall(_ id: ConfigurationID?) -> [ServerID]? {
      let members =
        id.flatMap { keySteps.configurations[$0] } ?? Configuration(voters: keySteps.all.map(\.server))
      return Quorum.votersWithoutMajority(in: members, by: supporters.contains)
    }
    self.decision = decision
    self.index = index
    self.support = support
    self.supporters = supporters.sorted()
    configuration = possible.first { shortfall($0) == nil } ?? own
    votersWithoutMajority = shortfall(configuration)
  }

  var isQuorum: Bool { votersWithoutMajority == nil }

  func step(of server: ServerID) -> KeyStep? { support.first { $0.server == server } }

  private static func votes(for leadership: KeyStep, _ keySteps: KeySteps) -> [KeyStep] {
    keySteps.all.filter { step in
      let isOwn = step.kind == .campaigned && step.server == leadership.server
      return step.term == leadership.term && (isOwn || step.kind == .voted(for: leadership.server))
    }
  }

  /// The leader's own copy, and the acknowledgements; in a trace without those, the appends.
  private static func copies(of index: LogIndex, for commit: KeyStep, _ keySteps: KeySteps) -> [KeyStep] {
    let own = keySteps.creations(at: index).first { $0.precedes(commit) } ?? commit
    let acknowledgements = keySteps.all.filter { $0.acknowledgedIndex(to: commit) ?? .zero >= index }
    guard acknowledgements.isEmpty else { return [own] + acknowledgements.filter { $0.mayPrecede(commit) } }
    let appends = keySteps.all.filter { step in
      guard case .stored(let last) = step.kind else { return false }
      return last.index >= index && last.term == commit.term && step.mayPrecede(commit)
    }
    return [own] + appends
  }
}
