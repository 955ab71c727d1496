import TraceCore

extension ElectionCount: FlatFact {
  var flat: Finding {
    // The released format stores the number of pre-vote rounds in `index`.
    Finding(kind: .electionsWon, index: LogIndex(UInt64(preVoteRounds)), count: leaders, total: elections)
  }
}

extension LeaderlessTerms: FlatFact {
  var flat: Finding {
    Finding(
      kind: .termsBurnt, term: last, earlierTerm: first, count: count, total: total, duration: duration,
      rate: termsPerMinute)
  }
}

extension ElectionStorm: FlatFact {
  var flat: Finding {
    Finding(kind: .storm, term: last, earlierTerm: first, count: count, duration: duration, by: onlyCandidate)
  }
}

extension ElectionWins: FlatFact {
  var flat: Finding {
    Finding(kind: .reigns, count: count)
  }
}

extension ElectionAttempts: FlatFact {
  var flat: Finding {
    Finding(kind: .attempts, count: count)
  }
}

extension RepeatedTerm: FlatFact {
  var flat: Finding {
    Finding(kind: .termRepeated, term: term)
  }
}

extension SlowLogGrowth: FlatFact {
  var flat: Finding {
    Finding(
      kind: .noProgress, term: last, earlierTerm: first, index: lastIndex, earlierIndex: firstIndex,
      count: growth)
  }
}

extension TermsWithoutEntries: FlatFact {
  var flat: Finding {
    Finding(kind: .termsWithoutEntries, others: servers, term: last, earlierTerm: first, count: count)
  }
}

extension SplitVotes: FlatFact {
  var flat: Finding {
    Finding(
      kind: .splitVotes, term: last, earlierTerm: first, count: count, reason: showsRejections ? nil : .rival)
  }
}

extension LaggingCandidate: FlatFact {
  var flat: Finding {
    Finding(
      kind: .candidateFallsBehind, others: [voter], index: voterIndex, earlierIndex: index, count: requests)
  }
}

extension Electability: FlatFact {
  var flat: Finding {
    Finding(
      kind: betterLogs.isEmpty ? .electable : .notElectable, others: betterLogs, term: lastTerm,
      index: lastIndex)
  }
}

extension IdleElectableServer: FlatFact {
  var flat: Finding {
    Finding(kind: .electableNeverCampaigned)
  }
}

extension CandidateActivity: FlatFact {
  var flat: Finding {
    Finding(
      kind: .disturbs, index: LogIndex(UInt64(rejections)), earlierIndex: LogIndex(UInt64(preVoteRounds)),
      count: elections, total: wins)
  }
}

extension FailedCampaign: FlatFact {
  var flat: Finding {
    Finding(
      kind: isPreVote ? (isOpen ? .preVoteOpen : .preVoteFailed) : isOpen ? .campaignOpen : .campaignFailed,
      others: others, term: term, index: staleLog?.voterIndex, earlierIndex: staleLog?.index,
      entryTerm: staleLog?.voterTerm, earlierEntryTerm: staleLog?.term,
      count: isPreVote ? repetitions : staleLog?.deficit,
      total: staleLog?.rejections ?? (isPreVote ? nil : repetitions), votes: votes, asked: asked,
      reason: FindingReason(rawValue: cause.rawValue))
  }
}
