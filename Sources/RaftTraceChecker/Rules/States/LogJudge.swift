import SafetyRules

/// Asks rule 4 about a step that changes a log.
///
/// Raft §5.3. It takes one `RecordedStep`, and gives `RecordJudge` an outcome for the entries that the step removes and one for those
/// that it adds, or nil if there are none. `LeadersEntries` decides; this type finds the logs and the leaders, and chooses the fault that
/// describes a contradiction best. A step is wrong only if no leader and no `Habit` can explain it (law 1). `WrongStepTests` tests it.
struct LogJudge {
  private typealias Place = TermRecord.Place

  private let step: RecordedStep
  private let old: KnownLog
  private let new: KnownLog
  /// The first state since which the log was not shown, if that is a restart.
  private let restart: Place?
  /// The first entry of the old log that the new one lacks.
  private let removed: LogPosition?
  private var judge: RecordJudge { step.judge }

  init(_ step: RecordedStep) {
    self.step = step
    // A start that shows no log is compared at the next state, with the log before the start.
    let isAfterBareStart = step.before.isRestart && !step.before.statesLog
    let followsBareStart = isAfterBareStart && step.after.deed == .shows
    if step.after.isRestart {
      restart = step.place
    } else {
      restart = followsBareStart ? step.previous : nil
    }
    let beforeStart = followsBareStart ? step.previous.previous : nil
    old = step.judge.log(at: beforeStart ?? step.previous)
    new = step.judge.log(at: step.place)
    removed = old.firstEntry(missingFrom: new)
  }

  /// Whether the log may change without a leader's entries: by a snapshot, or by a rollback that the system declares.
  private var isExempt: Bool { judge.record.kinds.rollsBack || step.after.deed == .installs }

  /// Whether the server leads one term before, during and after the step.
  private var staysInOffice: Bool {
    guard step.before.leads, step.after.leads, step.before.term == step.after.term else { return false }
    if step.latestTerm == step.after.term { return true }
    return judge.assumes(.inference) && judge.record.offices(in: step.terms).count == 1
  }

  // MARK: - Entries that are removed

  var removal: RecordJudge.Outcome? {
    guard let removed, !isExempt else { return nil }
    let first = min(removed.index, new.end?.next ?? removed.index)
    let indices = first...max(first, old.reach)
    if staysInOffice { return removalByLeader(indices) }

    // What a start recovers is no leader's doing.
    var offices = step.after.isRestart ? [] : step.offices(in: step.terms)
    if step.seemsRestarted { offices.removeAll { $0 == nil } }
    let senders = offices.filter { $0?.server != step.server || step.before.leads }
    let branches = leaders(of: senders).map { $0.map { judge.leader($0, backTo: removed.index) } }
    let support = LeadersEntries.judge(removingFrom: removed, leaders: branches)
    guard support == .contradicted, step.showsChangeOfLog else { return .init(support) }
    return wrongRemoval(of: removed, indices, among: offices)
  }

  private func removalByLeader(_ indices: ClosedRange<LogIndex>) -> RecordJudge.Outcome {
    let support = LeadersEntries.judge(leadersLog: new, after: old, in: step.after.term)
    guard support == .contradicted else { return .supported }
    let origin = judge.record.originOfLog(at: step.previous)
    let shown = judge.record.logWitness(at: step.place)
    return step.wrong(.removesAsLeader(indices.lowerBound), shown, because: [origin], indices: indices)
  }

