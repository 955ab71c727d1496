extension WarningKind {
  /// Different commands may have been applied at one index.
  public static let suspectedDivergence = WarningKind(
    name: "SuspectedDivergence", category: .suspectedViolation,
    summary: "different commands may have been applied at one index")
}
