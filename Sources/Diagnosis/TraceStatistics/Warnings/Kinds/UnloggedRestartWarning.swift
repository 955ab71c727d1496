extension WarningKind {
  /// A restart was assumed.
  ///
  /// Only `check` raises it, so it has no rule.
  public static let unloggedRestart = WarningKind(
    name: "UnloggedRestart", category: .doubtfulInput,
    summary: "a restart was assumed")
}
