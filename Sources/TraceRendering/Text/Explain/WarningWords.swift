import RaftTraceChecker

/// What a warning means, what usually causes it, and what to do.
struct WarningWords {
  /// A clause that names no server, to follow "but".
  let summary: String
  let meaning: String
  let causes: String
  let remedy: String

  /// The pages of `raft-trace explain`.
  static var explanations: [Explanation] {
    WarningName.allCases.map { name in
      let words = WarningWords(name)
      return Explanation(
        name: name.rawValue, sentence: words.summary,
        paragraphs: [
          words.meaning, words.causes, "What to do: \(words.remedy)",
          "This is a warning of check and stats. It changes the exit status only with --fail-on warning.",
        ], source: "Documentation/Warnings.md")
    }
  }
}

extension WarningWords {
  init(_ name: WarningName) {
    switch name {
    case .testFailed:
      self.init(
        summary: "a test failed",
        meaning:
          "The input is the output of a test run, such as that of MIT's Raft lab, and the tester reports a failure.",
        causes: "The tester's message names a symptom. The servers' lines before it usually show the cause.",
        remedy:
          "Print the server and its term at each change of role, vote and applied entry, and check the output of a failing run. Documentation/Guides/DebugARaftLab.md shows how."
      )
    case .suspectedDivergence:
      self.init(
        summary: "different commands may have been applied at one index",
        meaning:
          "In a log that was read by a guess, two lines appear to apply different commands at the same index.",
        causes: "This violates StateMachineSafety, unless the guess misread the lines.",
        remedy: "Read the two lines. For a proof, draft a mapping with raft-trace formats --draft.")
    case .suspectedTwoLeaders:
      self.init(
        summary: "a term may have had two leaders",
        meaning: "Several servers seem to have been leader in one term, but the lines do not prove it.",
        causes:
          "This violates ElectionSafety, unless lines are missing or the leaders belong to different clusters.",
        remedy: "Check the complete logs, without filtering, and check each cluster separately.")
    case .suspectedSecondVote:
      self.init(
        summary: "a server may have voted twice in one term",
        meaning:
          "A server granted a vote, and the last term in its log is one in which it had already voted.",
        causes:
          "This violates OneVotePerTerm, unless a later vote request is missing from the log. If the logs are whole, --complete decides it.",
        remedy: "Get the unfiltered log at debug level, and check it with --complete.")
    case .suspectedLostWrites:
      self.init(
        summary: "acknowledged writes may have been lost",
        meaning:
          "A leader was elected without entries that seem to have been committed, or a server truncated such entries.",
        causes:
          "This violates LeaderCompleteness, unless the clocks disagree or an entry holds several writes.",
        remedy:
          "Look for a server that restarted with a wiped or restored disk. Add the data directories to the check for a proof."
      )
    case .panic:
      self.init(
        summary: "a server panicked",
        meaning: "A server's process ended with a panic or a failed assertion.",
        causes: "Raft libraries usually panic when they find their log damaged or shorter than it was.",
        remedy:
          "Read the panic message. If the log is too short, remove the server from the cluster and add it again with empty state."
      )
    case .forcedNewCluster:
      self.init(
        summary: "an operator forced a new cluster",
        meaning:
          "A server was restarted as a new cluster of one, which discards its uncommitted entries and all other members.",
        causes:
          "Raft's guarantees do not hold across this step: writes that only the other servers had are lost.",
        remedy:
          "Do not start the former members with their old data. Remove the option before the next restart.")
    case .forcedMembership:
      self.init(
        summary: "an operator replaced the membership",
        meaning: "The configuration was replaced outside of Raft, for example with peers.json.",
        causes:
          "Raft's guarantees do not hold across this step: uncommitted entries may be committed, and committed ones lost.",
        remedy:
          "Give every surviving server the same configuration, and keep the removed servers from starting again."
      )
    case .restoredFromBackup:
      self.init(
        summary: "an operator restored a backup",
        meaning: "The replicated state was replaced by a backup.",
        causes: "Raft's guarantees do not hold across this step: writes after the backup are lost.",
        remedy: "Make sure that all servers have the restored state, and that clients expect older data.")
    case .stateLost:
      self.init(
        summary: "a server lost persistent state",
        meaning: "A server restarted in a lower term or with a much shorter log, or discarded entries.",
        causes:
          "The usual cause is a wiped or restored data directory. The server may then vote twice or forget committed entries.",
        remedy:
          "Before a server with lost data rejoins, remove it from the cluster and add it under a new ID. Otherwise check that fsync is enabled."
      )
    case .clusterMismatch:
      self.init(
        summary: "servers disagree on a cluster or server ID",
        meaning: "A server received messages that were meant for another cluster or another server.",
        causes:
          "The usual cause is a server that was bootstrapped again, or an address that now belongs to another server.",
        remedy:
          "Compare the cluster IDs and peer addresses of all servers. Add a re-created server as a new member."
      )
    case .notAMember:
      self.init(
        summary: "a server is not a cluster member",
        meaning:
          "A server cannot be elected, because it is not a voter in its own configuration or in that of its peers.",
        causes:
          "This usually means that the server was removed, or that its address changed after its data directory was created.",
        remedy:
          "Compare its ID and address with the stored configuration. Restore the old address, or add the server again."
      )
    case .emptyVoterSet:
      self.init(
        summary: "a server knows no voters",
        meaning:
          "A server's configuration has no voters, so it cannot start an election, and it has found no leader.",
        causes: "Usually the cluster was never bootstrapped, or the server never joined it.",
        remedy: "Check the bootstrap and join settings, and that enough servers have started.")
    case .wrongAddress:
      self.init(
        summary: "a peer's address is wrong",
        meaning: "A server's messages to a peer come back to itself, or a peer has a loopback address.",
        causes:
          "Usually a server advertises 127.0.0.1 or the address of another server, or two servers have one ID.",
        remedy: "Give each server a unique ID and an advertised address that its peers can reach.")
    case .electableServerIdle:
      self.init(
        summary: "the only electable server starts no election",
        meaning:
          "Only one server's log is up-to-date enough to win, and that server never becomes a candidate.",
        causes:
          "Usually that server is stalled, has elections disabled, or still has membership changes to apply.",
        remedy: "Find out why its election timer does not fire. Restart it if it is stuck.")
    case .timeoutsNotRandomized:
      self.init(
        summary: "election timeouts are not randomized",
        meaning:
          "Several servers start each election after the same interval, so they keep splitting the vote.",
        causes: "Usually the timeout is a constant, or every server seeds its random numbers alike.",
        remedy: "Draw a new timeout for each election from a wide range, such as 150 to 300 ms (Raft §5.2).")
    case .noQuorum:
      self.init(
        summary: "a server could not reach a quorum",
        meaning:
          "A server kept asking for votes without getting replies, or reported that too few servers respond.",
        causes: "Usually the network is partitioned, or a majority of the servers is down.",
        remedy: "Check that a majority is running and that its peer ports are reachable in both directions.")
    case .splitVotes:
      self.init(
        summary: "votes were split repeatedly",
        meaning: "In several terms, candidates divided the votes and none was elected.",
        causes:
          "Usually the election timeouts are too similar, or too short for the latency of network and disk.",
        remedy:
          "Widen the range of election timeouts, and make it at least ten times a round trip (Raft §5.6).")
    case .electionStorm:
      self.init(
        summary: "elections followed each other rapidly",
        meaning:
          "Three or more terms began in quick succession, and none had a leader that lasted or committed.",
        causes:
          "Usually the election timeout is too short for the network or disk, or a server is partitioned.",
        remedy:
          "See why the elections failed with raft-trace stats. Raise the election timeout, and enable pre-vote."
      )
    case .leaderless:
      self.init(
        summary: "a server has no leader",
        meaning: "When the logs end, servers are still trying to elect a leader.",
        causes:
          "Usually too few servers are running or reachable, or the reachable ones reject the candidate.",
        remedy:
          "Check that a majority is running and connected. See why the elections fail with raft-trace stats.")
    case .commitStalled:
      self.init(
        summary: "the commit index stopped advancing",
        meaning: "A majority acknowledged an entry of the leader's term, but the leader did not commit it.",
        causes:
          "Usually the leader does not update matchIndex, miscounts the majority, or cannot write to its own disk.",
        remedy:
          "Check that the leader advances commitIndex after each successful AppendEntries response, and counts itself (Raft Figure 2)."
      )
    case .followerStuck:
      self.init(
        summary: "a follower does not catch up",
        meaning: "A follower keeps rejecting entries, or receives none, and its log does not catch up.",
        causes:
          "Either the follower or its leader has lost entries, a snapshot cannot be installed, or the leader never lowers nextIndex.",
        remedy:
          "Check how the leader handles a failed AppendEntries (Raft §5.3). Re-add a follower that has lost data."
      )
    case .snapshotLoop:
      self.init(
        summary: "a follower needs snapshot after snapshot",
        meaning: "A server was sent three or more snapshots in a short time.",
        causes: "Usually the leader compacts its log faster than the follower can install a snapshot.",
        remedy: "Keep more entries after compaction, or make snapshot transfers faster.")
    case .applyStalled:
      self.init(
        summary: "a state machine stopped applying",
        meaning: "Entries are committed, but a server does not apply them.",
        causes:
          "Usually the state machine is blocked on a lock, a slow disk or an entry that it cannot apply.",
        remedy: "Take a stack dump of that server. Until it recovers, it may serve stale data.")
    case .diskFailure:
      self.init(
        summary: "a disk write failed",
        meaning: "A server could not write its log, term or vote.",
        causes: "Usually the disk is full, read-only or failing.",
        remedy: "Free space or replace the disk, then restart the server.")
    case .timerNotReset:
      self.init(
        summary: "heartbeats do not reset the election timer",
        meaning: "Followers start elections while their leader's requests still arrive on time.",
        causes: "Usually the AppendEntries handler does not reset the election timer.",
        remedy:
          "Reset the timer on every AppendEntries from the current leader, even one that is rejected (Raft §5.2)."
      )
    case .slowServer:
      self.init(
        summary: "a server stalled or had a slow disk",
        meaning: "A server reported a slow disk, a stall or late heartbeats, or a leader fell silent.",
        causes: "The usual causes are a busy disk, CPU starvation, swapping and garbage collection.",
        remedy: "Give the log its own fast disk and the process enough CPU, or raise the election timeout.")
    case .timeoutTooShort:
      self.init(
        summary: "heartbeats or replies came too late for the election timeout",
        meaning: "Heartbeats or replies take so long that election timers fire although the leader is alive.",
        causes:
          "The usual causes are a stalled leader, packet loss, and a timeout that was chosen for a faster network or disk.",
        remedy:
          "Make the election timeout at least ten times a round trip and several times the heartbeat interval (Raft §5.6)."
      )
    case .quorumLost:
      self.init(
        summary: "a leader lost its quorum",
        meaning: "A leader stepped down because a majority stopped responding.",
        causes: "Usually the leader was partitioned or paused, or its followers were down.",
        remedy:
          "Check the network and the leader's host at that time. Writes in flight may or may not have been committed."
      )
    case .disruptiveServer:
      self.init(
        summary: "a working leader was forced to step down",
        meaning: "A leader stepped down because another server's term was higher.",
        causes: "Usually that server raised its term while it was partitioned, stalled or removed.",
        remedy: "Enable pre-vote (dissertation §9.6), and shut down servers that were removed.")
    case .leaderCrashes:
      self.init(
        summary: "leaders crashed repeatedly",
        meaning: "More than one leader ended without a shutdown message.",
        causes: "The usual causes are the out-of-memory killer, a failing liveness probe and SIGKILL.",
        remedy: "Look for the cause in the kernel's or the supervisor's log.")
    case .leaderChurn:
      self.init(
        summary: "the leader kept changing",
        meaning:
          "The leader changed three times within an hour, or ten times in all, and no crash, lost quorum or planned action explains it.",
        causes: "Usually heartbeats are lost or delayed by the network, the disk or an overloaded host.",
        remedy: "Compare the times of the changes with the metrics of hosts and network.")
    case .missingStep:
      self.init(
        summary: "a log lacks a step that Raft requires",
        meaning:
          "A line is possible only after a step that this program always logs, and the log has no line for that step.",
        causes:
          "Either lines were filtered out or lost, or the server violated Raft. If the logs are whole, --complete makes this a violation.",
        remedy:
          "Get the unfiltered log, including its rotated files, and check it with --complete. Do not use --complete if the log level changed while the server ran. The option has no effect on a file with lines that cannot be parsed or assigned to a server."
      )
    case .clockSkew:
      self.init(
        summary: "the servers' clocks differ",
        meaning: "A server reported that its clock differs from a peer's.",
        causes:
          "Raft tolerates this, but leases may not, and timestamps of different logs are not comparable.",
        remedy: "Synchronize the clocks, for example with NTP.")
    case .unloggedRestart:
      self.init(
        summary: "a restart was assumed",
        meaning: "The term or commit index was reset, but no restart was logged.",
        causes: "Without a restart, this is a violation.",
        remedy: "To remove the doubt, capture the process ID with {life} or set isComplete in the mapping.")
    }
  }
}
