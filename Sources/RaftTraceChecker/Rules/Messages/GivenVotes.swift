import SafetyRules

/// Enters each vote into its server's promises, and reports what two of them prove whatever lines are missing.
///
/// Raft §5.2 and Figure 2. A crash may lose a vote that is not proven to be stored, because it may never have been sent.
struct GivenVotes: StepReader {
  let step: ReplayedStep
  private var knownPromises: KnownPromises { KnownPromises(step: step) }

  /// Gives up a shown vote when the next state has another value, because `PromiseJudge` judges that step.
  func followShownVote() {
    guard isState || event.isStart || event.summarizes != nil else { return }
    guard case .known(let vote) = state.votedFor, let term = state.currentTerm.value else {
      if event.isStart { lasting.promises.shownVote = nil }
      return
    }
    let earlier = lasting.promises.shownVote
    let keepsTerm = earlier?.term == term
    let keepsValue = earlier?.candidate == vote
    if isState, keepsTerm, !keepsValue, earlier?.candidate != nil, lasting.promises[term]?.isShown == true {
      lasting.promises[term] = nil
    }
    let isOwn = vote == event.server && event.shownRole?.isActive == true
    let isFromOtherTerm = !keepsTerm || earlier?.mayBeLeftover == true
    let mayBeLeftover = vote != nil && keepsValue && isFromOtherTerm && !isOwn
    lasting.promises.shownVote = Promises.ShownVote(term: term, candidate: vote, mayBeLeftover: mayBeLeftover)
  }

  func followVotes() {
    if isState, lasting.promises.shownVote?.mayBeLeftover == true { return recorder.credit(.voteIsKept) }
    let votes = event.ownVotes
    if let first = votes.0 { enterVote(first) }
    if let second = votes.1 { enterVote(second) }
    if !showsEarlierState { checkVoteIsRemembered() }
    noteStorageOfVote()
    if let vote = event.countedVote { count(voteOf: vote.voter, in: vote.term) }
  }

  func enterVote(_ shown: OwnVote) {
    if shown.isImplied, has(.asksItself) { return }
    recorder.credit(.voteIsKept)
    let standing = lasting.promises.standing(in: shown.term)
    let isOfThisProcess = standing?.incarnation == knownPromises.incarnation
    if standing != nil, !isOfThisProcess { recorder.credit(.restartKeepsVote) }
    // A vote that a crash may have lost counts as a new one when it is shown again after the restart.
    if standing?.candidate == shown.candidate, isOfThisProcess || standing?.isStored == true {
      if standing?.isImplied == true, !shown.isImplied { lasting.promises[shown.term]?.isImplied = false }
      return
    }
    let earlier = lasting.promises[shown.term]
    let line = event.witness(
      shown.isImplied ? .becameCandidate(shown.term) : .voted(candidate: shown.candidate, shown.term))
    lasting.promises[shown.term] = Promises.Vote(
      term: shown.term, candidate: shown.candidate, witness: line, incarnation: knownPromises.incarnation,
      isStored: storesAtOnce || event.isStart, isImplied: shown.isImplied,
      isShown: isState || event.isStart || event.summarizes != nil)
    process.voting.votedTerm = max(process.voting.votedTerm ?? shown.term, shown.term)
    guard let earlier, OneVote.judge(vote: shown.candidate, after: earlier.candidate) == .contradicted else {
      return
    }

    if earlier.isStored, !isOfThisProcess { reportForgotten(earlier, now: shown.candidate) }
    let ballot = SecondVotes.Ballot(server: event.server, term: shown.term)
    let found = Finding(
      .votesTwice(first: earlier.candidate, second: shown.candidate),
      in: event.group,
      [earlier.witness, line], blaming: event.position
    ).taken(by: event.server, in: shown.term)
    // A program that prints its vote for another server says that it has given that vote.
    let isGiven = needs.suggests(.delivery) && earlier.candidate != event.server
    let isProven = isOfThisProcess || earlier.isStored
    if isGiven, !isProven, recorder.findings.result.voteAssumedSent == nil {
      recorder.findings.result.voteAssumedSent = earlier.witness.position
    }
    if isProven || isGiven {
      shared.secondVotes.prove(found, ballot)
    } else if isComplete || !dialect.reusesIdentities {
      shared.secondVotes.suspected.append((ballot, earlier.candidate, found))
    }
  }

  func checkVoteIsRemembered() {
    guard case .known(let vote) = state.votedFor, let term = state.currentTerm.value,
      let standing = lasting.promises.standing(in: term),
      standing.incarnation == knownPromises.incarnation ? !standing.isImplied : standing.isStored
    else { return }
    recorder.credit(.restartKeepsVote)
    // `enterVote` reports a vote for another candidate.
    guard vote == nil, let earlier = lasting.promises[term] else { return }
    guard OneVote.judge(vote: vote, after: earlier.candidate) == .contradicted else { return }
    reportForgotten(earlier, now: nil)
  }

  private func reportForgotten(_ vote: Promises.Vote, now: ServerID?) {
    guard lasting.promises.forgottenVote != vote.term else { return }
    lasting.promises.forgottenVote = vote.term
    // Within one incarnation, a vote must be kept even if it is not on disk.
    let hasRestarted = vote.incarnation != knownPromises.incarnation
    let storage = hasRestarted ? vote.storage : nil
    let line = event.witness(now.map { .voted(candidate: $0, vote.term) } ?? .votedForNobody(vote.term))
    let lost = Values.lostVote(
      of: event.server, for: vote.candidate, now: now, in: vote.term, inRestart: hasRestarted)
    recorder.violate(lost, in: vote.term, by: vote.witness, storage, line)
  }

  /// A vote is on disk after a completed write, and a candidate's own once a peer has granted its request.
  private func noteStorageOfVote() {
    guard let term = process.voting.votedTerm, let vote = lasting.promises.standing(in: term), !vote.isStored
    else { return }
    let isAnswered = vote.candidate == event.server && !dialect.reusesIdentities && event.answeredTerm == term
    switch event.kind {
    case .persisted(let write) where write.coversTermAndVote:
      lasting.promises[term]?.storage = event.witness(.persisted(write))
    case .messageReceived(let answer) where isAnswered:
      lasting.promises[term]?.storage = event.witness(.received(answer))
    default: return
    }
    lasting.promises[term]?.isStored = true
  }

  /// Two candidates cannot both receive one server's vote.
  private func count(voteOf voter: ServerID, in term: Term) {
    guard let line = event.message.map({ event.witness(.received($0)) }) else { return }
    recorder.credit(.voteIsKept)
    guard let first = group[voter, term].deliveredVote else { return group[voter, term].deliveredVote = line }
    guard OneVote.judge(vote: event.server, after: first.server) == .contradicted, !dialect.reusesIdentities
    else { return }
    let lines = [first, line].map { $0.countingVote(of: voter, in: term) }.sorted {
      $0.position < $1.position
    }
    let found = Finding(
      .votesTwice(first: first.server, second: event.server), in: event.group,
      lines, blaming: nil
    ).taken(by: voter, in: term)
    shared.secondVotes.prove(found, SecondVotes.Ballot(server: voter, term: term))
  }
}

extension Witness {
  func countingVote(of voter: ServerID, in term: Term) -> Witness {
    Supporter(server: voter, position: position).vote(for: server, in: term)
  }
}
