import RaftTraceChecker
import TraceFormat

/// What is worth the first screen, besides who led.
extension StatisticsAnswer {
  /// Lost peers and requests that waited come with every change of leader: they are told by themselves where no leader is known.
  func isOnFirstScreen(besideLeaders: Bool) -> Bool {
    switch question {
    case .elections: true
    case .electable: findings.contains { $0.kind == .electableNeverCampaigned }
    case .stalls, .requests: !besideLeaders && !findings.isEmpty
    default: !notable.isEmpty
    }
  }

  /// The findings that are odd, the most telling first.
  var notable: [Finding] {
    switch question {
    case .noLeader, .depositions: []
    case .elections:  // Without campaigns, many terms are those that a server missed while it was away.
      findings.filter {
        $0.kind != .reigns
          && ($0.kind != .termsBurnt || $0.total ?? 0 >= 10 && findings[0].total ?? 0 >= 3)
      }
    case .campaigns:
      findings.filter(\.namesCause)
        + findings.filter { !$0.namesCause && ($0.reason != .endNotShown || !$0.others.isEmpty) }
    case .reachability: findings.filter(\.isOdd)
    case .quorumMargin where findings.contains { $0.kind == .troubled }:
      findings.filter { $0.kind == .troubled }
    case .quorumMargin: confidence == .firm ? findings.filter(\.isWithoutMargin) : []
    case .applyLag:
      findings.filter { $0.kind == .applyStuck || [.catchUpFailed, .applyBehind].contains($0.trouble) }
    case .commitLatency: findings.filter { $0.kind != .quorumMaker }
    case .replicationLag:
      findings.filter { $0.kind == .snapshotLoop || $0.kind == .followerStuck }
        + findings.filter { $0.kind == .snapshotsSent && $0.index?.rawValue != 1 }
    case .disturbance: findings.filter { ($0.count ?? 0) - ($0.total ?? 0) >= 3 }
    case .missingEvidence:
      findings.filter { $0.kind != .timeWentBack || $0.duration?.upper.value ?? 0 >= 100_000_000 }
    case .membership:
      findings.filter { $0.kind == .loopbackName || $0.kind == .troubled && $0.trouble != .memberAdded }
    case .timers: findings.filter { $0.timeout != nil && $0.kind != .timerSetting }
    // The rows of leaders tell the causes of a few changes.
    case .churn:
      findings.filter { $0.kind != .leaderChangesOfDay && ($0.kind != .leaderChanges || $0.total ?? 0 > 5) }
    case .electable, .stalls, .disk, .clock, .requests, .lostEntries, .restarts, .panics: findings
    }
  }
}

extension Finding {
  /// Whether it says why a campaign failed, and not only how it ended.
  fileprivate var namesCause: Bool {
    ![.endNotShown, .timedOut, .unknown, .superseded, .restarted].contains(reason)
  }

  /// Whether a leader's voters were just a quorum.
  ///
  /// Who is not shown with it may have followed all the same.
  fileprivate var isWithoutMargin: Bool {
    guard let count, let total, others.isEmpty else { return false }
    return total > 2 && count == Quorum.majority(of: total)
  }

  /// Whether a cell of the matrix of who reaches whom, or what stands beside it, is worth the first screen.
  fileprivate var isOdd: Bool {
    // One message may have been on its way when the lines end, or its answer came too late to be told.
    kind == .isolated || kind == .refusesItself || (kind == .neverArrives && total ?? 0 >= 3)
  }
}
