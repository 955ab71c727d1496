import SafetyRules
import TraceCore

/// The votes of a group that two lines show for different candidates.
struct SecondVotes {
  fileprivate typealias Ballot = ReplayedGroup.ServerTerm

  /// One for each ballot, preferably from the voter's own lines.
  fileprivate var proven: [Ballot: PropertyFinding] = [:]
  /// Those of different incarnations; the first is proven stored only if its candidate has counted it.
  fileprivate var suspected: [(ballot: Ballot, first: ServerID, finding: PropertyFinding)] = []

  fileprivate mutating func prove(_ finding: PropertyFinding, _ ballot: Ballot) {
    if proven[ballot]?.blamed == nil { proven[ballot] = finding }
  }

  /// By term and by the second vote's line, so that the order of the files does not matter.
  func findings(in group: ReplayedGroup, _ symbols: TraceSymbols) -> [PropertyFinding] {
    var all = self
    var doubted: [PropertyFinding] = []
    for (ballot, first, var finding) in suspected {
      if let delivery = group[ballot.server, ballot.term].deliveredVote, delivery.server == first {
        finding.witnesses.insert(delivery.countingVote(of: ballot.server, in: ballot.term), at: 1)
        all.prove(finding, ballot)
      } else {
        finding.doubt = .undeliveredResponse
        doubted.append(finding)
      }
    }
    func order(_ ballot: Ballot, _ finding: PropertyFinding) -> (Term, String, SourcePosition, ServerID) {
      let second = finding.witnesses[finding.witnesses.count - 1].position
      return (ballot.term, symbols[second.file], second, ballot.server)
    }
    return all.proven.sorted { order($0.key, $0.value) < order($1.key, $1.value) }.map(\.value) + doubted
  }
}

/// Enters each vote into its server's promises, and reports what two of them prove whatever lines are missing.
///
/// Raft §5.2 and Figure 2. A crash may lose a vote that is not proven to be stored, because it may never have been sent.
extension Step {
  /// The number of the process that the event belongs to.
  var incarnation: UInt32 { carried.after.incarnation + (event.isStart ? 1 : 0) }

  /// Whether the line's state precedes any vote that its event gives.
  var showsEarlierState: Bool { !isAfter || event.isStart }

  func followVotes() {
    let votes = event.ownVotes
    if let first = votes.0 { enter(first) }
    if let second = votes.1 { enter(second) }
    if !showsEarlierState { checkVoteIsRemembered() }
    noteStorageOfVote()
    if let vote = event.countedVote { count(voteOf: vote.voter, in: vote.term) }
  }

  func enter(_ shown: OwnVote) {
    if shown.isImplied, has(.asksItself) { return }
    credit(.voteIsKept)
    let earlier = server.promises[shown.term]
    let isOfThisProcess = earlier?.incarnation == incarnation
    if earlier != nil, !isOfThisProcess { credit(.restartKeepsVote) }
    // A vote that a crash may have lost counts as a new one when it is shown again after the restart.
    if earlier?.candidate == shown.candidate, isOfThisProcess || earlier?.isStored == true {
      if earlier?.isImplied == true, !shown.isImplied { server.promises[shown.term]?.isImplied = false }
      return
    }
    let line = event.witness(
      shown.isImplied ? .becameCandidate(shown.term) : .voted(candidate: shown.candidate, shown.term))
    server.promises[shown.term] = Promises.Vote(
      term: shown.term, candidate: shown.candidate, witness: line, incarnation: incarnation,
      isStored: storesAtOnce || event.isStart, isImplied: shown.isImplied)
    process.votedTerm = max(process.votedTerm ?? shown.term, shown.term)
    guard let earlier, OneVote.judge(vote: shown.candidate, after: earlier.candidate) == .contradicted else {
      return
    }

    if earlier.isStored, !isOfThisProcess { reportForgotten(earlier, now: shown.candidate) }
    let ballot = SecondVotes.Ballot(server: event.server, term: shown.term)
    let found = PropertyFinding(
      group: event.group,
      clash: .twoVotes(voter: event.server, earlier.candidate, shown.candidate, shown.term),
      witnesses: [earlier.witness, line], blamed: event.position)
    // A program that prints its vote for another server says that it has given that vote.
    let isGiven = dialect.isFromPrints && earlier.candidate != event.server
    let isProven = isOfThisProcess || earlier.isStored
    if isGiven, !isProven, shared.findings.result.voteAssumedSent == nil {
      shared.findings.result.voteAssumedSent = earlier.witness.position
    }
    if isProven || isGiven {
      group.secondVotes.prove(found, ballot)
    } else if isComplete || !dialect.reusesIdentities {
      group.secondVotes.suspected.append((ballot, earlier.candidate, found))
    }
  }

  func checkVoteIsRemembered() {
    guard case .known(let vote) = state.votedFor, let term = state.currentTerm.value,
      let earlier = server.promises[term],
      earlier.incarnation == incarnation ? !earlier.isImplied : earlier.isStored
    else { return }
    credit(.restartKeepsVote)
    // `enter` reports a vote for another candidate.
    guard vote == nil, OneVote.judge(vote: vote, after: earlier.candidate) == .contradicted else { return }
    reportForgotten(earlier, now: nil)
  }

  private func reportForgotten(_ vote: Promises.Vote, now: ServerID?) {
    guard server.promises.forgottenVote != vote.term else { return }
    server.promises.forgottenVote = vote.term
    // Within one incarnation, a vote must be kept even if it is not on disk.
    let storage = vote.incarnation == incarnation ? nil : vote.storage
    let line = event.witness(now.map { .voted(candidate: $0, vote.term) } ?? .votedForNobody(vote.term))
    violate(
      .voteForgotten(voter: event.server, given: vote.candidate, now: now, vote.term), vote.witness, storage,
      line)
  }

  /// A vote is on disk after a completed write, and a candidate's own once a peer has granted its request.
  private func noteStorageOfVote() {
    guard let term = process.votedTerm, let vote = server.promises[term], !vote.isStored else { return }
    let isAnswered = vote.candidate == event.server && !dialect.reusesIdentities && event.answeredTerm == term
    switch event.kind {
    case .persisted(let write) where write.coversTermAndVote:
      server.promises[term]?.storage = event.witness(.persisted(write))
    case .messageReceived(let answer) where isAnswered:
      server.promises[term]?.storage = event.witness(.received(answer))
    default: return
    }
    server.promises[term]?.isStored = true
  }

  /// Two candidates cannot both receive one server's vote.
  private func count(voteOf voter: ServerID, in term: Term) {
    guard let line = event.message.map({ event.witness(.received($0)) }) else { return }
    credit(.voteIsKept)
    guard let first = group[voter, term].deliveredVote else { return group[voter, term].deliveredVote = line }
    guard OneVote.judge(vote: event.server, after: first.server) == .contradicted, !dialect.reusesIdentities
    else { return }
    let lines = [first, line].map { $0.countingVote(of: voter, in: term) }.sorted {
      $0.position < $1.position
    }
    let found = PropertyFinding(
      group: event.group, clash: .twoVotes(voter: voter, first.server, event.server, term), witnesses: lines)
    group.secondVotes.prove(found, SecondVotes.Ballot(server: voter, term: term))
  }
}

extension Witness {
  fileprivate func countingVote(of voter: ServerID, in term: Term) -> Witness {
    Supporter(server: voter, position: position).vote(for: server, in: term)
  }
}
