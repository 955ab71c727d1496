package import RaftTraceChecker
import TraceFormat

/// Says what led a server to a wrong step.
extension Sentences {
  /// What the message on which the server probably acted has to do with the rule; nil if it explains nothing.
  package func trigger(of refutation: Finding) -> String? {
    guard let trigger = refutation.trigger, let rule = refutation.rule else {
      return nil
    }
    let place = "line \(symbols.located(trigger.position).line)" + caller(of: trigger.position)
    if rule == .appliedInOrder {
      return "The snapshot on \(place) was behind the state machine, and should have been ignored."
    }
    guard case .received(let message) = trigger.statement else { return nil }
    let who = name(refutation.server)
    let sender = name(message.source)
    let isEarlier = message.term.value.flatMap { term in refutation.shownTerm.map { term < $0 } } == true
    let source = "\(sender)'s \(message.body.type.title) on \(place)"
    let missedStepDown =
      "should have made \(who) a follower. \(who) probably took the new term and went on as leader."
    switch message.body {
    case _ where rule == .higherTermIsAdopted: return "\(who) should have taken the term from \(source)."
    case _ where rule == .termDoesNotFall: return "It probably fell while \(who) handled \(source)."
    case _ where rule == .leaderHasVotes && !message.body.isResponse: return "\(source) \(missedStepDown)"
    case .requestVoteResponse(let reply) where rule == .leaderHasVotes:
      if reply.voteGranted == .known(false) {
        return "\(who) probably counted \(sender)'s refusal, on \(place)."
      }
      return isEarlier ? "\(who) probably counted \(sender)'s vote of an earlier term, on \(place)." : nil
    case .appendEntriesResponse where rule == .leaderHasVotes,
      .installSnapshotResponse where rule == .leaderHasVotes:
      guard message.term.value == refutation.shownTerm else { return nil }
      return "\(sender)'s reply on \(place) \(missedStepDown)"
    case .appendEntriesResponse(let reply) where rule == .commitNeedsQuorum:
      if isEarlier { return "\(who) probably counted \(sender)'s reply of an earlier term, on \(place)." }
      if reply.success == .known(false) {
        return "\(who) probably counted \(sender)'s rejection, on \(place)."
      }
      // A reply that covers the entry was rightly counted.
      if let match = reply.matchIndex.value, let index = refutation.shownCommit, match >= index { return nil }
      return "\(who) probably counted \(sender)'s reply on \(place) for entries that it does not acknowledge."
    case .appendEntriesRequest where rule == .logAfterAccept || rule == .entriesWereSent:
      return "The last request that \(who) received is on \(place)."
    case .appendEntriesRequest(let request)
    where [.commitDoesNotFall, .followerCommitBound, .truncateOnlyOnConflict, .acknowledgedEntryIsKept]
      .contains(rule):
      guard let reach = request.reach else { return nil }
      if rule == .followerCommitBound, let index = refutation.shownCommit,
        let commit = request.leaderCommit.value,
        min(reach, commit) >= index
      {
        return "The request on \(place) has leaderCommit \(commit), but \(who) did not accept it."
      }
      let commit = request.leaderCommit.value.map { " has leaderCommit \($0), and" } ?? ""
      let advice =
        switch rule {
        case .commitDoesNotFall: "Keep the commit index if min(leaderCommit, last new entry) is lower."
        case .followerCommitBound: "The entries after that may differ from the leader's."
        default: "Only a conflict may remove the entries after that."
        }
      return "The request on \(place)\(commit) ends at entry \(reach). \(advice)"
    default: return nil
    }
  }
}

extension Finding {
  /// The index that the line shows its server to have committed.
  fileprivate var shownCommit: LogIndex? {
    if case .sent(let message) = shown { message.body.commit } else { shown.commitIndex }
  }
}
