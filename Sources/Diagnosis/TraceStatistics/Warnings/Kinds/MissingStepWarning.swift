extension WarningKind {
  /// A log lacks a step that Raft requires.
  ///
  /// Only `check` raises it, so it has no rule.
  public static let missingStep = WarningKind(
    name: "MissingStep", category: .suspectedViolation,
    summary: "a log lacks a step that Raft requires")
}
