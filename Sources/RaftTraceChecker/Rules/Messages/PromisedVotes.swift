/// The votes in a server's responses agree with its other messages, and with the states between them.
///
/// Raft §5.2 and Figure 2 (RequestVote RPC).
struct PromisedVotes: StepReader {
  let step: ReplayedStep
  private var ballots: Ballots { Ballots(step: step) }
  private var knownPromises: KnownPromises { KnownPromises(step: step) }

  func promiseVote(to candidate: ServerID, in term: Term) {
    let requests = answered.filter { $0.term == term }
    guard let request = requests.last?.line.receipt else { return }
    // A vote that a step has cast was tested there.
    let wasTested = implied.vote == .known(candidate) && implied.isExact
    if lasting.recording.hasEveryMessage, let k = lasting.campaigns.findOrAdd(term),
      case let own = lasting.campaigns[k],
      own.needsOwnVote, !wasTested, let miss = ballots.missOfChange(from: event.server, to: candidate)
    {
      if own.leads != nil {
        let found = recorder.finding(sentStatement, miss, because: [own.request, own.leads, request])
        recorder.record(found.taken(in: term))
      } else if let asked = own.request,
        lasting.recording.restart.map({ $0.position < asked.position }) ?? true
      {
        let found = recorder.directFinding(sentStatement, miss, as: .inDoubt, because: [asked])
        recorder.record(found.taken(in: term))
      }
    }
    GivenVotes(step: step).enterVote(OwnVote(candidate: candidate, term: term, isImplied: false))
    // A response that was filled in early shows another term than that of its vote.
    lasting.promises[term]?.response = event.witness(
      isCorrected ? .voted(candidate: candidate, term) : sentStatement)
    let logs = requests.compactMap(\.message.body.candidateLog)
    guard lasting.recording.hasEveryMessage, logs.count == requests.count, let best = logs.max() else {
      return
    }
    let wasCompared = wasTested && process.ownLog.lastEntry != nil
    if !wasCompared {
      ElectionRestriction(step: step).checkHeldEntry(against: best, of: candidate, in: term, request)
    }
  }

  /// A leader has not given the vote of its term to another server.
  func checkOwnVote(_ k: Int, _ shown: Statement) {
    let term = lasting.campaigns[k].term
    let leads = if case .sent(let message) = shown { message.body.comesFromLeader } else { false }
    guard lasting.campaigns[k].needsOwnVote,
      let (vote, line, restart) = knownPromises.bindingVote(in: term),
      let miss = ballots.missOfChange(from: vote.candidate, to: event.server, leads: leads)
    else { return }
    let found = recorder.finding(shown, miss, because: [line, restart]).taken(in: term)
    recorder.record(found.provided(knownPromises.storage(of: vote)))
  }

  /// A server that has voted for another keeps that vote, and is no candidate of the term.
  func checkShownVote(_ term: Term) {
    // A recorder that does not know the vote may show none on every line.
    if state.votedFor != .known(nil), state.lastLogIndex.isKnown { group.showsVotes = true }
    checkChangeOfShownVote(term)
    let isCleared = state.votedFor == .known(nil) && group.showsVotes
    guard isCleared || state.role == .known(.candidate),
      case (let given, let line, nil)? = knownPromises.bindingVote(in: term), given.candidate != event.server
    else { return }
    if state.role == .known(.candidate),
      let request = lasting.campaigns.find(term).flatMap({ lasting.campaigns[$0].request })
    {
      guard let miss = ballots.missOfChange(from: given.candidate, to: event.server) else { return }
      let found = recorder.finding(.roleIs(.candidate, .known(term)), miss, because: [request, line])
      recorder.record(found.taken(in: term))
    } else {
      guard isCleared, let miss = ballots.missOfChange(from: given.candidate, to: nil) else { return }
      recorder.record(recorder.finding(.votedForIs(nil, .known(term)), miss, because: [line]))
    }
    lasting.promises[term]?.isBroken = true
  }

  /// A server votes only on request, and keeps its vote; some also note their leader as their vote.
  private func checkChangeOfShownVote(_ term: Term) {
    guard case .known(let vote) = state.votedFor,
      case .known(let earlier)? = process.previousState?.value.votedFor,
      vote != earlier
    else { return }
    let statement = Statement.votedForIs(vote, .known(term))
    let isUnasked =
      term == .zero || max(lasting.askedTerm, lasting.following.term) < term && !lasting.recording.followsGap
    if let earlier, vote == nil, process.previousState?.value.currentTerm == .known(term) {
      guard let miss = ballots.missOfChange(from: earlier, to: nil) else { return }
      let cause = process.previousState?.witness(.votedForIs(earlier, .known(term)))
      recorder.record(
        recorder.finding(statement, miss, because: [cause]).triggered(by: process.inputs.last?.receipt))
    } else if earlier == nil, vote != event.server, isUnasked {
      recorder.record(
        recorder.finding(statement, Ballots.missOfUnaskedVote(expected: nil, for: vote)).triggered(
          by: process.inputs.last?.receipt))
    }
  }
}
