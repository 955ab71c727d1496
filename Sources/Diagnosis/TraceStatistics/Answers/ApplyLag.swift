import TraceCore

/// Reports how far state machines lagged behind the commit index, and which of them stalled.
///
/// Raft §5.3 (lastApplied). Lag is not a violation, but a stalled server cannot serve, and as leader would serve stale state.
struct ApplyLag {
  let group: GroupRecord

  var answer: StatisticsAnswer {
    let lags = group.servers.flatMap { record in
      record.applyLags.map { EntryLag(server: record.server, lag: $0, lines: $0.lines) }
    }
    let wasShown = !lags.isEmpty
    // A measured lag makes the server's own reports of lag redundant.
    let slow = group.troubles([.catchUpFailed, .slowApply] + (wasShown ? [] : [.applyBehind]))
    guard wasShown || !slow.isEmpty else { return .notObservable(.applyLag, [.applies]) }
    return StatisticsAnswer(
      .applyLag, stuck, lags.filter { $0.lag.largest > 0 }, slow, missing: group.missingLogs)
  }

  private var stuck: [ApplyStall] {
    group.standstills.filter { $0.kind == .applyStalled }.map { stall in
      let server = group.symbols.canonical(stall.server)
      return ApplyStall(
        server: server, applied: stall.indices[0], commit: stall.indices[1], count: stall.count,
        duration: DurationBounds(least: stall.duration, clock: server), lines: stall.lines)
    }
  }
}
