extension WarningKind {
  /// Different commands may have been applied at one index.
  public static let suspectedDivergence = WarningKind(
    name: "SuspectedDivergence", category: .suspectedViolation,
    summary: "different commands may have been applied at one index",
    meaning:
      "In a log that was read by a guess, two lines appear to apply different commands at the same index.",
    causes: "This violates StateMachineSafety, unless the guess misread the lines.",
    remedy: "Read the two lines. For a proof, draft a mapping with raft-trace formats --draft.",
    holdsForGuess: true,
    rule: { $0.divergences })
}
