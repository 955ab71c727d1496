import TraceFormat

/// One thing that a wrong step has done, in a form that can be tested on the outcome of a handler.
package enum ActualEffect: Hashable {
  case termAtMost(Term)
  case termAtLeast(Term)
  case role(Role)
  /// Nil is no vote.
  case vote(ServerID?)
  case grantsVote
  case countsVote(ServerID)
  case accepts
  case rejects
  case acknowledges(LogIndex)
  case holds(LogEntry)
  case lacks(LogEntry)
  case commits(LogEntry)
  case commitAtMost(LogIndex)
  case appliesAgain(LogIndex)
  case matchAtLeast(ServerID, LogIndex)
  case matchAtMost(ServerID, LogIndex)
  case uses(Configuration)
  case compacts(LogEntry)
  case answersRead

  /// Whether a handler has done the same.
  package func occurs(in outcome: HandlerOutcome) -> Bool {
    let state = outcome.after
    switch self {
    case .termAtMost(let term): return state.term <= term
    case .termAtLeast(let term): return state.term >= term
    case .role(let role): return state.role == role
    case .vote(let candidate): return state.vote == candidate
    case .grantsVote: return outcome.voteReply?.isPositive == true
    case .countsVote(let voter): return state.voters.contains(voter) || state.role == .leader
    case .accepts: return outcome.logReply?.isPositive == true
    case .rejects: return outcome.logReply?.isPositive == false
    case .acknowledges(let index): return outcome.logReply.map { $0.isPositive && $0.index >= index } ?? false
    case .holds(let entry): return state.holds(entry)
    case .lacks(let entry): return !state.holds(entry)
    case .commits(let entry):
      return state.commitIndex >= entry.index && (state.holds(entry) || entry.index > state.lastIndex)
    case .commitAtMost(let index): return state.commitIndex <= index
    case .appliesAgain(let index): return outcome.applied.contains(index)
    case .matchAtLeast(let follower, let index): return state.matches[follower] ?? .zero >= index
    case .matchAtMost(let follower, let index): return state.matches[follower] ?? .zero <= index
    case .uses(let configuration): return state.configuration == configuration
    case .compacts(let entry): return state.snapshotIndex >= entry.index && state.holds(entry)
    case .answersRead: return outcome.answersRead
    }
  }

  /// Whether the effect is still to come in a completion of "Given"; otherwise the step could not have had it.
  func isAhead(in outcome: HandlerOutcome) -> Bool {
    switch self {
    case .commits(let entry): outcome.before.commitIndex < entry.index
    case .vote(let candidate?): outcome.before.vote != candidate || outcome.before.term != outcome.after.term
    default: true
    }
  }

  var index: LogIndex? {
    switch self {
    case .holds(let entry), .lacks(let entry), .commits(let entry), .compacts(let entry): entry.index
    case .acknowledges(let index), .commitAtMost(let index), .appliesAgain(let index),
      .matchAtLeast(_, let index),
      .matchAtMost(_, let index):
      index
    default: nil
    }
  }

  var term: Term? {
    switch self {
    case .termAtMost(let term), .termAtLeast(let term): term
    case .holds(let entry), .lacks(let entry), .commits(let entry), .compacts(let entry): entry.term.value
    default: nil
    }
  }

  var server: ServerID? {
    switch self {
    case .vote(let server): server
    case .countsVote(let server), .matchAtLeast(let server, _), .matchAtMost(let server, _): server
    default: nil
    }
  }
}
