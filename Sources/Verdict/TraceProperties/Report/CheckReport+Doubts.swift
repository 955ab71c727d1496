extension CheckReport {
  /// Marks a property that held as not observable, because lines suggest a violation without proving it.
  ///
  /// - Parameter missing: the evidence that would decide it, as a phrase that follows "no event shows".
  public mutating func leaveOpen(_ kind: PropertyKind, forWantOf missing: String) {
    guard let i = properties.firstIndex(where: { $0.kind == kind && $0.status == .held }) else { return }
    properties[i] = PropertyResult(
      kind: kind, status: .notObservable, facts: 0, violationCount: 0, missing: [missing])
    verdict = Verdict(properties, conformance)
  }

  /// Leaves open the properties that suspected duplicate leaders, second votes and term regressions put in doubt.
  mutating func leaveDoubtsOpen() {
    if !rivals.isEmpty {
      leaveOpen(.electionSafety, forWantOf: "which of a term's suspected leaders was elected")
    }
    if !troubles.secondVotes.isEmpty {
      leaveOpen(.oneVotePerTerm, forWantOf: "the term of a suspected second vote")
    }
    for kind in [PropertyKind.termMonotonic, .identityStable]
    where setbacks.contains(where: \.suggestsLostDisk) {
      leaveOpen(kind, forWantOf: "whether a term lost in a restart had been persisted")
    }
  }
}
