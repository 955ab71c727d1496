package import RaftTraceChecker
import TraceFormat

/// What a report says about a step to which a violation was traced back.
package struct TracedWords {
  /// What the server did wrong, in the past tense and without a full stop.
  package let fault: String
  /// Sentences on how that came about, or on what it led to.
  let explanation: String

  package var cause: String { "\(fault). \(explanation)" }
}

extension Sentences {
  package func words(for cause: TracedCause) -> TracedWords {
    let server = cause.step.server
    func words(_ deed: String, _ explanation: String) -> TracedWords {
      TracedWords(fault: "\(name(server)) \(deed)", explanation: explanation)
    }
    func other(_ peer: ServerID) -> String { name(peer, from: server) }
    func counted(thenVotedFor candidate: ServerID) -> String {
      "It had counted toward the commit, and then voted for \(other(candidate))."
    }
    func shown(_ noun: String, of supporters: [ServerID]) -> String {
      supporters.isEmpty
        ? "No other server's \(noun) is shown."
        : "The trace shows only the \(noun)\(supporters.count == 1 ? "" : "s") of \(names(supporters))."
    }
    return switch cause.fault {
    case .followerLeads(let term, let led?):
      words(
        "had stepped down, and still sent as leader, with the new term \(term)",
        "It was elected only in term \(led); no vote for it in term \(term) is shown.")
    case .followerLeads(let term, nil):
      words("was a follower in term \(term), and sent as its leader", "No vote for it in that term is shown.")
    case .fewVotes(let term, let supporters):
      words("led term \(term) without a quorum", shown("vote", of: supporters))
    case .fewAcknowledgements(let index, let supporters):
      words("committed entry \(index) without a quorum", shown("acknowledgement", of: supporters))
    case .commitsOldTerm(let index, let term):
      words(
        "committed entry \(index), of an earlier term, as leader of term \(term)",
        "A later leader may lack such an entry (Raft Figure 8).")
    case .votesTwice(let first, let second, let term):
      words(
        "voted for \(other(second)) in term \(term), after it had voted for \(other(first))",
        "Both leaders therefore had its vote.")
    case .forgetsVote(let candidate, let term):
      words(
        "forgot its vote for \(other(candidate)) when it restarted", "It then voted again in term \(term).")
    case .forgetsTerm(let term, let older):
      words(
        "forgot term \(term) when it restarted", "It then accepted entries from the leader of term \(older).")
    case .forgetsEntry(let index, let candidate):
      words("lost entry \(index) when it restarted", counted(thenVotedFor: candidate))
    case .removesEntry(let index, let candidate):
      words("removed entry \(index) from its log", counted(thenVotedFor: candidate))
    case .lacksEntry(let index, let candidate):
      words("did not store entry \(index), or did not keep it", counted(thenVotedFor: candidate))
    case .removesAsLeader(let index, let term):
      words("removed entry \(index) while it led term \(term)", "A leader only appends to its log.")
    case .acceptsAfterVote(let index, let requestTerm, let voteTerm, let isInterrupted):
      words(
        "accepted a request of term \(requestTerm) after it had voted in term \(voteTerm)",
        (isInterrupted ? "The vote came between the request's arrival and its reply. " : "")
          + "So \(name(server)) helped to commit entry \(index) and to elect a leader that lacks it.")
    case .votesAgainstLog(let index, let candidate):
      words(
        "voted for \(name(candidate)), which lacked entry \(index)",
        "\(name(server)) had counted toward the commit of that entry.")
    case .disjointQuorums(let first, let firstQuorum, let second, let secondQuorum):
      words(
        "moved to a configuration whose quorums need not overlap those of one still in use",
        "\(set(firstQuorum)) decided for \(set(first)), and \(set(secondQuorum)) for \(set(second))."
      )
    case .commitsOutOfOrder(let lower, let higher):
      words(
        "replicated entries \(lower) and \(higher) at the same time, and finished them in the wrong order",
        "It set its commit index to \(lower) without comparing it with \(higher).")
    case .appendsAfterSteppingDown(let led, let now):
      words(
        "appended an entry of term \(led) after it had stepped down in term \(now)",
        "It made the entry as leader, was interrupted, and did not check its role again.")
    }
  }
}
