import SafetyRules

/// Asks rule 3 about a step in which a server takes office.
///
/// Raft §5.2. It takes one `RecordedStep`, and gives `RecordJudge` an outcome, or nil if the step is no election. `ElectionBallots` finds
/// each server's vote, and `ElectionQuorum` decides. A vote that is unknown counts for the leader (law 1). `WrongStepTests` tests it.
struct ElectionJudge {
  private typealias Place = TermRecord.Place

  private var step: RecordedStep
  private var judge: RecordJudge { step.judge }
  private var term: Term { step.after.term }
  private var ballots: ElectionBallots { ElectionBallots(step: step) }

  init(_ step: RecordedStep) {
    self.step = step
    guard judge.record.kinds.firstGap != nil else { return }
    // No vote of this term precedes the server's last state in an earlier one, so a gap before that hides none.
    let earlier = judge.record.lastPlace(inHistory: step.place.history, before: term)
    self.step.beginning = earlier.flatMap { judge.record[$0].isTermExact ? $0 : nil }
  }

  var outcome: RecordJudge.Outcome? {
    let takesOffice = judge.record.office(of: step.server, in: term)?.election == step.place
    guard takesOffice, showsItsTerm, !mayBeFounder else { return nil }
    let shown = judge.record.roleWitness(at: step.place)
    let support = support()
    if support != .supported, let outcome = withoutCampaign(shown, isOutvoted: support == .contradicted) {
      return outcome
    }
    if support == .unsupported { return withStaleLog(shown) ?? .unknown }
    guard support == .contradicted else { return .supported }
    return withFewVotes(shown) ?? .supported
  }

  /// Counts the votes, as if some servers had given none.
  func support(without isLeftOut: (ServerID) -> Bool = { _ in false }) -> Support {
    guard let voters = step.voters else { return .unsupported }
    let ballots = ballots
    return ElectionQuorum.judge(among: voters) { isLeftOut($0) ? false : ballots.ballot(of: $0).isGiven }
  }

  /// Whether the term of the election is known, from its own line or from its campaign.
  private var showsItsTerm: Bool {
    if step.after.isTermExact || step.after.deed == .sendsAsLeader { return true }
    guard judge.assumes(.everyChange) else { return false }
    let campaign = step.past.prefix { judge.record[$0].role == .candidate }
    return campaign.contains { judge.record[$0].isTermExact || judge.record[$0].deed == .sendsVoteRequest }
  }

  /// Whether this is the first leader of a system that appoints it without votes.
  private var mayBeFounder: Bool {
    judge.record.kinds.divergences.contains(.firstLeaderUnelected) && judge.record.offices.first?.term == term
  }

  // MARK: - The wrong elections

  /// The fault of a leader that lacks a quorum even with all unknown votes.
  private func withFewVotes(_ shown: Witness) -> RecordJudge.Outcome? {
    let ballots = ballots
    guard let short = step.voters?.shortfall(ballots.mayHaveVoted) else { return nil }
    let supporters = short.voters.filter(ballots.mayHaveVoted)
    let known = supporters.filter { ballots.ballot(of: $0).isGiven == true }
    var tally = Values.Tally(supporters: supporters, shown: known, voterCount: short.count)
    let clearings = short.voters.filter { !supporters.contains($0) }.compactMap(clearedVote)
    let forgetful = clearings.map(judge.record.server)
    let wouldHaveQuorum = step.voters?.shortfall((supporters + forgetful).contains) == nil
    if wouldHaveQuorum { tally.forgetful = forgetful }
    let places = short.voters.map { ballots.ballot(of: $0).place } + (wouldHaveQuorum ? clearings : [])
    return step.wrong(.fewVotes(tally), shown, because: places.map { $0.map(witness(ofBallotAt:)) })
  }

  /// A state of an earlier term shows only that its server is still there.
  private func witness(ofBallotAt place: Place) -> Witness {
    let own = judge.record[place].term
    return own < term ? judge.record.witness(.inTerm(own), at: place) : judge.record.voteWitness(at: place)
  }

  /// The first state in which a voter no longer has its vote of this term, so that it can give another.
  private func clearedVote(of voter: ServerID) -> Place? {
    let sinceVote = judge.record.places(of: voter, in: term).drop { judge.record[$0].votedFor == nil }
    return sinceVote.first { judge.record[$0].vote == .known(nil) && !step.precedes($0) }
  }

  /// The faults of a server that leads a term in which it did not campaign.
  private func withoutCampaign(_ shown: Witness, isOutvoted: Bool) -> RecordJudge.Outcome? {
    let inTerm = step.past.prefix { judge.record[$0].term == term }
    let hasCampaigned = inTerm.contains { judge.record[$0].role == .candidate }
    guard !hasCampaigned, step.after.deed != .wins else { return nil }
    let former = office(before: inTerm.last ?? step.place)
    let election = former.map { judge.record.roleWitness(at: $0.election) }

    // A follower sends a request that only a leader may send.
    let follower = inTerm.last { judge.record[$0].role == .follower }
    if let follower, step.after.deed == .sendsAsLeader {
      // A deposed leader may have built the request in office, and logged it later.
      let isInTime = former == nil ? judge.assumes(.inference) : judge.excludes(.recordsAfterTermChange)
      guard isInTime else { return nil }
      let lines = [election, judge.record.roleWitness(at: follower)]
      return step.wrong(.followerLeads(deposedIn: former?.term), shown, because: lines)
    }

    // A leader adopts a later term and stays leader.
    guard inTerm.isEmpty, isOutvoted, let former else { return nil }
    let wouldShowCampaign =
      judge.record.coverage.showsVotes
      || judge.assumes(.inference) && step.trustsAbsence && showsCampaign(of: former)
    guard wouldShowCampaign, step.after.votedFor != step.server else { return nil }
    return step.wrong(.keepsOffice(of: former.term), shown, because: [election])
  }

  private func showsCampaign(of office: TermRecord.Office) -> Bool {
    office.stay.places.contains { judge.record[$0].role == .candidate }
  }

  /// The server's leadership in the state before this one; nil if it did not lead then.
  private func office(before place: Place) -> TermRecord.Office? {
    guard let previous = place.previous, judge.record[previous].leads else { return nil }
    return judge.record.office(of: step.server, in: judge.record[previous].term)
  }

  /// Rule 2 for votes that are not shown: a server whose log was ahead when it entered the term cannot have given one.
  private func withStaleLog(_ shown: Witness) -> RecordJudge.Outcome? {
    let kinds = judge.record.kinds
    let comparesWholeLogs = !kinds.divergences.contains(.comparesCommittableLogs) && !kinds.rollsBack
    guard judge.assumes(.everyChange), comparesWholeLogs else { return nil }
    guard let own = judge.candidacy(of: step.server, in: term) else { return nil }
    // The first voter that is left out.
    var ahead: (place: Place, last: LogPosition)?
    let support = support { voter in
      guard ballots.ballot(of: voter).isGiven == nil, let entered = unchangedLog(of: voter) else {
        return false
      }
      guard UpToDateVote.judge(candidate: own.last, voter: entered.last) == .contradicted else {
        return false
      }
      if ahead == nil { ahead = entered }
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
    guard let first = stay.first, let last = judge.log(at: first).last, last.term < term else { return nil }
    let mayHaveRestarted = stay.contains { judge.record[$0].isRestart || judge.record[$0].deed == .skips }
    return mayHaveRestarted ? nil : (first, last)
  }
}
