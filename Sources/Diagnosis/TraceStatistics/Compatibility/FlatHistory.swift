import TraceCore

// Converts the facts of the history to the deprecated `Finding`, which has one set of optional members for all kinds of facts.

extension ClusterHistory.EndReason {
  var flat: FindingReason {
    switch self {
    case .killed: .died
    case .fatalError: .panicked
    case .shutdown: .stopped
    case .transfer: .transfer
    case .removed: .removal
    case .stalled, .silent: .timeoutAfterSilence
    case .quorumLost: .quorumLost
    case .higherTerm: .higherTerm
    case .steppedDown: .steppedDown
    default: .unknown
    }
  }
}

extension ClusterHistory.LeadershipEnd {
  var flat: Finding {
    let reason = isInOwnTerm ? .steppedDownAlone : reason.flat
    guard let successor else {
      return Finding(kind: .leadershipEnded, others: rivals, term: leadership.term, reason: reason)
    }
    let by = disruptor?.server ?? transferee
    return Finding(
      kind: .deposed, others: ([successor.leader] + (firstCandidate ?? by).asList).uniqued,
      term: successor.term, earlierTerm: leadership.term, turn: successor.resets > 0 ? successor.resets : nil,
      reason: reason, by: by, detail: disruptor?.suffrage)
  }
}

extension ClusterHistory.Outage {
  var flat: Finding {
    guard let next else {
      return Finding(
        kind: .noLeaderSince, others: rivals, term: previous?.term, reason: reason?.flat, duration: proven)
    }
    return Finding(
      kind: .noLeaderUntil, others: previous.asList.map(\.leader), term: next.term,
      earlierTerm: previous?.term, turn: next.resets > 0 ? next.resets : nil,
      reason: endsWithCommit ? .firstCommit : .firstSign, duration: proven, unaware: unaware,
      estimate: assumedMaximum?.nanoseconds)
  }
}
