import RaftTraceChecker
import TraceFormat

extension ElectionAttempts: WordedFact {
  func worded(_ words: StatisticsSentences) -> String {
    "\(words.name(server)) asked for votes \(words.times(count))."
  }
}

extension CandidateActivity: WordedFact {
  func worded(_ words: StatisticsSentences) -> String {
    let name = words.name(server)
    let started = words.count(elections, "election")
    let rounds = words.count(preVoteRounds, "pre-vote round")
    let won = wins == 0 ? "none" : words.grouped(wins)
    let rejected = rejections > 0 ? " It received \(words.count(rejections, "rejection"))." : ""
    return switch (elections, preVoteRounds) {
    case (_, 0): "\(name) started \(started) and won \(won).\(rejected)"
    case (0, _) where wins == 0: "\(name) started \(rounds) but no election.\(rejected)"
    default: "\(name) started \(started) and won \(won). It also ran \(rounds).\(rejected)"
    }
  }
}

extension Electability: WordedFact {
  func worded(_ words: StatisticsSentences) -> String {
    let log = words.logEnd(lastIndex, lastTerm)
    return betterLogs.isEmpty
      ? "\(words.name(server)) can be elected (\(log))."
      : "\(words.name(server)) cannot be elected: its log (\(log)) is behind that of \(words.names(betterLogs))."
  }
}

extension ElectionCount: WordedFact {
  func worded(_ words: StatisticsSentences) -> String {
    let parts = [
      elections.flatMap { $0 > 0 ? words.count($0, "election") : nil },
      preVoteRounds > 0 ? words.count(preVoteRounds, "pre-vote round") : nil,
    ].compactMap { $0 }
    guard !parts.isEmpty || leaders > 0 else { return "No election is logged." }
    return
      "The logs show \(words.list(parts + [leaders == 0 ? "no leader" : words.count(leaders, "leader")], "and"))."
  }
}

extension ElectionStorm: WordedFact {
  func worded(_ words: StatisticsSentences) -> String {
    "\(words.name(server)) saw the term rise from \(first) to \(last)\(words.duration(duration, after: "in"))."
      + (onlyCandidate.map { " The only candidate shown is \(words.name($0))." } ?? "")
  }
}

extension ElectionWins: WordedFact {
  func worded(_ words: StatisticsSentences) -> String {
    "\(words.name(server)) was leader \(words.times(count))."
  }
}

extension FailedCampaign: WordedFact {
  func worded(_ words: StatisticsSentences) -> String {
    let name = words.name(server)
    let inTerm = "in \(words.term(term))"
    let what =
      switch (isPreVote, isOpen) {
      case (true, false): "\(name) lost \(words.count(repetitions ?? 1, "pre-vote round")) \(inTerm)"
      case (true, true): "\(name) asked for pre-votes \(inTerm)"
      case (false, true): "\(name) started an election \(inTerm)"
      case _ where term == nil && cause != .staleLog:
        "\(name) lost \(words.count(repetitions ?? 1, "election"))"
      default: "\(name) lost the election \(inTerm)"
      }
    // The explanation of an open campaign says why it has no result, not why it began.
    let result = isOpen ? "\(what), but \(explanation(words))." : "\(what): \(explanation(words))."
    guard let votes, let asked else { return result }
    return "\(result) It had \(votes) of \(asked) votes and needed \(Quorum.majority(of: asked))."
  }

