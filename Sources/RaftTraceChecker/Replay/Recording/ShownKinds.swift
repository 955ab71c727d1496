/// The kinds of events that an input has shown so far; a complete trace omits none of these.
///
/// A source may omit a kind entirely, so such events may have happened between any two lines.
struct ShownKinds: Equatable {
  /// Whether each change of role has its line.
  private(set) var showsRoles = false
  /// Whether each campaign has its line.
  private(set) var showsCampaigns = false
  /// Whether each vote has its line.
  private(set) var showsVotes = false
  /// Whether each change of a log has a line, or follows from a received request.
  private(set) var showsLogs = false
  /// Whether each advance of a commit index has its line.
  private(set) var showsCommits = false
  /// Whether each entry that is applied has its line, except those that a snapshot covers.
  private(set) var showsApplied = false

  /// Whether each membership that comes into use has its line.
  private(set) var showsConfigurations = false

  mutating func note(_ kind: EventKind) {
    switch kind {
    case .roleChanged(let role):
      showsRoles = true
      if role == .candidate { showsCampaigns = true }
    case .campaignStarted: showsCampaigns = true
    case .voteDecided(let vote): if vote.isGranted, !vote.isPreVote { showsVotes = true }
    case .entriesAppended, .logTruncated, .snapshotInstalled: showsLogs = true
    case .committed: showsCommits = true
    case .applied: showsApplied = true
    case .configurationInUse: showsConfigurations = true
    default: break
    }
  }
}
