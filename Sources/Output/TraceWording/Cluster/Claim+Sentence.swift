package import RaftTraceChecker
import TraceFormat

extension Claim {
  /// What the claim says, without a full stop.
  ///
  /// A guess always reads "probably".
  ///
  /// - Parameter parties: the subjects, if the clause stands for several claims that differ only in them.
  package func clause(_ words: StatisticsSentences, about parties: [Party]? = nil) -> String {
    let subjects = parties ?? says.subjects
    let who = words.names(subjects)
    let others = words.names(says.others)
    let probably = isGuess ? "probably " : ""
    let isPlural = subjects.count > 1
    let be = (isCurrent ? (isPlural ? "are " : "is ") : (isPlural ? "were " : "was ")) + probably
    /// A verb in the claim's tense and number.
    func verb(_ singular: String, _ plural: String, _ past: String) -> String {
      probably + (isCurrent ? (isPlural ? plural : singular) : past)
    }
    let has = verb("has", "have", "had")
    let cannot = verb("cannot", "cannot", "could not")
    let term = says.term.map { " term \($0)" } ?? ""

    switch kind {
    case .logShows: return "the log of \(who) " + (period(words).map { "runs \($0)" } ?? "has no timestamps")
    case .clocksAgree: return "the clocks of \(who) \(probably)agree"
    case .clockOffset:
      let offset = says.duration ?? .zero
      return "the clock of \(who) is \(probably)about \(words.duration(offset.magnitude)) "
        + "\(offset > .zero ? "ahead of" : "behind") that of \(others)"
    case .reported where isCurrent: return "\(others) \(probably)still reports that when the logs end"
    case .reported where says.cause != nil && fact == nil:
      return "\(others) \(probably)still reported that when this lifetime of the cluster ended"
    case .reported:
      return fact.map { "\(others) logged \($0.sentence(words))" }
        ?? "\(others) lost its connection to \(who)"
    case .voters:
      let names = words.names(subjects.compactMap(\.server))
      return "the \(isPlural ? "voters" : "only voter") \(be)\(names)"
    case .tally where !says.others.isEmpty:
      return
        "\(who) \(probably)needs \(says.count ?? 0) votes, and no line shows an answer from \(others)"
    case .tally:
      let needed = says.count ?? 0
      return
        "\(who) needs \(needed) of at most \(2 &* needed &- 1) voters, and its last count found fewer that answer"
    case .elected: return "\(who) became leader" + (says.term.map { " in term \($0)" } ?? "")
    case .leadershipEnded:
      let phrase = (fact as? ClusterHistory.LeadershipEnd)?.phrase(words) ?? "\(probably)lost leadership"
      return "leader \(who) \(phrase)"
    case .outage:
      let length = (fact as? ClusterHistory.Outage)?.briefLength(words) ?? "unknown"
      return "the time without a leader before the election of \(who) was \(length)"
    case .termRose:
      let count = says.count ?? 0
      let last = says.term?.rawValue ?? 0
      return "the term rose from \(last &- UInt64(count)) to \(last)"
        + (period(words).map { ", \($0)" } ?? "")
        + ". The logs omit most of these \(words.count(count, "election"))"
    case .started: return "\(who) \(probably)started"
    case .runs: return "\(who) \(be)running"
    case .leads: return "\(who) \(verb("leads", "lead", "led"))\(term)"
    case .down: return "\(who) \(be)down"
    case .absent: return "\(who) \(verb("takes", "take", "took")) no part in Raft"
    case .allStopped: return "all servers \(probably)stopped together without a shutdown, as in a power cut"
    case .removed: return "\(who) \(isPlural ? "were" : "was") \(probably)removed from the cluster"
    case .lostState: return "\(who) \(probably)restarted without \(isPlural ? "their" : "its") stored state"
    case .failing where fact is ServerNote:
      return "\(who) \(isCurrent ? (isPlural ? "have " : "has ") : "")\(probably)stopped Raft"
    case .failing: return "\(who) \(verb("reports", "report", "reported")) errors"
    case .cannotJoin: return "\(who) \(verb("cannot", "cannot", "failed to")) join the cluster"
    case .unreachable: return "\(who) \(be)unreachable"
    case .cutOff:
      return "\(who) \(cannot) \(says.cause == nil ? "reach" : "work with") \(others)"
        + (says.count.map { ", which leaves it no majority of the \($0) voters" } ?? "")
    case .hasLeader: return "\(who) \(has) a leader"
    case .lacksEntries:
      let count = says.count ?? 0
      let last = says.term?.rawValue ?? 0
      return "\(who) asked for votes in\(term) with a last entry of term \(last &- UInt64(count)), "
        + "so it has had no working leader for about \(words.count(count, "term"))"
    case .lacksLeader: return "\(who) \(has) no leader"
    case .noLeader: return "the cluster \(probably)has no leader"
    case .noQuorum:
      let voters = says.count ?? 0
      let left = (says.count ?? 0) - says.subjects.count
      return
        "the cluster \(probably)\(isCurrent ? "has" : "had") no quorum, with at most \(left) of \(voters) voters"
    case .bareMajority:
      return "one more failure \(probably)\(isCurrent ? "stops" : "would have stopped") the cluster"
    case .keepsLosingLeader, .keepsFailing:
      let subject = kind == .keepsFailing ? who : "the cluster"
      let fault =
        if !says.others.isEmpty {
          "losing its connection to \(words.names(says.others))"
        } else if kind == .keepsFailing, says.cause == nil {
          "failing"
        } else {
          "losing its leader"
        }
      return
        "\(subject) \(verb("keeps", "keep", "kept")) \(fault) (\(words.times(says.count ?? 0)) in \(DurationWords.about(during.length)))"
    case .refusesWrites: return "the cluster \(probably)\(isCurrent ? "refuses" : "refused") writes"
    case .acceptsWrites: return "writes are \(probably)possible"
    case .noProgress: return (fact as? Finding)?.stall.headline(words) ?? ""
    case .suffers:
      return says.cause.map {
        CauseSentence(cause: $0, subjects: subjects, reporters: says.others, isGuess: isGuess, words: words)
          .clause()
      } ?? ""
    case .explains: return "the cause is \(probably)this: \(words.escaped(says.cause?.summary ?? ""))"
    }
  }

  /// The times of the claim's first and last line, each by its own clock.
  private func period(_ words: StatisticsSentences) -> String? {
    guard let first = lines.first.flatMap(words.time), let last = lines.last.flatMap(words.time) else {
      return nil
    }
    return "from \(first) to \(last)"
  }
}
