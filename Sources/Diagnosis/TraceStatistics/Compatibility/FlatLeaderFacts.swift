import TraceCore
import TraceEvidence

extension UnplacedLeader: FlatFact {
  var flat: Finding {
    Finding(
      kind: .ledBefore, others: witness.map { [$0] } ?? [], term: witnessTerm, earlierTerm: term,
      possibleTerms: possibleTerms, reason: isLost ? reason?.flat : .followed, duration: timeWithoutLeader,
      longest: silence, by: disruptor?.server, detail: disruptor?.suffrage)
  }
}

extension UnnamedLeader: FlatFact {
  var flat: Finding {
    Finding(
      kind: .unnamedLeader, others: candidate.map { [$0] } ?? [], term: term,
      reason: campaignedNext ? .timeoutAfterSilence : nil, duration: sinceLastEntry)
  }
}

extension LeaderlessReports: FlatFact {
  var flat: Finding {
    Finding(kind: .knewNoLeader, count: count, duration: duration)
  }
}

extension OngoingElection: FlatFact {
  var flat: Finding {
    Finding(
      kind: .noLeaderAtEnd, term: term, count: attempts, reason: isWholeCluster ? .quorumLost : nil,
      duration: duration)
  }
}

extension LeaderChangeCount: FlatFact {
  var flat: Finding {
    Finding(kind: .leaderChanges, count: count, total: total, reason: reason.flat)
  }
}

extension DailyLeaderChanges: FlatFact {
  var flat: Finding {
    Finding(kind: .leaderChangesOfDay, count: unplanned, total: total, day: day)
  }
}

extension ChallengedLeaders: FlatFact {
  var flat: Finding {
    Finding(kind: .leadersFellSilent, count: count, total: total, duration: duration)
  }
}

extension Precursor: FlatFact {
  var flat: Finding {
    Finding(
      kind: .troubleBefore, others: problem.peers, term: nextTerm, earlierTerm: endedTerm,
      count: problem.reports,
      duration: distance.map { DurationBounds(exactly: .known($0), clock: problem.server) },
      trouble: problem.trouble, longest: problem.longest, detail: problem.detail)
  }
}
