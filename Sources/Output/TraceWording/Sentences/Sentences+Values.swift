package import RaftTraceChecker
import TraceFormat

extension Sentences {
  /// The violation's sentence, which calls two leaders elected only if its lines show both elections.
  package func title(of violation: Finding) -> String {
    if let request = violation.malformedRequest {
      let sender = name(request.source)
      switch violation.values {
      case .entryTermAheadOfServer(_, let entryTerm, let term):
        return "\(sender) sent an entry of term \(entryTerm) in a request of term \(term)"
      case .entryTermFalls(_, let entry, let term):
        return "\(sender) sent \(phrase(entry)) to follow an entry of term \(term)"
      case .entryGap(_, let next, let index):
        return "\(sender)'s request had entry \(index) in the place of entry \(next)"
      default: break
      }
    }
    if case .commitBeyondLog(let server, let commit, let last) = violation.values,
      violation.witnesses.showsOnlyCommitIndex
    {
      let end = last == .zero ? "is empty" : "ends at entry \(last)"
      return "\(name(server))'s log \(end), although its commit index is \(commit)"
    }
    guard case .twoLeaders(let a, let b, let term) = violation.values,
      violation.witnesses.count(where: { $0.statement == .becameLeader(term) }) < 2
    else { return sentence(ofValuesIn: violation) }
    return "\(name(a)) and \(name(b)) both acted as leader in term \(term)"
  }

  /// Says which two facts cannot both hold, on one line and without a full stop.
  package func sentence(ofValuesIn violation: Finding) -> String {
    switch violation.values {
    case .twoLeaders(let a, let b, let term):
      "\(name(a)) and \(name(b)) were both elected leader in term \(term)"
    case .voteChanged(let voter, let given, let now, let term):
      "\(name(voter))'s vote in term \(term) changed from \(name(given, from: voter)) "
        + "to \(name(now, from: voter))"
    case .campaignWithoutNewTerm(let server, let term):
      "\(name(server)) started an election in term \(term) without incrementing its term"
    case .candidateVotesForOther(let server, let other, let term):
      "\(name(server)) started an election in term \(term) but "
        + (other.map { "voted for \(name($0))" } ?? "did not vote for itself")
    case .logTermNotBelowCampaign(let server, .zero, _):
      "\(name(server)) started an election in term 0, although the first election is in term 1"
    case .logTermNotBelowCampaign(let server, let term, let lastLogTerm):
      "\(name(server)) started an election in term \(term) with an entry of term \(lastLogTerm) in its log"
    case .entryTermFalls(let server, let entry, let term):
      "\(name(server))'s \(phrase(entry)) follows an entry of term \(term)"
    case .entryTermAheadOfServer(let server, let entryTerm, let currentTerm):
      "\(name(server)) is in term \(currentTerm) with an entry of term \(entryTerm) in its log"
    case .entryGap(let server, let expected, let found):
      "\(name(server)) appended entry \(found), but its next index was \(expected)"
    case .entriesDiffer(let index, let term): "two different entries have index \(index) and term \(term)"
    case .predecessorsDiffer(let position, let a, let b):
      "entry \(position.index) (term \(position.term)) follows an entry of term \(a) in one log "
        + "and of term \(b) in another"
    case .commitBeyondLog(let server, let commitIndex, let last):
      "\(name(server)) tried to commit up to index \(commitIndex), but its log "
        + (last == .zero ? "is empty" : "ends at entry \(last)")
    case .committedEntryLost(let server, let commitIndex, let index):
      "\(name(server)) tried to truncate its log from index \(index), "
        + "but it had already committed up to index \(commitIndex)"
        + (commitIndex > index ? " (\(commitIndex.rawValue - index.rawValue &+ 1) committed entries)" : "")
    case .leaderLacksCommitted(let leader, let term, let log, let committed, let entryTerm, let by):
      "\(name(leader)) was elected in term \(term) without \(phrase(LogEntry(index: committed, term: entryTerm))), "
        + (by == term ? "which is from an earlier term and was " : "which was ") + "committed by term \(by)"
        + (phrase(log).map { "; its log \($0)" } ?? "")
    case .differentEntriesCommitted(let index, let a, let b): differentEntriesCommitted(index, a, b)
    case .appliedBeyondCommit(let server, let lastApplied, let commitIndex):
      "\(name(server)) applied up to index \(lastApplied), but its commit index was \(commitIndex)"
    case .appliedOutOfOrder(let server, let index, let previous):
      "\(name(server)) applied entry \(index) right after entry \(previous)"
    case .stateHashesDiffer(let index, let a, let b):
      "state machines at index \(index) have different hashes, \(phrase(a)) and \(phrase(b))"
    case .acknowledgedBehindOther(let server, let index, let previous, let own):
      "\(name(server)) acknowledged entries up to index \(index) that follow entry \(previous.index) (term \(previous.term)), "
        + (own.map { "but its own entry \(previous.index) has term \($0)" }
          ?? "but it does not have that entry")
    case .committedBeyondVerified(let server, let index, let term, let verified):
      "\(name(server)) committed entry \(index) as a follower in term \(term), but the leader had "
        + (verified == .zero
          ? "not verified any of its log" : "verified its log only up to index \(verified)")
    case .durableTermLost(let server, let had, let now):
      "\(name(server)) restarted in term \(now), although it had term \(had) on disk"
    case .durableEntriesLost(let server, let had, let now):
      "\(name(server)) restarted with \(now == .zero ? "an empty log" : "last index \(now)"), "
        + "although it had committed entry \(had) and stored it on disk"
    case .acknowledgedWriteLost(let index, let key, let later):
      "a write" + (key.map { " of \(phrase($0))" } ?? "") + " was acknowledged at index \(index), "
        + "but a write that was invoked later got index \(later)"
    case .acknowledgedWriteOverwritten(let server, let index, let term):
      "term \(term) overwrote the write that \(name(server)) had acknowledged at index \(index)"
    case .readOfUnwrittenValue: "a client read a value that nobody wrote"
    case .notLinearizable(let key, let operations):
      "no order of \(Numerals.count(operations, "operation"))"
        + (key.map { " on \(phrase($0))" } ?? "") + " explains the results that the clients received"
    case .stall(let stall): stall.warningKind.summary
    case .breaks: Numerals.list(violation.rules.map { "a server \($0.deed)" }, "and")
    case .lowersTerm, .forgetsVote, .votesTwice, .votesForStaleLog, .winsWithStaleLog, .fewVotes,
      .followerLeads, .keepsOffice, .removesAsLeader, .createsInOtherTerm, .keepsConflict,
      .storesForeignEntry, .storesOtherCommand, .acceptsAfterVote, .removesEntry, .followsEarlierLeader,
      .forgetsEntry, .lacksEntry, .commitsAhead, .commitsOldTerm, .fewCopies, .countsLaterTerm, .lowersCommit,
      .lowersApplied, .appliesAgain, .disjointQuorums, .leadsWithOutdatedVoters, .commitsOutOfOrder,
      .appendsAfterSteppingDown, .countsForeignVote, .countsFewVotes, .overstatesMatch, .acknowledgesUnheld,
      .acceptsFromOldLeader, .changesMembers:
      sentence(violation.values, by: violation.culprit, in: violation.term)
    }
  }

