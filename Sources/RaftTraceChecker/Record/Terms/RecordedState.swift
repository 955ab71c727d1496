import SafetyRules

/// One server's state after a line that changed it; a step is the difference between two such states.
struct RecordedState: Sendable {
  /// What the line says that its server did.
  enum Deed: Sendable {
    case shows
    case starts
    /// The next state suggests a restart, which no line shows.
    case mayStart
    /// Lines are missing here.
    case skips
    case wins
    case votes
    case appends
    case truncates
    case installs
    case commits
    // A message may be logged long after the step that built it.
    case sendsVoteRequest
    case sendsVote
    case sendsAsLeader
    case sendsAcknowledgement
  }

  /// How the log is known.
  enum LogBasis: Sendable {
    case stated
    /// The line states the end, and earlier lines give the entries.
    case statedEnd
    /// The line states the last index, and earlier lines give all terms.
    case statedIndex
    /// It is exact if every change has a line.
    case carried
    /// The server has appended, sent or acknowledged these entries at some time.
    case inferred
  }

  var position: SourcePosition
  /// The rank of the latest line that shows the same term and log.
  var lastRank: UInt64 = 0
  /// The rank of an earlier line of another kind that shows a part of this step; the maximum if there is none.
  var announcedRank = UInt64.max
  /// A lower bound unless `isTermExact`.
  var term = Term.zero
  /// The latest that the running process has shown.
  var commitIndex = LogIndex.zero
  /// The last entry in a vote request, the entry that is committed, or an acknowledged index with its leader's term.
  var quoted: LogPosition?
  var deed = Deed.shows
  var role: Role?
  var logBasis = LogBasis.inferred
  var statesTerm = false
  /// Whether this line or a later one with the same values states the term.
  var isTermExact = false
  /// Whether the commit index was shown in this term and role.
  var showsCommit = false
  var statesConfiguration = false
  var log = KnownLog.unknown
  var vote: Observed<ServerID?> = .unknown
  /// Whether its line shows the values without the action that set them, so that a `Habit` may explain them.
  var isState = false
  /// Whether the vote repeats the one of the previous term.
  var mayBeLeftover = false
  /// Whether the line calls its server a candidate, and does not show that it has begun a campaign.
  var mayPreVote = false
  /// Whether a state has a lower commit index than the line before it, and no line marks a start.
  var lowersCommit = false
  /// The same for the applied index, which `RecordedHistory.appliedFalls` has.
  var lowersApplied = false
  /// Whether its line is an action or a message, for which the server's next state may stand.
  var isPartOfStep = false
  /// Whether states before this one were dropped.
  var followsDropped = false
  /// Whether its line stands for steps that have no states, such as those that `minimize` has removed, so that it is no step.
  var isSummary = false
  /// Whether the state shows who had an entry when a server committed it without support.
  var isPinned = false
  /// Whether a proof may need the state, because it shows who had an entry that was lost or committed too early.
  var isEvidence = false
  /// Whether a state of this term has no vote that could be read, or one that may be left over.
  var hidesVote = false
  /// Whether the line shows the state before its event.
  var followsOwnState = false
  /// Whether the log is shown as empty by a server that may have compacted it.
  var mayHideSnapshot = false
  /// Whether the line shows another snapshot than the server's line before it.
  var movesSnapshot = false
  var configuration: ConfigurationID?

  /// Orders the lines of one file.
  var rank: UInt64 { position.rank }

  /// The rank at which the step that leads to this state is first shown.
  var firstRank: UInt64 { min(rank, announcedRank) }

  /// The latest line that shows the same term and log.
  var lastPosition: SourcePosition {
    let last = SourcePosition(
      file: position.file, line: UInt32(lastRank >> 32), state: UInt32(truncatingIfNeeded: lastRank))
    return last == position ? position : last
  }

  var leads: Bool { role == .leader }
  var seeksOffice: Bool { role == .candidate || role == .leader }
  var isRestart: Bool { deed == .starts || deed == .mayStart }
  var isMessage: Bool {
    [.sendsVoteRequest, .sendsVote, .sendsAsLeader, .sendsAcknowledgement].contains(deed)
  }
  /// Whether no action on the line sets the term, the role or the vote.
  var showsStanding: Bool { deed == .shows || isState }
  /// Whether the line records no action, and states the log.
  var isStateWithLog: Bool { deed == .shows && statesLog }
  var votedFor: ServerID? { vote.value ?? nil }

  /// Whether the step to this state shows a new vote, or is the first of its term that may hide one.
  func mayGiveVote(after before: RecordedState) -> Bool {
    guard !isRestart else { return false }
    let hasNewTerm = term != before.term
    guard votedFor == nil else { return hasNewTerm || vote != before.vote }
    return hidesVote && (hasNewTerm || !before.hidesVote)
  }

  func followsVoteReply(_ before: RecordedState) -> Bool {
    before.deed == .sendsVote && isStateWithLog && term == before.term
  }

  func hasValues(of other: RecordedState) -> Bool {
    hasStanding(of: other) && commitIndex == other.commitIndex && showsCommit == other.showsCommit
      && log == other.log
  }

  /// Whether only the log and the commit index have advanced, as they do for every command.
  func isRoutine(after earlier: RecordedState) -> Bool {
    let extendsRun = log.lastKnown.term == earlier.log.lastKnown.term && log.reach >= earlier.log.reach
    let advances = extendsRun && commitIndex >= earlier.commitIndex
    return hasStanding(of: earlier) && advances && !isRestart && deed != .skips && !isSummary
  }

  private func hasStanding(of other: RecordedState) -> Bool {
    term == other.term && role == other.role && vote == other.vote && hidesVote == other.hidesVote
      && mayBeLeftover == other.mayBeLeftover && mayPreVote == other.mayPreVote
      && configuration == other.configuration
  }
}

extension SourcePosition {
  var rank: UInt64 { UInt64(high: line, low: state) }
}
