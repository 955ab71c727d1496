import TraceCore

/// Reports how far state machines lagged behind the commit index, and which of them stalled.
///
/// Raft §5.3 (lastApplied). Lag is not a violation, but a stalled server cannot serve, and as leader would serve stale state.
struct ApplyLag {
  /// A stall needs this many lines with the same lastApplied, over `Thresholds.step` if they have timestamps.
  private static let reportMinimum = 3

  let group: GroupRecord

  var answer: StatisticsAnswer {
    let stuck = group.servers.flatMap { record in record.applies.compactMap { standstill($0, record.server) }
    }
    let lags = group.servers.flatMap { record in
      record.applies.compactMap(\.lag).map { EntryLag(server: record.server, lag: $0, lines: $0.lines) }
    }
    let wasShown = !lags.isEmpty
    // A measured lag makes the server's own reports of lag redundant.
    let slow = group.troubles([.catchUpFailed, .slowApply] + (wasShown ? [] : [.applyBehind]))
    guard wasShown || !slow.isEmpty else { return .notObservable(.applyLag, [.applies]) }
    return StatisticsAnswer(
      .applyLag, stuck, lags.filter { $0.lag.largest > 0 }, slow, missing: group.missingLogs)
  }

  private func standstill(_ progress: ApplyProgress, _ server: ServerID) -> ApplyStall? {
    guard let longest = progress.longest, case let reports = longest.reports,
      reports.count >= Self.reportMinimum, reports.length ?? .max >= Thresholds.step
    else { return nil }
    return ApplyStall(
      server: server, stall: longest,
      duration: DurationBounds(lower: Observed(reports.length), clock: server), lines: reports.lines)
  }
}