  /// Chooses the fault for a removal that none of these leaders has asked for.
  private func wrongRemoval(
    of removed: LogPosition, _ indices: ClosedRange<LogIndex>, among offices: [TermRecord.Office?]
  ) -> RecordJudge.Outcome {
    let first = indices.lowerBound
    let commit = dependentCommit(from: first)
    let losesOwnCommit = losesOwnCommit(from: first)
    let isTruncation = step.after.deed == .truncates
    // A restart may lose a copy on which no commit relies.
    if commit == nil, !isTruncation, mayBeUnwritten(losesOwnCommit: losesOwnCommit) { return .unknown }

    let origin = judge.record.originOfLog(at: step.previous)
    let shown = judge.record.logWitness(at: step.place)
    let reliance = commit.map(judge.record.commitWitness)
    if let restart, judge.record[restart].deed == .starts {
      let start = judge.record.startWitness(at: restart)
      let lines = [origin, reliance, restart == step.place ? nil : shown]
      return step.wrong(.forgetsEntry(removed), start, because: lines, indices: indices) {
        $0.circumstances.losesOwnCommit = losesOwnCommit
      }
    }
    // Only an acknowledgement says that the server ever had the entry.
    if case .acknowledged? = origin?.statement, !step.before.statesLog, !isTruncation {
      return step.wrong(.lacksEntry(first), shown, because: [origin], indices: indices)
    }
    if let former = earlierLeader(replacing: removed) {
      let stepDown = judge.record.places(of: former.server, in: step.after.term).first
      // The order of the lines need not be declared for them to make one reading unlikely.
      let ordered = RecordedStep(at: step.place, by: judge.assuming(.order))
      let earlierStepDown = stepDown.flatMap { ordered?.precedes($0) == false ? $0 : nil }
      let fault = Values.followsEarlierLeader(
        removed, leader: former.server, led: former.term, mayHaveSentLater: earlierStepDown != nil)
      let arrival = judge.record.places(of: step.server, in: step.before.term).first.map {
        judge.record.witness(.inTerm(step.before.term), at: $0)
      }
      let lines =
        [origin, arrival, earlierStepDown.map(judge.record.roleWitness)] + lines(of: former, at: new.reach)
      return step.wrong(fault, shown, because: lines, indices: indices)
    }
    let office = offices.last { $0?.server != step.server } ?? nil
    let fault = Values.removesEntry(removed, leader: office?.server)
    let lines = [origin, reliance] + lines(of: office, at: removed.index)
    return step.wrong(fault, shown, because: lines, indices: indices) { faulty in
      faulty.circumstances.losesOwnCommit = losesOwnCommit
      faulty.circumstances.seemsRestarted = step.seemsRestarted
    }
  }

  /// The leader of a term before the server's own, whose entries take the place of a removed one.
  private func earlierLeader(replacing removed: LogPosition) -> TermRecord.Office? {
    guard restart == nil, !step.seemsRestarted, let last = new.last else { return nil }
    let isReplacement = last.index >= removed.index && old.holds(last) == false
    guard isReplacement, last.term < step.terms.lowerBound else { return nil }
    guard let office = creator(ofEntriesOf: last.term), office.server != step.server else { return nil }
    return judge.leader(of: office).holds(last) == true ? office : nil
  }

  /// Whether a restart, which printed states need not show, may have lost a copy that was not written yet.
  private func mayBeUnwritten(losesOwnCommit: Bool) -> Bool {
    if judge.assumes(.noHabits) { return false }
    guard judge.record.kinds.statesShow(.log) else { return restart != nil }
    guard step.isInTime else { return true }
    let isUnmarked = restart.map { judge.record[$0].deed == .mayStart } ?? true
    if isUnmarked, judge.excludes(.restartsWithoutMark) { return false }
    let keepsCommit = step.before.commitIndex > .zero && !step.after.lowersCommit
    if restart == nil, keepsCommit, judge.excludes(.keepsCommitInRestart) { return false }
    if losesOwnCommit, judge.assumes(.durability) { return false }
    return restart == nil || !judge.excludes(.losesUnsentEntries)
  }

  /// Whether the server had printed a commit index that covers an entry which it now loses.
  private func losesOwnCommit(from first: LogIndex) -> Bool {
    let history = judge.record.histories[step.place.history]
    let earlier = history.stateBeforeRestart(shownAt: step.place.index) ?? step.before
    return judge.record.kinds.statesShow(.log) && first <= earlier.commitIndex
  }

  /// A leader's commit that has no quorum without the copies which this step loses.
  private func dependentCommit(from first: LogIndex) -> Place? {
    for run in old.runs(from: first) {
      guard let office = creator(ofEntriesOf: run.term) else { continue }
      let committed = LogPosition(term: run.term, index: min(run.last, office.commitIndex))
      guard committed.index >= max(first, run.first) else { continue }
      let place = office.stay.places.first { judge.record[$0].commitIndex >= committed.index }
      guard let place, let commit = RecordedStep(at: place, by: judge) else { continue }
      guard !mayRegain(committed, before: commit) else { continue }
      if CommitJudge(commit).support(for: committed, without: step.server) == .contradicted { return place }
    }
    return nil
  }

