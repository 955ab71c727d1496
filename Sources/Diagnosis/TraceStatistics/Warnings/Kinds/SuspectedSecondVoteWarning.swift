import TraceCore

extension WarningKind {
  /// A server may have voted twice in one term.
  public static let suspectedSecondVote = WarningKind(
    name: "SuspectedSecondVote", category: .suspectedViolation,
    summary: "a server may have voted twice in one term",
    meaning:
      "A server granted a vote, and the last term in its log is one in which it had already voted.",
    causes:
      "This violates OneVotePerTerm, unless a later vote request is missing from the log. If the logs are whole, --complete decides it.",
    remedy: "Get the unfiltered log at debug level, and check it with --complete.",
    holdsForGuess: true,
    rule: { evidence in
      let guessed = evidence.group.servers.filter(\.isGuess).flatMap {
        Contradiction.all(among: $0.startsAndVotes)
      }
      return [any Fact](joining: evidence.isGuess ? [] : evidence.reports(.secondVote), guessed)
    })
}
