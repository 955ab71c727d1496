import TraceCore

/// What several campaigns have in common, which says more than any one of them.
extension Campaigns {
  /// The terms in which a candidate refused another whose log was as good as its own, where there are several.
  var splitVotes: Finding? {
    var lines: [Term: SourcePosition] = [:]
    for history in group.servers {
      for milestone in history.milestones {
        guard case .decided(let vote, let state) = milestone.kind, !vote.isGranted, !vote.isPreVote,
          vote.candidate != history.server, state.votedFor == .known(history.server),
          let term = vote.term.value,
          state.term ?? term == term, let logs = milestone.comparison, logs.ownLog.index.isKnown,
          logs.ownLog == logs.candidateLog
        else { continue }
        lines[term] = lines[term] ?? milestone.stamp.position
      }
    }
    let terms = lines.keys.sorted()
    guard terms.count > 1 else { return nil }
    return Finding(.splitVotes) {
      $0.count = terms.count
      ($0.earlierTerm, $0.term) = (terms.first, terms.last)
      $0.evidence = [terms[0], terms[terms.count - 1]].compactMap { lines[$0] }
    }
  }

  /// The candidates whose logs stood still from request to request while a voter's grew: no leader reaches them.
  var fallingBehind: [Finding] {
    var widest: [ServerID: Finding] = [:]
    for history in group.servers {
      var runs: [ServerID: (candidate: LogIndex, own: LogIndex, first: Stamp, count: Int)] = [:]
      for milestone in history.milestones {
        guard let logs = milestone.comparison, let index = logs.candidateLog.index.value,
          let own = logs.ownLog.index.value
        else { continue }
        var run =
          runs[logs.candidate].flatMap { $0.candidate == index ? $0 : nil } ?? (
            candidate: index, own: own, first: milestone.stamp, count: 0
          )
        run.count += 1
        runs[logs.candidate] = run
        guard own > run.own, run.own > index, run.count > widest[logs.candidate]?.count ?? 0 else { continue }
        widest[logs.candidate] = Finding(.candidateFallsBehind) {
          $0.server = logs.candidate
          $0.others = [history.server]
          ($0.earlierIndex, $0.index, $0.count) = (index, own, run.count)
          $0.evidence = [run.first.position, milestone.stamp.position]
        }
      }
    }
    return group.participants.compactMap { widest[$0] }
  }

  /// How the campaigns ended of which a server tells nothing but that they began.
  var failedAttempts: [Finding] {
    group.attempts.compactMap { group.history(of: $0.server) }.flatMap { history in
      let ends = zip(history.milestones, history.milestones.dropFirst()).compactMap {
        one, next -> (FindingReason, Stamp)? in
        switch (one.kind, next.kind) {
        case (.campaign, .campaign): (.timedOut, next.stamp)
        case (.campaign, .role(.follower)): (.gaveWay, next.stamp)
        default: nil
        }
      }
      return ends.map(\.0).uniqued.map { reason in
        let lines = ends.filter { $0.0 == reason }.map(\.1.position)
        return Finding(.campaignFailed) {
          ($0.server, $0.reason, $0.total) = (history.server, reason, lines.count)
          $0.evidence = [lines[0], lines[lines.count - 1]].uniqued
        }
      }
    }
  }
}
