import TraceCore

/// Infers the term of an entry that a leader commits: entries after the log that it was elected with are from its own term.
///
/// No other server sends entries to a term's leader in that term, even after it steps down.
struct LeadersEntries {
  private struct LeaderTerm {
    var term: Term
    /// The last entry at the election.
    var last: LogIndex
    var campaign: Witness
    var election: Witness?
  }

  private var leaderTerms = SlotArray<LeaderTerm?>(nil)

  /// The commit that an event shows, with the term of its entry.
  mutating func commit(by event: TraceEvent, _ context: EventContext) -> CommitFact? {
    let slot = context.slot
    if event.isStart { leaderTerms[slot] = nil }
    if let log = event.candidateLog, log.candidate == event.server, let last = log.end.index.value {
      let campaign = event.witness(.candidateLog(candidate: log.candidate, log.term, log.end))
      if leaderTerms[slot]?.term != log.term {
        leaderTerms[slot] = LeaderTerm(term: log.term, last: last, campaign: campaign)
      } else if let known = leaderTerms[slot]?.last, last > known {
        leaderTerms[slot]?.last = last
        leaderTerms[slot]?.campaign = campaign
      }
    }
    event.forEachLeadership { leadership in
      guard leadership.leader == event.server, leaderTerms[slot]?.term == leadership.term,
        leaderTerms[slot]?.election == nil
      else { return }
      leaderTerms[slot]?.election = event.witness(leadership.statement(on: event))
    }
    guard case .committed(let commit) = event.kind, !commit.entryTerm.isKnown,
      let leaderTerm = leaderTerms[slot],
      let election = leaderTerm.election, event.termAfter == leaderTerm.term, commit.index > leaderTerm.last
    else { return nil }
    return CommitFact(
      index: commit.index, entryTerm: .known(leaderTerm.term), bound: leaderTerm.term,
      witness: event.witness(.committed(commit.index, entryTerm: .known(leaderTerm.term))),
      support: [leaderTerm.campaign, election])
  }
}
