package import RaftTraceChecker
import TraceFormat

extension Finding: WordedFact {
  func worded(_ words: StatisticsSentences) -> String {
    stall.isStandstill ? stall.measurement(words) : stall.sentence(caller: lines[0].caller, words)
  }
}

extension Stall {
  /// A clause that names the server and what it did not do.
  package func headline(_ words: StatisticsSentences) -> String {
    let who = words.name(server)
    let other = peer.map(words.name) ?? "its followers"
    let all = waiting.count > 1 ? words.few(waiting) : who
    let doNot = waiting.count > 1 ? "do not" : "does not"
    return switch kind {
    case .noLeaderElected:
      isProbable ? "the cluster has no leader" : "the cluster has no leader, and its elections keep failing"
    case .noElectionStarted: "the cluster has no leader, and no server starts a new term"
    case .entryNotCopied: "\(all) \(doNot) catch up with leader \(other)"
    case .entryNotCommitted: "the commit index of leader \(who) stopped advancing"
    case .commitNotLearned: "\(all) \(doNot) learn what leader \(other) has committed"
    case .lockHeld: "\(who) took its lock and never released it"
    case .unanswered:
      "\(who) received \(count == 1 ? "a request and never answered it" : "requests and never answered them")"
    case .noElection: "\(who) heard from no leader and started no election"
    case .voteRefused: "\(who) refused a vote that it should have granted"
    case .votesNotRequested: "\(who) did not ask all other servers for their votes"
    case .votesNotCounted: "\(who) won a majority of the votes but did not act as leader"
    case .splitVotes: "\(who) and \(other) kept splitting the vote"
    case .equalTimeouts: "\(who) and \(other) kept splitting the vote, after nearly equal timeouts"
    case .timerNotReset: "\(who) started an election although it heard from its leader"
    case .leaderSilent: "leader \(who) stopped sending heartbeats"
    // The requests may have been queued before it stepped down.
    case .staleLeader(request: nil):
      "leader \(who) kept sending in its old term after a reply with a later one"
    case .staleLeader: "leader \(who) did not step down after a request with a later term"
    case .nextIndexStuck: "leader \(who) did not lower nextIndex for \(other)"
    case .slowBackoff: "leader \(who) lowered nextIndex for \(other) by only one entry at a time"
    case .snapshotRepeated: "leader \(who) kept sending \(other) a snapshot that it had installed"
    case .entriesRejected: "\(who) rejected AppendEntries that match its log"
    case .entriesNotSent: "leader \(who) did not send \(other) its new entries"
    case .commitStalled: "leader \(who) did not commit an entry that a majority had acknowledged"
    case .commitNotShown:
      "leader \(who) did not announce the commit of an entry that a majority had acknowledged"
    case .commitNotSent: "leader \(who) did not send its commit index to its followers"
    case .commitIgnored: "\(who) did not advance its commit index to its leader's"
    case .applyStalled, .entryNotApplied: "\(who) did not apply a committed entry"
    }
  }

