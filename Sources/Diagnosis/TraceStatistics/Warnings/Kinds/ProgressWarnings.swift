/// The warnings that only a recording of every message can raise.
extension WarningKind {
  /// A server receives requests and does not answer them.
  public static let requestsUnanswered = WarningKind(
    name: "RequestsUnanswered", category: .noProgress, summary: "a server never answered requests")

  /// A server without a leader starts no election.
  public static let noElection = WarningKind(
    name: "NoElection", category: .noLeader, summary: "a server started no election"
  )

  /// A server refuses a vote that Figure 2 grants.
  public static let voteRefused = WarningKind(
    name: "VoteRefused", category: .noLeader, summary: "a server refused a vote that Figure 2 grants")

  /// A candidate does not ask all voters.
  public static let votesNotRequested = WarningKind(
    name: "VotesNotRequested", category: .noLeader, summary: "a server did not ask all voters")

  /// A candidate with a majority does not act as leader.
  public static let votesNotCounted = WarningKind(
    name: "VotesNotCounted", category: .noLeader, summary: "a server did not lead after it had won")

  /// A leader stops sending heartbeats.
  public static let leaderSilent = WarningKind(
    name: "LeaderSilent", category: .unstableLeader, summary: "a leader stopped sending heartbeats")

  /// A leader ignores a later term.
  public static let staleLeader = WarningKind(
    name: "StaleLeader", category: .noProgress, summary: "a leader did not step down")
}

extension WarningKind {
  /// A server never releases its lock.
  package static let lockHeld = WarningKind(
    name: "LockHeld", category: .noProgress, summary: "a server never released its lock")
}
