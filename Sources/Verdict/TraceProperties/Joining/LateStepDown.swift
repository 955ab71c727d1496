import TraceCore

/// A server that acts as a follower of a new term, and only then writes that term or its role (Raft Figure 2, All Servers).
struct LateStepDown: HalfStep {
  private let oldTerm: Term
  /// Nil until a line shows it.
  private var newTerm: Term?
  private let beginsWithVote: Bool

  /// - Parameters:
  ///   - role: the server's role before the event.
  ///   - term: its term before the event.
  init?(_ event: TraceEvent, _ dialect: SourceDialect, role: Role?, term: Term?) {
    guard let term, event.mayHandleRequest else { return nil }
    oldTerm = term
    newTerm = event.latestTerm > term ? event.latestTerm : nil
    beginsWithVote = event.kind.name == .voteGranted
    // Elsewhere, a line without a role may follow a step down that has no line.
    let carriesRole = dialect.isComplete && !dialect.showsMessages
    let keptRole = event.shownRole ?? (carriesRole ? role : nil)
    let keepsOffice = keptRole == .leader && role == .leader
    let keepsCandidacy = keptRole == .candidate && event.kind != .observed
    let keepsTerm = event.termAfter == term
    let needsStepDown = newTerm != nil || event.kind.name == .logTruncated
    guard needsStepDown, keepsOffice || keepsCandidacy || keepsTerm else { return nil }
  }

  mutating func take(_ event: TraceEvent) -> HalfStepProgress {
    let shown = event.latestTerm > oldTerm ? event.latestTerm : nil
    guard event.observation.moment == .after, Observed(shown).agrees(with: Observed(newTerm)) else {
      return .isAnotherStep
    }
    let showsFollower = event.kind == .observed && shown != nil && event.shownRole ?? .follower == .follower
    if event.kind == .roleChanged(.follower) || beginsWithVote && showsFollower {
      return newTerm == nil ? .isAnotherStep : .completes
    }
    newTerm = newTerm ?? shown
    return event.mayHandleRequest ? .continues : .isAnotherStep
  }

  func joined(_ held: [TraceEvent], last: TraceEvent) -> [TraceEvent] {
    ([last.withOnlyTermAndRole] + held).map { line in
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
  fileprivate var mayHandleRequest: Bool {
    switch kind {
    case .voteDecided(let vote): !vote.isPreVote && vote.candidate != server
    case .leaderObserved(let leader): leader != server
    case .observed, .persisted, .entriesAppended, .logTruncated, .snapshotInstalled, .committed: true
    default: false
    }
  }

  /// The highest term that the server has or acts in.
  fileprivate var latestTerm: Term {
    let acted: Term? =
      switch kind {
      case .voteDecided(let vote) where vote.isGranted: vote.term.value
      case .entriesAppended(let batch): batch.entries.last?.term.value
      default: nil
      }
    return max(acted ?? .zero, termAfter ?? .zero)
  }
}
