import SafetyRules
import TraceCore

/// Asks rules 5 and 6 about a step that raises a commit index.
struct CommitJudge {
  private typealias Place = TermRecord.Place

  private var step: RecordedStep
  private var judge: RecordJudge { step.judge }
  private var term: Term { step.after.term }
  private var index: LogIndex { step.after.commitIndex }
  private var indices: ClosedRange<LogIndex> { step.before.commitIndex.next...index }
  private var office: TermRecord.Office? { judge.record.office(of: step.server, in: term) }

  init(_ step: RecordedStep) {
    self.step = step
    guard judge.record.kinds.firstGap != nil, step.after.leads else { return }
    self.step.beginning = step.past.first { judge.log(at: $0).end.isKnownBelow(index) }
  }

  /// Rule 5, for a server that does not lead.
  var learned: RecordJudge.Outcome? {
    let log = judge.log(at: step.place)
    let entry = LogEntry(index: index, term: Observed(quotedTerm ?? log.term(at: index)))
    guard !mayBeOwnCommit(entry), !step.mayBeInitial(entry), office == nil else { return nil }
    let own = judge.record.offices(in: term...term).last
    let leader = own.map { self.leader(of: $0) }
    if LearnedCommit.judge(entry, of: log, in: term, leaders: [leader]) == .supported { return .supported }
    // A leader has every committed entry, unless it was wrongly elected after a commit that has no line.
    let current = step.offices(in: step.terms).filter { $0?.server != step.server }.map {
      $0.map { judge.leader(of: $0) }
    }
    let isDisowned =
      !current.isEmpty
      && LearnedCommit.judge(entry, of: log, in: step.latestTerm, leaders: current) == .contradicted
    let support = supportByLeaders(of: entry, needsEntry: isDisowned)
    guard support != .supported, judge.assumes(.writing) else { return .init(support) }
    guard support == .contradicted || isDisowned else { return .unknown }
    let ownTerms = entry.term.value.map { $0...$0 } ?? log.possibleTerms(at: index)
    let other = leader?.log.term(at: index).flatMap { ownTerms.contains($0) ? nil : $0 }
    let latest = own?.stay.places.first {
      judge.record[$0].commitIndex >= min(index, own?.commitIndex ?? index)
    }
    let lines = [
      judge.record.originOfLog(at: step.place), own.map { judge.record.roleWitness(at: $0.election) },
      latest.flatMap { judge.record[$0].leads ? judge.record.commitWitness(at: $0) : nil },
    ]
    return step.wrong(
      .commitsAhead(entry, leadersTerm: other), judge.record.commitWitness(at: step.place), because: lines,
      indices: indices)
  }

  /// The first half of rule 6.
  var entryTerm: RecordJudge.Outcome? {
    guard let office, advancesInOffice, let bound = entryTermBound else { return nil }
    let support = LeaderCommit.judge(entryTerm: bound.term, in: term)
    guard support == .contradicted, bound.term < term else { return .init(support) }
    let entry = LogEntry(index: index, term: bound.isExact ? .known(bound.term) : .unknown)
    // If every message has a line, none can have told the leader of another one's commit unseen.
    let mayBeLearned = !judge.record.kinds.declaresMessages && supportByLeaders(of: entry) == .supported
    guard !mayBeLearned else { return .supported }

    let shown = judge.record.witness(.committed(index, entryTerm: entry.term), at: step.place)
    let lines = [bound.line(), judge.record.roleWitness(at: office.election)]
    return step.wrong(
      .commitsOldTerm(entry, isOnEveryVoter: isOnEveryVoter(entry)), shown, because: lines, indices: indices)
  }

