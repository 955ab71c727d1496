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
  typealias Act = BehaviorIndex.Act

  let index: BehaviorIndex
  let judge: RecordJudge
  /// The steps that the six rules contradict, including those that a variant of Raft allows.
  private(set) var contradicted: [Finding] = []

  /// By step; within a step, the most specific comes first.
  ///
  /// One that a variant of Raft may allow needs `harm`.
  private(set) var findings: [Finding] = []
  /// Those of them that the report has listed as refutations.
  private(set) var refutations: [Finding] = []

  init(_ index: BehaviorIndex, _ record: TermRecord) {
    self.index = index
    let servers = index.states.flatMap(\.servers).map(\.id).uniqued
    let electorate = Electorate(among: servers) { server, position in
      index.step(at: position).map { index.configurations(of: server, in: $0) } ?? []
    }
    judge = RecordJudge(record, electorate, assuming: [.declarable, .noHabits])
    var steps: [Finding] = []
    judge.forEachOutcome { _, outcome, _ in steps += outcome.faulty.asList }
    contradicted = steps
    checkVariables()

    findings += contradicted.filter { !isMiscount($0) }.compactMap(finding)
    findings.sort { index.step(of: $0) < index.step(of: $1) }
    for i in findings.indices where findings[i].lacksMajority && mayHaveOwnQuorum(findings[i]) {
      findings[i].needs.insert(.ownConfiguration)
    }
  }

  /// Adds the findings of the replay and of the properties, which may prove those of the states.
  func joining(_ report: CheckReport) -> SpecificationRules {
    let listed = report.findings.filter {
      $0.group == index.group && index.step(at: $0.lastLine.position) != nil
    }
    let refuted = listed.filter { !$0.breaches.isEmpty }.map(inStates)
    let reported = refuted + listed.filter { !$0.isRefutation }.map(allowingForPulledEntry)
    let own = findings.map { finding in
      reported.first(where: finding.isConfirmed).map(finding.confirmed) ?? finding
    }
    let all = own.filter(\.isProven) + reported + own.filter { !$0.isProven }
    var joined = self
    joined.refutations = refuted
    joined.findings = all.sorted { index.step(of: $0) < index.step(of: $1) }
    return joined
  }

  /// The replay's finding with the sending of its message, and with the causes of its own term.
  func inStates(_ refutation: Finding) -> Finding {
    let step = index.step(of: refutation)
    // What the server did in an earlier term is rarely why this step is wrong.
    let term = index.states[max(0, step - 1)][refutation.server]?.shownTerm
    let causes = refutation.causes.filter { cause in
      index.step(at: cause.position).map { index.states[$0][refutation.server]?.shownTerm == term } ?? false
    }
    var finding = refutation
    finding.causes = causes + index.witnesses(at: index.senders[step])
    if finding.isRecorded { finding.place = place(of: refutation.server, at: step) }
    return finding
  }

  /// A server may hold a copy of an entry without having adopted its term, as in MongoDB.
  private func allowingForPulledEntry(_ violation: Finding) -> Finding {
    guard case .entryTermAheadOfServer(_, let term, _) = violation.values else { return violation }
    let isPulled = (index.elections[term] ?? []).contains {
      $0.server != violation.lastLine.server && $0.step < index.step(of: violation)
    }
    return isPulled ? violation.assuming(.harm) : violation
  }

  /// Whether the votes that a candidate has counted show that no voter need have compared the logs wrongly.
  private func isMiscount(_ election: Finding) -> Bool {
    guard case .winsWithStaleLog = election.values else { return false }
    return findings.contains { finding in
      let isSameElection = finding.server == election.step.server && finding.term == election.term
      return isSameElection && finding.breaks(.countedVotesArrived, .leaderHasVotes)
    }
  }

  /// A fault that only a specification's other variables show.
  func faultyStep(_ fault: Values, _ act: Act, _ shown: Statement, because evidence: [Int?]) -> Finding {
    Finding(
      fault, of: index.witness(act, shown), at: place(of: act.server, at: act.step), in: act.term,
      group: index.group,
      because: index.witnesses(at: evidence))
  }

  private func place(of server: ServerID, at step: Int) -> TermRecord.Place {
    let history = judge.record.histories(of: server).first ?? 0
    let state = judge.record.histories[history].states.lastIndex {
      index.step(at: $0.position) ?? .max <= step
    }
    return TermRecord.Place(history: history, index: state ?? 0)
  }

  // MARK: - The variables

  private mutating func checkVariables() {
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
    let election = index.election(of: act.server, in: led, through: act.step)
    let lacksOwnVote = change.after.observation.votedFor.isKnown && change.after.shownVote != act.server
    add(
      .keepsOffice(of: led), act, .leads(act.term), [election, index.arrivals[act.term]?.first],
      needing: lacksOwnVote ? [] : .harm)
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
      .voted(candidate: candidate, act.term), [first.act], needing: [.harm, .inference])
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
      .countsFewVotes(Values.Tally(supporters: supporters, shown: supporters, voterCount: short.count)),
      act,
      .becameLeader(act.term), [index.campaigns(of: act.server, in: act.term, through: act.step).last])
  }

  private mutating func add(
    _ fault: Values, _ act: Act, _ shown: Statement, _ evidence: [Act?], needing needs: Needs = .harm
  ) {
    let senders = fault.rule == .countedVotesArrived ? index.senders[act.step] : []
    let faulty = faultyStep(fault, act, shown, because: evidence.map { $0?.step } + senders)
    findings.append(faulty.needing(needs))
  }

  private mutating func checkMembership(_ act: Act) {
    guard let change = index.reconfigurations.first(where: { $0.act == act }),
      let (fault, evidence) = index.fault(of: change)
    else { return }
    add(.changesMembers(to: change.new, fault), act, .configurationIs(change.new), [evidence])
  }
}

extension Finding {
  fileprivate func isConfirmed(by other: Finding) -> Bool {
    let isSameRule = other.rule == rule || other.breaks(.leaderHasVotes) && breaks(.countedVotesArrived)
    return isSameRule && sharesStep(with: other)
  }

  /// The finding once the replay or a property has proven the same.
  func confirmed(by proof: Finding) -> Finding {
    var finding = self
    finding.needs = []
    // The messages show why a server changed its log, or what it was told to commit.
    if proof.isRefutation, [4, 5].contains(values.ruleNumber) { finding.causes += proof.causes }
    return finding
  }
}
