extension WarningKind {
  /// A restart was assumed.
  ///
  /// Only `check` raises it, so it has no rule.
  public static let unloggedRestart = WarningKind(
    name: "UnloggedRestart", category: .doubtfulInput,
    summary: "a restart was assumed",
    meaning: "The term or commit index was reset, but no restart was logged.",
    causes: "Without a restart, this is a violation.",
    remedy: "To remove the doubt, capture the process ID with {life} or set isComplete in the mapping.")
}
