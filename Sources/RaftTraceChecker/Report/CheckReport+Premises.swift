/// What the violations take for granted, although the trace does not declare it.
extension CheckReport {
  /// Whether the only violations are second votes, of which one assumes that a printed vote was sent.
  ///
  /// `CheckReport.assumption` asks this first, and then states no other assumption.
  package var restsOnPrintedVote: Bool {
    violations.allSatisfy { $0.property == .oneVotePerTerm }
      && violations.contains { $0.witnesses.first?.position == voteAssumedSent }
  }

  /// Whether a violation assumes that no line is missing.
  package var restsOnWriting: Bool { violations.contains { $0.premises.contains(.everyChange) } }
}
