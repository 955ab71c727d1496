import SafetyRules

/// Which servers held an entry when a leader committed it.
///
///     {"node":"S1","term":1,"role":"leader","log":[1],"commit":1}
///     {"node":"S2","term":1,"role":"follower","log":[],"commit":0}
///
/// Here S2's copy is absent. It takes the step of the commit from `CommitJudge`, and gives rule 6 each server's copy as stored, absent
/// or unknown. A copy is absent only if it would have had a line (law 1). `RecordedFormTests` and `WrongStepTests` test it.
struct CopyCount {
  typealias Place = TermRecord.Place
  /// A server's copy, with the state that shows it or its absence.
  typealias ShownCopy = (copy: LeaderCommit.Copy, place: Place?)

  let step: RecordedStep

  private var judge: RecordJudge { step.judge }

  /// Counts the copies of an entry, as if one server had none.
  func support(for entry: LogPosition, without server: ServerID? = nil) -> Support {
    guard let voters = step.voters else { return .unsupported }
    return LeaderCommit.judge(among: voters, in: entry.term) {
      $0 == server ? .absent : copy(of: entry, at: $0).copy
    }
  }

  func mayHold(_ entry: LogPosition, _ server: ServerID) -> Bool {
    copy(of: entry, at: server).copy != .absent
  }

  func copy(of entry: LogPosition, at server: ServerID) -> ShownCopy {
    let shown = shownCopy(of: entry, at: server)
    return shown.copy == .absent && step.mayFollowUnreadLog ? (.unknown, nil) : shown
  }

  private func shownCopy(of entry: LogPosition, at server: ServerID) -> ShownCopy {
    let isLeader = server == step.server
    if let place = judge.record.copy(of: entry, at: server) {
      if !isLeader, step.comesTooEarly(for: .copy(entry), at: place) { return (.absent, place) }
      // The server may have stored it in the term of the state before.
      let term = place.previous.map { min(judge.record[$0].term, judge.record[place].term) } ?? entry.term
      return (.stored(in: term), place)
    }
    if isLeader || hasAcknowledged(entry, server) { return (.stored(in: entry.term), nil) }
    guard judge.assumes(.everyChange), let last = lastPlace(of: server, upTo: entry.term) else {
      return (.unknown, nil)
    }
    return absence(of: entry, after: last)
  }

  /// A server's last state in or before a term; nil unless it has exactly one history.
  private func lastPlace(of server: ServerID, upTo term: Term) -> Place? {
    guard let history = judge.record.histories(of: server).sole else { return nil }
    return judge.record.lastPlace(inHistory: history, before: term.next)
  }

  /// A server's own log outranks what it has told its leader.
  private func hasAcknowledged(_ entry: LogPosition, _ server: ServerID) -> Bool {
    guard judge.record.hasReply(of: server, to: step.server, in: entry.term, reaching: entry.index) else {
      return false
    }
    return !outlastsCommit(withOtherEntryThan: entry, server) && !wouldHavePrinted(entry, server)
  }

  /// Whether a server prints each step, and has a state after the one in which it would have stored an entry.
  private func wouldHavePrinted(_ entry: LogPosition, _ server: ServerID) -> Bool {
    guard judge.record.kinds.statesShow(.log), judge.assumes(.promptness) else { return false }
    guard let last = lastPlace(of: server, upTo: entry.term) else { return false }
    return step.isOutlasted(by: last) || judge.record.place(after: last) != nil
  }

  /// Whether a line states another entry at that index after this step, or when the server leaves the entry's term.
  ///
  /// An earlier line may precede the request that replaced it.
  private func outlastsCommit(withOtherEntryThan entry: LogPosition, _ server: ServerID) -> Bool {
    let stay = judge.record.places(of: server, in: entry.term).suffix(RecordJudge.lookaround)
    let afterStay = stay.last.flatMap(judge.record.place(after:))
    let later = stay.filter { step.isOutlasted(by: $0) } + afterStay.asList
    return later.contains { place in
      guard judge.record[place].statesLog, !judge.record[place].isRestart else { return false }
      return judge.log(at: place).term(at: entry.index).isKnownBelow(entry.term)
    }
  }

  // MARK: - Absence

