import RaftTraceChecker
import TraceFormat

extension BrokenRule {
  /// The sentence with the values that break the rule, which begins with the server's name; nil without values.
  var cause: String? {
    ofSixRules ?? ofTerms ?? ofVotes ?? ofLeaderLog ?? ofFollowerLog ?? ofCommits ?? ofStorage ?? ofLeadership
      ?? rule.usualCause(by: n, expected: refutation.expected, found: refutation.found, name: name)
  }

  private var ofSixRules: String? {
    guard let fault = refutation.fault, let term = refutation.termOfStep else { return nil }
    return sentences.words(for: fault, by: refutation.server, in: term).cause
  }

  var form: (Rule, ReplayValue?, ReplayValue?, Statement) {
    (rule, refutation.expected, refutation.found, refutation.shown)
  }

  private var ofTerms: String? {
    switch form {
    case (.termIsExplained, .term(let had)?, .term(let term)?, _) where refutation.missingStep != nil:
      "\(n) went from term \(had) to term \(term)."
    case (.termIsExplained, _, .term(let term)?, _):
      "\(n) entered term \(term) without a campaign, and without a message that requires it."
    case (.higherTermIsAdopted, .term(let higher)?, .term(let term)?, .sent) where refutation.trigger != nil:
      "\(n) accepted a request of term \(higher) without adopting that term. It answered a later request in term \(term) too."
    case (.higherTermIsAdopted, .term(let higher)?, .term(let term)?, _):
      refutation.trigger == nil
        ? "\(n) received a message of term \(higher), but was in term \(term) afterwards."
        : "\(n) stored an entry of term \(higher), but stayed in term \(term)."
    case (.higherTermIsAdopted, _, .role(let role)?, _):
      "\(n) adopted the term of a message, but remained a \(role.word)\(inTerm)."
    case (.campaignerIsFollowerOrCandidate, _, .role?, _):
      "\(n) was leader, and campaigned\(inTerm) without stepping down."
    case (.campaignerIsVoter, .servers(let voters)?, _, _):
      "\(n) campaigned\(inTerm) as a learner, when only \(names(voters)) could vote."
    case (.candidateRaisesTerm, .term(let next)?, .term(let term)?, _):
      term < next
        ? "\(n) campaigned in term \(term), but should first have raised its term to \(next)."
        : "\(n) campaigned in term \(term), but its next term was \(next)."
    case (.senderIsCandidate, _, .role(let role)?, _):
      "\(n) was a \(role.word) when it requested votes\(inTerm)."
    case (.leaderWasCandidate, _, .role(.leader)?, _):
      "\(n) became leader again\(inTerm) without a new election."
    case (.leaderWasCandidate, _, .role(let role)?, _):
      // The role may be one that a higher term required, and that the server never took.
      if case .becameLeader(let led)? = refutation.causes.first?.statement, led < refutation.shownTerm ?? led
      {
        "\(n) was elected in term \(led), and then led\(inTerm) without a new election."
      } else {
        "\(n) was leader\(inTerm) when it should have been a \(role.word)."
      }
    case (.candidateYieldsToLeader, _, .role?, _):
      "\(n) heard from the leader\(inTerm), but remained a candidate."
    case (.senderIsLeader, _, .role(let role)?, .sent(let message)):
      "\(n) was a \(role.word) when it sent \(message.body.type.title)\(inTerm)."
    case (.senderIsLeader, _, .role(let role)?, _):
      "\(n) was a \(role.word) when it claimed to lead\(inTerm)."
    case (.messageOfCurrentTerm, .term(let own)?, .term(let term)?, .voted):
      "\(n) was in term \(own) when it granted a vote for term \(term)."
    case (.requestOfOneTerm, .term(let own)?, .term(let term)?, _):
      if let follower = refutation.follower {
        "\(n) had reached term \(own), but sent its commit index in a request of term \(term). \(name(follower)) accepted it, and so took a later commit for one of that term."
      } else if let later = request?.entries.entries.last?.term.value, later > term {
        "\(n) sent an entry of term \(later) in a request of term \(term)."
      } else {
        "\(n) had reached term \(own), but sent data of a later term in a request of term \(term)."
      }
    case (.messageWasSent, .server(let sender?)?, _, _):
      "\(n) received a message from \(name(sender)) that matches none that \(name(sender)) had sent."
    default: nil
    }
  }

