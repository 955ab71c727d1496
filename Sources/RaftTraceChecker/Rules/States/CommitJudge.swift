import SafetyRules

/// Asks rules 5 and 6 about a step that raises a commit index.
///
/// It takes one `RecordedStep`, and gives `RecordJudge` an outcome for each question, or nil if the question does not apply to the step.
/// It only finds the values, and `LearnedCommit` and `LeaderCommit` decide. `LeadersCommits` knows what other leaders had committed, and
/// `CopyCount` which servers held an entry. `RecordedFormTests` and `WrongStepTests` test all three.
struct CommitJudge {
  private typealias Place = TermRecord.Place

  /// The term of the committed entry, or an upper bound on it.
  private struct EntryTerm {
    let term: Term
    var isExact = true
    /// Finds the line that shows it, which only a wrong step needs.
    var line: () -> Witness? = { nil }
  }

  private var step: RecordedStep
  private var judge: RecordJudge { step.judge }
  private var term: Term { step.after.term }
  /// The new commit index.
  private var index: LogIndex { step.after.commitIndex }
  private var indices: ClosedRange<LogIndex> { step.before.commitIndex.next...index }
  /// The server's own leadership in its term; nil if it never led that term.
  private var office: TermRecord.Office? { judge.record.office(of: step.server, in: term) }

  init(_ step: RecordedStep) {
    self.step = step
    guard judge.record.kinds.firstGap != nil, step.after.leads else { return }
    self.step.beginning = step.past.first { judge.log(at: $0).end.isKnownBelow(index) }
  }

  /// The entry's term, if the line of the commit states it.
  private var quotedTerm: Term? {
    guard step.after.deed == .commits, let quoted = step.after.quoted?.term else { return nil }
    return quoted == .zero ? nil : quoted
  }

  // MARK: - Rule 5: a follower commits only what a leader has committed

  /// Rule 5, for a server that does not lead.
  var learned: RecordJudge.Outcome? {
    let log = judge.log(at: step.place)
    let entry = LogEntry(index: index, term: Observed(quotedTerm ?? log.term(at: index)))
    guard !mayBeOwnCommit(entry), !step.mayBeInitial(entry), office == nil else { return nil }
    let commits = LeadersCommits(step: step)
    let leadersOffice = judge.record.offices(in: term...term).last
    let leader = leadersOffice.map(commits.leader)
    if LearnedCommit.judge(entry, of: log, in: term, leaders: [leader]) == .supported { return .supported }

    let isDisowned = isDisownedByCurrentLeaders(entry, of: log)
    let support = commits.support(for: entry, needsEntry: isDisowned)
    guard support != .supported, judge.assumes(.everyChange) else { return .init(support) }
    guard support == .contradicted || isDisowned else { return .unknown }

    let ownTerms = entry.term.value.map { $0...$0 } ?? log.possibleTerms(at: index)
    let otherTerm = leader?.log.term(at: index).flatMap { ownTerms.contains($0) ? nil : $0 }
    let lines = [
      judge.record.originOfLog(at: step.place),
      leadersOffice.map { judge.record.roleWitness(at: $0.election) },
      leadersOffice.flatMap(nearestCommit),
    ]
    let shown = judge.record.commitWitness(at: step.place)
    return step.wrong(.commitsAhead(entry, leadersTerm: otherTerm), shown, because: lines, indices: indices)
  }

  /// Whether the record may show a leader's last commit together with its next role.
  private func mayBeOwnCommit(_ entry: LogEntry) -> Bool {
    guard step.before.leads, entry.term.agrees(with: .known(step.before.term)) else { return false }
    let support = support(for: LogPosition(term: step.before.term, index: index))
    // Damage is more likely the work of this commit than of copies that no line shows.
    return judge.assumes(.inference) ? support == .supported : support != .contradicted
  }

  /// A leader has every committed entry, unless it was wrongly elected after a commit that has no line.
  private func isDisownedByCurrentLeaders(_ entry: LogEntry, of log: KnownLog) -> Bool {
    let others = step.offices(in: step.terms).filter { $0?.server != step.server }
    guard !others.isEmpty else { return false }
    let leaders = others.map { $0.map { judge.leader(of: $0) } }
    return LearnedCommit.judge(entry, of: log, in: step.latestTerm, leaders: leaders) == .contradicted
  }