  /// Whether a server that shows no copy had none, by its last state in or before the entry's term.
  private func absence(of entry: LogPosition, after last: Place) -> ShownCopy {
    let log = judge.log(at: last)
    let isWhole = step.trustsAbsence(inHistory: last.history, through: entry.term)
    let lacksEntry = log.holds(entry) == false
    guard lacksEntry else {
      guard judge.assumes(.inference), isWhole, wouldShowCopy else { return (.unknown, nil) }
      return (.absent, nil)
    }
    guard isLogReliable(at: last) else { return (.unknown, nil) }
    // The server left the term with the same log.
    if let next = judge.record.place(after: last), judge.log(at: next) == log {
      if !judge.record[next].isRestart, isLogReliable(at: next) { return (.absent, next) }
    }
    if step.isOutlasted(by: last) { return (.absent, last) }
    guard isWhole, showsEachChangeOfLog else { return (.unknown, nil) }
    return (.absent, last)
  }

  /// Some programs record appends only in the code of a leader.
  private var recordsAppendsOfFollowers: Bool {
    judge.record.coverage.followersAppend || judge.assumes(.inference)
  }

  /// Whether a follower's log at a state is known to be up to date, and not only carried from an earlier line.
  private func isLogReliable(at place: Place) -> Bool {
    recordsAppendsOfFollowers || judge.record[place].statesLog
  }

  /// Whether a follower that stores an entry writes a line for its reply or its append.
  private var wouldShowCopy: Bool {
    if judge.record.kinds.hasAcknowledgements { return true }
    return judge.record.coverage.followersAppend && judge.record.kinds.needs.suggests(.everyChange)
  }

  private var showsEachChangeOfLog: Bool {
    let kinds = judge.record.kinds
    if kinds.statesShow(.log) { return true }
    guard kinds.hasAppendLines else { return false }
    if kinds.omitsEntries, !judge.assumes(.inference) { return false }
    return recordsAppendsOfFollowers || kinds.isOrdered
  }

  // MARK: - The circumstances of a wrong commit

  /// Whether each voter has the entry before it leaves the leader's term, so that no later leader can lack it.
  func isOnEveryVoter(_ entry: LogEntry) -> Bool {
    guard let position = entry.position.value, judge.electorate.areAllShown(in: judge.record, .voters) else {
      return false
    }
    return judge.record.histories.indices.allSatisfy { history in
      guard let last = judge.record.lastPlace(inHistory: history, before: step.after.term.next) else {
        return false
      }
      return judge.record[last].isTermExact && judge.record[last].log.holds(position) == true
    }
  }

  /// Whether a server has had another entry at that index in an entry's term.
  func keepsOtherEntry(than entry: LogPosition, _ server: ServerID) -> Bool {
    judge.record.places(of: server, in: entry.term).suffix(RecordJudge.lookaround).contains { place in
      let log = judge.log(at: place)
      return log.reach >= entry.index && log.holds(entry) == false
    }
  }

  /// A copy that a server took in a later term, and that the leader may have counted.
  func lateCopy(of entry: LogPosition, at server: ServerID) -> Place? {
    guard let last = lastPlace(of: server, upTo: entry.term) else { return nil }
    let later = sequence(first: last, next: judge.record.place(after:)).dropFirst()
    let stored = later.prefix(RecordJudge.lookaround).first { judge.record[$0].mayHaveStored(entry) }
    guard let stored, judge.record.copy(of: entry, at: server) == nil else { return nil }
    // The leader cannot have counted a copy whose line follows its commit.
    let ordered = RecordedStep(at: step.place, by: judge.assuming(.order))
    guard ordered?.precedes(stored) == false else { return nil }
    // Without an order, a copy that a later leader explains may also have come after the commit.
    if case .supported? = judge.outcome(of: .addition, at: stored), !judge.record.kinds.isOrdered {
      return nil
    }
    return stored
  }

  /// The lines that show a server's copy or its absence.
  func lines(about entry: LogPosition, at server: ServerID) -> [Witness?] {
    guard var place = copy(of: entry, at: server).place else { return [] }
    let statesShowLog = judge.record.kinds.statesShow(.log)
    // A state that still lacks the entry says more than the late copy.
    if statesShowLog, step.comesTooEarly(for: .copy(entry), at: place),
      judge.record[place].mayHaveStored(entry)
    {
      place = place.previous ?? place
    }
    let state = judge.record[place]
    var log = judge.record.logWitness(at: place) ?? judge.record.originOfLog(at: place)
    guard state.term <= entry.term else {
      return [judge.record.witness(.inTerm(state.term), at: place), log]
    }
    // Of the lines that repeat a state without the entry, the last is the strongest evidence.
    if statesShowLog, state.deed == .shows, !state.mayHaveStored(entry) { log?.position = state.lastPosition }
    return [log]
  }
}
