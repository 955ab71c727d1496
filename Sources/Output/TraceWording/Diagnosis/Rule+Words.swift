package import RaftTraceChecker

extension DiagnosisRule {
  /// One sentence without a full stop.
  package var summary: String { Self.words[name]?.summary ?? "" }
  /// What the rule concludes from which premises, and when its conclusion is only a guess.
  package var meaning: String { Self.words[name]?.meaning ?? "" }

  private static let words: [String: (summary: String, meaning: String)] = [
    "AddedWithoutAnswer": (
      "a voter that has not answered since it was added never joined",
      """
      A running cluster added the voter, no log is its own, and no line shows a connection to it. That is a guess unless the \
      server that logged the change is known to log each connection. A change that a server replays while it starts does not count.
      """
    ),
    "AloneWithoutLeader": (
      "a server that searches for a leader which the others have is left out",
      """
      A process that had a leader asks for votes for at least two seconds, and then follows a server that has been in office \
      for as long. Its own lines show that it had no leader, also if no peer complained.
      """
    ),
    "NoLeaderInAnyLog": (
      "if every log is there and none shows a leader, there is none",
      """
      The cluster has no leader if the servers that report none, are down, or have logged nothing since a peer missed them leave \
      no majority. Nor has it one if the leader's process ended, and all other logs go on for a second without an election. \
      Without a logged configuration, the three or more servers that have logs stand in for the voters. That is always a guess.
      """
    ),
    "EndOfLeadership": (
      "why a leader left office",
      """
      A reason that the leader logs itself holds if it came before its successor's election. A crash is as certain as the end of \
      its process. That a leader fell silent is always a guess, because only its followers' elections suggest it. A server that \
      steps down or transfers leadership led until then, also if no line shows its election.
      """
    ),
    "FailedLinks": (
      "the server that is in every failed link is the suspect",
      """
      An error about a connection shows that its reporter cannot reach a peer. The suspect is the end that has more failed links \
      at that time, also if it is the one that complains. It is unreachable if the leader or two of its peers fail to reach it, or \
      if it refuses connections. Otherwise only the failed links are stated. Errors about a server that is down add nothing. \
      One line is enough for an error that cannot pass by itself, such as another cluster ID.
      """
    ),
    "FaultOfTheServer": (
      "a server's own fault explains what happened to it",
      """
      A cause must concern the same server, overlap the effect, and not begin long after it. Of several, the most specific one in \
      the table of causes is chosen. If the effect was not concluded from the same lines as the cause, it is a guess that one \
      explains the other.
      """
    ),
    "LastError": (
      "why a process ended",
      """
      A fatal line that names a cause explains the end of its process, and so does the server's removal just before it. An error \
      that began in the last seconds of the process is the probable cause, unless systemd or the kernel logged a kill. \
      Otherwise the cause is the way in which the process \
      ended: a shutdown, a fatal error or a kill.
      """
    ),
    "LatestConfiguration": (
      "the voters are those of the last logged configuration",
      """
      The names that occur in the logs never determine the voters. The last logged configuration still holds at the end if a \
      log would show a change: that of a follower which logs each one, or the logs of all leaders. Otherwise it is a guess. A \
      complete trace without a configuration has its servers as voters.
      """
    ),
    "LeaderInOffice": (
      "the last leader still leads if the logs would show a successor",
      """
      No line shows the end of the last leadership, a later term's leader or a failure to reach the leader. It still leads if its \
      own log reaches the end, or if the logs of enough voters are there that one of them would show the next election. Otherwise \
      it is only the last known leader. So is a leader that a later line names without a term, unless voters keep turning a \
      candidate down for it.
      """
    ),
    "LeaderStalled": (
      "a leader that stalls is replaced",
      """
      A server reports a stall or a slow write when it ends, so the stall began as much earlier as it lasted. If the leader's own \
      log shows a stall as its leadership ended, that is the cause. If a delay of half a second or more only overlaps the \
      change, that is a guess. So is a stall of a leader that loses all its followers at once, and only briefly.
      """
    ),
    "LeftOut": (
      "a server that campaigns while its peers have a leader is not hearing that leader",
      """
      Its vote requests arrive, so its peers are running, but the leader's messages do not reach it. An error about a connection to \
      it is the probable cause. Without one, the leader cannot reach it or does not count it as a member.
      """
    ),
    "RollCall": (
      "a server is absent while its own log shows that it takes no part",
      """
      Nobody complains if all servers are sealed, or if the leader is frozen. So a server counts as absent from the start of \
      its process until it starts Raft. A leader whose log shows no reaction to the election of its successor is probably \
      absent too. Absent voters do not count towards a quorum.
      """
    ),
    "StoppedTogether": (
      "servers that all end without a shutdown, and miss nobody, probably stopped together",
      """
      After a power cut, each log goes on with a start, and no server has logged the loss of another. The cluster stopped at \
      some time between the last line of any server and the first start, so its state in that period is unknown.
      """
    ),
    "NewAddress": (
      "a server that restarts at another address and finds no leader is known by its old one",
      """
      A log goes on under a new address after a start with stored state, or peers get vote requests from an unknown address \
      just when a restarted server campaigns. Both names are then one server.
      """
    ),
    "LeftSealed": (
      "a server that starts sealed stays so until it logs the start of Raft",
      """
      Vault starts Raft only when it is unsealed. A server is sealed if its log shows the start of a process, and after that \
      neither the start of Raft, nor an error about its own state, nor that it is not initialized. That is a guess unless \
      its peers are refused until the logs end, because a sealed server logs nothing.
      """
    ),
    "MissingVoters": (
      "a cause explains a missing leader only if it takes away the majority",
      """
      One dead peer of three does not explain a missing leader, and neither does a shutdown that came after the leader was lost. \
      The faults of peers explain it together if they came first and leave fewer than a majority. If they differ, the cause is \
      the one that took the majority away. That is a guess if the voters are unknown. \
      A server's own fault explains why it has no leader itself. Other faults are listed as also seen.
      """
    ),
    "NoLeaderKnown": (
      "a server that asks for votes or reports no leader has none",
      """
      This is a statement about one server, and says nothing about the others. It holds at the end if the server's last attempt \
      or report is that recent, and no line shows it with a leader afterwards. If its log ends earlier than the others, or a \
      later term has been led by it, its state at the end is unknown. A leader that stepped down probably has no leader if \
      the logs of all servers show no successor. So has a server without a log \
      whose vote requests are turned down again and again.
      """
    ),
    "NoShutdownMessage": (
      "a process that ended without a shutdown message crashed or was killed",
      """
      This holds if one file shows the end of the process and the next start, and its program is known to log every shutdown. \
      It is a guess if the log ends before the next start, because the message may be in the part that is missing. Nothing is \
      concluded from a log that has only warnings and errors.
      """
    ),
    "OldLastEntry": (
      "a term far above a candidate's last entry shows a long time without a leader",
      """
      Each leader appends an entry of its term (Raft §8). If a candidate's last entry is many terms old, none of these terms had \
      a leader that replicated to it, however short the logs are. This says nothing about the other servers.
      """
    ),
    "OneIDTwoLogs": (
      "one ID in two logs, at two addresses or at one time, is probably two servers",
      """
      A second log begins a process with the ID of a known server, at another address or while the first log goes on, and \
      nothing shows that the first process ended. This is always a guess, because the server may have been killed and moved. \
      No downtime, restart or loss of data is concluded from the two logs.
      """
    ),
    "OutageBounds": (
      "how long the cluster had no leader between two leaderships",
      """
      The bounds count from the lines that show the old leader still serving, and no longer serving. They are inferred if both \
      leaders have logs, messages relate their clocks, and the reason for the change is certain. Otherwise they rest on \
      timeouts, on followers' lines or on equal clocks, and are a guess.
      """
    ),
    "OwnErrors": (
      "an error about a server's own state holds for that server",
      """
      The table of causes says whether a line is about its reporter or about a peer. An alarm makes the cluster refuse writes. For \
      other errors, the claim is only that the server reports them, and not that it has stopped working. If it stopped Raft after \
      them, that lasts until its next start. An error that a server logged once or twice before it went on with its work is not an incident, \
      unless it cannot pass by itself. A line that says only what failed gives way to one that gives the reason at that time.
      """
    ),
    "PolledVoters": (
      "a server that seeks a majority shows who the voters are",
      """
      A candidate asks every voter, and a tally says how many votes are needed. Without a logged configuration, the servers that \
      take part are the voters if a candidate keeps asking exactly these, or if its tally leaves no room for another. That the \
      rest of the cluster has the same voters is a guess, because a server without a leader learns of no change.
      """
    ),
    "ProcessEnded": (
      "a server is down from the end of its process to the next sign of life",
      """
      A shutdown message, a fatal error, a line of systemd or the kernel, or the next start shows that a process ended. \
      The server is down until it starts again, logs much later, or a peer connects to it. It is still down at the end if the logs end with it, or if peers are refused \
      until then. Otherwise that is a guess, because the end of a log is not the end of a server. \
      Starts that fail in a row for one cause are one downtime, which ends only when a start becomes ready.
      """
    ),
    "RecurringFault": (
      "a fault that recurs until the logs end is probably not over",
      """
      A server or a link failed, or the cluster lost a running leader, at least three times with at most ten minutes in between, and the \
      logs end before the next time is overdue. The cause is that of most of these times. If different leaders fell silent in \
      turn without noticing it themselves, they probably stalled.
      """
    ),
    "RefusedAfterLastLine": (
      "a server is down if its address refuses connections after its last line",
      """
      An operating system refuses connections to a port on which no process listens. If peers are refused until the logs end, \
      and the server's own log has no later line, the server is down. If peers only lost their connections and never connected \
      again, that is a guess, because a lost connection says something about the link. A timeout never shows that a server is down.
      """
    ),
    "RefusedForLeader": (
      "a voter that turns a candidate down for its leader has one",
      """
      A server ignores vote requests while it hears from a leader (dissertation §4.2.3). It also does so just after that leader \
      has failed. If it turns one candidate down three times, its own election timer would have expired meanwhile, so the \
      leader is probably at work.
      """
    ),
    "RefusedWhileRunning": (
      "a server that logs while its peers are refused does not listen at its peer address",
      """
      Peers were refused more than three seconds after the server's start, and the same process logged a line afterwards. If it \
      logs nothing more, but has refused its peers ever since it started, that is a guess.
      """
    ),
    "RequiredStep": (
      "a step that Raft requires did not happen in an implementer's run",
      """
      A step is missing if lines show that it was due, and the server's later ones that it had not happened. In a recording of \
      every message, the step rests on delivered messages or needs no network, so a tester's partitions do not explain it. \
      States alone show only that the server kept taking other steps to the end.
      """
    ),
    "RisingTerms": (
      "each term began with an election, also if no line shows it",
      """
      A term begins with an election (Raft §5.1). If the term rose by much more than the logs have elections, the logs are \
      excerpts, and the leaders that they show are only some of those in that period.
      """
    ),
    "RunningButSilent": (
      "a server that runs while its links time out is probably partitioned",
      """
      A timeout does not distinguish a partition from a pause or a dead host. If the suspect logs its own failed attempts \
      meanwhile, it was running, and a partition is the probable cause. It is not guessed if a peer received the suspect's vote \
      requests in that time.
      """
    ),
    "SharedEvents": (
      "events that two servers log relate their clocks",
      """
      Both ends log a connection, a vote or an election at the same moment. If such lines have the same timestamps, the clocks \
      agree. If several differ by the same amount, or one by a time zone, and no other amount fits, that offset is corrected. Clocks that no \
      event relates are assumed to agree, and every claim that compares them is a guess.
      """
    ),
    "SignOfLife": (
      "a server runs until its last line",
      """
      A server is running at the end if it logged in the last three seconds. A quiet server probably runs if its log ends less \
      than ten minutes before the others, it missed no election that it would have logged, and nobody fails to reach it. \
      Otherwise its state is unknown.
      """
    ),
    "SmallerStateAtRestart": (
      "a server that restarts with less state than it had has lost its data",
      """
      A server persists its term and its log (Raft Figure 2). It has lost them if it restarts in a lower term, with a much shorter \
      log, or with the lines of a first start although it had followed a leader.
      """
    ),
    "StillReported": (
      "an error that is repeated until the logs end still holds then",
      """
      An error holds from its first line to its last. It reaches the end of the logs if its last line is in their last three \
      seconds; a failed connection needs three lines. It also does if its next repetition was not yet due, or if it is an alarm that no line clears, provided that the \
      log has the routine lines that would show a recovery. Otherwise it is a guess that it persists.
      """
    ),
    "StoppedAtEachStart": (
      "a server that is told to stop soon after each start is stopped by its supervisor",
      """
      Each of a server's last three processes that ended logged a request to stop within ten minutes of its start. The server \
      did not fail by itself, so the reason is in the log of whatever sent the signal. It is a guess if a later \
      process has not ended, because an operator may have restarted the server three times.
      """
    ),
    "UnansweredCandidate": (
      "a candidate that nobody hears or answers is probably partitioned",
      """
      A server asks for votes until the logs end, while another server leads. If no peer logs its requests, it logs no reply, and \
      no error names another cause, a partition is the probable cause.
      """
    ),
    "VotersLeft": (
      "a statement about the cluster needs the voters and evidence about a majority",
      """
      Voters that are down, or that the leader cannot reach, give an upper bound on the failures that the cluster survives. If \
      fewer than a majority is left, there is no quorum. If the voters that are down or have no leader leave no majority, and no \
      leader is in office, the cluster has no leader. That writes are possible is only ever a guess. Without the \
      voters, none of this is stated.
      """
    ),
  ]
}
