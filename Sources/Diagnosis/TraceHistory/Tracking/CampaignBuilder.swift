import TraceEvents

/// Folds a server's milestones into its campaigns.
struct CampaignBuilder {
  let server: ServerID
  private var done: [Campaign] = []
  private var open: Campaign?
  /// The line that announced a campaign (a timeout or TimeoutNow), until that campaign begins.
  private var announced: Stamp?
  /// The term of the announced campaign, if the line shows the previous term.
  private var announcedTerm: Term?
  /// Whether the open campaign is known only from its announcement.
  private var isOnlyAnnounced = false
  private var transferredBy: ServerID?
  /// The line at which the term rose without a message from another server.
  private var risen: Stamp?
  /// The line at which a candidate in an unknown term is reported as a candidate again.
  private var repeated: Stamp?
  /// Whether a line has shown the server's role; earlier vote replies belong to a campaign whose start is not logged.
  private var roleIsShown = false
  private var configuration: ConfigurationID?

  init(server: ServerID) { self.server = server }

  var finished: [Campaign] {
    var builder = self
    if let risen { builder.close(.higherTerm(by: nil), risen) }
    if let repeated { builder.begin(isPreVote: false, nil, repeated) }
    builder.endAnnounced(.open, nil)
    return builder.done + builder.open.asList
  }

  mutating func consider(_ milestone: Milestone) {
    let stamp = milestone.stamp
    settleRise(milestone)
    settleRepetition(milestone)
    switch milestone.kind {
    case .campaign(let term, let next):
      endAnnounced(.again, stamp)
      if open?.isPreVote == false { close(.again, stamp) }
      announced = stamp
      announcedTerm = next
      if let term {
        begin(isPreVote: false, term, stamp)
        isOnlyAnnounced = true
        return
      }
    case .transferReceived(let from):
      transferredBy = from
      announced = stamp
      announcedTerm = nil
    case .role(let role):
      roleIsShown = true
      take(role, milestone.term, stamp)
    case .asked(let voter, let isPreVote, let term, let log):
      ask(voter, isPreVote, isPreVote ? milestone.term : term.value ?? milestone.term, stamp)
      open?.log = log
    case .answered(let voter, let isPreVote, let isGranted):
      answer(voter, isPreVote, isGranted, milestone.term, stamp)
    case .decided(let vote, _):
      if vote.candidate == server, vote.isGranted, !vote.isPreVote { ask(nil, false, vote.term.value, stamp) }
    case .termRaised(let by, _): raise(by, milestone.term, stamp)
    case .follows(let leader):
      endAnnounced(.another(leader: leader), stamp)
      close(.another(leader: leader), stamp)
    case .start:
      endAnnounced(.restarted, stamp)
      close(.restarted, stamp)
      announced = nil
      transferredBy = nil
    case .stop, .crash:
      endAnnounced(.stopped, stamp)
      close(.stopped, stamp)
    case .configuration(let id, _): configuration = id
    case .heard, .transferSent: break
    }
    isOnlyAnnounced = false
  }

  /// Ends the campaign if another server raised the term; without a sender, `settleRise` decides.
  private mutating func raise(_ by: ServerID?, _ term: Term?, _ stamp: Stamp) {
    if let term, let announcedTerm, term > announcedTerm { endAnnounced(.higherTerm(by: by), stamp) }
    guard let own = open, by != server else { return }
    if own.isPreVote {
      if by != nil { close(.higherTerm(by: by), stamp) }
    } else if let term, own.term.map({ $0 < term }) ?? true {
      if by == nil { risen = stamp } else { close(.higherTerm(by: by), stamp) }
    }
  }

  /// Decides from the next milestone whether the server raised the term itself.
  private mutating func settleRise(_ milestone: Milestone) {
    guard let rise = risen.take() else { return }
    if milestone.stamp == rise, case .role(.candidate) = milestone.kind { return }
    if case .campaign = milestone.kind { return }
    if case .asked(_, isPreVote: false, _, _) = milestone.kind { return }
    if milestone.stamp == rise, case .role(.leader) = milestone.kind {
      // A leader must have campaigned in its term.
      close(.again, rise)
      announced = rise
      return
    }
    close(.higherTerm(by: nil), rise)
  }

  /// A repeated candidate line begins the next campaign, unless it is the line that requests the votes.
  private mutating func settleRepetition(_ milestone: Milestone) {
    guard let stamp = repeated.take() else { return }
    if milestone.stamp != stamp { begin(isPreVote: false, nil, stamp) }
  }

