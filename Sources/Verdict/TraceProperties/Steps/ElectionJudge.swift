import SafetyRules
import TraceCore

/// Asks rule 3 about a step in which a server takes office.
struct ElectionJudge {
  private typealias Place = TermRecord.Place

  private var step: RecordedStep
  private var judge: RecordJudge { step.judge }
  private var term: Term { step.after.term }

  init(_ step: RecordedStep) {
    self.step = step
    guard judge.record.kinds.firstGap != nil else { return }
    self.step.beginning = judge.record.lastPlace(inHistory: step.place.history, before: term)
      .flatMap { judge.record[$0].isTermExact ? $0 : nil }
  }

  var outcome: RecordJudge.Outcome? {
    guard judge.record.office(of: step.server, in: term)?.election == step.place, showsItsTerm, !mayBeFounder
    else {
      return nil
    }
    let shown = judge.record.roleWitness(at: step.place)
    let support = support()
    if support != .supported, let outcome = withoutCampaign(shown, isOutvoted: support == .contradicted) {
      return outcome
    }
    if support == .unsupported { return withStaleLog(shown) ?? .unknown }
    guard support == .contradicted, let short = step.voters?.shortfall({ ballot(of: $0).isGiven != false })
    else {
      return .supported
    }
    let supporters = short.voters.filter { ballot(of: $0).isGiven != false }
    let votes = short.voters.map { ballot(of: $0).place.map(judge.record.voteWitness) }
    let known = supporters.filter { ballot(of: $0).isGiven == true }
    return step.wrong(
      .fewVotes(.init(supporters: supporters, shown: known, voterCount: short.count)), shown, because: votes)
  }

  /// Counts the votes, as if some servers had given none.
  func support(without isLeftOut: (ServerID) -> Bool = { _ in false }) -> Support {
    guard let voters = step.voters else { return .unsupported }
    return ElectionQuorum.judge(among: voters) { isLeftOut($0) ? false : ballot(of: $0).isGiven }
  }

  private var showsItsTerm: Bool {
    let campaignShowsTerm = step.past.prefix { judge.record[$0].role == .candidate }.contains {
      judge.record[$0].isTermExact || judge.record[$0].deed == .sendsVoteRequest
    }
    let followsCampaign = campaignShowsTerm && judge.assumes(.writing)
    return step.after.isTermExact || step.after.deed == .sendsAsLeader || followsCampaign
  }

  private var mayBeFounder: Bool {
    judge.record.kinds.divergences.contains(.firstLeaderUnelected) && judge.record.offices.first?.term == term
  }

  /// Whether a server has voted for the new leader, with the state that shows it.
  private func ballot(of voter: ServerID) -> (isGiven: Bool?, place: Place?) {
    let stay = Array(judge.record.places(of: voter, in: term))
    if let vote = stay.first(where: { judge.record[$0].votedFor == step.server }) {
      // An earlier state of the term may have had the same vote, where it looked left over from the term before.
      let earliest = stay.prefix { $0 != vote }.first { judge.record[$0].hidesVote } ?? vote
      return (voter == step.server || !step.comesTooEarly(for: .vote(term), at: earliest), vote)
    }
    if judge.record.hasReply(of: voter, to: step.server, in: term) { return (true, nil) }
    let history = judge.record.histories(of: voter).sole.flatMap {
      judge.record.histories[$0].hasGap ? nil : $0
    }
    let rival = judge.assumes(.writing) && history != nil ? stay.first(where: votesForRival) : nil
    if voter == step.server {
      return (rival.map { $0.index > step.place.index } ?? true, rival ?? stay.first)
    }
    // A vote whose line lacks a term may be of any.
    if judge.record.hasReply(of: voter, to: step.server, in: .zero) { return (nil, nil) }
    let coverage = judge.record.coverage
    let unread = stay.first { judge.record[$0].hidesVote }
    if let unread, judge.record.kinds.hasOnlyStates, coverage.showsVotes,
      !step.comesTooEarly(for: .vote(term), at: unread)
    {
      return (nil, nil)
    }
    // A candidate may give up its own vote, which only its votes would show.
    if let rival, judge.record.coverage.showsVotes || judge.excludes(.withdrawsOwnVote) {
      return (false, rival)
    }
    guard judge.assumes(.writing), let own = judge.record.histories(of: voter).sole else { return (nil, nil) }
    let earlier = judge.record.lastPlace(inHistory: own, before: term)
    let showsNoVote = coverage.showsVotes && (!coverage.clearsVotesInTerm || judge.record.kinds.isComplete)
    let showsEachVote = judge.record.kinds.hasOnlyStates || judge.record.kinds.hasVoteLines
    let unvoted = showsNoVote && showsEachVote ? stay.filter { judge.record[$0].vote == .known(nil) } : []
    if let later = (earlier.asList + unvoted).first(where: {
      judge.record[$0].isTermExact && step.isOutlasted(by: $0)
    }),
      history != nil, !judge.record.coverage.historiesWithFalls.contains(own)
    {
      return (false, step.precedes(later) ? later : nil)
    }
    guard step.trustsAbsence(inHistory: own, through: term), let earlier,
      term >= judge.record.coverage.firstWholeTerm || judge.record[earlier].isTermExact
    else { return (nil, nil) }
    return (recordsVote(in: stay, unvoted: unvoted) ? false : nil, nil)
  }

