extension WarningKind {
  /// The commit index stopped advancing.
  ///
  /// A majority acknowledged an entry of the leader's term, but the commit index stays the same for 10 further
  /// acknowledgements over 0.5 s (30 without timestamps; 5 s if it later advances). Only `check` raises it, so it has no rule.
  public static let commitStalled = WarningKind(
    name: "CommitStalled", category: .noProgress,
    summary: "the commit index stopped advancing")
}