  private mutating func take(_ role: Role, _ term: Term?, _ stamp: Stamp) {
    switch role {
    case .preCandidate:
      // The term that rose with the announcement was that of the pre-votes.
      if isOnlyAnnounced { open?.isPreVote = true }
      if open?.isPreVote != true || announced != nil { begin(isPreVote: true, term, stamp) }
    case .candidate:
      // No timer fires this soon, so the second line gives the term of the same campaign.
      if let own = open, !own.isPreVote, own.term == nil,
        own.begin.bounds(to: stamp).most.isUnder(Thresholds.instant)
      {
        open?.term = term
      }
      if let own = open, !own.isPreVote, own.term == term {
        if term == nil, own.begin != stamp { repeated = stamp }
        return
      }
      begin(isPreVote: false, term, stamp)
    case .leader:
      if open == nil, announced == nil { return }
      if open == nil { begin(isPreVote: false, term, stamp) }
      open?.isPreVote = false
      if open?.term == nil { open?.term = term }
      close(.won, stamp)
    case .follower, .learner: close(.gaveUp, stamp)
    }
  }

  private mutating func ask(_ voter: ServerID?, _ isPreVote: Bool, _ term: Term?, _ stamp: Stamp) {
    if beginsRound(asking: voter, isPreVote, term) { begin(isPreVote: isPreVote, term, stamp) }
    if open?.term == nil { open?.term = term }
    if let voter, voter != server, open?.asked.contains(voter) == false { open?.asked.append(voter) }
  }

  /// Whether a vote request belongs to another round than the open one.
  private func beginsRound(asking voter: ServerID?, _ isPreVote: Bool, _ term: Term?) -> Bool {
    guard let open, open.isPreVote == isPreVote else { return true }
    guard isPreVote else { return !open.term.mayEqual(term) }
    // A round asks each voter once.
    return announced != nil || open.asked.contains { $0 == voter }
  }

  private mutating func answer(
    _ voter: ServerID, _ isPreVote: Bool, _ isGranted: Observed<Bool>, _ term: Term?, _ stamp: Stamp
  ) {
    // A reply may be the first line that shows a campaign, or that a pre-vote round has succeeded.
    if !isPreVote, !roleIsShown, open == nil, announced == nil { begin(isPreVote: false, term, stamp) }
    if isPreVote, announced != nil, transferredBy == nil { begin(isPreVote: true, term, stamp) }
    let isLate = open == nil && announced == nil
    if !isPreVote, isGranted == .known(true), voter != server, open?.isPreVote != false, !isLate {
      begin(isPreVote: false, term, stamp)
    }
    guard open?.isPreVote == isPreVote, voter != server else { return }
    if open?.answered.contains(voter) == false { open?.answered.append(voter) }
    switch isGranted {
    case .known(true): if open?.granted.contains(voter) == false { open?.granted.append(voter) }
    case .known(false): open?.refused.append((voter, stamp))
    case .unknown: break
    }
  }

  private mutating func begin(isPreVote: Bool, _ term: Term?, _ stamp: Stamp) {
    // An election follows a pre-vote round only if that round succeeded.
    close(!isPreVote && open?.isPreVote == true ? .won : .again, stamp)
    if !isPreVote, announced == nil, let term, let last = done.last, last.isUnfinished(in: term) {
      open = done.removeLast()
      open?.outcome = .open
      open?.end = nil
      return
    }
    open = Campaign(server: server, isPreVote: isPreVote, term: term, begin: announced ?? stamp)
    open?.transferredBy = transferredBy
    open?.configuration = configuration
    announced = nil
    transferredBy = nil
  }

  /// Ends a campaign that is known only from its announcement.
  private mutating func endAnnounced(_ outcome: Campaign.Outcome, _ stamp: Stamp?) {
    guard let begin = announced, let term = announcedTerm, open == nil else { return }
    open = Campaign(server: server, isPreVote: false, term: term, begin: begin)
    close(outcome, stamp)
    announced = nil
    announcedTerm = nil
  }

  private mutating func close(_ outcome: Campaign.Outcome, _ stamp: Stamp?) {
    guard var own = open.take() else { return }
    own.outcome = outcome
    own.end = stamp
    done.append(own)
  }
}

extension Campaign {
  /// Whether this campaign only seemed to end, on a late message of an earlier leader: no server campaigns twice in a term.
  fileprivate func isUnfinished(in term: Term) -> Bool {
    guard !isPreVote, self.term == term else { return false }
    switch outcome {
    case .another, .gaveUp, .again, .open: return true
    case .won, .higherTerm, .restarted, .stopped: return false
    }
  }
}
