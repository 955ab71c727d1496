import TraceCore

/// Tests the variables of a specification that the six rules do not need, and that refine their blame.
///
/// Each item gives what the states show, and when the step is then wrong:
///
/// - a leader that enters another server's term and still leads: if it lacks its own vote there, or if it leads to a violation.
/// - responses to two candidates, if the votes are not read: probably, if both become leader.
/// - a miscounted vote, or too few counted ones: if it leads to a violation.
/// - a membership change that is too large or too early: if it lies between two quorums that share no server.
struct SpecificationRules {
  private typealias Act = BehaviorIndex.Act

  private let index: BehaviorIndex
  private(set) var findings: [BehaviorFinding] = []

  init(_ index: BehaviorIndex) {
    self.index = index

    // Across a gap, the difference between two states may come from other steps.
    for change in index.changes.joined()
    where index.isExact(change.step) && !change.before.observation.isEmpty {
      guard let act = index.act(of: change) else { continue }
      checkAnswer(change, act)
      if index.keepsOffice(change, act) {
        addFailureToStepDown(change, act)
      } else {
        checkCountedVotes(change, act)
        checkTally(change, act)
      }
      checkMembership(act)
    }
  }

  private mutating func addFailureToStepDown(_ change: ServerChange, _ act: Act) {
    var step = index.refutation(.higherTermIsAdopted, act, .leads(act.term))
    step.nearMisses = [NearMiss(of: .higherTermIsAdopted, expected: .role(.follower), found: .role(.leader))]
    let election = change.before.shownTerm.flatMap {
      index.election(of: act.server, in: $0, through: act.step)
    }
    add(
      .refuted(step), act, step.shown, [election, index.arrivals[act.term]?.first],
      isProven: change.after.observation.votedFor.isKnown && change.after.shownVote != act.server)
  }

  private mutating func checkAnswer(_ change: ServerChange, _ act: Act) {
    guard let candidate = index.answeredCandidate(in: change) else { return }
    let leaders = (index.elections[act.term] ?? []).map(\.server)
    let campaigns = index.asksItself ? [] : index.campaigns(of: act.server, in: act.term, through: act.step)
    let answers = (index.votes[act.term] ?? []).filter {
      $0.act.server == act.server && $0.act.step < act.step
    }
    guard leaders.contains(candidate),
      let first = (campaigns.map { (act: $0, candidate: act.server) } + answers).first(where: {
        $0.candidate != candidate && leaders.contains($0.candidate)
      })
    else { return }
    add(
      .probableSecondVote(first: first.candidate, second: candidate, act.term), act,
      .voted(candidate: candidate, act.term), [first.act])
  }

  private mutating func checkCountedVotes(_ change: ServerChange, _ act: Act) {
    var voters = change.newlyCounted
    // A candidate may count a response and take office in one step.
    if index.elections[act.term]?.contains(act) == true, change.after.countedVotes?.isEmpty ?? true,
      index.votersWithoutMajority(index.supporters(of: act), for: act) != nil
    {
      voters = change.received.filter { $0.body.type == .requestVoteResponse }.map(\.source)
    }
    for voter in voters {
      func vote(in term: Term) -> Act? {
        index.votes(for: act.server, in: term, through: act.step).last { $0.server == voter }
      }
      guard vote(in: act.term) == nil, act.step < index.firstGap ?? .max else { continue }
      let voteTerm: Term?
      if let message = change.received.first(where: { $0.source == voter }),
        case .requestVoteResponse(let response) = message.body, let isGranted = response.voteGranted.value,
        let term = message.term.value
      {
        guard !isGranted || term < act.term else { continue }
        voteTerm = isGranted ? term : nil
      } else {
        let arrival = index.arrivals[act.term]?.first { $0.server == voter && $0.step <= act.step }
        guard index.showsVotes || arrival != nil,
          arrival.map({ index.mayHideVote(for: act.server, after: $0) }) != true,
          index.arrivals[act.term]?.first?.step != 0
        else { continue }
        voteTerm = index.votes.keys.filter { $0 < act.term && vote(in: $0) != nil }.max()
      }
      let campaigns = [voteTerm ?? act.term, act.term].map {
        index.campaigns(of: act.server, in: $0, through: act.step).last
      }
      add(
        .voteMiscounted(voter: voter, voteTerm: voteTerm, term: act.term), act,
        .countedVote(voter: voter, act.term), campaigns + [voteTerm.flatMap(vote)])
    }
  }

  /// More servers may have voted than the new leader has counted.
  private mutating func checkTally(_ change: ServerChange, _ act: Act) {
    guard index.elections[act.term]?.contains(act) == true, index.showsCampaign(before: act),
      change.after.countedVotes?.isEmpty == false, case let counted = index.supporters(of: act),
      let voters = index.votersWithoutMajority(counted, for: act)
    else { return }
    add(
      .electedWithoutQuorum(act.term, supporters: counted.filter(voters.contains), voters: voters.count), act,
      .becameLeader(act.term), [index.campaigns(of: act.server, in: act.term, through: act.step).last])
  }

  private mutating func add(
    _ fault: BehaviorFault, _ act: Act, _ shown: Statement, _ evidence: [Act?], isProven: Bool = false
  ) {
    findings.append(index.finding(fault, act, shown, evidence, isProven: isProven))
  }

  private mutating func checkMembership(_ act: Act) {
    guard let change = index.reconfigurations.first(where: { $0.act == act }),
      let (fault, evidence) = index.fault(of: change)
    else { return }
    add(.changedMembers(to: change.new, fault), act, .configurationIs(change.new), [evidence])
  }

}
