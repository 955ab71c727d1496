import RaftTraceChecker
import TraceFormat
import TraceWording

extension Comparisons {
  /// The values that clash in a wrong step; nil if the fault does not have two.
  func of(_ fault: Values, in term: Term) -> StoryArgument? {
    switch fault {
    case .lowersTerm(let had, let now, _): return termFalls(from: had, to: now)
    case .lowersCommit(let had, let now): return commitFalls(from: had, to: now)
    case .votesTwice(let first, let second): return votes(first, then: second, in: term)
    case .forgetsVote(let candidate, _): return votes(candidate, then: nil, in: term)
    case .votesForStaleLog(let candidate, let theirs, let own):
      guard let theirs = theirs.position, let own = own.position else { return nil }
      return staleVote(of: server, own, for: candidate, theirs)
    case .winsWithStaleLog(let own, let voter, let theirs):
      return staleVote(of: voter, theirs, for: server, own)
    case .countsForeignVote(let voter, let voteTerm, _):
      let given = StoryArgument.Side(
        label: "\(sentences.name(voter))'s vote for \(n)", text: voteTerm.map { "term \($0)" } ?? "not given",
        server: voter, value: voteTerm.map { .vote(server, in: $0) })
      return compare(
        .votes, given, now("\(n)'s election", "term \(term)", .term(term)), "\(n) must not count that vote.")
    case .fewVotes(let tally), .countsFewVotes(let tally):
      return election(of: term, by: tally.supporters, needing: tally.needed)
    case .fewCopies(let index, let tally):
      return commit(of: index, "had", by: tally.supporters, needing: tally.needed)
    case .countsLaterTerm(let index, let helper, let helperTerm):
      let name = sentences.name(helper)
      return compare(
        .logs, now("\(n)'s term", "\(term)", .commit(index)),
        plain("\(name)'s term when it got the entry", "\(helperTerm)"),
        "\(helperTerm) > \(term), so \(n) must not count \(name).")
    case .commitsOldTerm(let entry, _): return commitOfOldTerm(entry.index, entry.term.value, in: term)
    case .overstatesMatch, .acknowledgesUnheld, .acceptsFromOldLeader: return withoutSides(about: .logs)
    case .changesMembers: return withoutSides(about: .members)
    default: return nil
    }
  }

  private func withoutSides(about subject: StoryArgument.Subject) -> StoryArgument {
    var argument = StoryArgument()
    argument.subject = subject
    return argument
  }
}
