import SafetyRules

/// The elections, entries and commits on which one violation of Figure 3 depends.
struct Dependence {
  private typealias Place = TermRecord.Place
  private typealias Office = TermRecord.Office

  /// A committed entry, and the first later leader that lacks it.
  private struct Loss {
    let entry: LogEntry
    let committer: Office
    let commit: Place
    let usurper: Office?
  }

  private let judge: RecordJudge
  private let violation: Finding
  /// The index at which logs differ.
  private var index: LogIndex?
  /// The leaders of the terms that matter and have several.
  private var rivals: [Office] = []
  private var loss: Loss?
  /// The latest term in which a step can matter.
  private var horizon = Term(.max)
  private var isAboutCommits = true

  /// Nil if a correct step cannot cause the violation.
  init?(_ violation: Finding, _ judge: RecordJudge) {
    guard !violation.isRefutation else { return nil }
    self.judge = judge
    self.violation = violation
    var terms: [Term?] = []
    switch violation.values {
    case .twoLeaders(_, _, let term): terms = [term]
    case .votesTwice: return
    case .leaderLacksCommitted(_, let term, _, let index, let entryTerm, _):
      self.index = index
      horizon = term
      terms = [entryTerm.value]
    case .committedEntryLost(_, _, let index): self.index = index
    case .differentEntriesCommitted(let index, let first, let second):
      self.index = index
      terms = [first.term.value, second.term.value]
    case .entriesDiffer(let index, let term):
      self.index = index
      isAboutCommits = false
      terms = [term]
    case .predecessorsDiffer(let entry, _, _):
      index = entry.index
      isAboutCommits = false
      terms = [entry.term]
    default: return nil
    }
    if horizon == Term(.max) { horizon = latestTermOfProof }
    if isAboutCommits { loss = index.flatMap(firstLoss) }
    terms += [loss?.entry.term.value, loss?.committer.term, loss?.usurper?.term]
    for term in terms.compactMap(\.self).uniqued {
      let offices = judge.record.offices(in: term...term)
      let isContested = if case .twoLeaders = violation.values { true } else { offices.count > 1 }
      if isContested { rivals += offices }
    }
  }

  /// The lines of the decisions that clash.
  var decisions: [Witness] {
    let elections = (rivals.prefix(2) + (loss?.usurper).asList).map {
      judge.record.roleWitness(at: $0.election)
    }
    return loss.map { judge.record.commitWitness(at: $0.commit) }.asList + elections
  }

  func includes(_ step: Finding) -> Bool {
    let server = step.step.server
    if case .votesTwice = violation.values {
      return server == violation.culprit && losesVote(step, of: violation.term)
    }
    let contenders = rivals.filter { $0.term == step.term }.map(\.server)
    let usurper = loss?.usurper?.term == step.term ? loss?.usurper?.server : nil
    switch step.values {
    case .lowersTerm(let had, let term, _):
      let lost = (rivals + (loss?.usurper).asList).filter { (term...had).contains($0.term) }
      return lost.contains { mayHaveVoted(server, for: $0) } && actsAgain(after: step, through: had)
    case .forgetsVote(let candidate, _) where nextVote(from: step) == candidate: return false
    case .forgetsVote, .votesTwice:
      let supported = rivals.count { $0.term == step.term && mayHaveVoted(server, for: $0) }
      return !contenders.isEmpty && supported >= min(2, contenders.count)
    case .votesForStaleLog(let candidate, _, _):
      return candidate == usurper && hadEntry(at: step.place) != false
    case .winsWithStaleLog: return server == usurper
    case .fewVotes, .followerLeads, .keepsOffice, .countsForeignVote, .countsFewVotes:
      return server == usurper || contenders.contains(server)
    default: return includesChange(by: step)
    }
  }

  /// Whether a step between the two votes of the violation has lost the first.
  private func losesVote(_ step: Finding, of term: Term) -> Bool {
    let lines = violation.witnesses.map(\.position).filter { $0.file == step.step.position.file }
    let line = step.step.position
    let isBetween = lines.contains { $0 < line } && lines.contains { line <= $0 }
    switch step.values {
    case .forgetsVote(_, let inRestart):
      return isBetween && step.term == term && (inRestart || !lines.contains(line))
    case .lowersTerm(let had, let lower, _): return isBetween && (lower...had).contains(term)
    default: return false
    }
  }