  private var ofVotes: String? {
    switch form {
    case (.ownVoteInCampaign, _, .role(let role)?, _):
      "\(n) was a \(role.word) when it voted for itself\(inTerm)."
    case (.requestShowsOwnLog, .position(let own)?, .position(let claimed)?, _) where precedesSecondCampaign:
      "\(n)'s vote request said that its log \(end(claimed)), but that log did not survive its restart. It then campaigned in the same term again, won although its log \(end(own)), and could count the votes for its first request."
    case (.requestShowsOwnLog, nil, .position(let claimed)?, _):
      "\(n)'s vote request said that its log \(end(claimed)), but no message had brought it that entry."
    case (.requestShowsOwnLog, .position(let own)?, .position(let claimed)?, _) where followsAcknowledgement:
      "\(n)'s vote request said that its log \(end(claimed)), although it had acknowledged \(entry(own))."
    case (.requestShowsOwnLog, .position(let own)?, .position(let claimed)?, _):
      "\(n)'s vote request said that its log \(end(claimed)), but it \(end(own))."
    case (.voteIsAsked, .server(let candidate?)?, .server(let asker?)?, _):
      "\(n) voted for \(name(candidate))\(inTerm), but the last vote request came from \(name(asker))."
    case (.voteIsAsked, .server(nil)?, .server(let candidate?)?, _):
      "\(n)'s vote\(inTerm) changed from nobody to \(name(candidate))."
    case (.voteIsAsked, .server(let candidate?)?, _, _), (.voteIsAsked, _, .server(let candidate?)?, _):
      "\(n) voted for \(name(candidate))\(inTerm), but not in answer to a vote request."
    case (.voteIsKept, .server(let given?)?, .server(nil)?, _):
      "\(n) voted for \(name(given)), but its votedFor was empty later in the same term."
    case (.voteIsKept, .server(let given?)?, _, .sent(let message)) where message.body.comesFromLeader:
      "\(n) voted for \(name(given))\(inTerm), and then acted as the leader of that term."
    case (.voteLogUpToDate, .position(let own)?, .position(let theirs)?, _):
      "\(n) had stored \(entry(own)), but voted for \(peer ?? "a candidate"), whose log \(end(theirs))."
    case (.leaderHasVotes, .count(let needed)?, .servers(let voters)?, _): tally(voters, needed)
    case (.countedVotesArrived, _, _, .countedVote(let voter, let term)):
      "\(n) counted \(name(voter)), although it had received no vote from \(name(voter)) for term \(term)."
    default: nil
    }
  }

  private func tally(_ voters: [ServerID], _ needed: Int) -> String {
    let received = refutation.causes.compactMap { line -> ServerID? in
      if case .countedVote(let voter, _) = line.statement { voter } else { nil }
    }
    let votes = Numerals.count(voters.count, "vote")
    // Without messages, the replay counts every server that may have voted.
    if received.isEmpty, refutation.trigger == nil, voters.contains(where: { $0 != refutation.server }) {
      return "\(n) had at most \(votes) and needed \(needed)."
    }
    let counted = voters.map(sentences.symbols.canonical)
    let others = (received + [refutation.server]).uniqued.filter {
      !counted.contains(sentences.symbols.canonical($0))
    }
    if others.isEmpty { return "\(n) had \(votes) and needed \(needed)." }
    return "\(n) had \(votes) and needed \(needed). It cannot count \(names(others)) toward that majority."
  }

  private var ofLeaderLog: String? {
    switch form {
    case (.onlyLeaderAppends, _, .role(let role)?, .configurationIs):
      "\(n) was a \(role.word) when it proposed a membership change."
    case (.onlyLeaderAppends, _, .role(let role)?, _):
      "\(n) changed its log as a \(role.word), although its term had no leader."
    case (.leaderKeepsLog, .index(let next)?, .index(let index)?, .appended):
      "\(n) overwrote entry \(index) instead of appending at index \(next)."
    case (.leaderKeepsLog, .position(let had)?, .position(let sent)?, .sent):
      "\(n) was elected with a log that \(end(had)), but later sent \(entry(sent))."
    case (.leaderKeepsLog, .position(let had)?, .position(let last)?, _):
      "\(n)'s last log index fell from \(had.index) to \(last.index)."
    case (.entriesSentAreOwn, .index(let next)?, .index(let index)?, _)
    where sendsEntry(index, inPlaceOf: next):
      "\(n)'s request had entry \(index) in the place of entry \(next)."
    case (.entriesSentAreOwn, .index(let last)?, .index(let index)?, _):
      "\(n)'s request referred to entry \(index), but its log \(end(last))."
    case (.entriesSentAreOwn, .index(let last)?, .position(let sent)?, _) where sent.index > last:
      "\(n)'s request referred to entry \(sent.index), but its log \(end(last))."
    case (.entriesSentAreOwn, .position(let own)?, .position(let sent)?, _):
      "\(n)'s request referred to \(entry(sent)), but its log had \(entry(own))."
    case (.entriesSentAreOwn, _, .position(let sent)?, _):
      "\(n)'s request referred to \(entry(sent)), which is not what its log had at that index."
    default: nil
    }
  }