  /// The line at which a leader reached this commit index, or else its highest one.
  private func nearestCommit(in office: TermRecord.Office) -> Witness? {
    let reached = min(index, office.commitIndex)
    guard let place = office.stay.places.first(where: { judge.record[$0].commitIndex >= reached }),
      judge.record[place].leads
    else { return nil }
    return judge.record.commitWitness(at: place)
  }

  // MARK: - Rule 6: a leader commits only an entry of its own term

  /// The first half of rule 6.
  var entryTerm: RecordJudge.Outcome? {
    guard let office, advancesInOffice, let bound = entryTermBound else { return nil }
    let support = LeaderCommit.judge(entryTerm: bound.term, in: term)
    guard support == .contradicted, bound.term < term else { return .init(support) }
    let entry = LogEntry(index: index, term: bound.isExact ? .known(bound.term) : .unknown)
    // If every message has a line, none can have told the leader of another one's commit unseen.
    if !judge.record.kinds.declaresMessages, wasCommittedByOtherLeader(entry) { return .supported }

    let shown = judge.record.witness(.committed(index, entryTerm: entry.term), at: step.place)
    let lines = [bound.line(), judge.record.roleWitness(at: office.election)]
    let fault = Values.commitsOldTerm(entry, isOnEveryVoter: CopyCount(step: step).isOnEveryVoter(entry))
    return step.wrong(fault, shown, because: lines, indices: indices)
  }

  /// Whether a leader may only have learned of the commit, as n2 does here of entry 1, which n1 had committed.
  ///
  ///     {"node":"n2","term":2,"role":"candidate","votedFor":"n2","log":[[1,"x=11"]],"commit":0}
  ///     {"node":"n2","term":2,"role":"leader","votedFor":"n2","log":[[1,"x=11"],[2,"x=22"]],"commit":1}
  private func wasCommittedByOtherLeader(_ entry: LogEntry) -> Bool {
    LeadersCommits(step: step).support(for: entry) == .supported
  }

  /// Whether the server commits as leader, and does not only show what it had learned before.
  private var advancesInOffice: Bool {
    guard step.before.leads, step.before.term == term, step.after.deed != .sendsAsLeader else { return false }
    // What an event does may happen in a later term than the state before it.
    if step.after.followsOwnState { return step.latestTerm == term && step.before.showsCommit }
    if step.after.deed == .commits, judge.assumes(.everyChange) { return true }
    return step.after.isTermExact && step.before.showsCommit
  }

  /// The entry's term from the line of the commit, from the log, or from the log's end at the election.
  private var entryTermBound: EntryTerm? {
    if let quotedTerm { return EntryTerm(term: quotedTerm) }
    let recordsAppends = judge.assumes(.everyChange) && judge.record.kinds.hasAppendLines
    let isLogWritten = recordsAppends && step.after.logBasis != .inferred
    let log = isLogWritten ? step.after.log : judge.log(at: step.place)
    if let known = log.term(at: index) {
      return EntryTerm(term: known) { origin(of: LogPosition(term: known, index: index)) }
    }
    guard let elected = logEndAtElection else { return nil }
    // A leader creates all entries beyond that end itself.
    guard index <= elected.end.index.value ?? .zero else { return EntryTerm(term: term) }
    let statement: Statement =
      judge.record[elected.place].leads
      ? .logEnd(elected.end) : .candidateLog(candidate: step.server, term, elected.end)
    return EntryTerm(term: Term(term.rawValue - 1), isExact: false) {
      judge.record.witness(statement, at: elected.place)
    }
  }