  /// The second half of rule 6.
  var quorum: RecordJudge.Outcome? {
    guard let office, step.after.deed != .sendsAsLeader || judge.assumes(.inference) else { return nil }
    guard let bound = entryTermBound else { return advancesInOffice ? .unknown : nil }
    guard bound.term == term else { return nil }
    let entry = LogPosition(term: term, index: index)
    let support = support(for: entry)
    guard support == .contradicted,
      let short = step.voters?.shortfall({ copy(of: entry, at: $0).copy != .absent })
    else { return .init(support) }
    let committed = LogEntry(index: index, term: .known(term))
    guard supportByLeaders(of: committed) != .supported, !isInitial(in: office) else { return .supported }

    let shown = judge.record.commitWitness(at: step.place)
    let holders = short.voters.filter { copy(of: entry, at: $0).copy != .absent }
    let lines =
      [judge.record.roleWitness(at: office.election)]
      + short.voters.flatMap { self.lines(about: entry, at: $0) }
    let late = short.voters.filter { !holders.contains($0) }.compactMap { lateCopy(of: entry, at: $0) }
    let helpers = late.map(judge.record.server)
    guard let helper = late.first, step.voters?.shortfall((holders + helpers).contains) == nil else {
      let known = holders.filter { copy(of: entry, at: $0).copy != .unknown }
      let tally = RuleFault.Tally(supporters: holders, shown: known, voterCount: short.count)
      let stale = short.voters.filter { keepsOtherEntry(than: entry, $0) && !holders.contains($0) }
      let isQuorumWithStale = step.voters?.shortfall((holders + stale).contains) == nil
      return step.wrong(.fewCopies(index, tally), shown, because: lines, indices: indices) {
        $0.staleHolders = isQuorumWithStale ? stale : []
      }
    }
    // A line of an append may be written after the term has changed.
    guard judge.excludes(.recordsAfterTermChange) else { return .unknown }
    let fault = RuleFault.countsLaterTerm(index, helper: helpers[0], helperTerm: judge.record[helper].term)
    return step.wrong(fault, shown, because: lines + [judge.record.logWitness(at: helper)], indices: indices)
  }

  /// Counts the copies of an entry at this step, as if one server had none.
  func support(for entry: LogPosition, without server: ServerID? = nil) -> Support {
    guard let voters = step.voters else { return .unsupported }
    return LeaderCommit.judge(among: voters, in: entry.term) {
      $0 == server ? .absent : copy(of: entry, at: $0).copy
    }
  }

  private var quotedTerm: Term? {
    step.after.deed == .commits && step.after.quoted?.term != .zero ? step.after.quoted?.term : nil
  }

  /// Whether the record may show a leader's last commit together with its next role.
  private func mayBeOwnCommit(_ entry: LogEntry) -> Bool {
    guard step.before.leads, entry.term.agrees(with: .known(step.before.term)) else { return false }
    let support = support(for: LogPosition(term: step.before.term, index: index))
    // Damage is more likely the work of this commit than of copies that no line shows.
    return judge.assumes(.inference) ? support == .supported : support != .contradicted
  }

  /// Whether the server commits as leader, and does not only show what it had learned before.
  private var advancesInOffice: Bool {
    guard step.before.leads, step.before.term == term, step.after.deed != .sendsAsLeader else { return false }
    // What an event does may happen in a later term than the state before it.
    if step.after.followsOwnState { return step.latestTerm == term && step.before.showsCommit }
    if step.after.deed == .commits, judge.assumes(.writing) { return true }
    return step.after.isTermExact && step.before.showsCommit
  }

  /// The term of the committed entry, or an upper bound on it.
  private var entryTermBound: (term: Term, isExact: Bool, line: () -> Witness?)? {
    if let quotedTerm { return (quotedTerm, true, { nil }) }
    let isWritten =
      judge.assumes(.writing) && judge.record.kinds.hasAppendLines && step.after.logBasis != .inferred
    let log = isWritten ? step.after.log : judge.log(at: step.place)
    if let known = log.term(at: index) {
      return (known, true, { origin(of: LogPosition(term: known, index: index)) })
    }
    let campaign = step.past.prefix { judge.record[$0].term == term }.filter {
      judge.record[$0].role == .candidate
    }
    let ends = (campaign + (office?.election).asList).compactMap { place -> (place: Place, end: LogEnd)? in
      let state = judge.record[place]
      if state.deed == .sendsVoteRequest, let claim = state.quoted { return (place, LogEnd(claim)) }
      let log = judge.log(at: place)
      guard let end = log.end, !state.leads || (log.last?.term).isKnownBelow(term) else { return nil }
      return (place, LogEnd(index: .known(end), term: Observed(log.last?.term)))
    }
    guard let elected = ends.min(by: { $0.end.index.value ?? .zero < $1.end.index.value ?? .zero }) else {
      return nil
    }
    guard index <= elected.end.index.value ?? .zero else { return (term, true, { nil }) }
    let statement: Statement =
      judge.record[elected.place].leads
      ? .logEnd(elected.end) : .candidateLog(candidate: step.server, term, elected.end)
    return (Term(term.rawValue - 1), false, { judge.record.witness(statement, at: elected.place) })
  }

