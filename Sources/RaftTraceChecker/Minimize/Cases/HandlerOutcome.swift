import RaftModel
import TraceFormat

/// What the model's handlers do on one completion of a failing case, in the numbers of the trace.
package struct HandlerOutcome: Hashable {
  package struct State: Hashable {
    package let term: Term
    package let role: Role
    package let vote: ServerID?
    package let lastIndex: LogIndex
    package let snapshotIndex: LogIndex
    /// The terms of the entries that the case refers to.
    package let entryTerms: [LogIndex: Term]
    package let commitIndex: LogIndex
    let voters: Set<ServerID>
    package let matches: [ServerID: LogIndex]
    package let configuration: Configuration
    package let isConfigurationCommitted: Bool

    /// A snapshot covers committed entries only, so it counts for any entry before its end.
    package func holds(_ entry: LogEntry) -> Bool {
      entry.index <= lastIndex && entry.term.agrees(with: Observed(entryTerms[entry.index]))
    }
  }

  package struct Reply: Hashable {
    package let isPositive: Bool
    /// The last entry that a positive reply acknowledges.
    package let index: LogIndex
    package let refusals: [Refusal]
  }

  /// Why a request is refused.
  package enum Refusal: CaseIterable {
    case staleTerm
    case votedForOther
    case staleLog
    case lacksPrevious
  }

  package let before: State
  package let after: State
  /// The latest reply to a request for a vote or a pre-vote, and to one that can change the log.
  package let voteReply: Reply?
  package let logReply: Reply?
  let applied: Set<LogIndex>
  let answersRead: Bool
}

extension HandlerOutcome.State {
  init(_ state: ServerState, _ scale: CaseScale) {
    term = scale.original(state.currentTerm)
    role = state.role
    vote = state.votedFor.map { scale.original($0) }
    lastIndex = scale.original(state.log.lastIndex)
    snapshotIndex = scale.original(state.log.snapshot.position.index)
    commitIndex = scale.original(state.commitIndex)
    voters = Set(state.votesGranted.map { scale.original($0) })
    configuration = scale.original(state.membership)
    isConfigurationCommitted = state.log.membershipIndex <= state.commitIndex
    var entryTerms: [LogIndex: Term] = [:]
    for index in scale.indices {
      entryTerms[index] = state.log.term(at: scale(index)).map { scale.original($0) }
    }
    self.entryTerms = entryTerms
    var matches: [ServerID: LogIndex] = [:]
    for peer in ServerSet(first: ServerSet.capacity) {
      matches[scale.original(peer)] = scale.original(state.matchIndex[peer])
    }
    self.matches = matches
  }
}
