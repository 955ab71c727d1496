import TraceCore

/// Reports how far state machines lagged behind the commit index, and which of them stalled.
///
/// Raft §5.3 (lastApplied). Lag is not a violation, but a stalled server cannot serve, and as leader would serve stale state.
struct ApplyLag {
  /// A stall needs this many lines with the same lastApplied, over `Thresholds.step` if they have timestamps.
  private static let reportMinimum = 3

  let group: GroupRecord

  var answer: StatisticsAnswer {
    var stuck: [ApplyStall] = []
    var lags: [StateMachineLag] = []
    var wasShown = false
    for history in group.servers {
      for progress in history.applies {
        guard let last = progress.last else { continue }
        wasShown = true
        if let finding = standstill(progress, history.server) { stuck.append(finding) }
        guard let largest = progress.largest else { continue }
        lags.append(
          StateMachineLag(
            server: history.server, largest: Int(clamping: largest.lag), commitIndex: largest.commit,
            last: Int(clamping: last.lag), lines: [largest.at.position, last.at.position].uniqued))
      }
    }
    // A measured lag makes the server's own reports of lag redundant.
    let slow = group.troubles([.catchUpFailed, .slowApply] + (wasShown ? [] : [.applyBehind]))
    guard wasShown || !slow.isEmpty else { return .notObservable(.applyLag, [.applies]) }
    return StatisticsAnswer(.applyLag, stuck, lags, slow, missing: group.missingLogs)
  }

  private func standstill(_ progress: ApplyProgress, _ server: ServerID) -> ApplyStall? {
    guard let longest = progress.longest, longest.reports >= Self.reportMinimum else { return nil }
    let duration = longest.first.duration(to: longest.last)
    if let duration = duration.value, duration < Thresholds.step { return nil }
    return ApplyStall(
      server: server, lastApplied: longest.applied, commitIndex: longest.commit, reports: longest.reports,
      duration: DurationBounds(lower: duration, clock: server),
      lines: [longest.first.position, longest.last.position])
  }
}