  /// - Parameter caller: the place in the source code that wrote the first line.
  fileprivate func sentence(caller: NameID?, _ words: StatisticsSentences) -> String {
    let who = words.name(server)
    let other = peer.map(words.name) ?? "any follower"
    let length = duration.map { words.duration($0) }
    let span = length.map { " in \($0)" } ?? ""
    let during = length.map { " for \($0)" } ?? ""
    let shown = indices.first ?? .zero
    let due = indices.last ?? .zero
    let again = count > 1 ? " This happened \(words.times(count))." : ""
    switch kind {
    case .noLeaderElected: return sentenceAboutElections(words)
    case .noElectionStarted: return sentenceAboutVacancy(words)
    case .entryNotCopied(let logs, let nextIndex): return sentenceAboutCopy(logs, nextIndex, words)
    case .entryNotCommitted(let isQuorumMatched): return sentenceAboutCommit(isQuorumMatched, words)
    case .commitNotLearned(let showsLog): return sentenceAboutLearning(showsLog: showsLog, words)
    case .lockHeld:
      let place = caller.map { " that it took at \(words.text($0))" } ?? ""
      return "\(who) has held the lock\(place)\(during), and its process takes no further step."
    case .unanswered(let backlog):
      let place = caller.map { " at \(words.text($0))" } ?? ""
      let name = backlog.request.rawValue.dropLast("Request".count)
      if let sentCount = backlog.sentCount {
        return
          "\(who) did not answer \(other)'s \(name)\(span), but sent \(words.count(sentCount, "request")) of its own."
          + (count > 1 ? " It left \(words.count(count, "request")) unanswered." : "")
      }
      return "\(who) did not answer \(other)'s \(name)\(span)."
        + (place.isEmpty ? "" : " Its handler is\(place).")
        + (count > 1 ? " \(who) left \(words.count(count, "request")) unanswered." : "")
    case .noElection:
      return "From this line on, \(who) heard from no leader, granted no vote and requested none\(during)."
    case .voteRefused(let candidateLog, let ownLog):
      let ends = [candidateLog, ownLog].map {
        $0.index == .zero ? "is empty" : "ends at entry \($0.index) (term \($0.term))"
      }
      return
        "\(who) refused \(other) its vote in term \(term), although no message shows another vote in that term. "
        + "The candidate's log \(ends[0]), and its own \(ends[1]).\(again)"
    case .votesNotRequested:
      return
        "In term \(term), \(who) had asked only \(words.names(voters)) when it started the next election.\(again)"
    case .votesNotCounted:
      let next = length == nil ? "sent nothing until that term ended" : "sent nothing\(during)"
      return
        "\(who) received the votes of \(words.names(voters)) in term \(term), a majority with its own, and \(next).\(again)"
    case .splitVotes(let waits), .equalTimeouts(let waits, _):
      let range = waits.map { waits in
        let bounds = [waits.lowerBound, waits.upperBound].map { words.duration($0) }.uniqued
        return " It waited \(bounds.joined(separator: " to ")) between them."
      }
      return
        "In \(words.count(count, "election")) up to term \(term), \(who) was refused by another candidate.\(range ?? "")"
    case .timerNotReset(let interval):
      let usual = ", whose heartbeats came every \(words.duration(interval))"
      return
        "\(who) requested votes \(length ?? "right") after it had answered leader \(other)\(usual).\(again)"
    case .leaderSilent:
      return "In term \(term), \(who) sent nothing to \(other)\(during) after this request was answered"
        + (peer == nil ? "." : ", until \(other) started an election.") + again
    case .staleLeader(let request):
      return
        "After this \(request == nil ? "reply" : "request") from \(other), \(who) sent \(words.count(count, "more request")) of term \(term)\(span)."
    case .nextIndexStuck:
      return
        "\(other) rejected prevLogIndex \(shown) in term \(term). It then rejected \(words.count(count, "more request"))\(span), and none had a lower prevLogIndex."
    case .slowBackoff(let leaderships) where leaderships > 1:
      return
        "\(other) rejected \(words.count(count, "request"))\(span) under \(words.count(leaderships, "leadership")) up to term \(term), the last at prevLogIndex \(shown), and had not caught up by the end of the trace."
    case .slowBackoff:
      return
        "\(other) rejected \(words.count(count, "request"))\(span), down to prevLogIndex \(shown), and had not caught up by the end of the trace."
    case .snapshotRepeated:
      return
        "\(other) acknowledged the snapshot up to entry \(shown), and was sent it again \(words.times(count))\(span)."
    case .entriesRejected(afterSnapshot: true):
      return
        "\(who) acknowledged the snapshot up to entry \(shown), but rejected \(words.count(count, "request"))\(span) that named exactly this entry as the previous one."
    case .entriesRejected:
      return
        "The log of \(who) ends at entry \(shown), but it rejected \(words.count(count, "request"))\(span) that named exactly this entry as the previous one."
    case .entriesNotSent:
      return
        "The log of \(who) reached entry \(due), but \(words.count(count, "request")) to \(other)\(span) went no further than entry \(shown)."
    case .commitStalled, .commitNotSent, .commitNotShown:
      let own = kind == .commitNotSent ? ", and \(who) committed it" : ""
      return
        "\(words.names(voters)) acknowledged entry \(due) of the current term \(term)\(own), but leaderCommit stayed at \(shown)\(during)."
    case .commitIgnored:
      return
        "\(who) accepted \(words.count(count, "request"))\(span) that commit entry \(due), but its commit index stayed at \(shown)."
    case .applyStalled:
      return "\(who) had committed entry \(due), but lastApplied stayed at \(shown)\(during)."
    case .entryNotApplied:
      let commit =
        peer == nil
        ? "\(who) sent leaderCommit \(due)"
        : "\(who) accepted a request of \(other) that commits entry \(due)"
      let applied = shown == .zero ? "nothing" : "nothing after entry \(shown)"
      let others = voters.isEmpty ? "Nor did any other server." : "\(words.names(voters)) did."
      return "\(commit), but applied \(applied)\(during). \(others)"
    }
  }