  private func votesForRival(at place: Place) -> Bool {
    let state = judge.record[place]
    let isOfThisTerm = state.isTermExact || state.deed == .sendsVote || state.deed == .sendsVoteRequest
    guard isOfThisTerm || judge.assumes(.inference), judge.isOfItsTerm(voteIn: state) else { return false }
    let asksItself = judge.record.kinds.divergences.contains(.asksItself)
    let vote = state.votedFor ?? (state.seeksOffice && !asksItself ? judge.record.server(at: place) : nil)
    return vote.map { $0 != step.server && !judge.record.histories(of: $0).isEmpty } ?? false
  }

  /// Whether a vote would have had a line among a server's states of the term.
  private func recordsVote(in stay: [Place], unvoted: [Place]) -> Bool {
    let kinds = judge.record.kinds
    if kinds.hasVoteLines || kinds.hasVoteReplies && judge.assumes(.inference) { return true }
    guard kinds.hasOnlyStates, judge.record.coverage.showsVotes || kinds.isComplete else { return false }
    return stay.first.map { step.comesTooEarly(for: .vote(term), at: $0) } == true
      || stay.count { judge.record[$0].deed != .mayStart } == unvoted.count
  }

  /// The faults of a server that leads a term in which it did not campaign.
  private func withoutCampaign(_ shown: Witness, isOutvoted: Bool) -> RecordJudge.Outcome? {
    let inTerm = step.past.prefix { judge.record[$0].term == term }
    guard !inTerm.contains(where: { judge.record[$0].role == .candidate }), step.after.deed != .wins else {
      return nil
    }
    let former = (inTerm.last ?? step.place).previous.flatMap { place in
      judge.record[place].leads ? judge.record.office(of: step.server, in: judge.record[place].term) : nil
    }
    let election = former.map { judge.record.roleWitness(at: $0.election) }
    if let follower = inTerm.last(where: { judge.record[$0].role == .follower }),
      step.after.deed == .sendsAsLeader
    {
      guard former == nil ? judge.assumes(.inference) : judge.excludes(.recordsAfterTermChange) else {
        return nil
      }
      return step.wrong(
        .followerLeads(deposedIn: former?.term), shown,
        because: [election, judge.record.roleWitness(at: follower)])
    }
    guard inTerm.isEmpty, isOutvoted, let former, step.after.votedFor != step.server,
      judge.record.coverage.showsVotes
    else { return nil }
    return step.wrong(.keepsOffice(of: former.term), shown, because: [election])
  }

  /// Rule 2 for votes that are not shown: a server whose log was ahead when it entered the term cannot have given one.
  private func withStaleLog(_ shown: Witness) -> RecordJudge.Outcome? {
    let kinds = judge.record.kinds
    guard judge.assumes(.writing), !kinds.divergences.contains(.comparesCommittableLogs), !kinds.rollsBack,
      let own = judge.candidacy(of: step.server, in: term)
    else { return nil }
    var ahead: (place: Place, last: LogPosition)?
    let support = support { voter in
      guard ballot(of: voter).isGiven == nil, let entered = unchangedLog(of: voter),
        UpToDateVote.judge(candidate: own.last, voter: entered.last) == .contradicted
      else { return false }
      ahead = ahead ?? entered
      return true
    }
    guard support == .contradicted, let ahead else { return nil }
    let lines = [
      judge.record.originOfLog(at: ahead.place), judge.record.witness(.inTerm(term), at: ahead.place),
      judge.record.logWitness(at: own.place) ?? judge.record.originOfLog(at: own.place),
    ]
    let voter = judge.record.server(at: ahead.place)
    return step.wrong(.winsWithStaleLog(own.last, voter: voter, votersLog: ahead.last), shown, because: lines)
  }

  /// The log with which a server entered the term, unless a restart in that term may have shortened it.
  private func unchangedLog(of voter: ServerID) -> (place: Place, last: LogPosition)? {
    let stay = judge.record.places(of: voter, in: term)
    guard let first = stay.first, let last = judge.log(at: first).last, last.term < term,
      !stay.contains(where: { judge.record[$0].isRestart || judge.record[$0].deed == .skips })
    else { return nil }
    return (first, last)
  }
}