  /// Whether each voter has the entry before it leaves the leader's term, so that no later leader can lack it.
  private func isOnEveryVoter(_ entry: LogEntry) -> Bool {
    guard let position = entry.position.value, judge.electorate.areAllShown(in: judge.record, .voters) else {
      return false
    }
    return judge.record.histories.indices.allSatisfy { history in
      let last = judge.record.lastPlace(inHistory: history, before: term.next).map { judge.record[$0] }
      return last?.isTermExact == true && last?.log.holds(position) == true
    }
  }

  private func origin(of entry: LogPosition) -> Witness? {
    let first = step.past.prefix { judge.record[$0].log.holds(entry) == true }.last
    guard let first, judge.record[first].deed == .appends else {
      return judge.record.logWitness(at: first ?? step.place)
    }
    return judge.record.witness(.appended(LogEntry(index: entry.index, term: .known(entry.term))), at: first)
  }

  /// Whether the entry was in the log before the campaign, as those are with which a cluster is founded.
  private func isInitial(in office: TermRecord.Office) -> Bool {
    office.election.previous.map { judge.record[$0].log.term(at: index) == term } ?? false
  }

  /// Rule 5 with the other leaders since the entry's term.
  ///
  /// - Parameter needsEntry: whether a leader counts only if it is shown to have this entry, and not only a snapshot.
  private func supportByLeaders(of entry: LogEntry, needsEntry: Bool = false) -> Support {
    let latest = step.latestTerm
    let earliest = min(entry.term.value ?? judge.record.offices.first?.term ?? .zero, latest)
    let others = step.offices(in: earliest...latest).filter { $0?.server != step.server || $0?.term != term }
    let log = judge.log(at: step.place)
    func hasEntry(_ leader: TermLeader?) -> Bool {
      if let position = entry.position.value { return leader?.holds(position) == true }
      guard let leader else { return false }
      return leader.log.possibleTerms(at: index).upperBound <= log.possibleTerms(at: index).upperBound
    }
    let leaders = others.map { $0.map { leader(of: $0) } }.filter { !needsEntry || hasEntry($0) }
    let support = LearnedCommit.judge(entry, of: log, in: latest, leaders: leaders)
    let hadCommitted = step.past.contains { judge.record[$0].commitIndex >= index }
    return hadCommitted ? .supported : support
  }

  /// A leader with what it had committed by this step.
  private func leader(of office: TermRecord.Office) -> TermLeader {
    let kinds = judge.record.kinds
    let showsCommits = judge.record.coverage.showsLeadersCommits && kinds.hasCommitLines && !kinds.hasReplies
    let last = Place(history: office.stay.history, index: office.stay.indices.upperBound - 1)
    let next = judge.record.place(after: last).map { judge.record[$0] }
    let mayHaveCommitted =
      judge.record[last].leads && next?.commitIndex ?? .zero >= index && next?.deed != .commits
      && last != step.previous
    let isShownLate =
      kinds.hasOnlyStates && judge.record.coverage.showsCommitsLate && !judge.assumes(.inference)
    let showsEach = showsCommits || kinds.hasOnlyStates && judge.record[last].showsCommit && !isShownLate
    let isFinal =
      showsEach && !mayHaveCommitted && step.trustsAbsence(inHistory: last.history, through: office.term)
    let commit =
      isFinal || judge.assumes(.order)
      ? office.stay.places.first { judge.record[$0].commitIndex >= index } : nil
    let isLate = !isShownLate && commit.map { step.comesTooEarly(for: .commit(index), at: $0) } == true
    return TermLeader(
      term: office.term, log: judge.leader(of: office).log,
      commitIndex: isLate ? index.previous : office.commitIndex,
      isFinal: isFinal || isLate)
  }

  /// A server's copy of an entry, with the state that shows it or its absence.
  private func copy(of entry: LogPosition, at server: ServerID) -> (copy: LeaderCommit.Copy, place: Place?) {
    if let place = judge.record.copy(of: entry, at: server) {
      let isLate = server != step.server && step.comesTooEarly(for: .copy(entry), at: place)
      let earlier = place.previous.map { min(judge.record[$0].term, judge.record[place].term) } ?? entry.term
      return (isLate ? .absent : .stored(in: earlier), place)
    }
    let isAcknowledged = judge.record.hasReply(
      of: server, to: step.server, in: entry.term, reaching: entry.index)
    // A server's own log outranks what it has told its leader.
    let isDisproved = isAcknowledged && outlastsCommit(withOtherEntryThan: entry, server)
    if server == step.server || isAcknowledged && !isDisproved { return (.stored(in: entry.term), nil) }
    guard judge.assumes(.writing), let history = judge.record.histories(of: server).sole,
      let last = judge.record.lastPlace(inHistory: history, before: entry.term.next)
    else { return (.unknown, nil) }
    return absence(of: entry, after: last)
  }

