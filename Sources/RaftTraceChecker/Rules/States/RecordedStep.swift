import SafetyRules

/// Two successive states of a server, and what the assumptions let a rule know about the time of that step.
///
/// `RecordJudge` makes one for each state of a `TermRecord`, and hands it to the judge of each rule. An answer that can make a step wrong,
/// such as `trustsAbsence` or `comesTooEarly`, is true only under the `Needs` that it needs (law 1). `WrongStepTests` tests it.
struct RecordedStep {
  typealias Place = TermRecord.Place

  let judge: RecordJudge
  let place: Place
  let previous: Place
  let server: ServerID
  let before: RecordedState
  let after: RecordedState
  /// The server's last state before anyone could support the step; a gap before that hides no support.
  var beginning: Place?

  init?(at place: Place, by judge: RecordJudge) {
    guard let previous = place.previous else { return nil }
    self.init(from: previous, to: place, by: judge)
  }

  private init(from previous: Place, to place: Place, by judge: RecordJudge) {
    self.judge = judge
    self.place = place
    self.previous = previous
    server = judge.record.server(at: place)
    before = judge.record[previous]
    after = judge.record[place]
  }

  var voters: Voters? { judge.electorate.voters(at: place, in: judge.record, judge.assumptions) }

  /// The states before the step, the latest first.
  var past: some Sequence<Place> {
    sequence(first: previous, next: \.previous).prefix(RecordJudge.lookaround)
  }

  /// The step as the states alone show it: without the messages before its line, of which no log is known.
  ///
  /// A handler sends its messages before its state is printed, so they would hide the log that it began with.
  var withoutMessages: RecordedStep {
    guard judge.record.kinds.declaresEveryLine, after.isStateWithLog else { return self }
    let start = past.first { place in
      let state = judge.record[place]
      return !state.isMessage || state.followsDropped || judge.log(at: place) != .unknown
    }
    guard let start, judge.record[start].isStateWithLog else { return self }
    return RecordedStep(from: start, to: place, by: judge)
  }

  /// Whether the logs before and after the step can be compared, because no restart between them lacks its line.
  var showsChangeOfLog: Bool {
    if judge.assumes(.everyChange) { return true }
    let kinds = judge.record.kinds
    guard kinds.declaresEveryLine, kinds.needs.suggests(.regularLines) else { return false }
    return before.isStateWithLog && after.isStateWithLog
  }

  // MARK: - Habits that may explain the step

  /// The last state before a restart that this step suggests.
  var beforeAssumedRestart: RecordedState? {
    before.deed == .mayStart ? previous.previous.map { judge.record[$0] } : nil
  }

  /// Whether the step looks like a restart, in a run that need not mark its restarts.
  var seemsRestarted: Bool {
    guard let earlier = beforeAssumedRestart, judge.record.mayHideRestarts else { return false }
    return after.commitIndex == .zero || after.term < earlier.term
  }

  /// Whether the line cannot be an earlier state that was printed late.
  var isInTime: Bool {
    judge.assumes(.promptness) || !judge.record.histories[place.history].mayBeLatePrint(at: place.index)
  }

  /// Whether a server that appears in the field of the vote at this step is not merely its leader.
  var excludesNamingLeader: Bool {
    if after.term != before.term || before.isRestart { return judge.excludes(.namesLeaderInNewTerm) }
    return judge.excludes(before.role == .candidate ? .candidateNamesLeader : .followerNamesLeader)
  }

  // MARK: - Absence

  /// Whether what has no line did not happen before this step.
  var trustsAbsence: Bool {
    guard judge.assumes([.everyChange, .everyStep]) else { return false }
    if let end = judge.record.kinds.endOfStates, end.file != after.position.file || end.rank <= after.rank {
      return false
    }
    guard let firstGap = judge.record.kinds.firstGap else { return true }
    // Only an order tells whether a gap lies where the support would be.
    guard judge.record.kinds.isOrdered else { return false }
    guard let beginning, beginning.history == place.history, beginning.index < place.index else {
      return after.rank <= firstGap
    }
    let since = judge.record.histories[place.history].states[beginning.index..<place.index]
    return !since.contains { $0.deed == .skips }
  }

  /// Whether a log may have changed before this step, at a line whose log was not read.
  var mayFollowUnreadLog: Bool {
    guard judge.record.recording.denies(.everyLog), let first = judge.record.kinds.firstStateWithoutLog else {
      return false
    }
    let isLater = judge.assumes(.order) && first.file == after.position.file && first.rank > after.rank
    return !isLater
  }

  /// Whether another server's history has all that it did before it left a term.
  func trustsAbsence(inHistory history: Int, through term: Term) -> Bool {
    guard trustsAbsence else { return false }
    let leavesTerm = (judge.record.histories[history].states.last?.term).isKnownAbove(term)
    return leavesTerm || judge.assumes(.lastLines)
  }

  // MARK: - The term of the step

  /// The terms in which the step may have happened, because a record may hold several steps and a line need not show a term.
  var terms: ClosedRange<Term> { min(before.term, after.term)...latestTerm }

  /// The step's own term if that is known, or else the bound that the server's next exact term gives.
  var latestTerm: Term {
    if isTermKnown { return after.term }
    let future = judge.record.histories[place.history].states[(place.index + 1)...]
    let next = future.prefix(RecordJudge.lookaround).first(where: \.isTermExact)
    guard let next, next.term >= after.term else { return Term(.max) }
    // A server begins the term in which it campaigns, so it had an earlier one until then.
    let beginsTerm = next.seeksOffice && next.term > after.term
    return beginsTerm ? Term(next.term.rawValue - 1) : next.term
  }

