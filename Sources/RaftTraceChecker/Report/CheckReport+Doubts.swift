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
}
