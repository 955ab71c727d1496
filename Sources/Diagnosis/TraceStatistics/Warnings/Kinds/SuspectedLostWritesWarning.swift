extension WarningKind {
  /// Acknowledged writes may have been lost.
  public static let suspectedLostWrites = WarningKind(
    name: "SuspectedLostWrites", category: .suspectedViolation,
    summary: "acknowledged writes may have been lost",
    meaning:
      "A leader was elected without entries that seem to have been committed, or a server truncated such entries.",
    causes:
      "This violates LeaderCompleteness, unless the clocks disagree or an entry holds several writes.",
    remedy:
      "Look for a server that restarted with a wiped or restored disk. Add the data directories to the check for a proof.",
    rule: {
      [any Fact](
        joining: $0.all(Truncation.self).filter(\.wasCommitted),
        $0.all(ElectionWithoutEntries.self).filter(\.wereCommitted))
    })
}
