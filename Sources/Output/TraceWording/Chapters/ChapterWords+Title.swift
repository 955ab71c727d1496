import RaftTraceChecker
import TraceFormat

/// The title of a correct run, which names each fault and its effect once.
///
/// It groups the turns of the `Chapters` into episodes, and words one clause for each; if there are many, or some were dropped, it only
/// counts them. `ChapterTests` tests it.
extension ChapterWords {
  /// More episodes than this are counted.
  private static let episodeMaximum = 3

  /// A fault or a change of members, with the entries that servers lose by it.
  private struct Episode {
    /// Nil if no line shows why the entries are lost.
    var cause: ChapterFact?
    var losses: [ChapterFact] = []

    var losers: [ServerID] { losses.flatMap(\.servers).uniqued }
    var victims: [ServerID] {
      guard let cause else { return losers }
      return cause.isFaultOrReturn ? cause.servers : []
    }

    /// Whether its clause names no other servers, so that the next clause can leave these out.
    func isOnly(about servers: [ServerID]) -> Bool {
      cause?.servers == servers && Set(losers).isSubset(of: servers)
    }

    /// Whether a further loss is one of the same entries, or the first of a server that the fault has hit.
    func explains(_ fact: ChapterFact) -> Bool {
      guard let earlier = losses.first else { return victims.contains(where: fact.servers.contains) }
      return earlier.loss?.indices.lowerBound == fact.loss?.indices.lowerBound
        && earlier.loss?.term == fact.loss?.term
    }
  }

  /// Without a full stop; it may begin with a server's name.
  package var title: String {
    guard !chapters.turns.isEmpty else { return titleWithoutFault }
    let episodes = episodes
    guard chapters.hasAllTurns, episodes.count <= Self.episodeMaximum else {
      return countedTitle.asSentenceStart
    }
    let clauses = episodes.indices.map { clause(episodes[$0], after: episodes[..<$0]) }
    var title = clauses.joined(separator: ", then ")
    if let only = episodes.sole, only.losses.isEmpty, let effect = only.cause.flatMap(self.effect) {
      title += effect
    }
    return title.asSentenceStart
  }

  private var titleWithoutFault: String {
    let total = chapters.total
    let commits = total.committed.map { " and commits \(Self.entries($0))" } ?? ""
    guard total.elections > 1, let terms = total.terms else {
      let term = total.terms.map { " in \(Self.terms($0))" } ?? ""
      let election = "\(names(total.leaders)) is elected\(term)"
      return (election + (delay(in: chapters.facts.prefix { $0.electedTerm == nil }) ?? commits))
        .asSentenceStart
    }
    return "\(Numerals.count(total.elections, "election")) are won in \(Self.terms(terms)), "
      + "with no recorded fault"
  }

  private var episodes: [Episode] {
    var episodes: [Episode] = []
    for turn in chapters.turns {
      let isKnownVictim = episodes.contains { $0.victims.contains(where: turn.servers.contains) }
      if turn.loss == nil {
        let endsEarlierFault = turn.isReturn && isKnownVictim
        if !endsEarlierFault { episodes.append(Episode(cause: turn)) }
      } else if let place = episodes.lastIndex(where: { $0.explains(turn) }) {
        episodes[place].losses.append(turn)
      } else {
        episodes.append(Episode(losses: [turn]))
      }
    }
    return episodes
  }

  private func clause(_ episode: Episode, after earlier: ArraySlice<Episode>) -> String {
    let loss = loss(in: episode.losses)
    guard let cause = episode.cause else {
      let occasion = episode.losses[0].isReturn ? "in a restart" : "after a change of leader"
      return "\(names(episode.losers)) \(loss ?? "") \(occasion)"
    }
    let hasSameSubject = earlier.last?.isOnly(about: cause.servers) == true
    let isRepeated = earlier.contains { $0.cause?.servers == cause.servers && $0.cause?.kind == cause.kind }
    var fault = hasSameSubject ? deed(cause) : "\(names(cause.servers)) \(deed(cause))"
    if isRepeated { fault += " again" }
    guard let loss else { return fault }
    return Set(episode.losers) == Set(cause.servers)
      ? "\(fault) and \(loss)" : "\(fault), and \(names(episode.losers)) \(loss)"
  }

  /// What follows from the only fault of a run: a new leader, a catch-up, or neither.
  private func effect(of fault: ChapterFact) -> String? {
    guard fault.isFaultOrReturn else { return nil }
    let later = chapters.facts.drop { $0.line != fault.line || $0.servers != fault.servers }
    let earlierLeader = chapters.facts[..<later.startIndex].last { $0.electedTerm != nil }?.servers
    if let place = later.firstIndex(where: { $0.electedTerm != nil }), let term = later[place].electedTerm {
      let isSameLeader = earlierLeader == later[place].servers
      let deed =
        if earlierLeader == nil { "is elected" } else if isSameLeader { "is elected again" } else {
          "takes over"
        }
      return ", and \(names(later[place].servers)) \(deed) in term \(term)\(delay(in: later[..<place]) ?? "")"
    }
    let repairs = later.filter { $0.repair != nil && fault.servers.contains(where: $0.servers.contains) }
    guard Set(repairs.flatMap(\.servers)) == Set(fault.servers) else { return nil }
    let means = repairs.allSatisfy { $0.repair?.installation == .shown } ? " by a snapshot" : ""
    return fault.servers.count == 1
      ? ", falls behind, and catches up\(means)" : ", fall behind, and catch up\(means)"
  }

  /// The failed elections among some facts, to follow an election.
  private func delay(in facts: ArraySlice<ChapterFact>) -> String? {
    let rounds = facts.filter { $0.failedTerms != nil }
    let count = Set(rounds.compactMap(\.failedTerms)).count
    guard count > 0 else { return nil }
    let noun = rounds.allSatisfy(splitsVote) ? "split vote" : "failed election"
    return " after " + (count == 1 ? "a \(noun)" : Numerals.count(count, noun))
  }

  private var countedTitle: String {
    let total = chapters.total
    let hasOnlyRestarts = total.crashes + total.stops == 0 && total.restarts > 0
    let restarts = hasOnlyRestarts ? [Numerals.count(total.restarts, "restart")] : []
    let counts = Self.faults(in: total) + restarts + [Numerals.count(total.elections, "election")]
    let largest = chapters.largestLoss.flatMap { fact in
      loss(in: [fact]).map { "; \(total.losses > 1 ? "at worst, " : "")\(names(fact.servers)) \($0)" }
    }
    return Numerals.list(counts, "and") + (largest ?? "")
  }

  /// The verb and the count for servers that lose the same entries, or some of them.
  private func loss(in facts: [ChapterFact]) -> String? {
    let losses = facts.compactMap(\.loss)
    guard let largest = losses.max(by: { $0.count < $1.count }) else { return nil }
    let verb = Set(facts.flatMap(\.servers)).count == 1 ? "loses" : "lose"
    let mayBeCommitted = facts.contains(where: \.isReturn) || losses.contains(where: \.mayBeCommitted)
    let kind = mayBeCommitted ? "" : "uncommitted "
    let isEqual = losses.allSatisfy { $0.count == largest.count }
    let bound = if !isEqual { "up to " } else if largest.mayBeMore { "at least " } else { "" }
    return "\(verb) \(bound)\(Numerals.count(largest.count, kind + "entry", kind + "entries"))"
  }
}

extension ChapterFact {
  /// False for a change of members, which hits no server.
  fileprivate var isFaultOrReturn: Bool { fault != nil || isReturn }
}