  /// A wrong step with all its values, for a report that has no second sentence for them.
  private func sentence(_ fault: Values, by server: ServerID, in term: Term) -> String {
    switch fault {
    case .forgetsVote(let given, _):
      "\(name(server)) forgot its vote for \(name(given, from: server)) in term \(term)"
    case .lowersTerm(let from, let to, _): "\(name(server))'s term fell from \(from) to \(to)"
    case .lowersCommit(let from, let to): "\(name(server))'s commit index fell from \(from) to \(to)"
    case .votesForStaleLog(let candidate, let theirs, let own):
      voteForStaleLog(server, candidate, theirs, own)
    case .fewVotes(let tally):
      "\(name(server)) became leader in term \(term) without a quorum: "
        + "\(Numerals.count(tally.supporters.count, "vote")) from \(Numerals.count(tally.voterCount, "voter"))"
    case .fewCopies(let index, let tally):
      "\(name(server)), leader in term \(term), committed up to index \(index) without a quorum: "
        + "stored by \(Numerals.grouped(tally.supporters.count)) of \(Numerals.count(tally.voterCount, "voter"))"
    default: words(for: fault, by: server, in: term).fault
    }
  }

  private func voteForStaleLog(
    _ voter: ServerID, _ candidate: ServerID, _ candidateLog: LogEnd, _ voterLog: LogEnd
  ) -> String {
    let vote = "\(name(voter)) voted for \(name(candidate)), whose log "
    guard let theirs = phrase(candidateLog), let own = phrase(voterLog) else {
      return vote + "is behind its own"
    }
    return vote + "\(theirs), while its own \(own)"
  }

  private func differentEntriesCommitted(_ index: LogIndex, _ a: LogEntry, _ b: LogEntry) -> String {
    let fact = "two different entries are committed at index \(index)"
    // Here `a` is a later entry, whose term is an upper bound for the entry at `index` in the same log.
    if a.index > index, let older = a.term.value, let later = b.term.value {
      return
        "\(fact): one has term \(later), and the other has at most term \(older) because it precedes entry \(a.index) (term \(older))"
    }
    guard let first = details(a), let second = details(b) else { return fact }
    return "\(fact): one with \(first) and one with \(second)"
  }

  /// Where the fault may be when a server truncates committed entries.
  package func earlierCause(ofLossAt server: ServerID) -> String {
    "\(name(server)) may just have followed a leader that lacks these entries. Check whether a server that "
      + "voted for that leader had restarted with a lost or restored disk."
  }
}
