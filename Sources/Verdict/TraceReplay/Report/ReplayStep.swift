/// A step of Raft, named as the file of `RaftModel` that holds its rule.
public enum ReplayStep: String, CaseIterable, Hashable, Sendable {
  case updateTerm = "UpdateTerm"
  case electionTimeout = "ElectionTimeout"
  case startElection = "StartElection"
  case handleRequestVoteRequest = "HandleRequestVoteRequest"
  case becomeLeader = "BecomeLeader"
  case clientAppend = "ClientAppend"
  case sendAppendEntries = "SendAppendEntries"
  case handleAppendEntriesRequest = "HandleAppendEntriesRequest"
  case advanceCommitIndex = "AdvanceCommitIndex"
  case apply = "Apply"
  case takeSnapshot = "TakeSnapshot"
  case sendInstallSnapshot = "SendInstallSnapshot"
  case handleInstallSnapshotRequest = "HandleInstallSnapshotRequest"
  case changeMembership = "ChangeMembership"
  case membershipInUse = "MembershipInUse"
  case transferLeadership = "TransferLeadership"
  case restart = "Restart"
  /// Sending any message.
  case send = "Send"
  /// Receiving any message.
  case receive = "Receive"

  /// The file that holds the rule, from the package's root.
  public var sourceFile: String {
    switch self {
    case .takeSnapshot, .sendInstallSnapshot, .handleInstallSnapshotRequest:
      "Sources/Model/RaftModel/Actions/Snapshots/\(rawValue).swift"
    case .changeMembership, .membershipInUse: "Sources/Model/RaftModel/Actions/Membership/\(rawValue).swift"
    case .transferLeadership: "Sources/Model/RaftModel/Actions/Transfer/\(rawValue).swift"
    case .send: "Sources/Model/RaftModel/State/Network.swift"
    case .receive: "Sources/Model/RaftModel/RaftModel.swift"
    case .updateTerm, .electionTimeout, .startElection, .handleRequestVoteRequest, .becomeLeader,
      .clientAppend,
      .sendAppendEntries, .handleAppendEntriesRequest, .advanceCommitIndex, .apply, .restart:
      "Sources/Model/RaftModel/Actions/\(rawValue).swift"
    }
  }
}
