/// What a leader or a candidate knows about the other servers, after an event.
///
/// Raft Figure 2 (Volatile state on leaders) · dissertation §3.10 for the transfer target.
///
/// Few events carry it. A part that is absent is unknown.
package struct VolatileState: Hashable, Sendable {
  /// The leader's indices for each follower, sorted by follower.
  package let progress: [FollowerProgress]
  /// The server to which the leader is transferring its leadership; `.known(nil)` if there is no transfer.
  package let transferTarget: Observed<ServerID?>
  /// The servers whose votes the candidate counts, sorted.
  package let votesGranted: Observed<[ServerID]>

  package init(
    progress: [FollowerProgress] = [], transferTarget: Observed<ServerID?> = .unknown,
    votesGranted: Observed<[ServerID]> = .unknown
  ) {
    func isShown(_ one: FollowerProgress) -> Bool { one.nextIndex.isKnown || one.matchIndex.isKnown }
    // The usual input is already sorted and has no empty element, so it needs no copy.
    let isNormal = progress.indices.allSatisfy {
      isShown(progress[$0]) && ($0 == 0 || progress[$0 - 1].follower < progress[$0].follower)
    }
    self.progress = isNormal ? progress : progress.filter(isShown).sorted { $0.follower < $1.follower }
    self.transferTarget = transferTarget
    self.votesGranted = votesGranted.map { $0.sorted() }
  }
}

/// How far a leader has replicated its log to one follower.
///
/// Raft §5.3 and Figure 2 (Volatile state on leaders).
package struct FollowerProgress: Hashable, Sendable, BitwiseCopyable {
  package var follower: ServerID
  /// The index of the next entry to send to the follower.
  package var nextIndex: Observed<LogIndex>
  /// The highest index that is known to be replicated on the follower.
  package var matchIndex: Observed<LogIndex>

  package init(
    follower: ServerID, nextIndex: Observed<LogIndex> = .unknown, matchIndex: Observed<LogIndex> = .unknown
  ) {
    self.follower = follower
    self.nextIndex = nextIndex
    self.matchIndex = matchIndex
  }

  /// The progress without a `matchIndex` that cannot stand for copies, because it is beyond the leader's log or `nextIndex`.
  package func credible(inLogEndingAt lastIndex: LogIndex?) -> FollowerProgress {
    guard let match = matchIndex.value else { return self }
    let isBelowNext = nextIndex.value.map { match < $0 } ?? true
    return lastIndex.mayBeAtLeast(match) && isBelowNext
      ? self : FollowerProgress(follower: follower, nextIndex: nextIndex)
  }
}
