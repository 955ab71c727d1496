extension CheckReport {
  /// Makes a property that held one that is not observable, where lines seem to violate it and do not prove it.
  ///
  /// - Parameter missing: what would decide it; it follows "no event shows".
  public mutating func leaveOpen(_ name: PropertyName, forWantOf missing: String) {
    guard let i = properties.firstIndex(where: { $0.name == name && $0.status == .held }) else { return }
    properties[i] = PropertyResult(
      name: name, status: .notObservable, facts: 0, violationCount: 0, missing: [missing])
    verdict = Verdict(properties, conformance)
  }

  /// Leaves the properties open that rivals, second votes and setbacks put in doubt.
  mutating func leaveDoubtsOpen() {
    if !rivals.isEmpty {
      leaveOpen(.electionSafety, forWantOf: "which of a term's suspected leaders was elected")
    }
    if !troubles.secondVotes.isEmpty {
      leaveOpen(.oneVotePerTerm, forWantOf: "the term of a suspected second vote")
    }
    for name in [PropertyName.termMonotonic, .identityStable]
    where setbacks.contains(where: \.suggestsLostDisk) {
      leaveOpen(name, forWantOf: "whether a term lost in a restart had been persisted")
    }
  }
}
