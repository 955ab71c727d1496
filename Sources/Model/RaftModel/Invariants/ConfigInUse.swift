/// Vote requests and entries go only to members of the latest configuration in the log.
///
/// Raft §6 · dissertation §4.1.
///
/// `LeaderHasQuorum` and `CommitQuorum` check that elections and commitment use the same configuration.
public enum ConfigInUse: Invariant {
  public static let sentence =
    "vote requests and entries go only to members of the latest configuration in the log"
  public static let reference = "Raft §6; dissertation §4.1"
  public static let layer = InvariantLayer.accounting
  public static let concerns: StepAspects = [
    .sent(.requestVoteRequest), .sent(.preVoteRequest), .sent(.appendEntriesRequest),
    .sent(.installSnapshotRequest),
  ]

  public static func judge(
    before: ClusterState, _ action: Action, after: ClusterState, _ context: StepContext
  ) -> Judgement {
    guard let i = action.server else { return .notConcerned }
    let membership = before[i].membership
    let wrong = context.firstSent(in: after) { packet in
      switch packet.kind {
      case .requestVoteRequest, .preVoteRequest: !membership.allVoters.contains(packet.destination)
      case .appendEntriesRequest, .installSnapshotRequest: !membership.members.contains(packet.destination)
      case .requestVoteResponse, .preVoteResponse, .appendEntriesResponse, .installSnapshotResponse,
        .timeoutNow:
        false
      }
    }
    guard let wrong else { return .held }
    return .violated(
      "\(i.modelName) sends \(wrong.kind) to \(wrong.destination.modelName), which is not in its configuration"
    )
  }
}
