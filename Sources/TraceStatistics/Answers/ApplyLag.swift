import TraceCore

/// Tells how far state machines were behind the commit index, and which of them stood still.
///
/// Raft §5.3 (lastApplied). To be behind is no violation; a server that applies nothing while entries are committed cannot
/// serve, and would serve an old state as leader.
struct ApplyLag {
  /// So many lines must show the same last entry before it is a standstill, and so long where they have times.
  private static let reportMinimum = 3
  private static let durationMinimum: Int64 = 1_000_000_000

  private let group: GroupHistory

  init(_ group: GroupHistory) { self.group = group }

  var answer: StatisticsAnswer {
    var stuck: [Finding] = []
    var lags: [Finding] = []
    var wasShown = false
    for history in group.servers {
      for progress in history.applies {
        guard let last = progress.last else { continue }
        wasShown = true
        if let finding = standstill(progress, history.server) { stuck.append(finding) }
        guard let largest = progress.largest else { continue }
        lags.append(
          Finding(.applyLag) {
            $0.server = history.server
            $0.index = largest.commit
            $0.count = Int(clamping: largest.lag)
            $0.total = Int(clamping: last.lag)
            $0.evidence = [largest.at.position, last.at.position].uniqued
          })
      }
    }
    // Where the lines tell how far behind a server is, the lag says it.
    let slow = group.troubles([.catchUpFailed, .slowApply] + (wasShown ? [] : [.applyBehind]))
    guard wasShown || !slow.isEmpty else { return .notObservable(.applyLag, [.applies]) }
    return StatisticsAnswer(.applyLag, stuck + lags + slow, missing: group.missingLogs)
  }

  private func standstill(_ progress: ApplyProgress, _ server: ServerID) -> Finding? {
    guard let longest = progress.longest, longest.reports >= Self.reportMinimum else { return nil }
    let duration = longest.first.duration(to: longest.last)
    if let duration = duration.value, duration < Self.durationMinimum { return nil }
    return Finding(.applyStuck) {
      $0.server = server
      $0.index = longest.commit
      $0.earlierIndex = longest.applied
      $0.count = longest.reports
      $0.duration = DurationBounds(lower: duration, clock: server)
      $0.evidence = [longest.first.position, longest.last.position]
    }
  }
}
