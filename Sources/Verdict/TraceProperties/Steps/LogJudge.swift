import SafetyRules
import TraceCore

/// Asks rule 4 about a step that changes a log.
struct LogJudge {
  private typealias Place = TermRecord.Place

  private let step: RecordedStep
  private let old: KnownLog
  private let new: KnownLog
  /// The first state since which the log was not shown, if that is a restart.
  private let restart: Place?
  private let removed: LogPosition?
  private var judge: RecordJudge { step.judge }

  init(_ step: RecordedStep) {
    self.step = step
    let followsBareStart = step.before.isRestart && !step.before.statesLog && step.after.deed == .shows
    restart = step.after.isRestart ? step.place : followsBareStart ? step.previous : nil
    old = step.judge.log(at: followsBareStart ? step.previous.previous ?? step.previous : step.previous)
    new = step.judge.log(at: step.place)
    removed = old.firstEntry(missingFrom: new)
  }

  var removal: RecordJudge.Outcome? {
    guard let removed, !judge.record.kinds.rollsBack, step.after.deed != .installs else {
      return nil
    }
    let first = min(removed.index, new.end?.next ?? removed.index)
    let indices = first...max(first, old.reach)
    let origin = judge.record.originOfLog(at: step.previous)
    let shown = judge.record.logWitness(at: step.place)
    if staysInOffice {
      guard LeadersEntries.judge(leadersLog: new, after: old, in: step.after.term) == .contradicted else {
        return .supported
      }
      return step.wrong(.removesAsLeader(first), shown, because: [origin], indices: indices)
    }
    // What a start recovers is no leader's doing.
    var offices = step.after.isRestart ? [] : step.offices(in: step.terms)
    if step.seemsRestarted { offices.removeAll { $0 == nil } }
    let leaders = offices.filter { $0?.server != step.server || step.before.leads }.map {
      $0.map { leader(of: $0) }
    }
    let support = LeadersEntries.judge(removingFrom: removed, leaders: leaders)
    guard support == .contradicted, step.showsChangeOfLog else { return .init(support) }
    let commit = dependentCommit(from: first)
    let losesOwnCommit = losesOwnCommit(from: first)
    guard commit != nil || step.after.deed == .truncates || !mayBeUnwritten(losesOwnCommit: losesOwnCommit)
    else {
      return .unknown
    }
    let reliance = commit.map(judge.record.commitWitness)
    if let restart, judge.record[restart].deed == .starts {
      let lines = [origin, reliance, restart == step.place ? nil : shown]
      return step.wrong(
        .forgetsEntry(removed), judge.record.startWitness(at: restart), because: lines, indices: indices
      ) { $0.losesOwnCommit = losesOwnCommit }
    }
    if case .acknowledged? = origin?.statement, !step.before.statesLog, step.after.deed != .truncates {
      return step.wrong(.lacksEntry(first), shown, because: [origin], indices: indices)
    }
    if let former = earlierLeader(replacing: removed) {
      let fault = RuleFault.followsEarlierLeader(removed, leader: former.server, led: former.term)
      let arrival = judge.record.places(of: step.server, in: step.before.term).first.map {
        judge.record.witness(.inTerm(step.before.term), at: $0)
      }
      return step.wrong(
        fault, shown, because: [origin, arrival] + lines(of: former, at: new.reach), indices: indices)
    }
    let office = offices.last { $0?.server != step.server } ?? nil
    return step.wrong(
      .removesEntry(removed, leader: office?.server), shown,
      because: [origin, reliance] + lines(of: office, at: removed.index), indices: indices
    ) { faulty in
      faulty.losesOwnCommit = losesOwnCommit
      faulty.seemsRestarted = step.seemsRestarted
    }
  }

