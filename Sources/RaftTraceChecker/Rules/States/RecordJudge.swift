import SafetyRules

/// Gives the six rules of SafetyRules the values of a record of terms, as far as some assumptions make them known.
///
/// `PromiseJudge`, `VoteJudge`, `ElectionJudge`, `LogJudge` and `CommitJudge` each ask the rules about one part of a step.
struct RecordJudge: Sendable {
  typealias Place = TermRecord.Place

  /// A part of a step.
  enum Aspect: CaseIterable {
    case promise
    case vote
    case election
    case removal
    case addition
    case commitTerm
    case commitQuorum
    case learnedCommit
    case commitIndex
    case appliedIndex
  }

  enum Outcome {
    case supported
    /// The lines do not record what the rule needs.
    case unknown
    case wrong(Finding)

    init(_ support: Support) { self = support == .supported ? .supported : .unknown }

    var faulty: Finding? { if case .wrong(let step) = self { step } else { nil } }
  }

  /// How many states or leaders around a step are searched.
  static let lookaround = 64
  /// How many earlier leaders are asked for the entries of a log.
  private static let ancestorMaximum = 4

  @Indirect private(set) var record: TermRecord
  @Indirect private(set) var electorate: Electorate
  private(set) var assumptions: Needs
  private var habits: Habits

  init(_ record: TermRecord, _ electorate: Electorate, assuming assumptions: Needs) {
    self.record = record
    self.electorate = electorate
    self.assumptions = assumptions
    habits = record.habits
  }

  func assuming(_ others: Needs) -> RecordJudge {
    var judge = self
    judge.assumptions = others
    return judge
  }

  func assumes(_ some: Needs) -> Bool { assumptions.contains(some) }

  /// Whether a rule may disregard a habit.
  func excludes(_ habit: Habit) -> Bool { assumes(.noHabits) || relies(onAbsenceOf: habit) }

  /// Whether the lines rule out a habit, and are believed.
  func relies(onAbsenceOf habit: Habit) -> Bool {
    assumes(habit.dependsOnDisk ? .durability : .answers) && habits.isRuledOut(habit)
  }

  /// Whether a state's vote cannot be left over from an earlier term.
  func isOfItsTerm(voteIn state: RecordedState) -> Bool {
    !state.mayBeLeftover || excludes(.keepsVoteInNewTerm)
  }

  /// Judges each part of each step.
  func forEachOutcome(_ body: (Aspect, Outcome, Place) -> Void) {
    for (number, history) in record.histories.enumerated() {
      for index in history.states.indices.dropFirst()
      where history.firstUnjudged == nil || !history.states[index].followsDropped {
        let place = Place(history: number, index: index)
        history.states[index].forEachAspect(after: history.states[index - 1]) { aspect in
          if let outcome = outcome(of: aspect, at: place) { body(aspect, outcome, place) }
        }
      }
    }
  }

  /// Nil if the step has no such part.
  func outcome(of aspect: Aspect, at place: Place) -> Outcome? {
    guard let step = RecordedStep(at: place, by: self), !step.after.isSummary else { return nil }
    switch aspect {
    case .promise: return PromiseJudge(step).promise
    case .vote: return VoteJudge(step).vote
    case .election: return ElectionJudge(step).outcome
    case .removal: return LogJudge(step.withoutMessages).removal
    case .addition: return LogJudge(step).addition
    case .commitTerm: return CommitJudge(step).entryTerm
    case .commitQuorum: return CommitJudge(step).quorum
    case .learnedCommit: return CommitJudge(step).learned
    case .commitIndex: return PromiseJudge(step).commitIndex
    case .appliedIndex: return PromiseJudge(step).appliedIndex
    }
  }

  /// The step as the fewest assumptions show it to be wrong.
  ///
  /// - Parameter candidates: the assumptions to do without, the least wanted first.
  func narrowing(_ found: Finding, _ aspect: Aspect, dropping candidates: [Needs]) -> Finding {
    let declared = record.declaredAssumptions
    var needed = assumptions
    var step = found
    for candidate in candidates {
      let fewer = needed.subtracting(candidate.subtracting(declared))
      guard fewer != needed, let same = assuming(fewer).confirming(found, aspect) else {
        continue
      }
      needed = fewer
      if needed.isSubset(of: declared) { step = same }
    }
    step.premises = needed.subtracting(declared)
    step.circumstances.answers = assuming(needed).answers(behind: step, aspect)
    return step
  }

