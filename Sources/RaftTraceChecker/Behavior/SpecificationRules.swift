import SafetyRules

/// Tests the variables of a specification that the six rules do not need, and that refine their blame.
///
/// `SafetyRules` judges the votes and quorums among them. Each item gives what the states show, and when the step is then wrong:
///
/// - a leader that enters another server's term and still leads: if it lacks its own vote there, or if it leads to a violation.
/// - responses to two candidates, if the votes are not read: probably, if both become leader.
/// - a miscounted vote, or too few counted ones: if it leads to a violation.
/// - a membership change that is too large or too early: if it lies between two quorums that share no server.
struct SpecificationRules {
  private typealias Act = BehaviorIndex.Act

  private let record: BehaviorRecord
  private(set) var findings: [BehaviorFinding] = []

  private var index: BehaviorIndex { record.index }

  init(_ record: BehaviorRecord) {
    self.record = record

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
    guard let led = change.before.shownTerm else { return }
    let faulty = record.faultyStep(.keepsOffice(of: led), act, .leads(act.term))
    let election = index.election(of: act.server, in: led, through: act.step)
    var finding = index.finding(
      faulty, act, faulty.step.statement, [election, index.arrivals[act.term]?.first],
      isProven: change.after.observation.votedFor.isKnown && change.after.shownVote != act.server)
    finding.refutation = faulty.refutation
    findings.append(finding)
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
        OneVote.judge(vote: candidate, after: $0.candidate) == .contradicted && leaders.contains($0.candidate)
      })
    else { return }
    add(
      .votesTwice(first: first.candidate, second: candidate), act,
      .voted(candidate: candidate, act.term), [first.act], isCertain: false)
  }

  private mutating func checkCountedVotes(_ change: ServerChange, _ act: Act) {
    var voters = change.newlyCounted
    // A candidate may count a response and take office in one step.
    if index.elections[act.term]?.contains(act) == true, change.after.countedVotes?.isEmpty ?? true,
      index.support(forElection: act, by: index.supporters(of: act)) == .contradicted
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
      let isKept = change.before.countedVotes?.contains(voter) == true
      add(
        .countsForeignVote(voter: voter, voteTerm: voteTerm, isKept: isKept), act,
        .countedVote(voter: voter, act.term), campaigns + [voteTerm.flatMap(vote)])
    }
  }

  /// More servers may have voted than the new leader has counted.
  private mutating func checkTally(_ change: ServerChange, _ act: Act) {
    guard index.elections[act.term]?.contains(act) == true, index.showsCampaign(before: act),
      change.after.countedVotes?.isEmpty == false, case let counted = index.supporters(of: act),
      index.support(forElection: act, by: counted) == .contradicted,
      let short = index.voters(for: act).shortfall(counted.contains)
    else { return }
    let supporters = counted.filter(short.voters.contains)
    add(
      .countsFewVotes(RuleFault.Tally(supporters: supporters, shown: supporters, voterCount: short.count)),
      act,
      .becameLeader(act.term), [index.campaigns(of: act.server, in: act.term, through: act.step).last])
  }

  private mutating func add(
    _ fault: RuleFault, _ act: Act, _ shown: Statement, _ evidence: [Act?], isCertain: Bool = true
  ) {
    var finding = index.finding(record.faultyStep(fault, act, shown), act, shown, evidence)
    finding.isCertain = isCertain
    findings.append(finding)
  }

  private mutating func checkMembership(_ act: Act) {
    guard let change = index.reconfigurations.first(where: { $0.act == act }),
      let (fault, evidence) = index.fault(of: change)
    else { return }
    add(.changesMembers(to: change.new, fault), act, .configurationIs(change.new), [evidence])
  }
}