  /// Whether the server may have stored a lost entry again, in time for its commit.
  private func mayRegain(_ entry: LogPosition, before commit: RecordedStep) -> Bool {
    judge.record.places(of: step.server, in: entry.term).contains { place in
      guard place.index > step.place.index, judge.record[place].mayHaveStored(entry) else { return false }
      return !commit.comesTooEarly(for: .copy(entry), at: place)
    }
  }

  // MARK: - Entries that are added

  var addition: RecordJudge.Outcome? {
    if step.after.deed == .sendsAcknowledgement { return lateAcknowledgement }
    guard restart == nil, !isExempt, let end = old.end, let last = new.end else { return nil }
    let first = min(removed?.index ?? end.next, end.next)
    guard first <= last else { return nil }
    if staysInOffice { return creation(first...last) }

    var added = new
    // A specification may replace a log entry by entry.
    if last <= end { added.truncate(from: first.next) }
    let offices = step.offices(in: step.terms)
    let support = LeadersEntries.judge(addingFrom: first, to: added, leaders: leaders(of: offices))
    guard support != .supported, judge.assumes(.everyChange), let entry = added.last else {
      return .init(support)
    }
    let office = offices.last { $0 != nil } ?? nil
    let isContradicted = support == .contradicted
    let isTooLateToFound = isContradicted && office != nil && followsFounding
    guard isTooLateToFound || !step.mayBeInitial(LogEntry(index: entry.index, term: .known(entry.term)))
    else {
      return nil
    }

    if let conflict = keptConflict(before: first, in: added, of: isContradicted ? office : nil) {
      return conflict
    }
    guard isContradicted, showsTimeOfAppend else { return .unknown }
    let firstForeign = office.flatMap { office in
      added.firstEntry(from: first) { leader(of: office).holds($0) == false }
    }
    return foreignEntry(firstForeign ?? entry, first...last, of: office)
  }

  /// Whether the server was in the first leader's term already, so that a leader has each entry that has founded the cluster.
  private var followsFounding: Bool {
    guard let first = judge.record.offices.first else { return false }
    return step.before.isTermExact && step.before.term >= first.term
  }

  /// A line of an append may be written when the entry reaches the disk, and so after the term has changed.
  private var showsTimeOfAppend: Bool {
    guard step.after.deed == .appends else { return true }
    if judge.excludes(.recordsAfterTermChange) { return true }
    return step.trustsAbsence && judge.assumes(.order)
  }

  /// The fault of a follower that stores an entry which its leader does not have.
  private func foreignEntry(
    _ entry: LogPosition, _ indices: ClosedRange<LogIndex>, of office: TermRecord.Office?
  ) -> RecordJudge.Outcome {
    let arrival = judge.record.places(of: step.server, in: step.after.term).first
    let lines = lines(of: office, at: entry.index) + [arrival.map(judge.record.voteWitness)]
    let shown = judge.record.logWitness(at: step.place)
    let fault = Values.storesForeignEntry(entry, leader: office?.server)
    return step.wrong(fault, shown, because: lines, indices: indices)
  }

  /// A leader creates only entries of its own term.
  private func creation(_ indices: ClosedRange<LogIndex>) -> RecordJudge.Outcome? {
    let term = step.after.term
    let support = LeadersEntries.judge(leadersLog: new, after: old, in: term)
    guard support == .contradicted,
      let entry = new.firstEntry(from: indices.lowerBound, where: { $0.term != term })
    else { return .init(support) }
    let shown = judge.record.logWitness(at: step.place)
    // The replay judges a recorded append, and `LeaderAppendOnly` an entry that is replaced.
    let isShownAppend = step.after.isState && old.end.isKnownBelow(entry.index)
    return step.wrong(.createsInOtherTerm(entry), shown, because: [], indices: indices) {
      $0.bearsOnVerdict = isShownAppend
    }
  }

