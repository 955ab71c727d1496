import SafetyRules

/// Asks rule 1 about a step, and whether a running server keeps its commit index and its applied index.
///
/// Raft §5.1, §5.2 and Figure 2 (State). It takes one `RecordedStep`, and gives `RecordJudge` an outcome, or nil if the step has nothing
/// to keep. `OneVote` decides. It is the only judge of a value that a state shows, because a `Habit` may explain such a value. The replay
/// judges recorded actions, and a finding about one of those only explains damage. `WrongStepTests` and `HabitSurveyTests` test it.
struct PromiseJudge {
  private typealias Place = TermRecord.Place

  private let step: RecordedStep
  private var judge: RecordJudge { step.judge }

  init(_ step: RecordedStep) { self.step = step }

  /// Whether the step keeps the server's term and vote.
  var promise: RecordJudge.Outcome? {
    guard OneVote.judge(term: step.after.term, after: step.before.term) == .supported else { return lostTerm }
    let inTerm = step.past.prefix { judge.record[$0].term == step.after.term }
    guard case .known(let vote) = ballot(at: step.place) else { return nil }
    guard let latest = inTerm.first(where: { ballot(at: $0).isKnown }) else { return nil }
    guard case .known(let given?) = ballot(at: latest) else { return nil }
    guard OneVote.judge(vote: vote, after: given) == .contradicted else { return .supported }

    let since = [step.place] + inTerm.prefix { $0 != latest }
    let crossesGap = since.contains { judge.record[$0].deed == .skips }
    if crossesGap, !judge.assumes(.inference) { return .unknown }
    // The first of the successive states with the earlier vote.
    let origin = inTerm.drop { $0 != latest }.prefix { ballot(at: $0) == .known(given) }.last ?? latest
    if let restart = since.first(where: { judge.record[$0].deed == .starts }) {
      // A server that restarts without showing its vote may also have ignored it.
      let showsLoss = vote == nil || restart == step.place
      guard showsLoss || judge.assumes(.inference) else { return .unknown }
      return lostVote(for: given, givenAt: origin, in: restart)
    }
    guard let vote else { return clearedVote(for: given, givenAt: origin) }
    return secondVote(for: vote, after: given, givenAt: origin)
  }

  /// Whether a shown commit index falls although its server has not restarted.
  var commitIndex: RecordJudge.Outcome? {
    let before = step.beforeAssumedRestart ?? step.before
    let falls = step.after.lowersCommit && step.after.commitIndex < before.commitIndex
    guard falls, step.after.term >= before.term else { return nil }
    // A restart ends a leadership.
    let keepsOffice = before.leads && step.after.leads && step.after.term == before.term
    guard keepsOffice || followsInOneProcess else { return .unknown }

    let earlier = step.past.drop { judge.record[$0].isRestart }
    let origin = earlier.prefix { judge.record[$0].commitIndex == before.commitIndex }.last
    let fault = Values.lowersCommit(from: before.commitIndex, to: step.after.commitIndex)
    let shown = judge.record.witness(.commitIs(step.after.commitIndex), at: step.place)
    return step.wrong(fault, shown, because: [origin.map(judge.record.commitWitness)])
  }

  /// The same for a shown applied index.
  var appliedIndex: RecordJudge.Outcome? {
    let falls = judge.record.histories[step.place.history].appliedFalls
    guard let fall = falls[step.after.position], step.beforeAssumedRestart == nil else { return nil }
    guard followsInOneProcess || judge.assumes(.noHabits) else { return .unknown }
    let shown = judge.record.witness(.appliedThrough(fall.index), at: step.place)
    let origin = fall.earlier.witness(.appliedThrough(fall.earlier.value))
    return step.wrong(.lowersApplied(from: fall.earlier.value, to: fall.index), shown, because: [origin])
  }

  /// Whether the state is neither the first after a restart that has no line, nor an earlier one that was printed late.
  private var followsInOneProcess: Bool {
    if judge.record.kinds.needs.grants([.everyRestart, .ownOrder]) { return true }
    guard !judge.record.mayHideRestarts else { return false }
    return judge.relies(onAbsenceOf: .restartsWithoutMark) && step.isInTime
  }

  // MARK: - A term that falls

  private var lostTerm: RecordJudge.Outcome {
    let restart = [step.place, step.previous].first { judge.record[$0].deed == .starts }
    let inTerm = step.past.prefix { judge.record[$0].term == step.before.term }
    let earlier = inTerm.last { judge.record[$0].votedFor != nil } ?? inTerm.last
    let shown = judge.record.witness(.inTerm(step.after.term), at: step.place)
    let fault = Values.lowersTerm(from: step.before.term, to: step.after.term, inRestart: restart != nil)
    let marked = restart.map(judge.record.startWitness) ?? shown
    let lines = [earlier.map(judge.record.voteWitness), restart == step.place ? nil : shown]
    let isNeverSaved = judge.relies(onAbsenceOf: .losesUnsentTerm) && step.isInTime
    return step.wrong(fault, marked, because: lines) { $0.bearsOnVerdict = isRunning || isNeverSaved }
  }

  /// Whether a shown term falls without a restart.
  private var isRunning: Bool {
    guard let earlier = step.beforeAssumedRestart, step.after.isState else { return false }
    if followsInOneProcess { return true }
    guard judge.assumes(.answers), judge.record.kinds.needs.grants(.wording), step.isInTime else {
      return false
    }
    // No server stores its commit index and not its term.
    return earlier.commitIndex > .zero && step.after.commitIndex >= earlier.commitIndex
  }

  // MARK: - A vote that changes

