package import RaftTraceChecker
import TraceFormat

/// Says what led a server to a wrong step.
extension Sentences {
  /// What the message on which the server probably acted has to do with the rule; nil if it explains nothing.
  package func trigger(of refutation: Refutation) -> String? {
    guard let trigger = refutation.trigger, case .received(let message) = trigger.statement,
      let rule = refutation.nearMisses.first?.requirement
    else { return nil }
    let (who, sender) = (name(refutation.server), name(message.source))
    let place = "line \(symbols.located(trigger.position).line)" + caller(of: trigger.position)
    let isEarlier = message.term.value.flatMap { term in refutation.term.map { term < $0 } } == true
    switch message.body {
    case _ where rule == .higherTermIsAdopted:
      return "\(who) stored what \(sender)'s request on \(place) brought, and kept its own term."
    case .requestVoteResponse(let reply) where rule == .leaderHasVotes:
      guard isEarlier || reply.voteGranted == .known(false) else { return nil }
      let what = reply.voteGranted == .known(false) ? "refusal" : "vote of an earlier term"
      return "\(who) probably counted \(sender)'s \(what), on \(place)."
    case .appendEntriesResponse where rule == .leaderHasVotes:
      guard message.term.value == refutation.term else { return nil }
      return
        "\(sender)'s reply on \(place) should have made \(who) a follower. It probably took the new term and went on as leader."
    case .appendEntriesResponse(let reply) where rule == .commitNeedsQuorum:
      let what =
        isEarlier ? "reply of an earlier term" : reply.success == .known(false) ? "rejection" : "reply"
      return "\(who) probably took \(sender)'s \(what) on \(place) for more than it acknowledges."
    case .appendEntriesRequest where rule == .logAfterAccept || rule == .entriesWereSent:
      return "The last request that \(who) received is on \(place)."
    case .appendEntriesRequest(let request)
    where [.commitDoesNotFall, .followerCommitBound, .truncateOnlyOnConflict].contains(rule):
      guard let reach = request.reach else { return nil }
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

  /// The two explanations of a step that contradicts what the server had before a restart; nil if it has one.
  package func suspects(of refutation: Refutation) -> (fault: String, cause: String)? {
    let hasRestarted = refutation.causes.contains { line in
      if case .started = line.statement { line.server == refutation.server } else { false }
    }
    guard hasRestarted, let rule = refutation.nearMisses.first?.rule, case .sent = refutation.shown else {
      return nil
    }
    let state: String
    switch rule.name {
    case "voteLogUpToDate", "acknowledgedEntryIsKept": state = "log"
    case "voteIsKept": state = "vote"
    case "staleRequestIsRejected": state = "term"
    default: return nil
    }
    let who = name(refutation.server)
    return (
      "\(who) either lost its \(state) in a restart, or \(rule.fault)",
      "Either \(who) did not persist or restore its \(state), or this step is wrong: \(wrongStep(of: refutation))\(caller(of: refutation.position))."
    )
  }
}

extension Refutation {
  /// The term in which the server took the step, if the line shows it.
  fileprivate var term: Term? {
    switch shown {
    case .sent(let message): message.term.value
    case .leads(let term): term
    default: nil
    }
  }
}
