import SafetyRules

/// Asks rule 1 about a step, and whether a running server keeps its commit index.
///
/// Raft §5.1, §5.2 and Figure 2 (persistent state). It takes one `RecordedStep`, and gives `RecordJudge` an outcome, or nil if the step has
/// nothing to keep. `OneVote` decides. A *withheld* vote or commit index is a printed one that a `Habit` may explain: the replay has not
/// seen it, so only a finding about such a value bears on the verdict from here. `WrongStepTests` and `HabitSurveyTests` test it.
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

  /// Whether a printed commit index falls although its server has not restarted.
  var commitIndex: RecordJudge.Outcome? {
    let before = step.beforeAssumedRestart ?? step.before
    let isWithheld = step.before.deed == .mayStart || step.after.isCommitWithheld
    // A restart may be among the states that were dropped.
    guard isWithheld, judge.record.kinds.hasOnlyStates, !step.after.followsDropped else { return nil }
    let falls = step.after.showsCommit && step.after.commitIndex < before.commitIndex
    guard falls, step.after.term >= before.term else { return nil }
    guard judge.relies(onAbsenceOf: .restartsWithoutMark), step.isInTime else { return .unknown }

    let earlier = step.past.drop { judge.record[$0].isRestart }
    let origin = earlier.prefix { judge.record[$0].commitIndex == before.commitIndex }.last
    let fault = RuleFault.lowersCommit(from: before.commitIndex, to: step.after.commitIndex)
    let shown = judge.record.witness(.commitIs(step.after.commitIndex), at: step.place)
    return step.wrong(fault, shown, because: [origin.map(judge.record.commitWitness)])
  }

  // MARK: - A term that falls

  private var lostTerm: RecordJudge.Outcome {
    let restart = [step.place, step.previous].first { judge.record[$0].deed == .starts }
    let inTerm = step.past.prefix { judge.record[$0].term == step.before.term }
    let earlier = inTerm.last { judge.record[$0].votedFor != nil } ?? inTerm.last
    let shown = judge.record.witness(.inTerm(step.after.term), at: step.place)
    let fault = RuleFault.lowersTerm(from: step.before.term, to: step.after.term, inRestart: restart != nil)
    let marked = restart.map(judge.record.startWitness) ?? shown
    let lines = [earlier.map(judge.record.voteWitness), restart == step.place ? nil : shown]
    let excludesUnsentTerm = judge.relies(onAbsenceOf: .losesUnsentTerm) || isRunning
    return step.wrong(fault, marked, because: lines) {
      $0.bearsOnVerdict = excludesUnsentTerm && step.isInTime
    }
  }

  /// Whether a printed term falls without a sign of a restart; no server stores its commit index and not its term.
  private var isRunning: Bool {
    guard let earlier = step.beforeAssumedRestart, judge.assumes(.answers) else { return false }
    guard judge.record.kinds.hasOnlyStates, !judge.record.kinds.isGuess else { return false }
    return earlier.commitIndex > .zero && step.after.commitIndex >= earlier.commitIndex
  }

  // MARK: - A vote that changes

  private func isWithheld(voteAt origin: Place) -> Bool {
    step.after.isVoteWithheld || judge.record[origin].isVoteWithheld
  }

  private func secondVote(for vote: ServerID, after given: ServerID, givenAt origin: Place)
    -> RecordJudge.Outcome
  {
    let isWithheld = isWithheld(voteAt: origin)
    if isWithheld, !isVote(at: step.place) { return .unknown }
    let lines = [origin, step.place].map(judge.record.voteWitness)
    return step.wrong(.votesTwice(first: given, second: vote), lines[1], because: lines) {
      $0.bearsOnVerdict = isWithheld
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
    let isWithheld = isWithheld(voteAt: origin)
    let isReplaced = next.map(isVote) == true
    let isNeverSaved = step.seemsRestarted && judge.relies(onAbsenceOf: .losesUnsentVote)
    let mayBeHabit = isWithheld && !judge.excludes(.clearsVote)
    if mayBeHabit, !isReplaced, !isNeverSaved { return .unknown }
    let lines = [origin, step.place].map(judge.record.voteWitness)
    // The replay has seen both votes, unless one of them is withheld.
    let isNextSeen = next.map { judge.record[$0].isVoteWithheld } == false
    let isSeenByReplay = isNextSeen && !judge.record[origin].isVoteWithheld
    return step.wrong(
      .forgetsVote(given, inRestart: false), lines[1], because: lines + [next.map(judge.record.voteWitness)]
    ) { faulty in
      faulty.bearsOnVerdict = isWithheld && !isSeenByReplay
      faulty.seemsRestarted = step.seemsRestarted
      faulty.laterVote = next.flatMap { judge.record[$0].votedFor }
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

  /// Whether the first state with a name in the field of the vote shows a vote, and not the server's leader.
  private func isVote(at place: Place) -> Bool {
    guard let later = RecordedStep(at: place, by: judge), let candidate = later.after.votedFor else {
      return false
    }
    if candidate == step.server || later.excludesNamingLeader { return true }
    if let office = judge.record.office(of: candidate, in: later.after.term) {
      return later.precedes(office.election)
    }
    // A server that goes on to a later term without having led this one was never named as its leader.
    guard let history = judge.record.histories(of: candidate).sole else { return false }
    return later.trustsAbsence(inHistory: history, through: later.after.term)
  }
}
