import TraceCore

/// Tests Raft's rules by comparing the exact states of all servers, which needs no messages.
///
/// A specification may have other quorums than majorities, or state that is not yet durable. So most of these findings are
/// not proven on their own.
///
/// Each item gives what the states show, and when the step is then wrong:
///
/// - a vote for a less up-to-date log, or an entry after another predecessor than its leader had: always, unless the
///   candidates' requests describe their logs in fields that were not read.
/// - a leader that enters another server's term and still leads: if it lacks its own vote there, or if it leads to a violation.
/// - responses to two candidates, if the votes are not read: probably, if both become leader.
/// - an election or a commit without a majority, or a commit that needs a server of a later term: if it leads to a violation
///   of safety, or is the step after which the model checker stopped.
/// - an atomic election with a stale log; a lost term, vote or entry; a miscounted vote; a commit of an old term or by a
///   follower: if it leads to a violation.
/// - a membership change that is too large or too early: if it lies between two quorums that share no server.
///
/// A majority is one of the server's configuration, before or after the step. The states prove nothing about majorities if
/// a value that was not understood could be a configuration. Where the messages are known, the replay
/// requires majorities, also of a specification with flexible quorums.
struct StateRules {
  private typealias Act = BehaviorIndex.Act

  private let index: BehaviorIndex
  /// Whether elections leave a trace in the voters' states.
  private let showsVoters: Bool
  private(set) var findings: [BehaviorFinding] = []

  init(_ index: BehaviorIndex) {
    self.index = index
    showsVoters = index.elections.values.joined().contains { index.supporters(of: $0).count > 1 }
    // Across a gap, the difference between two states may come from other steps.
    for change in index.changes.joined()
    where index.isExact(change.step) && !change.before.observation.isEmpty {
      guard let act = index.act(of: change) else { continue }
      checkVoteIsKept(change, act)
      checkAnswer(change, act)
      checkCandidatesLog(change, act)
      if keepsOffice(change, act) {
        addFailureToStepDown(change, act)
      } else {
        checkCountedVotes(change, act)
        checkElection(change, act)
      }
      checkAddedEntries(change, act)
      checkRemovedEntries(change, act)
      checkCommit(change, act)
      checkMembership(act)
    }
  }

  /// Whether a leader moves alone into a term that another server has begun, and still leads.
  private func keepsOffice(_ change: ServerChange, _ act: Act) -> Bool {
    let staysLeader = change.before.has(.leader) && change.after.has(.leader)
    guard staysLeader, change.before.shownTerm ?? act.term < act.term, index.changes[act.step].count == 1
    else { return false }
    return index.arrivals[act.term]?.contains { $0.step < act.step } == true
  }

  private mutating func addFailureToStepDown(_ change: ServerChange, _ act: Act) {
    var step = refutation(.higherTermIsAdopted, act, .leads(act.term))
    step.nearMisses = [NearMiss(of: .higherTermIsAdopted, expected: .role(.follower), found: .role(.leader))]
    let election = change.before.shownTerm.flatMap {
      index.election(of: act.server, in: $0, through: act.step)
    }
    add(
      .refuted(step), act, step.shown, [election, index.arrivals[act.term]?.first],
      isProven: change.after.observation.votedFor.isKnown && change.after.shownVote != act.server)
  }

