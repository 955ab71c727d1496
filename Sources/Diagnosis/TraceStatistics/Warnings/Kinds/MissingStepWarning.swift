extension WarningKind {
  /// A log lacks a step that Raft requires.
  ///
  /// Only `check` raises it, so it has no rule.
  ///
  /// The replay found a line that needs a step which the program always logs, but that step has no line. Its category is
  /// `suspectedViolation`, but it ranks low because a filtered log is its most common cause.
  public static let missingStep = WarningKind(
    name: "MissingStep", category: .suspectedViolation,
    summary: "a log lacks a step that Raft requires")
}
