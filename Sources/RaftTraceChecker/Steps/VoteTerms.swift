/// Infers the terms of votes whose lines show only the voter's current term.
///
/// Some programs log a vote before they adopt the candidate's term, and most log it afterwards. A voter has adopted that term by
/// its next request or timeout, so if its term is unchanged then, the vote belongs to it.
struct VoteTerms {
  /// The last vote of each server whose term is not decided yet, with the term that it would have.
  private var open = SlotArray<Vote?>(nil)

  /// A vote and the line that shows it.
  struct Vote {
    var group: GroupID
    var server: ServerID
    var position: SourcePosition
    var decision: VoteDecision

    var event: TraceEvent {
      TraceEvent(group: group, server: server, position: position, kind: .voteDecided(decision))
    }
  }

  /// Takes in a line of a server.
  ///
  /// - Returns: the vote of an earlier line, with the term that this one confirms.
  mutating func confirmed(by event: TraceEvent, _ slot: Int) -> Vote? {
    let decided = decide(event, slot)
    guard case .voteDecided(var vote) = event.kind, vote.isGranted, !vote.isPreVote, !vote.term.isKnown,
      event.observation.moment == .after, event.observation.currentTerm.isKnown
    else { return decided }
    vote.term = event.observation.currentTerm
    open[slot] = Vote(group: event.group, server: event.server, position: event.position, decision: vote)
    return decided
  }

  private mutating func decide(_ event: TraceEvent, _ slot: Int) -> Vote? {
    guard let earlier = open[slot], earlier.position != event.position else { return nil }
    if event.isStart {
      open[slot] = nil
      return nil
    }
    guard event.observation.currentTerm.isKnown else { return nil }
    guard event.observation.currentTerm == earlier.decision.term else {
      open[slot] = nil
      return nil
    }
    guard event.beginsNewStep else { return nil }
    open[slot] = nil
    return earlier
  }
}

extension TraceEvent {
  /// Whether the server has finished its previous step: it handles a message or its election timer fires.
  fileprivate var beginsNewStep: Bool {
    switch kind {
    case .voteDecided, .messageReceived, .campaignStarted: true
    default: false
    }
  }
}
