package import TraceHistory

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

extension ProgressFailure {
  package var warningKind: WarningKind {
    switch kind {
    case .noLeaderElected, .noElectionStarted: .leaderless
    case .entryNotCopied: .followerStuck
    case .entryNotCommitted, .commitNotLearned: .commitStalled
    case .lockHeld: .lockHeld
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
    case .applyStalled, .entryNotApplied: .applyStalled
    }
  }
}

extension [ClusterWarning] {
  /// Adds the warning about a missing step; the facts of an earlier warning of its kind refine it.
  mutating func add(missingStep warning: ClusterWarning) {
    guard let place = firstIndex(where: { $0.kind == warning.kind }) else { return append(warning) }
    let stated = warning.facts.all(ProgressFailure.self)
    let further = self[place].facts.filter { fact in
      guard let step = (fact as? ReplicationStall)?.step else { return true }
      return !stated.contains { $0.kind == step.kind && $0.lines == step.lines }
    }
    self[place].facts = warning.facts + further
  }
}

extension ClusterWarning {
  /// The step that did not happen, if the warning is about an implementer's run.
  package var missingStep: ProgressFailure? { facts.first as? ProgressFailure }
}
