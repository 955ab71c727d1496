/// A step of Raft, named as the file of `RaftModel` that holds its rule.
package enum RaftStep: String, CaseIterable, Sendable {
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
  case send = "Send"
  case receive = "Receive"
  case handleAppendEntriesResponse = "HandleAppendEntriesResponse"
  case sendHeartbeat = "SendHeartbeat"
  case handleRequestVoteResponse = "HandleRequestVoteResponse"
  case requestRead = "RequestRead"
  case handleTimeoutNow = "HandleTimeoutNow"

  /// What the step does.
  package var sentence: String {
    switch self {
    case .updateTerm: "a server adopts the later term of a message and becomes a follower"
    case .electionTimeout: "a voter's election timer fires"
    case .startElection: "a server increments its term, votes for itself and requests votes"
    case .handleRequestVoteRequest: "a server grants or denies a vote request"
    case .becomeLeader: "a candidate with votes from a quorum becomes leader"
    case .clientAppend: "a leader appends an entry to its log"
    case .sendAppendEntries: "a leader sends entries or a heartbeat"
    case .handleAppendEntriesRequest: "a follower checks, appends and acknowledges a leader's entries"
    case .advanceCommitIndex: "a server advances its commit index"
    case .apply: "a server applies the next committed entry"
    case .takeSnapshot: "a server replaces committed entries with a snapshot"
    case .sendInstallSnapshot: "a leader sends its snapshot to a follower"
    case .handleInstallSnapshotRequest: "a follower installs a leader's snapshot"
    case .changeMembership: "a leader appends a new configuration"
    case .membershipInUse: "a server uses the latest configuration in its log"
    case .transferLeadership: "a leader sends TimeoutNow to a follower that has caught up"
    case .restart: "a server restarts with its term, vote and log"
    case .send: "a server sends a message"
    case .receive: "a server receives a message"
    case .handleAppendEntriesResponse: "a leader updates nextIndex and matchIndex from a follower's response"
    case .sendHeartbeat: "a leader sends a request without entries"
    case .handleRequestVoteResponse: "a candidate counts a vote"
    case .requestRead: "a leader accepts a read, confirms its leadership and answers"
    case .handleTimeoutNow: "a server starts an election because its leader asks it to"
    }
  }

  /// The file that holds the rule, from the package's root.
  package var sourceFile: String {
    let model = "Sources/Model/RaftModel"
    return switch self {
    case .takeSnapshot, .sendInstallSnapshot, .handleInstallSnapshotRequest:
      "\(model)/Actions/Snapshots/\(rawValue).swift"
    case .changeMembership, .membershipInUse: "\(model)/Actions/Membership/\(rawValue).swift"
    case .transferLeadership, .handleTimeoutNow: "\(model)/Actions/Transfer/\(rawValue).swift"
    case .requestRead: "\(model)/Actions/Reads/\(rawValue).swift"
    case .send: "\(model)/State/Network.swift"
    case .receive: "\(model)/RaftModel.swift"
    default: "\(model)/Actions/\(rawValue).swift"
    }
  }
}
