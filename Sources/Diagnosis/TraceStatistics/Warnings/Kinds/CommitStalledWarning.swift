extension WarningKind {
  /// The commit index stopped advancing.
  public static let commitStalled = WarningKind(
    name: "CommitStalled", category: .noProgress,
    summary: "the commit index stopped advancing",
    meaning: "A majority acknowledged an entry of the leader's term, but the leader did not commit it.",
    causes:
      "Usually the leader does not update matchIndex, miscounts the majority, or cannot write to its own disk.",
    remedy:
      "Check that the leader advances commitIndex after each successful AppendEntries response, and counts itself (Raft Figure 2).",
    title: { warning, words in
      warning.servers.first.map { "the commit index of leader \(words.name($0)) stopped advancing" }
    },
    rule: { $0.all(CommitStall.self) })
}