  private var ofFollowerLog: String? {
    switch form {
    case (.entriesWereSent, _, .index(let last)?, _):
      "\(n) stored entries up to index \(last), but not in answer to a request of its current leader."
    case (.entriesWereSent, .position(let leaders)?, .position(let own)?, _):
      "\(n) stored \(entry(own)), but its leader had \(entry(leaders))."
    case (.entriesWereSent, .index?, .position(let own)?, _):
      "\(n) stored \(entry(own)), which its leader did not have."
    case (.entriesWereSent, _, .position(let own)?, _) where followsSnapshot:
      "\(n) still had \(entry(own)) after a snapshot that ends in a later term. It should have discarded its log (Figure 13)."
    case (.entriesWereSent, _, .position(let own)?, _):
      "\(n)'s log had \(entry(own)), which does not follow from the requests that it received."
    case (.acceptNeedsPrevious, .position(let previous)?, .term(let own)?, _): mismatch(previous, own)
    case (.acceptNeedsPrevious, .position(let previous)?, .position(let own)?, _):
      mismatch(previous, own.term)
    case (.acceptNeedsPrevious, .position(let previous)?, .index(let last)?, _) where last < previous.index:
      "\(n) accepted a request that follows entry \(previous.index), although its log \(end(last))."
    case (.acceptNeedsPrevious, .position(let previous)?, _, _):
      "\(n) accepted a request that follows \(entry(previous)), which was not in its log."
    case (.logAfterAccept, .index(let reach)?, .index(let last)?, _):
      last > reach
        ? "\(n) stored entries up to index \(last), but the request had none after index \(reach)."
        : "\(n) stored entries up to index \(last), which does not match the request."
    case (.logAfterAccept, .position(let sent)?, .position(let own)?, _):
      "\(n) acknowledged \(entry(sent)), but its log had \(entry(own))."
    case (.logAfterAccept, nil, .index(let index)?, _):
      "\(n)'s entry \(index) has a different payload from the one in the request."
    case (.truncateOnlyOnConflict, .index(let conflict)?, _, .truncated(let index)):
      "\(n) truncated its log from index \(index), but the first conflict was at index \(conflict)."
    case (.truncateOnlyOnConflict, _, .index(let last)?, .logEnd): truncation(from: last.next)
    case (.truncateOnlyOnConflict, _, .index(let index)?, _): truncation(from: index)
    case (.acknowledgesOnlyVerified, _, .index(let index)?, _) where staleRequestTerm != nil:
      staleRequestTerm.map {
        "\(n) acknowledged entries up to index \(index)\(inTerm), but the last request that it received was of term \($0)."
      }
    case (.acknowledgesOnlyVerified, .index(let limit)?, .index(let index)?, _):
      limit == .zero
        ? "\(n) acknowledged entries up to index \(index), but had no entry that was known to match the leader's."
        : "\(n) acknowledged entries up to index \(index), but had none after index \(limit) that was known to match the leader's."
    case (.acknowledgesOnlyStored, .index(let stored)?, .index(let index)?, _):
      "\(n)'s acknowledgement of entry \(index) reached the leader while its log on disk \(end(stored))."
    case (.acknowledgedEntryIsKept, .position(let had)?, .position(let last)?, _),
      (.restartKeepsLog, .position(let had)?, .position(let last)?, _):
      "\(n) had to keep \(entry(had)), but after the restart its log ended with \(entry(last))."
    case (.acknowledgedEntryIsKept, .index(let index)?, nil, _):
      "\(n) had acknowledged entry \(index), but then rejected a request as if it lacked that entry."
    case (.acknowledgedEntryIsKept, .index(let index)?, .index(let last)?, _):
      hasRestarted
        ? "\(n) had to keep entry \(index), but after the restart its log \(end(last))."
        : "\(n) had acknowledged entry \(index), but later its log \(end(last))."
    default: nil
    }
  }

  func mismatch(_ previous: LogPosition, _ own: Term) -> String {
    "\(n) accepted a request that follows \(entry(previous)), although its own entry \(previous.index) had term \(own)."
  }