  /// Whether a line states the term, or a later term would have had a line.
  private var isTermKnown: Bool {
    if after.isTermExact { return true }
    let coverage = judge.record.coverage
    if after.leads, judge.assumes(.everyChange), coverage.recordsStepDowns { return true }
    return judge.excludes(.joinsSteps) && coverage.recordsTerms
  }

  // MARK: - The order between servers

  /// Whether a state of another server begins after this step.
  func precedes(_ other: Place) -> Bool {
    isOrdered(with: other) && after.rank < judge.record[other].firstRank
  }

  /// Whether a line shows another server to be still in a state at or after this step.
  func isOutlasted(by other: Place) -> Bool {
    isOrdered(with: other) && after.rank <= judge.record[other].lastRank
  }

  /// Whether another server gave some support only after this step.
  ///
  /// - Parameter other: the first state that shows the support.
  func comesTooEarly(for support: SupportingStep, at other: Place) -> Bool {
    guard precedes(other), let earlier = other.previous, trustsAbsence else { return false }
    guard !support.isShownByMessage(from: judge.record.server(at: other), to: server, in: judge.record) else {
      return false
    }
    let isInStates = judge.record.kinds.statesShow(support.variable)
    let showsLack = isInStates || support.isDenied(at: earlier, by: judge)
    if showsLack, after.rank < judge.record[earlier].lastRank { return true }
    // A restart only loads what the server had stored at some earlier time.
    guard !judge.record[other].isRestart else { return false }
    let showsItsTime =
      isInStates ? judge.assumes(.promptness) : support.isTaken(at: other, by: judge)
    return showsItsTime && !judge.record[other].followsDropped
  }

  private func precedesStep(_ other: Place) -> Bool { isOrdered(with: other) && !precedes(other) }

  /// A file that has one server's lines after another's says nothing about their order.
  private func isOrdered(with other: Place) -> Bool {
    guard judge.assumes(.order), judge.record[other].position.file == after.position.file else {
      return false
    }
    if judge.record.kinds.isOrdered { return true }
    guard !judge.record.habits.isShown(.mixesUpLines) else { return false }
    let states = judge.record.histories[other.history].states
    let hasBegun = states[0].rank < after.rank
    return hasBegun || states.count == 1
  }

  // MARK: - Leaders

  /// The leaders of some terms; nil stands for those that may have no line.
  func offices(in terms: ClosedRange<Term>) -> [TermRecord.Office?] {
    let shown = judge.record.offices(in: terms)
    guard shown.count <= RecordJudge.lookaround else { return shown.suffix(RecordJudge.lookaround) + [nil] }
    let ledCount = shown.count - zip(shown, shown.dropFirst()).count { $0.term == $1.term }
    let isEachLed = UInt64(ledCount) > terms.upperBound.rawValue - terms.lowerBound.rawValue
    let elected: [TermRecord.Office?] = shown.filter {
      !comesTooEarly(for: .election($0.term), at: $0.election)
    }
    let areAllShown = isEachLed || showsEachLeader(since: terms.lowerBound)
    return areAllShown ? elected : elected + [nil]
  }

  /// Whether every election from this term on would have had a line.
  private func showsEachLeader(since term: Term) -> Bool {
    let kinds = judge.record.kinds
    let hasElectionLines = kinds.hasRoleLines && !judge.record.coverage.hidesTermOfElection
    let recordsElections = kinds.statesShow(.standing) || hasElectionLines
    guard recordsElections || judge.assumes(.inference) else { return false }
    guard trustsAbsence, judge.assumes(.lastLines), term >= judge.record.coverage.firstWholeTerm else {
      return false
    }
    return judge.electorate.areAllShown(in: judge.record, judge.assumptions)
  }

  /// Whether an entry may be one with which the cluster was founded, so that it needs no leader.
  func mayBeInitial(_ entry: LogEntry) -> Bool {
    guard let first = judge.record.offices.first else { return true }
    if let term = entry.term.value, term != first.term { return term < first.term }
    guard let elected = first.firstLog.map({ judge.record[$0] }) else { return before.term < first.term }
    let campaigned = first.election.previous.flatMap { judge.log(at: $0).end }
    if judge.assumes(.inference), let campaigned, campaigned < entry.index { return false }
    // The first leader had it at its election, and that election is not known to precede the step.
    guard entry.index <= elected.log.reach, before.term <= first.term else { return false }
    return !precedesStep(first.election)
  }

  // MARK: - The outcome

  /// The outcome for a fault of this step; unknown if no line shows the step.
  ///
  /// - Parameter describe: adds the circumstances.
  func wrong(
    _ fault: Values, _ shown: Witness?, because evidence: [Witness?],
    indices: ClosedRange<LogIndex>? = nil,
    describe: (inout Finding) -> Void = { _ in }
  ) -> RecordJudge.Outcome {
    guard let shown else { return .unknown }
    let lines = evidence.compactMap(\.self).filter { $0 != shown }.uniqued
    var faulty = Finding(
      fault, of: shown, at: place, in: max(before.term, after.term), group: judge.record.group, because: lines
    )
    faulty.circumstances.indices = indices
    faulty.bearsOnVerdict = fault.bearsOnVerdict
    describe(&faulty)
    return .wrong(faulty)
  }
}