  private func explanation(_ words: StatisticsSentences) -> String {
    let them = others.isEmpty ? "another server" : words.names(others)
    switch cause {
    case .splitVote: return "the vote was split with \(them)"
    case .rival: return "\(them) also ran in that term"
    case .staleLog:
      let deficit = (isPreVote ? nil : staleLog?.deficit).map { "\(words.entries($0)) " } ?? ""
      let rejections = staleLog?.rejections.map { ", and \($0) servers rejected it" } ?? ""
      return
        "its log (\(words.logEnd(staleLog?.index, staleLog?.term))) was \(deficit)behind that of \(them) (\(words.logEnd(staleLog?.voterIndex, staleLog?.voterTerm)))\(rejections)"
    case .noAnswer, .endNotShown:
      return "no line shows that it got " + (others.isEmpty ? "a majority" : "a vote from \(them)")
    case .timedOut: return "it timed out without a majority"
    case .gaveWay: return "it became a follower again, probably after hearing from a leader or a higher term"
    case .leaderKnown:
      // A rejection does not say which of the rounds of a term it answers.
      return
        "\(repetitions.isKnownAbove(1) ? "at least one" : "it") was rejected by \(them), which still had a leader"
    case .notInConfiguration: return "it is not a voter in its own configuration"
    case .superseded:
      return others.isEmpty ? "a higher term began" : "it heard from \(them) in the same or a higher term"
    case .lostToAnother: return "\(them) won"
    case .restarted: return "it stopped or restarted"
    case .unknown:
      return others.isEmpty
        ? (isOpen ? "the logs show no result" : "the logs do not show why")
        : "\(them) rejected it, for a reason that is not logged"
    }
  }
}

extension IdleElectableServer: WordedFact {
  func worded(_ words: StatisticsSentences) -> String {
    "Only \(words.name(server)) has a log that can win an election, and it never starts one."
  }
}

extension LaggingCandidate: WordedFact {
  func worded(_ words: StatisticsSentences) -> String {
    "\(words.name(server))'s log stayed at index \(index) over \(requests) vote requests, while that of \(words.name(voter)) grew to \(voterIndex). "
      + "It receives no entries, so it is probably partitioned or stalled."
  }
}

extension LeaderlessTerms: WordedFact {
  /// Terms per minute, or per hour or day if that is less than one.
  private static func pace(_ rate: Double) -> String {
    if rate >= 1 { return "\(rounded(rate)) per minute" }
    return rate * 60 >= 1 ? "\(rounded(rate * 60)) per hour" : "\(rounded(rate * 1440)) per day"
  }

  private static func rounded(_ number: Double) -> String {
    number >= 10 ? "\(Int128(number.rounded()))" : "\((number * 10).rounded() / 10)"
  }

  func worded(_ words: StatisticsSentences) -> String {
    let unled = "No leader is known for \(words.grouped(count)) of \(words.count(total, "term"))."
    let rate = termsPerMinute.flatMap {
      $0 > 0 ? "\(words.duration(duration, after: "in")) (\(Self.pace($0)))" : nil
    }
    return "\(unled) The term rose from \(first) to \(last)\(rate ?? "")."
  }
}

extension RepeatedTerm: WordedFact {
  func worded(_ words: StatisticsSentences) -> String {
    "\(words.name(server)) started two elections for term \(term), although each election should have a new term."
  }
}

extension SlowLogGrowth: WordedFact {
  func worded(_ words: StatisticsSentences) -> String {
    "The log grew by only \(words.entries(growth)) in terms \(first) to \(last) (index \(firstIndex) to \(lastIndex)). "
      + "They may all be no-op entries of new leaders."
  }
}

extension SplitVotes: WordedFact {
  func worded(_ words: StatisticsSentences) -> String {
    showsRejections
      ? "The vote was split in \(count) terms from \(first) to \(last): candidates with equal logs had each voted for themselves."
      : "Terms \(first) to \(last) each had several candidates and no leader."
  }
}

extension TermsWithoutEntries: WordedFact {
  func worded(_ words: StatisticsSentences) -> String {
    "\(words.names(servers)) have no entries from terms \(first) to \(last). "
      + "Either those elections failed, or their leaders never replicated to these servers."
  }
}

extension VoteRefusals: WordedFact {
  func worded(_ words: StatisticsSentences) -> String {
    "\(words.name(server)) refused its vote to \(words.few(candidates))\(term.map { " in term \($0)" } ?? "")."
  }
}
