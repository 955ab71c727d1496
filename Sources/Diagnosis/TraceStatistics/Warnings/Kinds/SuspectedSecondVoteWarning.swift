import TraceCore

extension WarningKind {
  /// A server may have voted twice in one term.
  public static let suspectedSecondVote = WarningKind(
    name: "SuspectedSecondVote", category: .suspectedViolation,
    summary: "a server may have voted twice in one term",
    holdsForGuess: true,
    rule: { evidence in
      let guessed = evidence.group.servers.filter(\.isGuess).flatMap {
        Contradiction.all(among: $0.startsAndVotes)
      }
      return [any Fact](joining: evidence.isGuess ? [] : evidence.reports(.secondVote), guessed)
    })
}
