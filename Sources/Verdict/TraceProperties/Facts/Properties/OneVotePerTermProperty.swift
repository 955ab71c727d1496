import TraceCore

extension PropertyKind {
  public static let oneVotePerTerm = PropertyKind(
    invariant: "OneVotePerTerm", checkedBy: OneVotePerTermProperty.self,
    why: """
      Majorities overlap, so one vote per server makes the leader unique. A server that votes twice can let two \
      candidates win the same term. A candidate's vote for itself counts; a repeated vote for the same candidate does not.
      """,
    needs: ["the candidate and term of a granted vote"])
}

/// A server gives its vote to at most one candidate in a term.
///
/// Raft §5.2 and Figure 2 (RequestVote RPC, rule 2) · Verdi: votes correct.
///
/// Granting the same candidate again is legal; a pre-vote is not a vote. A crash may legally lose a vote that is not proven to be
/// persisted, because it may never have been sent.
struct OneVotePerTermProperty: FactProperty {
  /// One voter's vote of one term.
  private struct Ballot: Hashable {
    var group: Int
    var voter: ServerID
    var term: Term
  }

  /// Two votes of different incarnations; the first is proven durable only if its candidate counted it.
  private struct Suspicion {
    var key: Ballot
    var earlier: VoteLedger.Vote
    var later: Violation
  }

  private var ledger = VoteLedger()
  private var counted: [Ballot: (candidate: ServerID, witness: Witness)] = [:]
  private var suspicions: [Suspicion] = []
  /// One violation per ballot, preferably the one from the voter's own lines.
  private var proven: [Ballot: Violation] = [:]

  mutating func consider(_ event: TraceEvent, _ context: EventContext, _ findings: inout Findings) {
    ledger.forgetReusedIdentity(event, context)
    let (first, second) = event.ownVotes
    if let first { consider(first, event, context, &findings) }
    if let second { consider(second, event, context, &findings) }
    ledger.noteDurability(event, context)
    if let vote = event.countedVote { count(vote, event, context, &findings) }
  }

  private mutating func consider(
    _ vote: OwnVote, _ event: TraceEvent, _ context: EventContext, _ findings: inout Findings
  ) {
    if vote.isImplied, context.dialect.divergences.contains(.asksItself) { return }
    findings.tested()
    guard !ledger.holds(vote, incarnation: context.state.after.incarnation, slot: context.slot),
      let earlier = ledger.record(vote, by: event, context)
    else { return }
    evaluate(vote, earlier, event, context)
  }

  @inline(never)
  private mutating func evaluate(
    _ vote: OwnVote, _ earlier: VoteLedger.Vote, _ event: TraceEvent, _ context: EventContext
  ) {
    let violation = Violation(
      property: .oneVotePerTerm, group: event.group,
      clash: .twoVotes(voter: event.server, earlier.candidate, vote.candidate, vote.term),
      witnesses: [
        earlier.witness,
        event.witness(
          vote.isImplied ? .becameCandidate(vote.term) : .voted(candidate: vote.candidate, vote.term)),
      ],
      firstUnexplained: event.position)
    let ballot = Ballot(group: context.group, voter: event.server, term: vote.term)
    // A program that prints its vote for another server says that it has given that vote.
    let isGiven = context.dialect.isFromPrints && earlier.candidate != event.server
    if earlier.incarnation == context.state.after.incarnation || earlier.isDurable || isGiven {
      prove(violation, ballot)
    } else if context.dialect.isComplete || !context.dialect.reusesIdentities {
      suspicions.append(Suspicion(key: ballot, earlier: earlier, later: violation))
    }
  }

  private mutating func prove(_ violation: Violation, _ ballot: Ballot) {
    if proven[ballot]?.firstUnexplained == nil { proven[ballot] = violation }
  }

  private mutating func count(
    _ vote: (voter: ServerID, candidate: ServerID, term: Term), _ event: TraceEvent, _ context: EventContext,
    _ findings: inout Findings
  ) {
    findings.tested()
    let key = Ballot(group: context.group, voter: vote.voter, term: vote.term)
    let witness = event.witness(.countedVote(voter: vote.voter, vote.term))
    guard let known = counted[key] else {
      counted[key] = (vote.candidate, witness)
      return
    }
    guard known.candidate != vote.candidate, !context.dialect.reusesIdentities else { return }
    let violation = Violation(
      property: .oneVotePerTerm, group: event.group,
      clash: .twoVotes(voter: vote.voter, known.candidate, vote.candidate, vote.term),
      witnesses: [known.witness, witness].sorted { $0.position < $1.position })
    prove(violation, key)
  }

  mutating func finish(_ names: ServerNames, _ findings: inout Findings) {
    for suspicion in suspicions {
      guard let proof = counted[suspicion.key], proof.candidate == suspicion.earlier.candidate else {
        guard !suspicion.later.clash.isVoid(names.symbols), !names.isAmbiguous(suspicion.later) else {
          continue
        }
        findings.doubt(
          suspicion.later, need: "whether the first vote was stored or received before the restart")
        continue
      }
      var violation = suspicion.later
      violation.witnesses.insert(proof.witness, at: 1)
      prove(violation, suspicion.key)
    }
    // Sort by the position of the second vote, so that the order does not depend on server names or on the order of the files.
    let ordered = proven.map { ballot, violation in
      let second = violation.witnesses.last?.position
      let file = second.map { names.symbols[$0.file] } ?? ""
      return (
        order: (ballot.group, ballot.term, file, second?.line ?? 0, second?.state ?? 0, ballot.voter),
        violation: violation
      )
    }
    for (_, violation) in ordered.sorted(by: { $0.order < $1.order }) { findings.violate(violation) }
  }
}
