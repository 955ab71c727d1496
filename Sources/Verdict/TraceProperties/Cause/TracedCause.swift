package import TraceCore

/// The step to which a violation is traced back, where no rule has found one.
package struct TracedCause: Hashable, Sendable {
  package enum Fault: Hashable, Sendable {
    /// A follower of the term sends as its leader; `deposedIn` is the term that it had led.
    case followerLeads(Term, deposedIn: Term?)
    /// The votes that are shown for a leader are no quorum.
    case fewVotes(Term, supporters: [ServerID])
    /// The acknowledgements that are shown for a commit are no quorum.
    case fewAcknowledgements(LogIndex, supporters: [ServerID])
    case commitsOldTerm(LogIndex, Term)
    case votesTwice(first: ServerID, second: ServerID, Term)
    case forgetsVote(ServerID, Term)
    case forgetsTerm(Term, thenAccepts: Term)
    case forgetsEntry(LogIndex, thenVotesFor: ServerID)
    case removesEntry(LogIndex, thenVotesFor: ServerID)
    /// No line shows how the entry was lost, or that it was ever stored.
    case lacksEntry(LogIndex, thenVotesFor: ServerID)
    case removesAsLeader(LogIndex, Term)
    /// `isInterrupted` says that the request had arrived before the vote.
    case acceptsAfterVote(LogIndex, requestTerm: Term, voteTerm: Term, isInterrupted: Bool)
    case votesAgainstLog(LogIndex, candidate: ServerID)
    /// Each list is a quorum of its configuration.
    case disjointQuorums(ConfigurationID, [ServerID], ConfigurationID, [ServerID])
    case commitsOutOfOrder(LogIndex, after: LogIndex)
    case appendsAfterSteppingDown(led: Term, now: Term)
  }

  package let fault: Fault
  package let step: Witness
  /// The lines that show the step to be wrong, and to matter.
  package var evidence: [Witness]
  package let isCertain: Bool

  /// Whether it rests on the absence of lines.
  package var restsOnAbsence: Bool {
    switch fault {
    case .fewVotes, .fewAcknowledgements: true
    default: false
    }
  }
}

extension CheckReport {
  /// Nil if the key steps do not explain the violation.
  package func tracedCause(of violation: Violation) -> TracedCause? {
    guard let clash = violation.wordedClash, let last = violation.witnesses.last else { return nil }
    let keySteps = keySteps.of(violation.group)
    switch clash {
    case .commitFell(_, let higher, let lower): return keySteps.overlappingCommits(lower, higher, at: last)
    case .entryTermFalls(_, let entry, _): return keySteps.lateAppend(of: entry, at: last)
    default: return BackingComparison(keySteps, report: self).cause(of: clash)
    }
  }
}

/// Steps that are wrong in themselves, and that an interruption of a leader's code explains.
extension KeySteps {
  fileprivate func overlappingCommits(_ lower: LogIndex, _ higher: LogIndex, at step: Witness) -> TracedCause?
  {
    let own = all.filter { $0.server == step.server && $0.position < step.position }
    guard let commit = own.first(where: { $0.commitIndex ?? .zero >= lower }), commit.commitIndex == higher,
      own.last?.term == commit.term, !own.contains(where: { $0.abandonedTerm == commit.term }),
      let first = creations(at: lower).last(where: { $0.term == commit.term }),
      let second = creations(at: higher).last(where: { $0.term == commit.term })
    else { return nil }
    return TracedCause(
      fault: .commitsOutOfOrder(lower, after: higher), step: step,
      evidence: [first.creation(of: lower), second.creation(of: higher)], isCertain: false)
  }

  fileprivate func lateAppend(of entry: LogEntry, at step: Witness) -> TracedCause? {
    guard let term = entry.term.value, let election = leadership(of: step.server, in: term),
      let end = all.first(where: { $0.server == step.server && $0.abandonedTerm == term }),
      end.position < step.position,
      // Otherwise a leader may have sent it back.
      !all.contains(where: { $0.term == term && $0.createdIndices?.upperBound ?? .zero >= entry.index })
    else { return nil }
    return TracedCause(
      fault: .appendsAfterSteppingDown(led: term, now: end.term), step: step,
      evidence: [election.witness, end.witness], isCertain: false)
  }
}