  private func includesChange(by step: Finding) -> Bool {
    guard let index, step.circumstances.indices?.contains(index) == true else { return false }
    let server = step.step.server
    let isWitness = violation.witnesses.contains { $0.server == server }
    switch step.values {
    case .storesForeignEntry(let entry, _):
      let isDisputed = isWitness && (!isAboutCommits || entry.term >= step.term)
      return isDisputed || mayBeCounted(step)
    case .acceptsAfterVote: return mayBeCounted(step)
    case _ where step.term > horizon: return false
    case .removesEntry, .followsEarlierLeader, .forgetsEntry, .lacksEntry, .removesAsLeader:
      guard isAboutCommits else { return step.values.rule == .leaderKeepsLog }
      guard hadEntry(at: step.place?.previous) != false else { return false }
      guard let usurper = loss?.usurper, step.term <= usurper.term else {
        return isWitness || step.values.rule == .leaderKeepsLog
      }
      return mayHaveVoted(server, for: usurper) && !regainsEntry(after: step, before: usurper.term)
    case .commitsAhead: return isAboutCommits && (isWitness || loss == nil)
    case .commitsOldTerm, .fewCopies, .countsLaterTerm, .overstatesMatch, .acknowledgesUnheld,
      .acceptsFromOldLeader:
      return isAboutCommits && step.term < loss?.usurper?.term ?? Term(.max)
    default: return true
    }
  }

  /// The change of configuration that let two decisions rest on quorums without a common server (Raft §6).
  var disjointQuorums: Finding? {
    var sides = rivals.prefix(2).map { (place: $0.election, supporters: voters(of: $0)) }
    if sides.isEmpty, let loss, let usurper = loss.usurper {
      let entry = LogPosition(term: loss.committer.term, index: judge.record[loss.commit].commitIndex)
      let holders = judge.electorate.shown.filter {
        $0 == loss.committer.server || judge.record.copy(of: entry, at: $0) != nil
      }
      sides = [(loss.commit, holders), (usurper.election, voters(of: usurper))]
    }
    let ids = sides.compactMap { side in
      judge.record[side.place].configuration.flatMap { id in
        QuorumCount(in: judge.record.configurations[id].asList, by: side.supporters.contains) == .reached
          ? id : nil
      }
    }
    guard ids.count == 2, Set(sides[0].supporters).isDisjoint(with: sides[1].supporters) else { return nil }
    for (own, other) in [(0, 1), (1, 0)] {
      if let election = outdatedElection(at: sides[own].place, under: ids[own], rival: ids[other]) {
        return election
      }
    }
    let adoptions = ids.compactMap(firstAdoption).sorted { $0.line.position < $1.line.position }
    guard let last = adoptions.last else { return nil }
    return Finding(
      .disjointQuorums(ids[0], sides[0].supporters, ids[1], sides[1].supporters), of: last.line,
      at: last.place,
      in: judge.record[last.place].term, group: judge.record.group, because: adoptions.dropLast().map(\.line),
      assuming: .inference)
  }

  /// An election under a configuration that another server has left by legal changes, of which the winner's log has two.
  private func outdatedElection(at place: Place, under own: ConfigurationID, rival: ConfigurationID)
    -> Finding?
  {
    let winner = judge.record.server(at: place)
    let term = judge.record[place].term
    guard judge.record.office(of: winner, in: term)?.election == place,
      let elected = judge.candidacy(of: winner, in: term)?.last,
      let end = firstAdoption(of: rival)?.place
    else { return nil }

    let past = judge.record.histories[end.history].states[...end.index]
    let changes = past.compactMap(\.configuration).uniqued.drop { $0 != own }
    let lists = changes.compactMap { judge.record.configurations[$0] }
    let areLegal = lists.count > 2 && zip(lists, lists.dropFirst()).allSatisfy { $0.isOneStep(to: $1) }
    let later = Array(changes.dropFirst().prefix(2))
    let adoptions = later.compactMap(firstAdoption)
    guard areLegal, adoptions.count == 2 else { return nil }
    // The entry of the second change is of the term in which it was made, and at or before the end of that log.
    let made = judge.record[adoptions[1].place]
    guard elected.term == made.term, elected.index >= made.log.reach else { return nil }
    return Finding(
      .leadsWithOutdatedVoters(own, later: later[0]), of: judge.record.roleWitness(at: place), at: place,
      in: term,
      group: judge.record.group, because: adoptions.map(\.line), assuming: .inference)
  }

  /// Rule 4 for commands, which the record does not keep: the violation's own lines show the leader's and another.
  var otherCommand: Finding? {
    guard case .entriesDiffer(let index, let term) = violation.values,
      let office = judge.record.offices(in: term...term).sole,
      let follower = violation.witnesses.filter({ $0.server != office.server }).sole,
      violation.witnesses.count > 1
    else { return nil }
    let states = judge.record.histories(of: follower.server).flatMap { judge.record.histories[$0].states }
    let movesSnapshot = zip(states, states.dropFirst()).contains { before, after in
      after.position == follower.position && after.movesSnapshot && before.log.reach >= index
    }
    let entry = LogPosition(term: term, index: index)
    return Finding(
      .storesOtherCommand(entry, leader: office.server, movesSnapshot: movesSnapshot), of: follower,
      at: office.election,
      in: term, group: judge.record.group, because: [], assuming: .inference)
  }

