extension WarningKind {
  /// The commit index stopped advancing.
  public static let commitStalled = WarningKind(
    name: "CommitStalled", category: .noProgress,
    summary: "the commit index stopped advancing",
    rule: { $0.all(CommitStall.self) })
}
