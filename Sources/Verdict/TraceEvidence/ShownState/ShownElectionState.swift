import TraceCore

/// The part of a `ShownState` that elections change: term, role, vote and known leader.
///
/// Raft §5.1, §5.2. A role, a vote and a leader belong to a term, so a change of one of these values can outdate the others.
struct ShownElectionState: Sendable, BitwiseCopyable {
  /// What a line that shows a term says about the server's part in that term.
  enum TermSource {
    /// The line does not show why the server is in the term.
    case unspecified
    /// The server campaigned for the term.
    case ownCampaign
    /// Another server campaigns for the term, leads it or has answered in it.
    case otherServer
  }

  private(set) var term: ShownNumber<Term> = .unknown
  private(set) var role: Observed<Role> = .unknown
  private(set) var leader: Observed<ServerID?> = .unknown
  /// Whether a campaign was announced, and no line has shown since whether it asks for votes or for pre-votes.
  private(set) var hasAnnouncedCampaign = false
  /// The term that the announced campaign is for, until a line shows that the server has entered it.
  private(set) var campaignTerm: Term?
  /// The vote in the term that was shown last.
  private var vote: Observed<ServerID?> = .unknown
  /// Whether the current line shows the vote, which then holds even if the term is not known.
  private var isVoteOnLine = false
  private var isTermOnLine = false
  /// Whether the term comes from a line that reports nothing else, as some programs log before an election.
  private var isTermUnexplained = false
  /// Whether the candidate role was inferred from a rising term, and the line that reports it is yet to come.
  private var isCandidacyUnreported = false

  /// How many lines ago another server's message raised the term, if that was the current line or the one before.
  private var linesSinceMessageTerm: UInt8?

  /// The steps that cannot happen between two lines, because each would have a line of its own.
  var logged = LoggedSteps()

  var votedFor: Observed<ServerID?> { term.isExact || isVoteOnLine ? vote : .unknown }

  var isCampaigning: Bool {
    hasAnnouncedCampaign || role == .known(.candidate) || role == .known(.preCandidate)
  }

  private var follows: Bool { role == .known(.follower) || role == .known(.learner) }

  /// Begins another line of a source that does not show every step.
  ///
  /// A leader or a candidate cannot leave its term without a change of role or a new campaign, which programs log.
  @inline(__always)
  mutating func age() {
    isVoteOnLine = false
    isTermOnLine = false
    if role == .known(.leader) || isCampaigning { return }
    doubtTerm()
    if vote == .known(nil), !logged.contains(.vote) { vote = .unknown }
    if leader == .known(nil) { leader = .unknown }
  }

  /// Begins another line of a source that shows every step.
  ///
  /// - Parameter showsMessages: whether the messages that bring later terms are among these steps.
  @inline(__always)
  mutating func beginLine(showsMessages: Bool) {
    isTermOnLine = false
    if logged.isEmpty { logged = showsMessages ? [.becomeFollower, .termChange] : [.becomeFollower] }
  }

  /// Notes that the next event is on another line.
  @inline(__always)
  mutating func passLine() { linesSinceMessageTerm = linesSinceMessageTerm == 0 ? 1 : nil }

  /// Whether a shown term is outdated, because a message on this line or the previous one raised the term.
  func isEndedByMessage(_ shown: Term) -> Bool {
    linesSinceMessageTerm != nil && term.lowerBound.map { shown < $0 } ?? false
  }

  /// Takes the term that a line shows the server to be in.
  @inline(__always)
  mutating func enter(_ shown: Term, _ source: TermSource = .unspecified) {
    if term.lowerBound != shown { change(to: shown, source) }
    term = .exactly(shown)
    isTermOnLine = true
    isTermUnexplained = false
  }

  private mutating func change(to shown: Term, _ source: TermSource) {
    let earlier = term
    let rises = earlier.lowerBound.map { $0 < shown } ?? true
    let isOwn = source == .ownCampaign || (source == .unspecified && rises && isCampaignFor(shown))
    if role == .known(.leader) {
      // The first term that a leader shows is the one that it leads, unless it may have stepped down silently.
      let mayBeLedTerm = rises && !earlier.isExact && source != .otherServer
      if !mayBeLedTerm || !(isOwn || logged.contains(.becomeFollower)) { role = .unknown }
    } else if isOwn {
      let isNewTerm = earlier != .unknown || source == .ownCampaign || campaignTerm != nil
      if isNewTerm {
        setRole(.known(.candidate))
        isCandidacyUnreported = true
      }
    } else if !follows || !rises {
      setRole(.unknown)
    }
    campaignTerm = nil
    linesSinceMessageTerm = source == .otherServer ? 0 : nil
    if earlier != .unknown || !isVoteOnLine { vote = .unknown }
    // The known leader may belong to an earlier term.
    if role != .known(.leader) { leader = role == .known(.candidate) ? .known(nil) : .unknown }
  }