  private func truncation(from index: LogIndex) -> String {
    if case .term? = refutation.expected {
      return "\(n) removed entry \(index), although its leader had the same entry."
    }
    return "\(n) truncated its log from index \(index), although no conflict with a new entry began there."
  }

  private var ofCommits: String? {
    switch form {
    case (.commitDoesNotFall, .index(let had)?, .index(let index)?, .installedSnapshot):
      "\(n) installed a snapshot up to entry \(index), although it had committed up to entry \(had)."
    case (.commitWithinLog, .index(let last)?, .index(let index)?, _):
      "\(n) raised its commit index to \(index), but its log \(end(last))."
    case (.commitNeedsQuorum, .count(let needed)?, .servers(let holders)?, _):
      "\(n) needed \(Numerals.count(needed, "server")) to commit \(committedEntry), and could count \(only(holders))."
    case (.commitNeedsCurrentTerm, .term(let own)?, .term(let term)?, _):
      "\(n) was leader in term \(own), and committed \(committedEntry) of term \(term)."
    case (.commitNeedsCause, _, .index(let index)?, _):
      "\(n) raised its commit index to \(index), but no request of its leader allowed that."
    case (.appliedInOrder, .index(let had)?, .index(let index)?, .appliedThrough):
      index < had
        ? "\(n)'s lastApplied fell from \(had) to \(index)."
        : "\(n)'s lastApplied rose from \(had) to \(index), although it applied no entry."
    case (.appliedInOrder, .index(let had)?, .index(let index)?, .installedSnapshot):
      "\(n) installed a snapshot up to entry \(index), although it had applied entry \(had)."
    case (.appliedInOrder, _, .index(let index)?, _) where repeatsLastEntry:
      "\(n) applied entry \(index) twice."
    case (.appliedInOrder, .index(let next)?, .index(let index)?, _):
      index == next
        ? "\(n) went back and applied entry \(index)."
        : "\(n) applied entry \(index) when entry \(next) was next."
    default: nil
    }
  }

  private var ofStorage: String? {
    switch form {
    case (.snapshotIsOwn, .term(let own)?, .term(let term)?, _):
      "\(n)'s snapshot had lastIncludedTerm \(term), but that entry had term \(own) in its log."
    case (.snapshotIsOwn, _, .term(let term)?, _):
      "\(n)'s snapshot ended with an entry of term \(term) that was not in its log."
    case (.installIsExplained, .index(let sent)?, .index(let index)?, _):
      "\(n) installed a snapshot up to entry \(index), but its leader sent one up to entry \(sent)."
    case (.installIsExplained, _, .index(let index)?, _):
      "\(n) installed a snapshot up to entry \(index), but not in answer to a request of its current leader."
    case (.installKeepsTerm, .position(let sent)?, .position(let own)?, _):
      "\(n) received a snapshot up to \(entry(sent)), but then had term \(own.term) for that entry."
    case (.restartKeepsTerm, .term(let had)?, .term(let term)?, .started):
      "\(n) restarted in term \(term), although it had been in term \(had)."
    case (.restartKeepsVote, .server(let given?)?, .server(nil)?, .started):
      "\(n) restarted without its vote for \(name(given)), so votedFor was not saved or not loaded."
    case (.restartKeepsVote, .server(let given?)?, .server(nil)?, _):
      "\(n) restarted, and then no longer had its vote for \(name(given))\(inTerm)."
    case (.restartKeepsVote, .server(let given)?, .server(let vote?)?, _):
      "\(n)'s vote was for \(given.map(name) ?? "nobody") before the restart, and for \(name(vote)) after it."
    case (.restartKeepsLog, .index(let had)?, .index(let last)?, _):
      last < had
        ? "\(n) had entries up to index \(had), but after the restart its log \(end(last))."
        : "\(n) restarted with entries up to index \(last), but before that its log \(end(had))."
    default: nil
    }
  }

