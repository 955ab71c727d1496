import TraceEvents
import TraceHistory

/// Patterns across several campaigns.
extension Campaigns {
  /// Repeated split votes: several terms in which a candidate rejected a rival whose log equals its own.
  ///
  /// If the logs show fewer than two such terms, the result is `rivalries`.
  var splitVotes: SplitVotes? {
    var lines: [Term: SourcePosition] = [:]
    for history in group.servers {
      for milestone in history.milestones {
        guard case .decided(let vote, let state) = milestone.kind, !vote.isGranted, !vote.isPreVote,
          vote.candidate != history.server, state.votedFor == .known(history.server),
          let term = vote.term.value,
          state.term.mayEqual(term), let logs = milestone.comparison, logs.ownLog.index.isKnown,
          logs.ownLog == logs.candidateLog
        else { continue }
        if lines[term] == nil { lines[term] = milestone.stamp.position }
      }
    }
    let terms = lines.keys.sorted()
    guard terms.count > 1, let first = terms.first, let last = terms.last else { return rivalries }
    return SplitVotes(
      count: terms.count, first: first, last: last, showsRejections: true,
      lines: [first, last].compactMap { lines[$0] })
  }

  /// The longest run of three or more terms that each had several candidates and no leader.
  ///
  /// This needs no line about the voters' logs, but it needs every server's log, because a server without one may have won.
  private var rivalries: SplitVotes? {
    guard group.withoutLog.isEmpty else { return nil }
    var runs: [[Term]] = []
    for term in rivals.keys.sorted() where isUndecided(term) {
      if runs.last?.last?.next == term { runs[runs.count - 1].append(term) } else { runs.append([term]) }
    }
    guard let terms = runs.max(by: { $0.count < $1.count }), terms.count > 2 else { return nil }
    let first = terms[0]
    let last = terms[terms.count - 1]
    return SplitVotes(
      count: terms.count, first: first, last: last, showsRejections: false,
      lines: [first, last].compactMap { group.elections(in: $0).first?.begin.position })
  }

  /// Whether a term had several candidates and no leader.
  private func isUndecided(_ term: Term) -> Bool {
    Set(rivals[term, default: []]).count > 1 && group.leaders[term] == nil
  }

  /// The servers that started two elections for one term without a restart in between.
  var repeatedTerms: [RepeatedTerm] {
    let elections = Set(group.campaigns.lazy.filter { !$0.isPreVote }.map(\.begin.position))
    return group.servers.compactMap { history in
      var last: (term: Term, stamp: Stamp)?
      for milestone in history.milestones {
        if milestone.isStart { last = nil }
        if case .role(.preCandidate) = milestone.kind { last = nil }
        if case .asked(_, isPreVote: true, _, _) = milestone.kind { last = nil }
        // Only a campaign line that shows the previous term, from which the new term follows, is compared.
        guard case .campaign(nil, let term?) = milestone.kind else { continue }
        if let last, last.term == term,
          elections.isSuperset(of: [last.stamp.position, milestone.stamp.position])
        {
          return RepeatedTerm(
            server: history.server, term: term, lines: [last.stamp.position, milestone.stamp.position])
        }
        last = (term, milestone.stamp)
      }
      return nil
    }
  }

  /// The candidates whose logs stayed the same across requests while a voter's grew: no leader reaches them.
  var fallingBehind: [LaggingCandidate] {
    var widest: [ServerID: LaggingCandidate] = [:]
    for history in group.servers {
      // For each candidate, its latest series of requests with the same last index, and this voter's last index at the first.
      var runs: [ServerID: (candidate: LogIndex, own: LogIndex, first: Stamp, count: Int)] = [:]
      for milestone in history.milestones {
        guard let logs = milestone.comparison, let index = logs.candidateLog.index.value,
          let own = logs.ownLog.index.value
        else { continue }
        var run = (candidate: index, own: own, first: milestone.stamp, count: 0)
        if let earlier = runs[logs.candidate], earlier.candidate == index { run = earlier }
        run.count += 1
        runs[logs.candidate] = run
        // The voter was already ahead, and its log has grown since. Keep the longest such series of each candidate.
        guard own > run.own, run.own > index, run.count > widest[logs.candidate]?.requests ?? 0 else {
          continue
        }
        widest[logs.candidate] = LaggingCandidate(
          server: logs.candidate, voter: history.server, index: index, voterIndex: own, requests: run.count,
          lines: [run.first.position, milestone.stamp.position])
      }
    }
    return group.participants.compactMap { widest[$0] }
  }

  /// The outcomes of campaigns for which a server logs only the start.
  var failedAttempts: [FailedCampaign] {
    group.attempts.compactMap { group.history(of: $0.server) }.flatMap { history in
      let ends = zip(history.milestones, history.milestones.dropFirst()).compactMap {
        one, next -> (FailedCampaign.Cause, Stamp)? in
        switch (one.kind, next.kind) {
        case (.campaign, .campaign): (.timedOut, next.stamp)
        case (.campaign, .role(.follower)): (.gaveWay, next.stamp)
        default: nil
        }
      }
      return ends.map(\.0).uniqued.map { reason in
        let lines = ends.filter { $0.0 == reason }.map(\.1.position)
        return FailedCampaign(
          server: history.server, repetitions: lines.count, cause: reason, lines: lines.firstAndLast)
      }
    }
  }
}
