import TraceEvents
import TraceHistory

/// Reports how far state machines lagged behind the commit index, and which of them stalled.
///
/// Raft §5.3 (lastApplied). Lag is not a violation, but a stalled server cannot serve, and as leader would serve stale state.
struct ApplyLag {
  let group: GroupRecord
  /// The state machines that the checker has found to stand still.
  let stalls: [any Fact]

  var answer: StatisticsAnswer {
    let lags = group.servers.flatMap { record in
      record.applyLags.map { EntryLag(server: record.server, lag: $0, lines: $0.lines) }
    }
    let wasShown = !lags.isEmpty
    // A measured lag makes the server's own reports of lag redundant.
    let slow = group.troubles([.catchUpFailed, .slowApply] + (wasShown ? [] : [.applyBehind]))
    guard wasShown || !slow.isEmpty else { return .notObservable(.applyLag, [.applies]) }
    return StatisticsAnswer(
      .applyLag, stalls, lags.filter { $0.lag.largest > 0 }, slow,
      missing: group.missingLogs)
  }

}
