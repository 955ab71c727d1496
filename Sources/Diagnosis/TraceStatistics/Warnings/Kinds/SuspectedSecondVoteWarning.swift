import TraceEvents

extension WarningKind {
  /// A server may have voted twice in one term.
  ///
  /// A server granted a vote, and the last term that it logged is one in which it had already voted (`secondVote` in a
  /// mapping). Or a guess shows two votes in one term. With `--complete`, the last vote request gives the vote's term, and a
  /// second vote is a violation.
  public static let suspectedSecondVote = WarningKind(
    name: "SuspectedSecondVote", category: .suspectedViolation,
    summary: "a server may have voted twice in one term",
    rule: { $0.reports(.secondVote) })
}
