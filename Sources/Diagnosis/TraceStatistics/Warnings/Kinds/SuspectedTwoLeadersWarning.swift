extension WarningKind {
  /// A term may have had two leaders.
  ///
  /// A leader's line has no term, and the term of an earlier line is another leader's. Or a guess shows two leaders in one
  /// term.
  public static let suspectedTwoLeaders = WarningKind(
    name: "SuspectedTwoLeaders", category: .suspectedViolation,
    summary: "a term may have had two leaders")
}
