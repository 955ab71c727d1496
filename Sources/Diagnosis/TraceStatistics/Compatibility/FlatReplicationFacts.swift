import TraceCore
import TraceEvidence

extension CommitTimes: FlatFact {
  var flat: Finding {
    Finding(
      kind: .commitLatency, index: slowestIndex, count: count,
      duration: DurationBounds(lower: .known(median), upper: .known(maximum), clock: server),
      quantile99: quantile99)
  }
}

extension CommitStall: FlatFact {
  var flat: Finding {
    Finding(
      kind: .commitStalled, others: followers, term: term, index: acknowledged, earlierIndex: commitIndex,
      count: count, duration: duration)
  }
}

extension QuorumCompletion: FlatFact {
  var flat: Finding {
    Finding(kind: .quorumMaker, others: [completer], count: count, total: total)
  }
}

extension FollowerLag: FlatFact {
  var flat: Finding {
    Finding(kind: .replicationLag, others: [follower], count: largest, total: last)
  }
}

extension StuckFollower: FlatFact {
  var flat: Finding {
    Finding(
      kind: .followerStuck, others: [leader], term: term, index: lowestPrevious, earlierIndex: lastIndex,
      count: count, duration: duration)
  }
}

extension SnapshotSeries: FlatFact {
  var flat: Finding {
    Finding(kind: isLoop ? .snapshotLoop : .snapshotsSent, index: lastIndex, count: count, duration: duration)
  }
}

extension TermParticipation: FlatFact {
  var flat: Finding {
    Finding(kind: .quorumMargin, others: absent, term: term, count: count, total: voters)
  }
}

extension Truncation: FlatFact {
  var flat: Finding {
    Finding(
      kind: .entriesCut, term: term, index: last, earlierIndex: first, count: count,
      reason: wasCommitted ? .wasCommitted : nil)
  }
}

extension ElectionWithoutEntries: FlatFact {
  var flat: Finding {
    Finding(
      kind: .entriesAbandoned, others: [holder], term: term, index: holderIndex,
      earlierIndex: leaderEnd.index.next, entryTerm: leaderEnd.term, count: count, total: acknowledgements,
      reason: wereCommitted ? .wasCommitted : nil)
  }
}

extension StateMachineLag: FlatFact {
  var flat: Finding {
    Finding(kind: .applyLag, index: commitIndex, count: largest, total: last)
  }
}

extension ApplyStall: FlatFact {
  var flat: Finding {
    Finding(
      kind: .applyStuck, index: commitIndex, earlierIndex: lastApplied, count: reports, duration: duration)
  }
}
