package import RaftTraceChecker

extension ClusterWarning {
  /// What to do: an implementer looks at the code, and an operator at the deployment.
  package func advice(isTest: Bool) -> String {
    if let hint = missingStep?.hint { return hint }
    if isRepairWithheld, !isTest { return DataRisk.precaution }
    return kind.advice(isTest: isTest)
  }
}

extension WarningKind {
  package func advice(isTest: Bool) -> String { isTest ? testAdvice ?? remedy : remedy }

  /// The usual causes; where those are an operator's, a test gets the warning's meaning instead.
  package func background(isTest: Bool) -> String { isTest && testAdvice != nil ? meaning : causes }

  /// Nil if the usual causes and the remedy also suit a test.
  package var testAdvice: String? {
    switch self {
    case .splitCluster, .clusterRecreated:
      "If the test does not wipe the servers on purpose, check that a restart loads the saved term, vote and log."
    case .suspectedTwoLeaders:
      "Check that a server votes once per term, and that a candidate ignores replies from an earlier term (Raft §5.2)."
    case .suspectedSecondVote:
      "Check that votedFor is cleared only when the term rises, and that it survives a restart (Raft Figure 2)."
    case .suspectedDivergence:
      "Check the up-to-date test for votes, and that a leader commits only entries of its own term (Raft §5.4)."
    case .suspectedLostWrites:
      "Check that entries are saved before they are acknowledged, and that a voter refuses a candidate whose log is behind its own (Raft §5.4.1)."
    case .panic, .serverError, .writesRefused:
      "Find the code that prints this message, and read the last steps of that server before it."
    case .forcedNewCluster, .forcedMembership, .restoredFromBackup:
      "Check that the test takes this step on purpose, because it can lose committed entries."
    case .stateLost:
      "Check that currentTerm, votedFor and the log are saved before each reply, and loaded at a restart (Raft Figure 2)."
    case .clusterMismatch, .wrongAddress:
      "Check that each server has its own ID, and that each message is delivered to the server that it names."
    case .notAMember, .emptyVoterSet:
      "Check the configuration that the server starts with, and how it applies membership changes."
    case .electableServerIdle: "Check that refusing a vote does not reset the election timer (Raft Figure 2)."
    case .noQuorum, .quorumLost:
      "This is expected while the test partitions or stops servers. Otherwise, check that every request gets a reply."
    case .splitVotes, .electionStorm:
      "Draw a new timeout for each election, from a range that is much longer than a round trip (Raft §5.2)."
    case .leaderless:
      "This is expected if the test ends during a partition or an election. Otherwise, check how votes are granted and counted."
    case .serverUnavailable, .leaderCrashes:
      "This is expected if the test stops or disconnects servers. Otherwise, look for a panic in the output, and dump the stacks if there is none."
    case .commitStalled:
      "Check that the leader updates matchIndex and commitIndex after each successful AppendEntries, and counts itself (Raft Figure 2)."
    case .followerStuck:
      "Check that the leader lowers nextIndex after a failed AppendEntries, and tries again (Raft §5.3)."
    case .snapshotLoop:
      "Check that the leader updates nextIndex and matchIndex after InstallSnapshot succeeds (Raft §7)."
    case .applyStalled:
      "Check that every change of the commit index wakes the code that applies entries, and that this code is not blocked."
    case .diskFailure: "Check that a server acknowledges nothing that it failed to save."
    case .slowServer:
      "Unless the test pauses the server, look for a lock that is held during an RPC or a sleep."
    case .timeoutTooShort, .leaderChurn:
      "Unless the test delays or drops messages, check that the heartbeat interval is well below the election timeout (Raft §5.6)."
    case .disruptiveServer:
      "Raft allows this when a server returns from a partition. Pre-vote prevents it (dissertation §9.6)."
    case .missingStep:
      "Check that the code takes this step and logs it. If the output is unfiltered, check it with --complete."
    case .clockSkew: "Raft tolerates this. Check any leases, which depend on clocks."
    default: nil
    }
  }
}