  /// Whether a later term is the one that the server's present campaign has begun.
  private func isCampaignFor(_ shown: Term) -> Bool {
    if let campaignTerm { return shown == campaignTerm }
    return hasAnnouncedCampaign || (isCampaigning && !term.isExact)
  }

  /// Takes the term of a message or a vote; one that is older than the server's own was delayed.
  ///
  /// - Returns: whether the server is in that term.
  @discardableResult
  mutating func enterUnlessOlder(_ shown: Term, _ source: TermSource) -> Bool {
    guard term.lowerBound.map({ $0 <= shown }) ?? true else { return false }
    enter(shown, source)
    return true
  }

  /// Notes that the server has campaigned for a term without a line, and may have left it or be about to lead it.
  mutating func reach(_ shown: Term) {
    guard term.lowerBound.map({ $0 < shown }) ?? true else { return }
    change(to: shown, .otherServer)
    term = .atLeast(shown)
    isTermUnexplained = true
  }

  /// Notes that the line reports nothing but the term.
  mutating func noteUnexplainedTerm() { isTermUnexplained = true }

  /// Notes that the line shows the term before its event, which may change that term.
  mutating func leaveShownTerm() { isTermOnLine = false }

  /// Takes the announcement of a campaign.
  ///
  /// - Parameters:
  ///   - previous: the term before the campaign, if the line shows it.
  ///   - hasOwnEvents: whether the changes of role and term that follow are certain to have events of their own.
  mutating func announceCampaign(after previous: Term?, hasOwnEvents: Bool) {
    campaignTerm = previous?.next
    isTermUnexplained = false
    isCandidacyUnreported = false
    guard !hasOwnEvents else { return }
    role = .unknown
    hasAnnouncedCampaign = true
    leader = .known(nil)
    doubtTerm()
  }

  /// Takes a role that a line shows.
  ///
  /// - Parameter isChange: whether the line reports that the server assumes the role, and not only that it has it.
  mutating func assume(_ new: Role, as server: ServerID, isChange: Bool) {
    if role == .known(new), !(isChange && new == .candidate) { return }
    if !isTermOnLine { inferTerm(onBecoming: new) }
    switch new {
    case .leader: leader = .known(server)
    case .candidate, .preCandidate: leader = .known(nil)
    case .follower, .learner: if !follows, role.isKnown || hasAnnouncedCampaign { leader = .unknown }
    }
    if new != .preCandidate { campaignTerm = nil }
    isTermUnexplained = false
    setRole(.known(new))
  }

  /// Updates the term at a change of role whose line shows no term.
  private mutating func inferTerm(onBecoming new: Role) {
    switch new {
    case .candidate, .leader:
      if let campaignTerm {
        term = .exactly(campaignTerm)
        vote = .unknown
      } else if new == .leader, isTermUnexplained, let shown = term.lowerBound {
        term = .exactly(shown)
      } else if new == .candidate
        ? !isCandidacyUnreported : role != .known(.candidate) && !hasAnnouncedCampaign
      {
        term = term.asBound
        isVoteOnLine = false
      }
    case .follower, .learner: if !follows { doubtTerm() }
    case .preCandidate: if role == .known(.leader) { doubtTerm() }
    }
  }

  /// Takes the leader that the server knows, which is another server.
  ///
  /// - Parameter keepsRole: whether the line shows the server's role itself.
  mutating func follow(_ new: ServerID, keepsRole: Bool) {
    if leader == .known(new), keepsRole || follows { return }
    let hadOtherLeader = (leader.value ?? nil).map { $0 != new } ?? false
    if !isTermOnLine, hadOtherLeader || isCampaigning { doubtTerm() }
    if !keepsRole {
      if !follows { setRole(.known(.follower)) }
      campaignTerm = nil
    }
    leader = .known(new)
    isTermUnexplained = false
  }

  mutating func loseLeader() {
    if role != .known(.leader) { leader = .known(nil) }
  }

  mutating func setVote(_ candidate: ServerID?) {
    vote = .known(candidate)
    isVoteOnLine = true
  }

  /// Notes that the server may have given up its role without a line.
  mutating func forgetRole() {
    setRole(.unknown)
    leader = .unknown
  }

  /// Makes the server the leader of a term that later lines or other servers show.
  mutating func lead(_ led: Term, as server: ServerID) {
    enter(led, .ownCampaign)
    assume(.leader, as: server, isChange: true)
  }

  /// Notes that the term may have risen without a line.
  @inline(__always)
  mutating func doubtTerm() {
    guard !logged.contains(.termChange) else { return }
    term = term.asBound
    isVoteOnLine = false
  }

  private mutating func setRole(_ new: Observed<Role>) {
    role = new
    hasAnnouncedCampaign = false
    isCandidacyUnreported = false
  }
}