  /// The shortest log that the server shows from its campaign to its election.
  private var logEndAtElection: (place: Place, end: LogEnd)? {
    let inTerm = step.past.prefix { judge.record[$0].term == term }
    let campaign = inTerm.filter { judge.record[$0].role == .candidate }
    let ends = (campaign + (office?.election).asList).compactMap { place -> (place: Place, end: LogEnd)? in
      let state = judge.record[place]
      if state.deed == .sendsVoteRequest, let claim = state.quoted { return (place, LogEnd(claim)) }
      let log = judge.log(at: place)
      // A leader's first state may already have an entry of its own.
      let mayHaveAppended = state.leads && (log.last?.term).mayBeAtLeast(term)
      guard let end = log.end, !mayHaveAppended else { return nil }
      return (place, LogEnd(index: .known(end), term: Observed(log.last?.term)))
    }
    return ends.min { $0.end.index.value ?? .zero < $1.end.index.value ?? .zero }
  }

  /// The line at which the server got an entry.
  private func origin(of entry: LogPosition) -> Witness? {
    let first = step.past.prefix { judge.record[$0].log.holds(entry) == true }.last
    guard let first, judge.record[first].deed == .appends else {
      return judge.record.logWitness(at: first ?? step.place)
    }
    return judge.record.witness(.appended(LogEntry(index: entry.index, term: .known(entry.term))), at: first)
  }

  // MARK: - Rule 6: and only once a quorum has it

  /// The second half of rule 6.
  var quorum: RecordJudge.Outcome? {
    guard let office else { return nil }
    // A request shows a commit index, but not when it was reached.
    if step.after.deed == .sendsAsLeader, !judge.assumes(.inference) { return nil }
    guard let bound = entryTermBound else { return advancesInOffice ? .unknown : nil }
    guard bound.term == term else { return nil }
    let entry = LogPosition(term: term, index: index)
    let copies = CopyCount(step: step)
    let support = copies.support(for: entry)
    guard support == .contradicted, let short = step.voters?.shortfall({ copies.mayHold(entry, $0) }) else {
      return .init(support)
    }
    let committed = LogEntry(index: index, term: .known(term))
    if wasCommittedByOtherLeader(committed) || isInitial(in: office) { return .supported }
    return missingQuorum(for: entry, in: office, among: short.voters, voterCount: short.count)
  }

  /// Counts the copies of an entry at this step, as if one server had none.
  func support(for entry: LogPosition, without server: ServerID? = nil) -> Support {
    CopyCount(step: step).support(for: entry, without: server)
  }

  /// Whether the entry was in the log before the campaign, as those are with which a cluster is founded.
  private func isInitial(in office: TermRecord.Office) -> Bool {
    guard let campaign = office.election.previous else { return false }
    return judge.record[campaign].log.term(at: index) == term
  }

  /// The wrong step of a leader without a quorum: it had too few copies, or it counted one from a later term.
  private func missingQuorum(
    for entry: LogPosition, in office: TermRecord.Office, among voters: [ServerID], voterCount: Int
  ) -> RecordJudge.Outcome {
    let copies = CopyCount(step: step)
    let shown = judge.record.commitWitness(at: step.place)
    let holders = voters.filter { copies.mayHold(entry, $0) }
    let others = voters.filter { !holders.contains($0) }
    let election = judge.record.roleWitness(at: office.election)
    let lines = [election] + voters.flatMap { copies.lines(about: entry, at: $0) }
    func isQuorum(with more: [ServerID]) -> Bool { step.voters?.shortfall((holders + more).contains) == nil }

    let late = others.compactMap { copies.lateCopy(of: entry, at: $0) }
    let helpers = late.map(judge.record.server)
    if let copy = late.first, isQuorum(with: helpers) {
      // A line of an append may be written after the term has changed.
      guard judge.excludes(.recordsAfterTermChange) else { return .unknown }
      let fault = Values.countsLaterTerm(index, helper: helpers[0], helperTerm: judge.record[copy].term)
      return step.wrong(fault, shown, because: lines + [judge.record.logWitness(at: copy)], indices: indices)
    }
    let known = holders.filter { copies.copy(of: entry, at: $0).copy != .unknown }
    let tally = Values.Tally(supporters: holders, shown: known, voterCount: voterCount)
    let stale = others.filter { copies.keepsOtherEntry(than: entry, $0) }
    let staleHolders = isQuorum(with: stale) ? stale : []
    return step.wrong(.fewCopies(index, tally), shown, because: lines, indices: indices) {
      $0.circumstances.staleHolders = staleHolders
    }
  }
}