  private var latestTermOfProof: Term {
    let terms = violation.witnesses.map { judge.record.term(of: $0.server, at: $0.position) ?? Term(.max) }
    return terms.max() ?? Term(.max)
  }

  private func firstLoss(at index: LogIndex) -> Loss? {
    guard let committer = judge.record.offices.first(where: { $0.commitIndex >= index }),
      committer.term <= horizon,
      let commit = committer.stay.places.first(where: { judge.record[$0].commitIndex >= index })
    else { return nil }
    var term = entryTerm(at: index, of: committer)
    var named: Office?
    if case .leaderLacksCommitted(let leader, let led, _, _, let shown, _) = violation.values {
      term = shown.value ?? term
      named = judge.record.office(of: leader, in: led)
    }
    let entry = LogEntry(index: index, term: Observed(term))
    let usurper = judge.record.offices.first { $0.term > committer.term && lacks(entry, $0) }
    return Loss(
      entry: entry, committer: committer, commit: commit,
      usurper: [usurper, named].compactMap(\.self).min { $0.term < $1.term })
  }

  private func lacks(_ entry: LogEntry, _ office: Office) -> Bool {
    let elected = judge.candidacy(of: office.server, in: office.term)?.last
    if let elected, elected.index < entry.index || elected.term < entry.term.value ?? .zero { return true }
    return entryTerm(at: entry.index, of: office).map {
      $0 == office.term || !entry.term.agrees(with: .known($0))
    } ?? false
  }

  /// Descends through the branches of the tree, for a log that is known only by its end.
  private func entryTerm(at index: LogIndex, of office: Office) -> Term? {
    var branch = office
    for _ in 0..<RecordJudge.lookaround {
      if let term = judge.leader(of: branch).log.term(at: index) { return term }
      guard let parent = judge.candidacy(of: branch.server, in: branch.term)?.last else { return nil }
      if parent.index <= index { return parent.index == index ? parent.term : branch.term }
      guard let earlier = judge.record.offices(in: parent.term...parent.term).sole else { return nil }
      branch = earlier
    }
    return nil
  }

  private func hadEntry(at place: Place?) -> Bool? {
    guard let place, let entry = loss?.entry.position.value else { return nil }
    return judge.record[place].log.holds(entry)
  }

  /// The states of a wrong step's server, from the one to which it leads.
  private func states(from step: Finding) -> ArraySlice<RecordedState> {
    step.place.map { judge.record.histories[$0.history].states[$0.index...] } ?? []
  }

  private func regainsEntry(after step: Finding, before term: Term) -> Bool {
    let later = states(from: step).dropFirst().prefix {
      $0.term < term
    }
    return loss?.entry.position.value.map { entry in later.contains { $0.log.holds(entry) == true } } ?? false
  }

  private func nextVote(from step: Finding) -> ServerID? {
    let later = states(from: step)
    return later.prefix { $0.term == step.term }.compactMap(\.votedFor).first
  }

  /// Whether a server that has lost its term votes, leads or appends in a term that it had reached.
  private func actsAgain(after step: Finding, through term: Term) -> Bool {
    let later = states(from: step).prefix {
      $0.term <= term
    }
    return later.count > 1 || later.contains { $0.votedFor != nil || $0.seeksOffice }
  }

  /// Whether a copy that was taken in a later term may have counted toward the commit.
  private func mayBeCounted(_ step: Finding) -> Bool {
    guard let loss, let place = step.place, step.term > loss.committer.term else { return false }
    let commit = RecordedStep(at: loss.commit, by: judge.assuming(.order))
    return commit?.precedes(place) != true && hadEntry(at: place) != false
  }

  private func voters(of office: Office) -> [ServerID] {
    judge.electorate.shown.filter { hasVoted($0, for: office) }
  }

  private func hasVoted(_ server: ServerID, for office: Office) -> Bool {
    server == office.server || judge.record.vote(of: server, for: office.server, in: office.term) != nil
      || judge.record.hasReply(of: server, to: office.server, in: office.term)
  }

  /// If the votes that are shown are no quorum, any server may have given one.
  private func mayHaveVoted(_ server: ServerID, for office: Office) -> Bool {
    hasVoted(server, for: office)
      || RecordedStep(at: office.election, by: judge).map { ElectionJudge($0).support() } ?? .unsupported
        == .unsupported
  }

  private func firstAdoption(of id: ConfigurationID) -> (place: Place, line: Witness)? {
    let places = judge.record.histories.enumerated().compactMap { number, history in
      history.states.firstIndex { $0.configuration == id }.map { Place(history: number, index: $0) }
    }
    let first = places.min { judge.record[$0].position < judge.record[$1].position }
    return first.map { ($0, judge.record.witness(.configurationIs(id), at: $0)) }
  }
}
