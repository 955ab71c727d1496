/// A server that acts as a follower of a new term, and only then writes that term or its role (Raft Figure 2, All Servers).
struct LateStepDown: HalfStep {
  private let oldTerm: Term
  /// Nil until a line states it.
  private var newTerm: Term?
  /// The highest term in the lines; that of an entry is only a lower bound.
  private var reachedTerm = Term.zero
  private var actsAsLeader = false
  private(set) var unprovenHabit: PossibleHabit?
  private let beginsWithVote: Bool

  /// - Parameters:
  ///   - role: the server's role before the event.
  ///   - term: its term before the event.
  init?(_ event: TraceEvent, _ dialect: SourceDialect, role: Role?, term: Term?) {
    guard let term, event.mayHandleRequest else { return nil }
    oldTerm = term
    beginsWithVote = event.name == .voteGranted
    note(event)
    // Elsewhere, a line without a role may follow a step down that has no line.
    let carriesRole = dialect.isComplete && !dialect.showsMessages
    let keptRole = event.shownRole ?? (carriesRole ? role : nil)
    let keepsOffice = keptRole == .leader && role == .leader
    let keepsCandidacy = keptRole == .candidate && event.name != .observed
    let keepsTerm = event.termAfter == term
    let needsStepDown = reachedTerm > term || event.name == .logTruncated
    guard needsStepDown, keepsOffice || keepsCandidacy || keepsTerm else { return nil }
  }

  mutating func take(_ event: TraceEvent) -> HalfStepProgress {
    let stated = event.statedTerm > oldTerm ? event.statedTerm : nil
    guard event.observation.moment == .after, Observed(stated).agrees(with: Observed(newTerm)) else {
      return .isAnotherStep
    }
    let hasLeftTerm = reachedTerm > oldTerm
    note(event)
    let showsFollower = event.name == .observed && stated != nil && event.shownRole.mayEqual(.follower)
    guard event.newRole == .follower || beginsWithVote && showsFollower else {
      return event.mayHandleRequest ? .continues : .isAnotherStep
    }
    guard hasLeftTerm, newTerm == reachedTerm else { return .isAnotherStep }
    // A leader that keeps its office leaves the same lines.
    if actsAsLeader { unprovenHabit = .roleAfterEntries }
    return actsAsLeader ? .isAnotherStep : .completes
  }

  func joined(_ held: [TraceEvent], last: TraceEvent) -> [TraceEvent] {
    var result = last
    result.kind = .observed
    return inNewTerm([last.withOnlyTermAndRole] + held) + [result]
  }

  private mutating func note(_ event: TraceEvent) {
    if event.statedTerm > oldTerm { newTerm = event.statedTerm }
    reachedTerm = max(reachedTerm, event.statedTerm)
    if case .entriesAppended(let batch) = event.kind {
      reachedTerm = max(reachedTerm, batch.entries.last?.term.value ?? .zero)
    }
    let leadsNewTerm = event.shownRole == .leader && event.termAfter ?? .zero > oldTerm
    if leadsNewTerm, event.name == .entriesAppended || event.name == .committed {
      actsAsLeader = true
    }
  }

  private func inNewTerm(_ lines: [TraceEvent]) -> [TraceEvent] {
    lines.map { line in
      var line = line
      line.observation.currentTerm = Observed(newTerm)
      line.observation.role = .known(.follower)
      line.observation.leader = .unknown
      if line.kind.name != .voteGranted { line.observation.votedFor = .unknown }
      line.volatileState = nil
      return line
    }
  }
}

extension TraceEvent {
  /// Whether a follower's handler of a request could write this line.
  ///
  /// Only such a line begins or continues the step; any other step of the server ends it.
  fileprivate var mayHandleRequest: Bool {
    switch kind {
    case .voteDecided(let vote): !vote.isPreVote && vote.candidate != server
    case .leaderObserved(let leader): leader != server
    case .observed, .persisted, .entriesAppended, .logTruncated, .snapshotInstalled, .committed, .applied:
      true
    default: false
    }
  }

  /// The term that the server has or votes in.
  fileprivate var statedTerm: Term {
    guard case .voteDecided(let vote) = kind, vote.isGranted else { return termAfter ?? .zero }
    return max(vote.term.value ?? .zero, termAfter ?? .zero)
  }
}