  private mutating func checkVoteIsKept(_ change: ServerChange, _ act: Act) {
    guard let term = change.before.shownTerm, act.term <= term else { return }
    let earlier = index.votes[term]?.last { $0.act.server == act.server && $0.act.step < act.step }?.act
    guard act.term == term else { return add(.termDoesNotFall, act, .inTerm(act.term), [earlier]) }
    guard earlier != nil, let first = change.before.shownVote else { return }
    if let second = change.newVote {
      add(.secondVote(first: first, second: second, term), act, .voted(candidate: second, term), [earlier])
    } else if change.after.observation.votedFor == .known(nil) {
      let fault = BehaviorFault.voteForgotten(candidate: first, term, inRestart: change.restarts)
      add(fault, act, .votedForNobody(term), [earlier])
    }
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

  private mutating func checkCandidatesLog(_ change: ServerChange, _ act: Act) {
    // Some specifications record the leader that a server follows as its vote.
    guard let candidate = change.newVote, candidate != act.server, !change.restarts,
      index.election(of: candidate, in: act.term, through: act.step - 1) == nil
    else { return }
    let campaigns = index.campaigns(of: candidate, in: act.term, through: act.step)
    let current = index.states[act.step][candidate].flatMap {
      $0.has(.candidate) && $0.shownTerm == act.term ? $0 : nil
    }
    let logs = (campaigns.map { index[$0] } + [current]).compactMap { $0?.observation.lastLog.value }
    guard let offered = logs.max(), let own = lastEntry(of: change), offered < own else { return }
    // CCF, for one, compares the last signed entries.
    let comparesOtherwise = change.received.contains {
      if case .requestVoteRequest(let request) = $0.body { !request.lastLog.isKnown } else { false }
    }
    add(
      .voteForStaleLog(candidate: candidate, candidateLog: offered, voterLog: own), act,
      .voted(candidate: candidate, act.term), [campaigns.last, copy(of: own, at: act.server, act)],
      isProven: !comparesOtherwise && campaigns.allSatisfy { index.isExact($0.step) })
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

  private mutating func checkElection(_ change: ServerChange, _ act: Act) {
    guard index.elections[act.term]?.contains(act) == true, index.states[act.step].globalTerm == nil,
      index.arrivals[act.term]?.first?.step != 0
    else { return }
    let supporters = index.supporters(of: act)
    if showsVoters || change.after.observation.votedFor.isKnown,
      let voters = index.votersWithoutMajority(supporters, for: act)
    {
      add(
        .electedWithoutQuorum(act.term, supporters: supporters.filter(voters.contains), voters: voters.count),
        act, .becameLeader(act.term), [index.campaigns(of: act.server, in: act.term, through: act.step).last])
    }
    guard !change.keepsTerm, let own = change.before.observation.lastLog.value else { return }
    let ahead = index.changes[act.step].filter {
      supporters.contains($0.id) && !$0.keepsTerm && lastEntry(of: $0) ?? own > own
    }
    // A server may learn the new term without voting, so it is a voter only if the quorum needs it.
    let others = supporters.filter { id in !ahead.contains { $0.id == id } }
    guard let voter = ahead.first, let log = lastEntry(of: voter),
      index.votersWithoutMajority(others, for: act) != nil
    else { return }
    add(
      .electedWithStaleLog(voter: voter.id, candidateLog: own, voterLog: log), act, .becameLeader(act.term),
      [copy(of: log, at: voter.id, act)])
  }

  /// A leader that the step moves into a later term acts in it as a follower.
  private func actsAsLeader(_ change: ServerChange, _ act: Act) -> Bool {
    change.after.has(.leader) || change.before.has(.leader) && change.before.shownTerm ?? act.term == act.term
  }

  private mutating func checkAddedEntries(_ change: ServerChange, _ act: Act) {
    guard !change.restarts, let entry = change.addedEntries.first, let position = entry.position.value,
      let origin = index.copies[position]?.first
    else { return }
    let leads = actsAsLeader(change, act)
    if origin.step == act.step {
      guard index.changes[act.step].count == 1 else { return }
      if leads, position.term != act.term {
        add(.entryOfCurrentTerm, act, .appended(entry), [])
      } else if !leads, change.after.observation.role.isKnown, change.received.isEmpty {
        add(.entriesWereSent, act, .appended(entry), [])
      }
    } else if !leads, let previous = index[origin]?.entry(at: entry.index.previous)?.position.value,
      change.after.lacks(previous), index.elections[position.term]?.count == 1
    {
      let own = change.after.entry(at: previous.index)?.position.value
      add(
        .acceptNeedsPrevious, act, .appended(entry),
        [origin, own.flatMap { copy(of: $0, at: act.server, act) }], isProven: own != nil)
    }
  }

  private mutating func checkRemovedEntries(_ change: ServerChange, _ act: Act) {
    guard let entry = change.removedEntries.first?.position.value else { return }
    let isOverruled = index.elections.values.joined().contains {
      $0.step <= act.step && $0.term >= entry.term && $0.server != index.copies[entry]?.first?.server
        && index[$0]?.lacks(entry) == true
    }
    guard !isOverruled else { return }
    let evidence = [copy(of: entry, at: act.server, act)]
    if !change.restarts, change.addedEntries.first?.position.value ?? entry == entry {
      add(.truncateOnlyOnConflict, act, .truncated(from: entry.index), evidence)
    } else if let commit = index.firstCommits[entry], let stored = evidence[0], stored.step < commit.step,
      index[commit]?.matchIndex(of: act.server) ?? .zero >= entry.index
    {
      add(.acknowledgedEntryIsKept, act, .truncated(from: entry.index), evidence)
    }
  }

  private mutating func checkCommit(_ change: ServerChange, _ act: Act) {
    guard let commit = change.newCommit, let entry = change.after.entry(at: commit.index)?.position.value,
      commit.entryTerm.agrees(with: .known(entry.term)), index.firstCommits[entry] == act
    else { return }
    let shown = Statement.committed(entry.index, entryTerm: .known(entry.term))
    let copies = (index.copies[entry] ?? []).filter { $0.step <= act.step }
    guard actsAsLeader(change, act) else {
      guard change.after.observation.role.isKnown, index.changes[act.step].count == 1 else { return }
      return add(.commitNeedsCause, act, shown, [copy(of: entry, at: act.server, act)])
    }
    let evidence = [copies.first, index.election(of: act.server, in: act.term, through: act.step)]
    let holders = Set(copies.map(\.server)).sorted()
    let timely = copies.filter { $0.term <= act.term }.map(\.server)
    if entry.term < act.term {
      add(.committedOldTerm(entry, term: act.term), act, shown, evidence)
    } else if let voters = index.votersWithoutMajority(holders, for: act) {
      let counted = holders.filter(voters.contains)
      add(.committedWithoutQuorum(entry, holders: counted, voters: voters.count), act, shown, evidence)
    } else if index.votersWithoutMajority(timely, for: act) != nil,
      let late = copies.first(where: { !timely.contains($0.server) })
    {
      add(
        .committedWithLaterTerm(entry, term: act.term, helper: late.server, helperTerm: late.term), act,
        shown,
        evidence + [late, index.arrivals[late.term]?.first { $0.server == late.server }])
    }
  }

  private mutating func checkMembership(_ act: Act) {
    guard let change = index.reconfigurations.first(where: { $0.act == act }),
      let (fault, evidence) = index.fault(of: change)
    else { return }
    add(.changedMembers(to: change.new, fault), act, .configurationIs(change.new), [evidence])
  }

  /// The end of the server's log before or after the step, whichever is less up-to-date.
  private func lastEntry(of change: ServerChange) -> LogPosition? {
    change.before.observation.lastLog.value.flatMap { before in
      change.after.observation.lastLog.value.map { min(before, $0) }
    }
  }

  private func copy(of entry: LogPosition, at server: ServerID, _ now: Act) -> Act? {
    index.copies[entry]?.last { $0.server == server && $0.step <= now.step }
  }

  private mutating func add(
    _ rule: RuleTable, _ act: Act, _ shown: Statement, _ evidence: [Act?], isProven: Bool = false
  ) {
    add(.refuted(refutation(rule, act, shown)), act, shown, evidence, isProven: isProven)
  }

  private mutating func add(
    _ fault: BehaviorFault, _ act: Act, _ shown: Statement, _ evidence: [Act?], isProven: Bool = false
  ) {
    let showsSender = [.countedVotesArrived, .acceptNeedsPrevious].contains(fault.rule?.entry)
    let finding = BehaviorFinding(
      step: act.step, server: act.server, fault: fault,
      evidence: evidence.compactMap { $0?.step } + (showsSender ? index.senders[act.step] : []),
      isProven: isProven, refutation: fault.rule.map { refutation($0.entry, act, shown) })
    findings.append(finding)
  }

  private func refutation(_ rule: RuleTable, _ act: Act, _ shown: Statement) -> Refutation {
    Refutation(
      group: index.group, server: act.server, position: index.states[act.step].position, shown: shown,
      nearMisses: [NearMiss(of: rule)], causes: [])
  }
}