  var addition: RecordJudge.Outcome? {
    if step.after.deed == .sendsAcknowledgement { return lateAcknowledgement }
    guard restart == nil, !judge.record.kinds.rollsBack, step.after.deed != .installs, let end = old.end,
      let last = new.end,
      case let first = min(removed?.index ?? end.next, end.next), first <= last
    else { return nil }

    if staysInOffice { return creation(first...last) }
    var added = new
    // A specification may replace a log entry by entry.
    if last <= end { added.truncate(from: first.next) }
    let offices = step.offices(in: step.terms)
    let support = LeadersEntries.judge(
      addingFrom: first, to: added, leaders: offices.map { $0.map { leader(of: $0) } })
    guard support != .supported, judge.assumes(.writing), let entry = added.last else {
      return .init(support)
    }
    guard !step.mayBeInitial(LogEntry(index: entry.index, term: .known(entry.term))) else { return nil }
    let office = offices.last { $0 != nil } ?? nil
    if let conflict = keptConflict(before: first, in: added, of: support == .contradicted ? office : nil) {
      return conflict
    }
    // A line of an append may be written when the entry reaches the disk, and so after the term has changed.
    let showsItsTime =
      step.after.deed != .appends || judge.excludes(.recordsAfterTermChange)
      || step.trustsAbsence && judge.assumes(.order)
    guard support == .contradicted, showsItsTime else { return .unknown }
    let foreign =
      office.flatMap { office in added.firstEntry(from: first) { leader(of: office).holds($0) == false } }
      ?? entry
    let arrival = judge.record.places(of: step.server, in: step.after.term).first.map(
      judge.record.voteWitness)
    return step.wrong(
      .storesForeignEntry(foreign, leader: office?.server), judge.record.logWitness(at: step.place),
      because: lines(of: office, at: foreign.index) + [arrival], indices: first...last)
  }

  /// The leader of a term before the server's own, whose entries take the place of a removed one.
  private func earlierLeader(replacing removed: LogPosition) -> TermRecord.Office? {
    guard restart == nil, !step.seemsRestarted, let last = new.last, last.index >= removed.index,
      last.term < step.terms.lowerBound, old.holds(last) == false,
      let office = judge.record.offices(in: last.term...last.term).sole, office.server != step.server
    else { return nil }
    return judge.leader(of: office).holds(last) == true ? office : nil
  }

  private var staysInOffice: Bool {
    guard step.before.leads, step.after.leads, step.before.term == step.after.term else { return false }
    return step.latestTerm == step.after.term
      || judge.record.offices(in: step.terms).count == 1 && judge.assumes(.inference)
  }

  /// Whether a restart, which printed states need not show, may have lost a copy that was not written yet.
  private func mayBeUnwritten(losesOwnCommit: Bool) -> Bool {
    if judge.assumes(.noHabits) { return false }
    guard judge.record.kinds.hasOnlyStates else { return restart != nil }
    guard step.isInTime else { return true }
    let isUnmarked = restart.map { judge.record[$0].deed == .mayStart } ?? true
    if isUnmarked, judge.excludes(.restartsWithoutMark) { return false }
    let keepsCommit = restart == nil && step.before.commitIndex > .zero && !step.after.isCommitWithheld
    if keepsCommit, judge.excludes(.keepsCommitInRestart) { return false }
    if losesOwnCommit, judge.assumes(.durability) { return false }
    return restart == nil || !judge.excludes(.losesUnsentEntries)
  }

  /// Whether the server had printed a commit index that covers an entry which it now loses.
  private func losesOwnCommit(from first: LogIndex) -> Bool {
    let history = judge.record.histories[step.place.history]
    let earlier = history.stateBeforeRestart(shownAt: step.place.index) ?? step.before
    return judge.record.kinds.hasOnlyStates && first <= earlier.commitIndex
  }

  /// Only an ordered trace of every append shows that a leader has created no further entry.
  private func leader(of office: TermRecord.Office) -> TermLeader {
    let kinds = judge.record.kinds
    let showsAppends = kinds.hasOnlyStates || kinds.hasAppendLines && !kinds.omitsEntries && !kinds.hasReplies
    let isFinal = step.trustsAbsence && kinds.isOrdered && showsAppends && office.server != step.server
    return judge.leader(of: office, isFinal: isFinal)
  }

