package import RaftTraceChecker

extension Assumption {
  /// A clause, to follow "assuming that".
  package var text: String { words.text }
  /// An instruction that would confirm the guess.
  package var confirmation: String { words.confirmation }

  private var words: (text: String, confirmation: String) {
    switch self {
    case .connectionsAreLogged:
      ("a connection to it would have been logged", "Check whether it was ever started.")
    case .ledUntilThen: ("it led until that line, and no longer", "Add more of that server's log.")
    case .noticedAtOnce:
      ("the leader had not been replaced before it noticed", "Add its successor's log for that time.")
    case .successorIsAnother:
      ("the next leader is not the same server under its own name", "Add the lines of that server's start.")
    case .electionFollowsSilence:
      (
        "its followers started an election because they no longer heard from it",
        "Read the leader's log, and the metrics of its host and network, for that time."
      )
    case .needsItsPort:
      ("the connections that it opened itself are not enough", "Check whether its commit index advances.")
    case .sameFault:
      ("two faults at one time are related", "Correct the cause, and check that the effect ends.")
    case .wasAsked:
      ("it did not stop by itself after an error", "Look for a signal or a fatal error in its log.")
    case .lastErrorIsFatal:
      ("the process ended because of its last error", "Read the last lines of that process.")
    case .membershipUnchanged:
      ("the membership has not changed since", "List the members, or add the leader's log.")
    case .noLaterElection:
      (
        "the missing lines show no later election",
        "Add the logs of all servers, or ask a server for its leader."
      )
    case .oneFault: ("its followers did not all fail at once", "Add their logs.")
    case .delayedHeartbeats:
      (
        "the delay held up the leader's heartbeats",
        "Check whether earlier changes of leader also followed such delays."
      )
    case .collectedTogether:
      (
        "its log was collected as late as the others",
        "Collect its log again, or ask the server for its status."
      )
    case .notUnsealed:
      ("it was not unsealed after its log ends", "Ask the server for the status of its seal.")
    case .noOtherVoters:
      (
        "the servers that the logs name are all the voters",
        "List the members, or add the other servers' logs."
      )
    case .onlyVisibleFault:
      ("the only fault that the logs show is the one that matters", "Add the other servers' logs.")
    case .logIsWhole:
      ("its log lacks no shutdown message", "Read the exit status in the log of its supervisor or kernel.")
    case .oneServer:
      ("its logs are those of one server", "Check whether two hosts run a server with this ID.")
    case .firstStillRuns:
      ("the first process kept running", "Check whether both hosts run a server with this ID.")
    case .timelyLines:
      (
        "the servers logged the loss of their leader and the election without delay",
        "Compare with the times at which clients' requests failed."
      )
    case .noEarlierInstance:
      (
        "no earlier process of the same server holds the port or the lock",
        "Check whether that process still runs."
      )
    case .notRestarted:
      ("it was not started again after its log ends", "Check whether its process is running.")
    case .failsAgain: ("its latest start fails as the earlier ones did", "Add later lines of its log.")
    case .recursAgain: ("it was not repaired after the last time", "Add later lines of the logs.")
    case .hasListened:
      (
        "it does not run on another port",
        "Check whether its process is running, and on which port it listens."
      )
    case .lostWithProcess:
      ("the connections were lost because the process ended", "Check whether its process is running.")
    case .stillRunning:
      (
        "it kept running after its last line",
        "Check whether its process is running, and on which port it listens."
      )
    case .networkAtFault:
      (
        "the network failed, and not several hosts at once",
        "Connect from it to the peer port of another server, and back."
      )
    case .sameEvent: ("the two lines show the same event", "Compare the clocks of the hosts.")
    case .clocksAgree:
      ("the servers' clocks agree", "Add earlier lines of each log, back to a start or an election.")
    case .leaderWouldComplain: ("the leader would have logged its loss", "Ask the server for its status.")
    case .quietIsNormal: ("it had nothing to log", "Ask the server for its status.")
    case .noRecovery:
      ("the failure did not end after its last line", "Check whether the server still logs it.")
    case .stoppedAgain: ("its last process will be stopped too", "Check whether its process keeps running.")
    case .leaderCommits: ("the leader can commit", "Write a value.")
    case .isThatPeer:
      (
        "the log that names no server is that of the peer that the others miss",
        "Compare its host with the list of members, or add its log back to its start."
      )
    }
  }
}
