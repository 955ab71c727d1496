/// The warnings that only a recording of every message can raise.
extension WarningKind {
  /// A server receives requests and does not answer them.
  public static let requestsUnanswered = WarningKind(
    name: "RequestsUnanswered", category: .noProgress, summary: "a server never answered requests",
    meaning: "Requests reached a server, and their handlers had not returned when the trace ends.",
    causes: "Usually the server is deadlocked.",
    remedy: "Dump its stacks, and look for a lock that is taken twice, or held while sending on a channel.")

  /// A server without a leader starts no election.
  public static let noElection = WarningKind(
    name: "NoElection", category: .noLeader, summary: "a server started no election",
    meaning:
      "A running server heard from no leader and granted no vote for seconds, and did not become a candidate.",
    causes: "Usually its timer is not restarted, or is reset by requests that should not reset it.",
    remedy:
      "Reset the timer only on the leader's requests, on granting a vote, and on starting an election (Raft §5.2)."
  )

  /// A server refuses a vote that Figure 2 grants.
  public static let voteRefused = WarningKind(
    name: "VoteRefused", category: .noLeader, summary: "a server refused a vote that Figure 2 grants",
    meaning:
      "A server that had not voted in a term refused a candidate whose log is at least as up-to-date as its own.",
    causes: "Usually votedFor is kept from an earlier term, or an equal log counts as outdated.",
    remedy: "Compare the RequestVote handler with Figure 2 of the Raft paper.")

  /// A candidate does not ask all voters.
  public static let votesNotRequested = WarningKind(
    name: "VotesNotRequested", category: .noLeader, summary: "a server did not ask all voters",
    meaning: "A candidate timed out repeatedly before it had sent RequestVote to every other voter.",
    causes: "Usually it waits for the reply of an unreachable server before it asks the next one.",
    remedy: "Send the requests in parallel (Raft §5.2).")

  /// A candidate with a majority does not act as leader.
  public static let votesNotCounted = WarningKind(
    name: "VotesNotCounted", category: .noLeader, summary: "a server did not lead after it had won",
    meaning: "A candidate received the votes of a majority, and sent no AppendEntries in that term.",
    causes: "Usually it does not count its own vote, or waits for the replies of all servers.",
    remedy: "Become leader as soon as the votes, with the candidate's own, are more than half (Raft §5.2).")

  /// A leader stops sending heartbeats.
  public static let leaderSilent = WarningKind(
    name: "LeaderSilent", category: .unstableLeader, summary: "a leader stopped sending heartbeats",
    meaning: "A leader that waited for no reply sent nothing until a follower timed out.",
    causes: "Usually its heartbeat loop has ended, or its interval is longer than the election timeout.",
    remedy: "Send heartbeats at an interval well below the election timeout (Raft §5.6).")

  /// A leader ignores a later term.
  public static let staleLeader = WarningKind(
    name: "StaleLeader", category: .noProgress, summary: "a leader did not step down",
    meaning: "A leader kept sending requests of its term after a reply had shown it a later one.",
    causes: "Usually only the terms of requests are compared with currentTerm.",
    remedy: "Become a follower whenever a request or a reply has a later term (Raft §5.1).")
}

extension ProgressFailure {
  var warningKind: WarningKind {
    switch kind {
    case .unanswered: .requestsUnanswered
    case .noElection: .noElection
    case .voteRefused: .voteRefused
    case .votesNotRequested: .votesNotRequested
    case .votesNotCounted: .votesNotCounted
    case .splitVotes: .splitVotes
    case .equalTimeouts: .timeoutsNotRandomized
    case .timerNotReset: .timerNotReset
    case .leaderSilent: .leaderSilent
    case .staleLeader: .staleLeader
    case .nextIndexStuck, .slowBackoff, .snapshotRepeated, .entriesRejected, .entriesNotSent: .followerStuck
    case .commitStalled, .commitNotSent, .commitNotShown, .commitIgnored: .commitStalled
    case .applyStalled: .applyStalled
    }
  }
}

extension ClusterWarning {
  /// The step that did not happen, if the warning comes from a recording of every message.
  package var missingStep: ProgressFailure? { facts.first as? ProgressFailure }
}
