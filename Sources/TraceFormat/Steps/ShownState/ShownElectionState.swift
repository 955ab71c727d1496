/// Infers the probable term, role and vote where a line does not state them, and follows the known leader.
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

  var state = TrackedState()
  private(set) var leader: Observed<ServerID?> = .unknown
  /// Whether a campaign was announced, and no line has shown since whether it asks for votes or for pre-votes.
  private(set) var hasAnnouncedCampaign = false
  /// The term that the announced campaign is for, until a line shows that the server has entered it.
  private(set) var campaignTerm: Term?
  /// The vote that the current line shows, which holds even if the term is not known.
  private var voteOnLine: Observed<ServerID?> = .unknown
  private var isTermOnLine = false
  /// Whether the term comes from a line that reports nothing else, as some programs log before an election.
  private var isTermUnexplained = false
  /// Whether the candidate role was inferred from a rising term, and the line that reports it is yet to come.
  private var isCandidacyUnreported = false

  /// How many lines ago another server's message raised the term, if that was the current line or the one before.
  private var linesSinceMessageTerm: UInt8?

  var term: ShownNumber<Term> {
    state.lastTerm.map { state.term == nil ? .atLeast($0.value) : .exactly($0.value) } ?? .unknown
  }

  var role: Observed<Role> { Observed(state.role) }
  var votedFor: Observed<ServerID?> { voteOnLine.or(state.vote) }

  var isCampaigning: Bool {
    hasAnnouncedCampaign || role == .known(.candidate) || role == .known(.preCandidate)
  }

  private var follows: Bool { role == .known(.follower) || role == .known(.learner) }

  /// Begins another line of a source that does not show every step.
  ///
  /// A leader or a candidate cannot leave its term without a change of role or a new campaign, which programs log.
  @inline(__always)
  mutating func age() {
    voteOnLine = .unknown
    isTermOnLine = false
    if role == .known(.leader) || isCampaigning { return }
    doubtTerm()
    if !state.logged.contains(.vote) { state.doubtVote() }
    if leader == .known(nil) { leader = .unknown }
  }

  /// Begins another line of a source that shows every step.
  ///
  /// - Parameter showsMessages: whether the messages that bring later terms are among these steps.
  @inline(__always)
  mutating func beginLine(showsMessages: Bool) {
    isTermOnLine = false
    guard state.logged.isEmpty else { return }
    state.logged = showsMessages ? [.becomeFollower, .termChange] : [.becomeFollower]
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
    state.enter(shown)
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
      if !mayBeLedTerm || !(isOwn || state.logged.contains(.becomeFollower)) { state.assume(nil) }
    } else if isOwn {
      let isNewTerm = earlier != .unknown || source == .ownCampaign || campaignTerm != nil
      if isNewTerm {
        setRole(.candidate)
        isCandidacyUnreported = true
      }
    } else if !follows || !rises {
      setRole(nil)
    }
    campaignTerm = nil
    linesSinceMessageTerm = source == .otherServer ? 0 : nil
    if earlier != .unknown { voteOnLine = .unknown }
    state.cast(voteOnLine.value.map { Ballot(term: shown, candidate: $0) })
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
    state.enter(shown)
    state.allowForUnloggedTerm()
    state.doubtTerm()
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
    state.assume(nil)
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
    setRole(new)
  }

  /// Updates the term at a change of role whose line shows no term.
  private mutating func inferTerm(onBecoming new: Role) {
    switch new {
    case .candidate, .leader:
      if let campaignTerm {
        state.enter(campaignTerm)
        voteOnLine = .unknown
      } else if new == .leader, isTermUnexplained, let shown = term.lowerBound {
        state.enter(shown)
      } else if new == .candidate
        ? !isCandidacyUnreported : role != .known(.candidate) && !hasAnnouncedCampaign
      {
        state.allowForUnloggedTerm()
        doubtTerm()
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
      if !follows { setRole(.follower) }
      campaignTerm = nil
    }
    leader = .known(new)
    isTermUnexplained = false
  }

  mutating func loseLeader() {
    if role != .known(.leader) { leader = .known(nil) }
  }

  mutating func setVote(_ candidate: ServerID?) {
    state.cast(term.lowerBound.map { Ballot(term: $0, candidate: candidate) })
    voteOnLine = .known(candidate)
  }

  /// Notes that the server may have given up its role without a line.
  mutating func forgetRole() {
    setRole(nil)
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
    state.doubtTerm()
    if state.term == nil { voteOnLine = .unknown }
  }

  private mutating func setRole(_ new: Role?) {
    state.assume(new)
    hasAnnouncedCampaign = false
    isCandidacyUnreported = false
  }
}