  private func creation(_ indices: ClosedRange<LogIndex>) -> RecordJudge.Outcome? {
    let term = step.after.term
    let support = LeadersEntries.judge(leadersLog: new, after: old, in: term)
    guard support == .contradicted,
      let entry = new.firstEntry(from: indices.lowerBound, where: { $0.term != term })
    else { return .init(support) }
    return step.wrong(
      .createsInOtherTerm(entry), judge.record.logWitness(at: step.place), because: [], indices: indices)
  }

  /// Compares the entry before the new ones with the log of the follower's leader, or else with that of their creator.
  private func keptConflict(before first: LogIndex, in log: KnownLog, of known: TermRecord.Office?)
    -> RecordJudge.Outcome?
  {
    guard let term = log.term(at: first), let ownTerm = log.term(at: first.previous) else { return nil }
    let own = LogPosition(term: ownTerm, index: first.previous)
    let sender = known.flatMap {
      self.leader(of: $0).holds(LogPosition(term: term, index: first)) == false ? nil : $0
    }
    guard let office = sender ?? judge.record.offices(in: term...term).sole else { return nil }
    let leader = judge.leader(of: office)
    guard leader.holds(own) == false,
      LeadersEntries.judge(addingFrom: first, to: log, leaders: [leader]) == .contradicted
    else { return nil }
    let conflict = log.firstEntry { leader.holds($0) == false } ?? own
    return step.wrong(
      .keepsConflict(own, leadersTerm: leader.log.term(at: own.index)),
      judge.record.logWitness(at: step.place),
      because: [judge.record.originOfLog(at: step.previous)] + lines(of: office, at: own.index),
      indices: min(conflict.index, own.index)...new.reach)
  }

  /// An acknowledgement to the leader of an earlier term, for an entry that the server did not have in that term.
  private var lateAcknowledgement: RecordJudge.Outcome? {
    guard let promise = step.after.quoted, promise.term < step.after.term,
      judge.record.copy(of: promise, at: step.server) == nil,
      let vote = judge.record.places(of: step.server, in: step.after.term).first(where: {
        $0.index < step.place.index && (judge.record[$0].votedFor != nil || judge.record[$0].seeksOffice)
      })
    else { return nil }
    let request = judge.record.histories[step.place.history].lateRequests[step.after.position]
    let isInterrupted = request.map { $0.position < judge.record[vote].position } ?? false
    // Without such a line, the server may have stored the entry before its vote, and only sent the reply late.
    let storesLate = step.before.deed == .appends || request != nil && !isInterrupted
    guard storesLate ? judge.excludes(.recordsAfterTermChange) : judge.assumes(.inference) else {
      return .unknown
    }
    return step.wrong(
      .acceptsAfterVote(promise.index, requestTerm: promise.term, isInterrupted: isInterrupted),
      judge.record.logWitness(at: step.place), because: [request, judge.record.voteWitness(at: vote)],
      indices: LogIndex(1)...promise.index)
  }

  /// A leader's commit that has no quorum without the copies which this step loses.
  private func dependentCommit(from first: LogIndex) -> Place? {
    for run in old.runs(from: first) {
      guard let office = judge.record.offices(in: run.term...run.term).sole else { continue }
      let committed = LogPosition(term: run.term, index: min(run.last, office.commitIndex))
      guard committed.index >= max(first, run.first),
        let place = office.stay.places.first(where: { judge.record[$0].commitIndex >= committed.index }),
        let commit = RecordedStep(at: place, by: judge)
      else { continue }
      let regains = judge.record.places(of: step.server, in: run.term).contains {
        $0.index > step.place.index && judge.record[$0].mayHaveStored(committed)
          && !commit.comesTooEarly(for: .copy(committed), at: $0)
      }
      if !regains, CommitJudge(commit).support(for: committed, without: step.server) == .contradicted {
        return place
      }
    }
    return nil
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
