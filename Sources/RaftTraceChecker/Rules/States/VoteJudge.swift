import SafetyRules

/// Asks rule 2 about a step.
struct VoteJudge {
  private typealias Place = TermRecord.Place

  private let step: RecordedStep
  private var judge: RecordJudge { step.judge }

  init(_ step: RecordedStep) { self.step = step }

  /// Whether the vote that the step gives goes to an up-to-date log.
  var vote: RecordJudge.Outcome? {
    let kinds = judge.record.kinds
    let hasOtherRule = kinds.divergences.contains(.comparesCommittableLogs) || kinds.rollsBack
    guard !hasOtherRule, step.after.votedFor != step.server else { return nil }
    guard let candidate = step.after.votedFor, isFirstVote(for: candidate) else {
      return step.after.mayGiveVote(after: step.before) ? .unknown : nil
    }
    let term = step.after.term
    let candidacy = judge.candidacy(of: candidate, in: term)
    let offered = [candidacy?.last, step.after.quoted].compactMap(\.self).max()
    let own = ownLog
    let support = UpToDateVote.judge(candidate: offered, voter: own)
    guard support == .contradicted, let offered, let own else { return .init(support) }
    // A follower with an entry of this term may only show its leader, unless that is not elected yet.
    guard own.term < term || precedesElection(of: candidate) else { return .unknown }
    guard isDecision(for: candidate, offered) else { return .unknown }
    let vote = judge.record.voteWitness(at: step.place)
    let origin = judge.record.originOfLog(at: step.place)
    if let restart = restartThatHidesLog {
      return step.wrong(
        .forgetsEntry(own), judge.record.startWitness(at: restart), because: [origin, vote],
        indices: LogIndex(1)...own.index)
    }
    return step.wrong(
      .votesForStaleLog(candidate: candidate, LogEnd(offered), own: LogEnd(own)), vote,
      because: [origin] + (candidacy.map { campaignLines(at: $0.place, $0.last) } ?? []))
  }

  private func isFirstVote(for candidate: ServerID) -> Bool {
    guard !step.after.isRestart, judge.isOfItsTerm(voteIn: step.after) else { return false }
    let first = judge.record.vote(of: step.server, for: candidate, in: step.after.term)
    // A state may show the vote just before the line of the decision.
    let isShownEarly = step.after.deed == .votes && step.before.deed == .shows
    return first == step.place || first == step.previous && (isShownEarly || followsReply)
  }

  /// Whether this is the first state after the reply that gave the vote; the reply itself shows no log.
  private var followsReply: Bool { step.after.followsVoteReply(step.before) }

  /// The voter's last entry; a printed state may show the vote together with later changes of the log.
  private var ownLog: LogPosition? {
    func last(at place: Place) -> LogPosition? {
      let log = judge.log(at: place)
      return log.last ?? (judge.assumes(.inference) ? log.lastKnown : nil)
    }
    let later = last(at: step.place)
    // A state shows the log after its whole step, and the line of a vote shows it at the decision.
    if step.after.deed == .votes, !step.after.isState { return later ?? lastEntryAroundVote }
    let shown = step.withoutMessages
    guard let earlier = last(at: shown.previous) else { return nil }
    if earlier == later { return shown.showsChangeOfLog ? earlier : nil }
    return step.trustsAbsence && judge.excludes(.joinsSteps) ? later.map { min($0, earlier) } : nil
  }

  /// The last entry that the voter's states have both before the line of its vote and, in that term, after it.
  private var lastEntryAroundVote: LogPosition? {
    guard judge.assumes(.everyChange), !judge.record.kinds.declaresMessages else { return nil }
    func concernsLog(_ place: Place) -> Bool {
      let state = judge.record[place]
      return state.statesLog || state.isRestart || state.followsDropped || state.log != step.after.log
    }
    let future = sequence(first: step.place, next: judge.record.place(after:)).prefix(RecordJudge.lookaround)
    guard let before = step.past.first(where: concernsLog), let after = future.first(where: concernsLog)
    else {
      return nil
    }
    guard judge.record[before].statesLog, judge.record[after].isStateWithLog else { return nil }
    guard judge.record[after].term == step.after.term else { return nil }
    let last = judge.log(at: before).last
    return last == judge.log(at: after).last ? last : nil
  }

  /// Whether the line shows a vote at the time of its decision, and not the server's leader or a late reply.
  private func isDecision(for candidate: ServerID, _ offered: LogPosition) -> Bool {
    if step.after.deed == .sendsVote { return judge.assumes(.inference) }
    if step.after.deed == .votes || followsReply || step.excludesNamingLeader { return true }
    let term = step.after.term
    guard let office = judge.record.office(of: candidate, in: term) else { return true }
    return step.precedes(office.election)
      || isNeeded(by: candidate) { voter in
        let log = judge.record.vote(of: voter, for: candidate, in: term).flatMap { judge.log(at: $0).last }
        return (log?.term).isKnownBelow(term)
          && UpToDateVote.judge(candidate: offered, voter: log) == .contradicted
      }
  }

  /// Only a complete and ordered trace shows that; in any other, the entry itself suggests an earlier election.
  private func precedesElection(of candidate: ServerID) -> Bool {
    guard judge.record.kinds.isComplete, judge.record.kinds.isOrdered else { return false }
    guard let office = judge.record.office(of: candidate, in: step.after.term) else { return false }
    return step.precedes(office.election)
  }

  /// Whether a candidate has won, and has no quorum without some servers.
  func isNeeded(by candidate: ServerID, without isLeftOut: (ServerID) -> Bool) -> Bool {
    guard let office = judge.record.office(of: candidate, in: step.after.term),
      let election = RecordedStep(at: office.election, by: judge)
    else { return false }
    return ElectionJudge(election).support(without: isLeftOut) == .contradicted
  }

  /// The restart since which the log is only inferred, if the trace may omit what a restart lost.
  private var restartThatHidesLog: Place? {
    guard !judge.record.kinds.isComplete, !judge.record.kinds.needs.suggests(.everyChange),
      !step.after.statesLog
    else {
      return nil
    }
    return step.past.prefix { judge.record.logWitness(at: $0) == nil }.first {
      judge.record[$0].deed == .starts
    }
  }

  private func campaignLines(at place: Place, _ last: LogPosition) -> [Witness?] {
    let state = judge.record[place]
    if state.deed == .sendsVoteRequest {
      let request = Statement.candidateLog(
        candidate: judge.record.server(at: place), state.term, LogEnd(last))
      return [judge.record.witness(request, at: place)]
    }
    let log = judge.record.logWitness(at: place) ?? judge.record.originOfLog(at: place)
    return [judge.record.roleWitness(at: place), log]
  }
}
