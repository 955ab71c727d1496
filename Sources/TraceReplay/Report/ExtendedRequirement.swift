/// The requirements of the replay that `ReplayRequirement` does not list; `ReplayRule` presents both kinds.
///
/// Add new requirements here.
enum ExtendedRequirement: String, CaseIterable, Hashable, Sendable {
  case matchWasAcknowledged
  case matchWithinLog
  case matchDoesNotFall
  case nextAboveMatch
  case heartbeatCommitWithinMatch
  case countedVotesArrived
  case readNeedsOwnCommit
  case readIndexCoversCommit
  case readNeedsQuorum
  case readWaitsForApply
  case removedLeaderStepsDown
  case transferStopsCommands
  case transferCampaignWasAsked

  /// A step of Raft, by the name of its file in the model.
  struct Step {
    let name: String
    let file: String
    /// What the step does; nil for a case of `ReplayStep`, which has its own description.
    var sentence: String?

    init(_ step: ReplayStep) {
      name = step.rawValue
      file = step.sourceFile
    }

    private init(_ name: String, in folder: String = "", _ sentence: String) {
      self.name = name
      self.sentence = sentence
      file = "Sources/RaftModel/Actions/\(folder)\(name).swift"
    }

    static let handleAppendEntriesResponse = Step(
      "HandleAppendEntriesResponse", "a leader updates nextIndex and matchIndex from a follower's response")
    static let sendHeartbeat = Step("SendHeartbeat", "a leader sends a request without entries")
    static let handleRequestVoteResponse = Step("HandleRequestVoteResponse", "a candidate counts a vote")
    static let requestRead = Step(
      "RequestRead", in: "Reads/", "a leader accepts a read, confirms its leadership and answers")
    static let handleTimeoutNow = Step(
      "HandleTimeoutNow", in: "Transfer/", "a server starts an election because its leader asks it to")
  }

  struct Details {
    var step: Step
    var sentence: String
    var formula: String
    var reference: String
    var relation: ReplayRelation
    /// The file in Rules that tests it.
    var file: String
    var mostSimilar: ReplayRequirement
  }

  var details: Details {
    switch self {
    case .matchWasAcknowledged:
      Details(
        step: .handleAppendEntriesResponse,
        sentence: "a leader's matchIndex covers only entries that the follower acknowledged in this term",
        formula: "matchIndex(i)(j)′ ≤ highest index that j acknowledged in currentTerm(i)",
        reference: "Raft §5.3, Figure 2", relation: .atMost, file: "ReplayProgress",
        mostSimilar: .acknowledgesOnlyVerified)
    case .matchWithinLog:
      Details(
        step: .handleAppendEntriesResponse,
        sentence: "a leader's matchIndex never exceeds its own last log index",
        formula: "matchIndex(i)(j)′ ≤ index of lastLog(i)", reference: "Raft Figure 2", relation: .atMost,
        file: "ReplayProgress", mostSimilar: .acknowledgesOnlyVerified)
    case .matchDoesNotFall:
      Details(
        step: .handleAppendEntriesResponse,
        sentence: "a leader's matchIndex for a follower never decreases during its term",
        formula: "matchIndex(i)(j)′ ≥ matchIndex(i)(j)", reference: "Raft Figure 2", relation: .atLeast,
        file: "ReplayProgress", mostSimilar: .commitDoesNotFall)
    case .nextAboveMatch:
      Details(
        step: .handleAppendEntriesResponse,
        sentence: "a leader's nextIndex for a follower is greater than its matchIndex",
        formula: "nextIndex(i)(j)′ > matchIndex(i)(j)′", reference: "Raft §5.3, Figure 2", relation: .above,
        file: "ReplayProgress", mostSimilar: .entriesSentAreOwn)
    case .heartbeatCommitWithinMatch:
      Details(
        step: .sendHeartbeat,
        sentence: "a heartbeat that verifies no entry commits only what the follower has acknowledged",
        formula: "leaderCommit ≤ matchIndex(i)(j)", reference: "Raft §5.3, Figure 2", relation: .atMost,
        file: "ReplayProgress", mostSimilar: .leaderCommitIsOwn)
    case .countedVotesArrived:
      Details(
        step: .handleRequestVoteResponse,
        sentence: "a candidate counts only votes that it received in its current term",
        formula: "votesGranted(i)′ ⊆ servers whose vote for currentTerm(i) reached i",
        reference: "Raft §5.2, Figure 2", relation: .equal, file: "ReplayVolatileState",
        mostSimilar: .leaderHasVotes)
    case .readNeedsOwnCommit:
      Details(
        step: .requestRead,
        sentence: "a leader chooses a read index only after it has committed an entry in its term",
        formula: "term of log(i) at readIndex = currentTerm(i)", reference: "dissertation §6.4",
        relation: .equal, file: "ReplayReads", mostSimilar: .commitNeedsCurrentTerm)
    case .readIndexCoversCommit:
      Details(
        step: .requestRead,
        sentence: "a read index covers every entry that was committed when the read arrived",
        formula: "readIndex ≥ commitIndex(i) when the read arrived", reference: "dissertation §6.4",
        relation: .atLeast, file: "ReplayReads", mostSimilar: .commitDoesNotFall)
    case .readNeedsQuorum:
      Details(
        step: .requestRead,
        sentence: "a leader serves a read only after a quorum has answered heartbeats sent after it arrived",
        formula: "a quorum of voters(i) answered a request sent after the read arrived",
        reference: "dissertation §6.4", relation: .atLeast, file: "ReplayReads",
        mostSimilar: .commitNeedsQuorum)
    case .readWaitsForApply:
      Details(
        step: .requestRead,
        sentence: "a leader serves a read only after it has applied the read index",
        formula: "lastApplied(i) ≥ readIndex", reference: "dissertation §6.4", relation: .atLeast,
        file: "ReplayReads", mostSimilar: .appliedInOrder)
    case .removedLeaderStepsDown:
      Details(
        step: Step(.advanceCommitIndex),
        sentence: "a leader that commits its own removal steps down or transfers its leadership",
        formula: "role(i)′ ≠ leader if i ∉ configuration(i) and that is committed",
        reference: "Raft §6, dissertation §4.2.2", relation: .equal, file: "ReplayHandover",
        mostSimilar: .configurationIsLatest)
    case .transferStopsCommands:
      Details(
        step: Step(.clientAppend), sentence: "a leader accepts no commands while it transfers its leadership",
        formula: "transferTarget(i) = none", reference: "dissertation §3.10", relation: .equal,
        file: "ReplayHandover", mostSimilar: .transferTargetIsCaughtUp)
    case .transferCampaignWasAsked:
      Details(
        step: .handleTimeoutNow,
        sentence: "a server ignores a TimeoutNow request from an earlier term",
        formula: "request.term = currentTerm(i)", reference: "Raft §5.1, dissertation §3.10",
        relation: .equal,
        file: "ReplayHandover", mostSimilar: .messageOfCurrentTerm)
    }
  }
}
