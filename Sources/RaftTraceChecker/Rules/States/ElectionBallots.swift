import SafetyRules

/// Which servers had voted for a leader when it took office.
///
///     {"node":"n2","term":2,"role":"follower","votedFor":"n3"}
///     {"node":"n1","term":2,"role":"leader","votedFor":"n1"}
///
/// Here n2's vote is not given to n1. It takes the step of the election from `ElectionJudge`, and gives rule 3 each vote as given, not
/// given or unknown. A vote is not given only if it went to a rival, or would have had a line (law 1). `WrongStepTests` tests it.
struct ElectionBallots {
  typealias Place = TermRecord.Place
  /// Whether a vote went to the new leader, nil if that is unknown; with the state that shows it.
  typealias Ballot = (isGiven: Bool?, place: Place?)

  private static let unknown: Ballot = (nil, nil)

  let step: RecordedStep

  private var judge: RecordJudge { step.judge }
  private var term: Term { step.after.term }

  func mayHaveVoted(_ voter: ServerID) -> Bool { ballot(of: voter).isGiven != false }

  func ballot(of voter: ServerID) -> Ballot {
    let isLeader = voter == step.server
    let stay = Array(judge.record.places(of: voter, in: term))
    if let vote = stay.first(where: { judge.record[$0].votedFor == step.server }) {
      return (isLeader || isInTime(vote, among: stay), vote)
    }
    if judge.record.hasReply(of: voter, to: step.server, in: term) { return (true, nil) }

    let rival =
      judge.assumes(.everyChange) && hasUnbrokenHistory(voter) ? stay.first(where: votesForRival) : nil
    if isLeader {
      // A leader has voted for itself, unless it had voted for a rival by then.
      guard let rival else { return (true, stay.first) }
      return (rival.index > step.place.index, rival)
    }
    guard !mayHideVote(voter, among: stay) else { return Self.unknown }
    // A candidate may give up its own vote, which only its votes would show.
    if let rival, judge.record.coverage.showsVotes || judge.excludes(.withdrawsOwnVote) {
      return (false, rival)
    }
    return absence(ofVoteOf: voter, among: stay)
  }

  /// Whether a shown vote may precede the election.
  private func isInTime(_ vote: Place, among stay: [Place]) -> Bool {
    // An earlier state of the term may have had the same vote, where it looked left over from the term before.
    let earliest = stay.prefix { $0 != vote }.first { judge.record[$0].hidesVote } ?? vote
    return !step.comesTooEarly(for: .vote(term), at: earliest)
  }

  private func hasUnbrokenHistory(_ voter: ServerID) -> Bool {
    guard let history = judge.record.histories(of: voter).sole else { return false }
    return !judge.record.histories[history].hasGap
  }

  private func votesForRival(at place: Place) -> Bool {
    let state = judge.record[place]
    let sendsInTerm = state.deed == .sendsVote || state.deed == .sendsVoteRequest
    let isOfThisTerm = state.isTermExact || sendsInTerm
    guard isOfThisTerm || judge.assumes(.inference), judge.isOfItsTerm(voteIn: state) else { return false }
    let impliesOwnVote = state.seeksOffice && !judge.record.kinds.divergences.contains(.asksItself)
    let impliedVote = impliesOwnVote ? judge.record.server(at: place) : nil
    guard let vote = state.votedFor ?? impliedVote, vote != step.server else { return false }
    // A name without lines may be another name of the leader.
    return !judge.record.histories(of: vote).isEmpty
  }

  /// Whether a line that cannot be read as a vote of this term may still be one.
  private func mayHideVote(_ voter: ServerID, among stay: [Place]) -> Bool {
    // A vote whose line lacks a term may be of any.
    if judge.record.hasReply(of: voter, to: step.server, in: .zero) { return true }
    guard judge.record.kinds.statesShow(.vote), judge.record.coverage.showsVotes else { return false }
    guard let unread = stay.first(where: { judge.record[$0].hidesVote }) else { return false }
    return !step.comesTooEarly(for: .vote(term), at: unread)
  }

  // MARK: - Absence

  /// Whether a server that shows no vote gave none.
  private func absence(ofVoteOf voter: ServerID, among stay: [Place]) -> Ballot {
    guard judge.assumes(.everyChange), let history = judge.record.histories(of: voter).sole else {
      return Self.unknown
    }
    let coverage = judge.record.coverage
    let earlier = judge.record.lastPlace(inHistory: history, before: term)
    let unvoted =
      trustsEmptyVotes ? stay.filter { judge.record[$0].vote == .known(nil) && !mayHideGivenVote($0) } : []

    // A line shows the server after the election, still in an earlier term or without a vote.
    let onlyAdvances = hasUnbrokenHistory(voter) && !coverage.historiesWithFalls.contains(history)
    if onlyAdvances, let later = (earlier.asList + unvoted).first(where: outlastsElection) {
      return (false, step.precedes(later) ? later : nil)
    }

    // The server's lines cover the whole term.
    guard step.trustsAbsence(inHistory: history, through: term), let earlier else { return Self.unknown }
    guard term >= coverage.firstWholeTerm || judge.record[earlier].isTermExact else { return Self.unknown }
    return recordsVote(in: stay, unvoted: unvoted) ? (false, nil) : Self.unknown
  }

  /// Whether a server may have given and cleared a vote in one step; it can have done so only once the campaign has begun.
  private func mayHideGivenVote(_ place: Place) -> Bool {
    guard judge.record.coverage.clearsGivenVotes else { return false }
    guard judge.assumes(.order), let first = judge.record.places(of: step.server, in: term).first else {
      return true
    }
    let campaign = judge.record[first]
    let state = judge.record[place]
    return state.position.file != campaign.position.file || state.lastRank > campaign.rank
  }

  private func outlastsElection(_ place: Place) -> Bool {
    judge.record[place].isTermExact && step.isOutlasted(by: place)
  }

  /// Whether a state with an empty vote means that its server has not voted in that term.
  private var trustsEmptyVotes: Bool {
    let kinds = judge.record.kinds
    guard judge.record.coverage.showsVotes else { return false }
    if judge.record.coverage.clearsVotesInTerm, !kinds.isComplete { return false }
    return kinds.statesShow(.vote) || kinds.hasVoteLines
  }

  /// Whether a vote would have had a line among a server's states of the term.
  private func recordsVote(in stay: [Place], unvoted: [Place]) -> Bool {
    let kinds = judge.record.kinds
    if kinds.hasVoteLines { return true }
    if kinds.hasVoteReplies, judge.assumes(.inference) { return true }
    guard kinds.statesShow(.vote), judge.record.coverage.showsVotes || kinds.isComplete else { return false }
    if let arrival = stay.first, step.comesTooEarly(for: .vote(term), at: arrival) { return true }
    let printedCount = stay.count { judge.record[$0].deed != .mayStart }
    return printedCount == unvoted.count
  }
}