  /// Compares the entry before the new ones with the log of the follower's leader, or else with that of their creator.
  private func keptConflict(before first: LogIndex, in log: KnownLog, of known: TermRecord.Office?)
    -> RecordJudge.Outcome?
  {
    guard let term = log.term(at: first), let ownTerm = log.term(at: first.previous) else { return nil }
    let own = LogPosition(term: ownTerm, index: first.previous)
    let firstNew = LogPosition(term: term, index: first)
    let sender = known.flatMap { self.leader(of: $0).holds(firstNew) == false ? nil : $0 }
    guard let office = sender ?? creator(ofEntriesOf: term) else { return nil }
    let leader = judge.leader(of: office)
    guard leader.holds(own) == false else { return nil }
    guard LeadersEntries.judge(addingFrom: first, to: log, leaders: [leader]) == .contradicted else {
      return nil
    }
    let conflict = log.firstEntry { leader.holds($0) == false } ?? own
    let fault = Values.keepsConflict(own, leadersTerm: leader.log.term(at: own.index))
    let shown = judge.record.logWitness(at: step.place)
    let lines = [judge.record.originOfLog(at: step.previous)] + lines(of: office, at: own.index)
    return step.wrong(fault, shown, because: lines, indices: min(conflict.index, own.index)...new.reach)
  }

  /// An acknowledgement to the leader of an earlier term, for an entry that the server did not have in that term.
  private var lateAcknowledgement: RecordJudge.Outcome? {
    guard let promise = step.after.quoted, promise.term < step.after.term else { return nil }
    guard judge.record.copy(of: promise, at: step.server) == nil, let vote = earlierVote else { return nil }
    let request = judge.record.histories[step.place.history].lateRequests[step.after.position]
    // The request arrived before the vote, and its handler went on after it.
    let isInterrupted = (request?.position).isKnownBelow(judge.record[vote].position)
    let arrivesLate = request != nil && !isInterrupted
    // Without such a line, the server may have stored the entry before its vote, and only sent the reply late.
    let storesLate = step.before.deed == .appends || arrivesLate
    let isProven = storesLate ? judge.excludes(.recordsAfterTermChange) : judge.assumes(.inference)
    guard isProven else { return .unknown }

    let fault = Values.acceptsAfterVote(
      promise.index, requestTerm: promise.term, isInterrupted: isInterrupted)
    let shown = judge.record.logWitness(at: step.place)
    let lines = [request, judge.record.voteWitness(at: vote)]
    return step.wrong(fault, shown, because: lines, indices: LogIndex(1)...promise.index)
  }

  /// The first state of the step's term, before the step, in which the server has voted for another or for itself.
  private var earlierVote: Place? {
    judge.record.places(of: step.server, in: step.after.term).first { place in
      guard place.index < step.place.index else { return false }
      return judge.record[place].votedFor != nil || judge.record[place].seeksOffice
    }
  }

  // MARK: - Leaders

  /// The leader of a term; nil unless exactly one is shown.
  private func creator(ofEntriesOf term: Term) -> TermRecord.Office? {
    judge.record.offices(in: term...term).sole
  }

  /// Nil stands for a leader that may have no line.
  private func leaders(of offices: [TermRecord.Office?]) -> [TermLeader?] {
    offices.map { $0.map(leader) }
  }

  private func leader(of office: TermRecord.Office) -> TermLeader {
    judge.leader(of: office, isFinal: office.server != step.server && showsEachCreation)
  }

  /// Only an ordered trace of every append shows that a leader has created no further entry.
  private var showsEachCreation: Bool {
    let kinds = judge.record.kinds
    guard kinds.isOrdered, step.trustsAbsence, !step.mayFollowUnreadLog else { return false }
    if kinds.statesShow(.log) { return true }
    return kinds.hasAppendLines && !kinds.omitsEntries && !kinds.hasReplies
  }

  /// The lines that show a leader, and what its log has at an index.
  private func lines(of office: TermRecord.Office?, at index: LogIndex) -> [Witness?] {
    guard let office else { return [] }
    let holder = office.stay.places.first { judge.record[$0].leads && judge.record[$0].log.reach >= index }
    return [
      judge.record.roleWitness(at: office.election),
      judge.record.originOfLog(at: holder ?? office.longestLog),
    ]
  }
}
