package import RaftTraceChecker
import TraceFormat

/// The captions of a picture's rows, which leave to the drawing what it shows.
extension ChapterWords {
  /// One clause for each deed among some facts, with all servers that do it.
  package func captions(of facts: [ChapterFact]) -> [String] {
    var joined: [ChapterFact] = []
    for fact in facts.map(Self.abridged) {
      // A fact may not move ahead of an earlier one about its servers.
      let earliest = joined.lastIndex { $0.servers.contains(where: fact.servers.contains) } ?? 0
      if let place = joined[earliest...].lastIndex(where: {
        $0.kind == fact.kind && $0.isUndone == fact.isUndone
      }) {
        joined[place].servers = (joined[place].servers + fact.servers).uniqued
      } else if let terms = fact.failedTerms, let earlier = joined.last?.failedTerms {
        let last = joined.count - 1
        joined[last].kind = .failsElections(
          min(earlier.lowerBound, terms.lowerBound)...max(earlier.upperBound, terms.upperBound))
        joined[last].servers = (joined[last].servers + fact.servers).uniqued
      } else {
        joined.append(fact)
      }
    }
    let isSplit = facts.filter { $0.failedTerms != nil }.allSatisfy(splitsVote)
    func phrase(_ fact: ChapterFact) -> String {
      isSplit ? fact.failedTerms.map { "split the vote in \(Self.terms($0))" } ?? deed(fact) : deed(fact)
    }
    let clauses: [(servers: [ServerID], deeds: [String])] = joined.reduce(into: []) { clauses, fact in
      if clauses.last?.servers != fact.servers { clauses.append((fact.servers, [])) }
      clauses[clauses.count - 1].deeds.append(phrase(fact))
    }
    return clauses.map {
      ($0.servers.isEmpty ? "" : names($0.servers) + " ") + Numerals.list($0.deeds, "and")
    }
  }

  /// The caption of one server's fact, without its name; nil if it has several servers.
  package func ownDeed(_ fact: ChapterFact) -> String? {
    fact.servers.count == 1 ? deed(Self.abridged(fact)) : nil
  }

  /// Whether a majority votes in a failed election, but for different candidates.
  func splitsVote(_ fact: ChapterFact) -> Bool {
    let cast = fact.ballots.reduce(0) { $0 + $1.voters.count + 1 }
    let members = chapters.finalState.count { $0.isMember && $0.role != .learner }
    let hasWinner = fact.ballots.contains { 2 * ($0.voters.count + 1) > members }
    return fact.ballots.count > 1 && 2 * cast > members && !hasWinner
  }

  /// A fact without its supporters, and without the entries that take the place of dropped ones.
  private static func abridged(_ fact: ChapterFact) -> ChapterFact {
    var short = fact
    switch fact.kind {
    case .isElected(let term, _): short.kind = .isElected(term, voters: [])
    case .commits(let indices, _): short.kind = .commits(indices, holders: [])
    case .isRepaired(var repair):
      let last = repair.dropped == nil || repair.installation != nil ? repair.gained?.upperBound : nil
      repair.gained = last.map { $0...$0 }
      short.kind = .isRepaired(repair)
    default: break
    }
    return short
  }
}