  /// What Raft requires, with its source.
  package var rule: String {
    switch kind {
    case .noLeaderElected: "a quorum of servers that reach each other elects a leader (Raft §5.2)"
    case .entryNotCopied: "a leader retries until every follower stores all its entries (Raft §5.3)"
    case .unanswered, .lockHeld: "a server responds to every RPC (Raft §5.1, Figure 2)"
    case .noElection, .noElectionStarted:
      "a server starts an election when its election timeout elapses, even if it is already a candidate (Raft §5.2, Figure 2)"
    case .voteRefused:
      "a server that has not voted in the term votes for a candidate whose log is at least as up-to-date (Raft §5.4.1, Figure 2)"
    case .votesNotRequested:
      "a candidate sends RequestVote to all other servers in parallel (Raft §5.2, Figure 2)"
    case .votesNotCounted:
      "a candidate with the votes of a majority becomes leader and sends heartbeats (Raft §5.2, Figure 2)"
    case .splitVotes, .equalTimeouts:
      "election timeouts are drawn at random, so that split votes are rare (Raft §5.2)"
    case .timerNotReset:
      "a follower starts an election only if it has not heard from the leader for an election timeout (Raft §5.2, Figure 2)"
    case .leaderSilent:
      "an idle leader repeats heartbeats, to prevent election timeouts (Raft §5.2, Figure 2)"
    case .staleLeader(let request):
      "a server becomes a follower if a \(request == nil ? "reply" : "request") has a later term (Raft §5.1, Figure 2)"
    case .nextIndexStuck, .slowBackoff:
      "after a rejection, the leader lowers nextIndex and retries (Raft §5.3, Figure 2)"
    case .snapshotRepeated: "after a success, the leader updates nextIndex and matchIndex (Raft §7, Figure 2)"
    case .entriesRejected:
      "a follower accepts a request of its term if its log has the previous entry (Raft §5.3, Figure 2)"
    case .entriesNotSent: "a leader sends each follower its entries from nextIndex on (Raft §5.3, Figure 2)"
    case .commitStalled, .commitNotShown, .entryNotCommitted:
      "a leader commits an entry of its term once a majority stores it (Raft §5.3, Figure 2)"
    case .commitNotSent: "every AppendEntries carries the leader's commit index (Raft §5.3, Figure 2)"
    case .commitIgnored, .commitNotLearned:
      "a follower raises its commit index to leaderCommit, up to the request's last entry (Raft §5.3, Figure 2)"
    case .applyStalled, .entryNotApplied:
      "a server applies the entries up to its commit index (Raft §5.3, Figure 2)"
    }
  }

  /// Where an implementer should look.
  package var hint: String {
    guard mayBeLate else { return hintAboutCode }
    return
      "Some requests took half a second or more to answer, so the cause may be a busy machine or a lock that is held too long. Repeat the test on an idle machine."
  }