  private var ofLeadership: String? {
    let follower = peer ?? "a follower"
    return switch form {
    case (.changeIsOneStep, .configuration(let old)?, .configuration(let new)?, _):
      "\(n) changed the members in one step, from \(sentences.phrase(old)) to \(sentences.phrase(new))."
    case (.changeWaitsForCommit, .index(let index)?, _, _):
      "\(n) proposed a new configuration before the one in entry \(index) was committed."
    case (.changeNeedsOwnCommit, .term(let term)?, _, _):
      "\(n) proposed a new configuration when no entry of term \(term) was committed."
    case (.configurationIsLatest, .configuration(let latest)?, .configuration(let used)?, _):
      "\(n) used a configuration of \(sentences.phrase(used)), but the latest one in its log had \(sentences.phrase(latest))."
    case (.configurationIsLatest, nil, .configuration(let used)?, _):
      "\(n) kept a configuration of \(sentences.phrase(used)), although its log no longer had that entry."
    case (.removedLeaderStepsDown, _, .role?, _):
      "\(n) committed its own removal, but remained leader\(inTerm)."
    case (.transferTargetIsCaughtUp, .index(let last)?, .index(let match)?, _):
      "\(n)'s log \(end(last)), but it sent TimeoutNow when it had \(acknowledgements(upTo: match))."
    case (.matchWasAcknowledged, .index(let limit)?, .index(let match)?, _):
      "\(n)'s matchIndex for \(follower) was \(match), but in this term it had \(acknowledgements(upTo: limit))."
    case (.matchWithinLog, .index(let last)?, .index(let match)?, _):
      "\(n)'s matchIndex for \(follower) was \(match), but its own log \(end(last))."
    case (.matchDoesNotFall, .index(let had)?, .index(let match)?, _):
      "\(n)'s matchIndex for \(follower) fell from \(had) to \(match)."
    case (.nextAboveMatch, .index(let match)?, .index(let next)?, _):
      "\(n)'s nextIndex for \(follower) was \(next), although its matchIndex was \(match)."
    case (.heartbeatCommitWithinMatch, .index(let match)?, .index(let commit)?, _):
      "\(n) sent a heartbeat with leaderCommit \(commit), but in this term it had \(acknowledgements(upTo: match))."
    case (.readNeedsOwnCommit, .term(let own)?, .position(let read)?, _):
      "\(n) was leader in term \(own), but its read index was at \(entry(read))."
    case (.readNeedsOwnCommit, .term(let own)?, .index(let index)?, _):
      "\(n) was leader in term \(own), but its read index was still \(index)."
    case (.readNeedsQuorum, .count(let needed)?, .servers(let servers)?, _):
      "\(n) needed \(Numerals.count(needed, "server")) to confirm its leadership, and could count \(only(servers))."
    default: nil
    }
  }

  private var request: AppendEntriesRequest? {
    if case .appendEntriesRequest(let request)? = refutation.shown.shownMessage?.body { request } else { nil }
  }

  /// The term of the leader's request that preceded a reply, if the reply has a higher one.
  private var staleRequestTerm: Term? {
    for line in refutation.causes {
      guard case .received(let message) = line.statement, message.body.isReplication,
        let term = message.term.value
      else { continue }
      if term < refutation.shownTerm ?? term { return term }
    }
    return nil
  }

  private func sendsEntry(_ index: LogIndex, inPlaceOf next: LogIndex) -> Bool {
    guard let request, request.entries.isWhole, let previous = request.prevLogIndex.value else {
      return false
    }
    let indices = request.entries.entries.map(\.index)
    return zip([previous] + indices, indices).contains { $0.next == next && $1 == index }
  }

  private var committedEntry: String {
    if case .commitIs(let index) = refutation.shown { return "entry \(index)" }
    return request?.leaderCommit.value.map { "entry \($0)" } ?? "an entry"
  }

  /// The other server of the step: a follower, a candidate or the receiver of a message.
  private var peer: String? {
    if case .voted(let candidate, _) = refutation.shown { return name(candidate) }
    return (refutation.follower ?? refutation.shown.shownMessage?.destination.value).map(name)
  }

  private var inTerm: String { refutation.shownTerm.map { " in term \($0)" } ?? "" }

  private func name(_ server: ServerID) -> String { sentences.name(server, from: refutation.server) }

  private func names(_ servers: [ServerID]) -> String { Numerals.list(servers.map(name), "and") }

  private func only(_ servers: [ServerID]) -> String { servers.isEmpty ? "none" : "only \(names(servers))" }

  private func acknowledgements(upTo index: LogIndex) -> String {
    let follower = peer ?? "the follower"
    return index == .zero
      ? "received no acknowledgement of an entry from \(follower)"
      : "received \(follower)'s acknowledgement only up to index \(index)"
  }

  private func entry(_ entry: LogPosition) -> String { "entry \(entry.index) of term \(entry.term)" }

  private func end(_ last: LogPosition) -> String { last == .zero ? "was empty" : "ended at \(entry(last))" }

  private func end(_ last: LogIndex) -> String { last == .zero ? "was empty" : "ended at entry \(last)" }
}