  /// The step as this judge finds it, if it is as wrong.
  func confirming(_ found: Finding, _ aspect: Aspect) -> Finding? {
    let same = found.place.flatMap { outcome(of: aspect, at: $0)?.faulty }
    return found.bearsOnVerdict && same?.bearsOnVerdict == false ? nil : same
  }

  /// The habits that would explain a step, with the lines that rule them out.
  private func answers(behind found: Finding, _ aspect: Aspect) -> [Circumstances.Answer] {
    Habit.allCases.compactMap { habit in
      guard relies(onAbsenceOf: habit), case .ruledOut(let line, let occasions) = habits[habit] else {
        return nil
      }
      var doubting = self
      doubting.habits = habits.reopening(habit)
      let isNeeded = doubting.confirming(found, aspect) == nil
      return isNeeded ? Circumstances.Answer(habit: habit, line: line, occasions: occasions) : nil
    }
  }

  /// What is known of a state's log.
  func log(at place: Place) -> KnownLog {
    let state = record[place]
    if state.mayHideSnapshot, !excludes(.compactsSilently) { return .unknown }
    let isInferred = assumes(.inference)
    let isOutdated = record.kinds.mayOmitEntries(of: record.server(at: place), at: state.position)
    let isCarried =
      record.kinds.hasAppendLines && (isInferred || assumes(.everyChange) && !isOutdated)
    switch state.logBasis {
    case .stated: return state.log
    case .statedEnd where isCarried, .statedIndex where isCarried, .carried where isCarried: return state.log
    case .statedIndex: return KnownLog(endingAt: state.log.reach, term: nil)
    case .statedEnd: return KnownLog(endingAt: state.log.reach, term: state.log.last?.term)
    case .carried, .inferred:
      var log = isInferred ? state.log : .unknown
      if state.deed != .truncates { log.end = nil }
      return log
    }
  }

  /// The branch of a leader: the log with which it was elected, and its own entries after that.
  func leader(of office: TermRecord.Office, isFinal: Bool = false) -> TermLeader {
    var branch = log(at: office.longestLog)
    let isFinal = isFinal && branch.end != nil
    // An empty log may stand for a snapshot, so it only suggests that all later entries are the leader's own.
    let lowest = assumes(.inference) ? LogIndex(1) : .zero
    if var elected = office.firstLog.map(log), let end = elected.end,
      branch.end == nil || branch.term(at: max(end, lowest)) == nil
    {
      let reach = record[office.longestLog].log.reach
      if reach > end { elected.append(office.term, from: end.next, through: reach) }
      // The commit index of a leader whose appends have no lines is beyond that log.
      if branch.end == nil, reach > end || office.commitIndex > end { elected.end = nil }
      branch = elected
    }
    // A log that is known only by its end still has each entry that its leader has created.
    if let first = office.firstOwnIndex, branch.last?.term == office.term, first < branch.reach,
      branch.term(at: first) == nil
    {
      branch.append(office.term, from: first, through: branch.reach)
    }
    if assumes(.inference) { branch = rooted(branch) }
    return TermLeader(
      term: office.term, log: office.removesEntries ? .unknown : branch, commitIndex: office.commitIndex,
      isFinal: isFinal)
  }

  /// A leader with the part of its branch that has an index, if that is before the runs that its log keeps.
  ///
  /// By Log Matching, that part is in the log of the leader who created the first of those runs.
  func leader(_ leader: TermLeader, backTo index: LogIndex) -> TermLeader {
    var log = leader.log
    var runs = log.runs(from: .zero)
    while runs.count == KnownLog.runMaximum, index < runs[0].first {
      let first = LogPosition(term: runs[0].term, index: runs[0].first)
      guard let creator = record.offices(in: first.term...first.term).sole else { break }
      var earlier = self.leader(of: creator).log
      guard earlier.holds(first) == true, earlier.term(at: first.index.previous) != nil else { break }
      earlier.truncate(from: first.index.next)
      earlier.end = nil
      log = earlier
      runs = earlier.runs(from: .zero)
    }
    return TermLeader(term: leader.term, log: log, commitIndex: leader.commitIndex, isFinal: leader.isFinal)
  }

