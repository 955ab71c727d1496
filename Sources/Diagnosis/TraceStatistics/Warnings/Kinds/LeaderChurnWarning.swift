import TraceEvents
import TraceHistory

extension WarningKind {
  /// The leader kept changing.
  public static let leaderChurn = WarningKind(
    name: "LeaderChurn", category: .unstableLeader,
    summary: "the leader kept changing",
    rule: { evidence in
      let unplanned = evidence.ends(.silent, .stalled, .steppedDown, .unknown)
        .compactMap { $0.isReelectionOfOnlyVoter ? nil : Churn.Change($0) }
        .sorted(byTime: \.election.time)
      let times = unplanned.compactMap(\.election.time)
      let isDense = zip(times, times.dropFirst(2)).contains { $1 - $0 <= Thresholds.churn }
      return isDense || unplanned.count >= 10 ? Churn.counts(of: unplanned) : []
    })
}
