package import RaftTraceChecker
import TraceFormat

extension LeaderlessReports: WordedFact {
  func worded(_ words: StatisticsSentences) -> String {
    "\(words.name(server)) reported \(words.times(count))\(words.duration(duration, after: "over")) that it had no leader."
  }
}

extension OngoingElection: WordedFact {
  func worded(_ words: StatisticsSentences) -> String {
    if let voter {
      return
        "\(words.name(server)) was refused a vote \(words.times(attempts)) by \(words.name(Party.server(voter))), which had a leader."
    }
    let time = duration.least.map { "the last \(words.duration($0)) of its log" }
    guard attempts > 1 else {
      return
        "\(words.name(server)) was waiting for votes \(time.map { "for \($0)" } ?? "at the end of its log")."
    }
    return
      "\(words.name(server)) asked for votes at least \(words.times(attempts)) \(time.map { "in \($0)" } ?? "at the end of its log"), without success."
  }
}

extension ClusterHistory.Outage: WordedFact {
  /// The duration by its more useful bound, or by both if they are close; nil if it is unknown.
  ///
  /// - Parameter marksGuess: false if the caller's sentence says "probably" itself.
  package func briefLength(_ words: StatisticsSentences, marksGuess: Bool = true) -> String? {
    guard let clock = proven?.clock ?? subject else { return nil }
    let isLowerLoose = atMost.map { atLeast ?? 0 < $0 / 2 } ?? false
    let bounds = DurationBounds(
      lower: Observed(isLowerLoose ? nil : atLeast), upper: Observed(atMost), clock: clock)
    let isAssumed = isLowerLoose ? assumedMaximum != nil : assumesClocksAgree
    return words.duration(bounds).map {
      isGuess ? (marksGuess ? "probably " : "") + $0 : $0 + (isAssumed ? " if the servers' clocks agree" : "")
    }
  }

  private func length(_ words: StatisticsSentences) -> String? {
    let certain = proven.flatMap { bounds in
      words.duration(bounds).map { "\($0) (\(words.name(bounds.clock))'s clock)" }
    }
    guard assumesClocksAgree, let clock = subject,
      let assumed = words.duration(
        DurationBounds(least: assumedMinimum, most: assumedMaximum, clock: clock))
    else { return certain }
    return (certain.map { "\($0), and " } ?? "") + "\(assumed) if the servers' clocks agree"
  }

  func worded(_ words: StatisticsSentences) -> String {
    guard let next else {
      let leaders = words.names(subject.asList + rivals) + (previous?.term.map { " (term \($0))" } ?? "")
      let rest =
        briefLength(words, marksGuess: false).map { " The logs continue without one for \($0)." } ?? ""
      return
        "\(leaders) \(isGuess ? "probably " : "")\((reason ?? .unknown).phrase), and no later leader is shown.\(rest)"
    }
    let new = "the \(endsWithCommit ? "first commit" : "election") of \(next.phrase(words))"
    let place = previous.map { "between \($0.phrase(words)) and \(new)" } ?? "before \(new)"
    let own = unaware.flatMap { own in
      words.duration(own).map { " \(words.name(own.clock)) knew no leader for \($0)." }
    }
    return
      "Time without a leader \(place): \(length(words).map { (isGuess ? "probably " : "") + $0 } ?? "unknown")."
      + (followsTermReset ? " The terms were reset." : "") + (own ?? "")
  }
}

extension ClusterHistory.VoterShortage: WordedFact {
  func worded(_ words: StatisticsSentences) -> String {
    let length = least > .zero ? " for at least \(words.duration(least))" : ""
    let when = isOngoing ? "\(length.isEmpty ? "" : length + ",") until the logs end" : length
    let effect =
      hasQuorum
      ? "One more failure would have lost the quorum."
      : "That left \(voters - down.count) of \(voters) voters, too few for a quorum."
    return
      "\(words.names(down)) \(down.count == 1 ? "was" : "were") \(isGuess ? "probably " : "")down\(when). \(effect)"
  }
}

extension StatedClaim: WordedFact {
  func worded(_ words: StatisticsSentences) -> String { "When the logs end, \(claim.clause(words))." }
}
