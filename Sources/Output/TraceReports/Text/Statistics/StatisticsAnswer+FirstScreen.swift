import RaftTraceChecker

/// Which answers the first screen of `stats` shows besides the leaders.
extension StatisticsAnswer {
  /// Lost peers and delayed requests come with every leader change, so they are shown only if no leader is known.
  func isOnFirstScreen(besideLeaders: Bool) -> Bool {
    switch question {
    case .elections: true
    case .electable: facts.contains { $0 is IdleElectableServer }
    case .stalls, .requests: !besideLeaders && !facts.isEmpty
    default: !notable.isEmpty
    }
  }

  /// The unusual facts, those that name a cause first.
  var notable: [any Fact] {
    guard question != .noLeader, question != .depositions else { return [] }
    func namesCause(_ fact: any Fact) -> Bool {
      (fact as? FailedCampaign)?.namesCause ?? (fact as? SnapshotSeries)?.isLoop ?? true
    }
    let notable = facts.filter { $0.isNotable }
    return notable.filter(namesCause) + notable.filter { !namesCause($0) }
  }
}