  /// Whether a line states another entry at that index after this step, or when the server leaves the entry's term.
  ///
  /// An earlier line may precede the request that replaced it.
  private func outlastsCommit(withOtherEntryThan entry: LogPosition, _ server: ServerID) -> Bool {
    let stay = judge.record.places(of: server, in: entry.term).suffix(RecordJudge.lookaround)
    let later =
      stay.filter { step.isOutlasted(by: $0) } + stay.last.flatMap(judge.record.place(after:)).asList
    return later.contains { place in
      let log = judge.log(at: place)
      let isStated = judge.record[place].statesLog && !judge.record[place].isRestart
      return isStated && log.term(at: entry.index).isKnownBelow(entry.term)
    }
  }

  /// Whether a server has had another entry at that index in an entry's term.
  private func keepsOtherEntry(than entry: LogPosition, _ server: ServerID) -> Bool {
    judge.record.places(of: server, in: entry.term).suffix(RecordJudge.lookaround).contains { place in
      let log = judge.log(at: place)
      return log.reach >= entry.index && log.holds(entry) == false
    }
  }

  /// Whether a server that shows no copy had none, by its last state in or before the entry's term.
  private func absence(of entry: LogPosition, after last: Place) -> (copy: LeaderCommit.Copy, place: Place?) {
    let kinds = judge.record.kinds
    let log = judge.log(at: last)
    let isInferred = judge.assumes(.inference)
    let isWhole = step.trustsAbsence(inHistory: last.history, through: entry.term)
    guard log.holds(entry) == false else {
      let wouldShowCopy =
        kinds.hasAcknowledgements || judge.record.coverage.followersAppend && kinds.isReadAsWritten
      return (isInferred && isWhole && wouldShowCopy ? .absent : .unknown, nil)
    }
    // Some programs record appends only in the code of a leader.
    let followersAppend = judge.record.coverage.followersAppend || isInferred
    guard followersAppend || judge.record[last].statesLog else { return (.unknown, nil) }
    if let next = judge.record.place(after: last), judge.log(at: next) == log, !judge.record[next].isRestart,
      followersAppend || judge.record[next].statesLog
    {
      return (.absent, next)
    }
    if step.isOutlasted(by: last) { return (.absent, last) }
    let hasEachAppend =
      kinds.hasAppendLines && (!kinds.omitsEntries || isInferred) && (followersAppend || kinds.isOrdered)
    return isWhole && (kinds.hasOnlyStates || hasEachAppend) ? (.absent, last) : (.unknown, nil)
  }

  /// A copy that a server took in a later term, and that the leader may have counted.
  private func lateCopy(of entry: LogPosition, at server: ServerID) -> Place? {
    guard let history = judge.record.histories(of: server).sole,
      let last = judge.record.lastPlace(inHistory: history, before: entry.term.next),
      let place = sequence(first: last, next: judge.record.place(after:)).dropFirst().prefix(
        RecordJudge.lookaround
      )
      .first(where: { judge.record[$0].mayHaveStored(entry) }),
      judge.record.copy(of: entry, at: server) == nil
    else { return nil }
    let ordered = RecordedStep(at: step.place, by: judge.assuming(.order))
    guard ordered?.precedes(place) == false else { return nil }
    if case .supported? = judge.outcome(of: .addition, at: place), !judge.record.kinds.isOrdered {
      return nil
    }
    return place
  }

  private func lines(about entry: LogPosition, at server: ServerID) -> [Witness?] {
    guard var place = copy(of: entry, at: server).place else { return [] }
    // A state that still lacks the entry says more than the late copy.
    if judge.record.kinds.hasOnlyStates, step.comesTooEarly(for: .copy(entry), at: place),
      judge.record[place].mayHaveStored(entry)
    {
      place = place.previous ?? place
    }
    let state = judge.record[place]
    var log = judge.record.logWitness(at: place) ?? judge.record.originOfLog(at: place)
    guard state.term <= entry.term else {
      return [judge.record.witness(.inTerm(state.term), at: place), log]
    }
    if judge.record.kinds.hasOnlyStates, state.deed == .shows, !state.mayHaveStored(entry) {
      log?.position = state.lastPosition
    }
    return [log]
  }
}