  private var hintAboutCode: String {
    switch kind {
    case .noLeaderElected: hintAboutElections
    case .noElectionStarted where restartCount > 0:
      "Unless the test kills these servers, read what each prints just before it restarts."
    case .noElectionStarted:
      "Check that the election timer is restarted after it fires and when a leader steps down. With pre-votes, unless the test separates these servers, check that a failed round is repeated and that a server without a leader grants them."
    case .entryNotCopied(_, let nextIndex): hintAboutCopy(nextIndex)
    case .entryNotCommitted(let isQuorumMatched): hintAboutCommit(isQuorumMatched)
    case .commitNotLearned(let showsLog): hintAboutLearning(showsLog: showsLog)
    case .lockHeld:
      "After that place, look for a return without an unlock, a second attempt to take the lock, or a wait for a channel, a queue or a reply."
    case .unanswered(let backlog) where backlog.sentCount != nil || backlog.wasUnlocked:
      "The server is still running. Either it drops these requests without a reply, or their handler waits for something that sending does not need."
    case .unanswered(let backlog) where backlog.isRunning && count > 1:
      "The process is still running, so this is probably a deadlock. Dump the stacks, and look for a lock that is taken twice, or held while sending on a channel."
    case .unanswered:
      "The server may have panicked, or its handler may be blocked. Look for a panic in its output, and dump the stacks if there is none."
    case .noElection:
      "Check that the timer is restarted after it fires, and reset only by the leader's requests and by granting a vote."
    case .voteRefused(let candidateLog, let ownLog) where candidateLog.index < ownLog.index:
      "Compare the last terms first: the log with the later last term is more up-to-date, even if it is shorter. Also check that votedFor is cleared in a new term."
    case .voteRefused:
      "Check that votedFor is cleared in a new term, and that an equal log counts as up-to-date."
    case .votesNotRequested: "Do not wait for one reply before sending the next request."
    case .votesNotCounted:
      "Check that the candidate counts its own vote, needs no more than a majority, and does not wait for all replies."
    case .splitVotes, .equalTimeouts:
      "Draw a new timeout for each election, from a range that is much longer than a round trip."
    case .timerNotReset:
      "Reset the timer on every AppendEntries from the current leader, including heartbeats and rejected requests."
    case .leaderSilent:
      "Check that the heartbeat loop keeps running, at an interval well below the election timeout."
    case .staleLeader(request: _?):
      "Either a leader does not compare the term of a request with currentTerm, or it does not get to handle requests while it leads."
    case .staleLeader:
      "Probably the term of a reply is not compared with currentTerm. On a busy machine, the requests may instead have been queued before this reply arrived."
    case .nextIndexStuck:
      "Check the code that handles a failed AppendEntries, and the conflict index that the follower returns."
    case .slowBackoff:
      "Let the follower return its conflicting term and that term's first index, and skip to it."
    case .snapshotRepeated: "Check the code that handles the reply to InstallSnapshot."
    case .entriesRejected(afterSnapshot: true):
      "Check that prevLogIndex may be the last entry of a snapshot, and which entries an installation keeps."
    case .entriesRejected: "Check the comparison of prevLogIndex with the end of the log."
    case .entriesNotSent: "Check how the entries of a request are taken from the log."
    case .commitStalled, .commitNotShown:
      "Check that the leader updates matchIndex, counts itself, needs no more than a majority, and sets leaderCommit."
    case .commitNotSent: "Check the leaderCommit of heartbeats."
    case .commitIgnored: "Check that heartbeats also advance the commit index."
    case .applyStalled: "Check that every change of the commit index wakes the code that applies entries."
    case .entryNotApplied where voters.isEmpty:
      "Either the entry is a no-op that is kept from the state machine on purpose, or the code that applies entries was not woken or is blocked."
    case .entryNotApplied where peer == nil:
      "Check that every change of the commit index wakes the code that applies entries, and that this code is not blocked."
    case .entryNotApplied:
      "Either the follower did not raise its commit index, which heartbeats must do too, or the code that applies entries was not woken or is blocked."
    }
  }
}