  /// A log that is known only by its end, with the entries that the leaders of its terms had before that (Raft §5.3).
  private func rooted(_ log: KnownLog) -> KnownLog {
    var log = log
    for _ in 0..<Self.ancestorMaximum {
      let runs = log.runs(from: LogIndex(1))
      guard let first = runs.first, first.first > LogIndex(1), runs.count < KnownLog.runMaximum,
        let creator = record.offices(in: first.term...first.term).sole,
        let parent = candidacy(of: creator.server, in: first.term)?.last, parent.index < first.first
      else { break }
      var longer = KnownLog(endingAt: parent.index, term: parent.term)
      longer.append(first.term, from: parent.index.next, through: first.last)
      for run in runs.dropFirst() { longer.append(run.term, from: run.first, through: run.last) }
      longer.end = log.end
      log = longer
    }
    return log
  }

  /// The last entry with which a server campaigned in a term, and the state that shows it.
  func candidacy(of server: ServerID, in term: Term) -> (last: LogPosition, place: Place)? {
    var best: (last: LogPosition, place: Place)?
    for place in record.places(of: server, in: term) where record[place].seeksOffice {
      var log = log(at: place)
      if let own = log.firstEntry(from: log.reach, where: { $0.term >= term }) {
        log.truncate(from: log.runs(from: own.index)[0].first)
      }
      let claim = record[place].deed == .sendsVoteRequest ? record[place].quoted : nil
      if let last = log.last ?? claim, best.map({ last > $0.last }) ?? true { best = (last, place) }
      if record[place].leads, best != nil { break }
    }
    return best ?? logBeforeCampaign(of: server, in: term)
  }

  /// A candidate without a line of its own probably had the log of its last state before that term.
  private func logBeforeCampaign(of server: ServerID, in term: Term) -> (last: LogPosition, place: Place)? {
    guard assumes(.inference), record.kinds.statesShow([.role, .log]),
      let first = record.places(of: server, in: term).first,
      record[first].leads, let place = first.previous, let last = log(at: place).last,
      last.index.next == record[first].log.reach, record[first].log.lastKnown.term == term
    else { return nil }
    return (last, place)
  }
}

extension TermRecord {
  var declaredAssumptions: Needs {
    [
      kinds.isComplete ? [.everyChange, .everyStep, .answers, .promptness] : [],
      kinds.hasLastLines ? .lastLines : [],
      kinds.isOrdered ? .order : [],
    ]
  }
}

extension RecordedState {
  /// Visits the parts of a step that may need a rule.
  fileprivate func forEachAspect(after before: RecordedState, _ body: (RecordJudge.Aspect) -> Void) {
    let hasNewTerm = term != before.term
    let hasNewVote = hasNewTerm || vote != before.vote
    if term < before.term || !hasNewTerm && (hasNewVote || role != before.role) { body(.promise) }
    let showsDecision = votedFor != nil && (deed == .votes || followsVoteReply(before))
    if showsDecision || mayGiveVote(after: before) { body(.vote) }
    if leads, hasNewTerm || !before.leads { body(.election) }
    if log != before.log || deed == .sendsAcknowledgement {
      let removes = before.isRestart || before.log.firstEntry(missingFrom: log) != nil
      if removes { body(.removal) }
      let extendsOwnRun =
        leads && before.leads && before.log.lastKnown.term == term && log.lastKnown.term == term
      if !extendsOwnRun { body(.addition) }
    }
    if lowersCommit { body(.commitIndex) }
    if lowersApplied { body(.appliedIndex) }
    guard commitIndex > before.commitIndex, !isRestart, deed != .installs else { return }
    guard leads else { return body(.learnedCommit) }
    body(.commitTerm)
    body(.commitQuorum)
  }
}
