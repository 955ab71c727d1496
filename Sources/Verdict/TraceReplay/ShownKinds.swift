import TraceCore

/// The kinds of events that an input has shown so far; a complete trace omits none of these.
///
/// A source may omit a kind entirely, so such events may have happened between any two lines.
struct ShownKinds: Equatable {
  /// Whether each change of role has its line.
  private(set) var tellsRoles = false
  /// Whether each campaign has its line.
  private(set) var tellsCampaigns = false
  /// Whether each vote has its line.
  private(set) var tellsVotes = false
  /// Whether each change of a log has a line, or follows from a received request.
  private(set) var tellsLogs = false
  /// Whether each advance of a commit index has its line.
  private(set) var tellsCommits = false
  /// Whether each entry that is applied has its line, except those that a snapshot covers.
  private(set) var tellsApplied = false

  /// Whether each membership that comes into use has its line.
  private(set) var tellsConfigurations = false

  mutating func note(_ kind: EventKind) {
    switch kind {
    case .roleChanged(let role):
      tellsRoles = true
      if role == .candidate { tellsCampaigns = true }
    case .campaignStarted: tellsCampaigns = true
    case .voteDecided(let vote): if vote.isGranted, !vote.isPreVote { tellsVotes = true }
    case .entriesAppended, .logTruncated, .snapshotInstalled: tellsLogs = true
    case .committed: tellsCommits = true
    case .applied: tellsApplied = true
    case .configurationInUse: tellsConfigurations = true
    case .start, .stop, .crash, .serverNamed, .leaderObserved, .messageSent,
      .messageReceived, .messageDropped, .messageDuplicated, .persisted, .snapshotTaken,
      .configurationProposed, .clientCalled, .clientReturned, .leaseHeld,
      .troubleReported, .observed:
      break
    }
  }
}