  /// Whether no recorded action gives this vote or the earlier one.
  private func followsShownVote(at origin: Place) -> Bool {
    let earlier = judge.record[origin]
    return step.after.isState && (earlier.isState || earlier.deed == .starts || earlier.isSummary)
  }

  private func secondVote(for vote: ServerID, after given: ServerID, givenAt origin: Place)
    -> RecordJudge.Outcome
  {
    let isShown = followsShownVote(at: origin)
    if isShown, !isSecondVote(at: step.place, after: origin) { return .unknown }
    let lines = [origin, step.place].map(judge.record.voteWitness)
    return step.wrong(.votesTwice(first: given, second: vote), lines[1], because: lines) {
      $0.bearsOnVerdict = isShown
    }
  }

  /// A vote that a restart loses, which is harmless if it never left its server.
  private func lostVote(for given: ServerID, givenAt origin: Place, in restart: Place) -> RecordJudge.Outcome
  {
    let next = nextVote(after: given)
    let isNeeded = VoteJudge(step).isNeeded(by: given) { $0 == step.server }
    let isCounted = isNeeded && !votesAgain(for: given)
    let isReplaced = judge.assumes(.durability) && next.map(isVote) == true
    guard isCounted || isReplaced || judge.excludes(.losesUnsentVote) else { return .unknown }
    let election = judge.record.office(of: given, in: step.after.term).map {
      judge.record.roleWitness(at: $0.election)
    }
    let loss = restart == step.place ? nil : step.place
    let replacement = next == step.place ? nil : next
    let votes = [origin, loss, replacement].map { $0.map(judge.record.voteWitness) }
    let start = judge.record.startWitness(at: restart)
    return step.wrong(.forgetsVote(given, inRestart: true), start, because: [election] + votes)
  }

  /// A vote that is gone although no line marks a restart.
  private func clearedVote(for given: ServerID, givenAt origin: Place) -> RecordJudge.Outcome {
    let next = nextVote(after: given)
    let isShown = followsShownVote(at: origin)
    let isReplaced = next.map { isSecondVote(at: $0, after: origin) } == true
    let isNeverSaved = step.seemsRestarted && judge.relies(onAbsenceOf: .losesUnsentVote)
    let mayBeHabit = isShown && !judge.excludes(.clearsVote)
    if mayBeHabit, !isReplaced, !isNeverSaved { return .unknown }
    let lines = [origin, step.place].map(judge.record.voteWitness)
    return step.wrong(
      .forgetsVote(given, inRestart: false), lines[1], because: lines + [next.map(judge.record.voteWitness)]
    ) { faulty in
      faulty.bearsOnVerdict = isShown
      faulty.circumstances.seemsRestarted = step.seemsRestarted
      faulty.circumstances.laterVote = next.flatMap { judge.record[$0].votedFor }
    }
  }

  // MARK: - The server's votes

  /// A campaign is a vote for oneself, unless the state shows another.
  private func ballot(at place: Place) -> Observed<ServerID?> {
    let state = judge.record[place]
    guard judge.isOfItsTerm(voteIn: state) else { return .unknown }
    let isImplied = state.role == .candidate && !judge.record.kinds.divergences.contains(.asksItself)
    return state.vote.or(isImplied ? .known(step.server) : .unknown)
  }

  /// The server's states from this step to the end of its term.
  private var rest: some Sequence<Place> {
    sequence(first: step.place, next: judge.record.place(after:)).prefix {
      judge.record[$0].term == step.after.term
    }
  }

  private func nextVote(after given: ServerID) -> Place? {
    rest.first { judge.record[$0].votedFor.isKnownToDiffer(from: given) }
  }

  private func votesAgain(for candidate: ServerID) -> Bool {
    rest.dropFirst().contains { judge.record[$0].votedFor == candidate }
  }

  /// Whether a state shows a vote, although the server has given the one at `origin`.
  private func isSecondVote(at place: Place, after origin: Place) -> Bool {
    let given = judge.record[origin].votedFor
    // A candidate may crash before it has asked anyone for a vote.
    let mayBeUnsent = step.seemsRestarted && given.mayEqual(step.server) && !judge.assumes(.durability)
    if mayBeUnsent { return false }
    if isVote(at: place) { return true }
    guard let given, let rival = judge.record[place].votedFor else { return false }
    let haveBothWon = [given, rival].allSatisfy { judge.record.office(of: $0, in: step.after.term) != nil }
    return haveBothWon || isShownAsCandidate(rival, at: judge.record[place].position)
  }

  /// Whether a server's last state before a line of the same file is that of a candidate in the step's term.
  private func isShownAsCandidate(_ server: ServerID, at line: SourcePosition) -> Bool {
    judge.record.places(of: server, in: step.after.term).contains { place in
      let state = judge.record[place]
      guard state.role == .candidate, state.position.file == line.file, state.position < line else {
        return false
      }
      return judge.record.place(after: place).map { line < judge.record[$0].position } ?? true
    }
  }

  /// Whether the first state with a name in the field of the vote shows a vote, and not the server's leader.
  private func isVote(at place: Place) -> Bool {
    guard let later = RecordedStep(at: place, by: judge), let candidate = later.after.votedFor else {
      return false
    }
    if later.after.deed == .votes || later.after.deed == .sendsVote { return true }
    if candidate == step.server || later.excludesNamingLeader { return true }
    if let office = judge.record.office(of: candidate, in: later.after.term) {
      return later.precedes(office.election)
    }
    // A server that goes on to a later term without having led this one was never named as its leader.
    guard let history = judge.record.histories(of: candidate).sole else { return false }
    return later.trustsAbsence(inHistory: history, through: later.after.term)
  }
}
