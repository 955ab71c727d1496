package import TraceCore

extension CheckReport {
  /// Adds what the states of a model's behaviors show, and puts the wrong step of the first faulty one in front.
  ///
  /// The report must be that of all events of the behaviors.
  package mutating func addFindings(ofBehaviorsIn symbols: TraceSymbols) {
    lacksVariables = symbols.behaviors.values.contains { !$0.missingParts.isEmpty }
    if lacksVariables, verdict == .conforms { verdict = .inconclusive }
    guard symbols.runKind == .model else { return }
    for (_, behavior) in symbols.behaviors.sorted(by: { $0.key > $1.key }) {
      for id in behavior.states.lazy.flatMap(\.servers).compactMap(\.observation.configuration.value) {
        configurations[id] = symbols[id]
      }
      let isWhole = behavior.missingParts.isEmpty && behavior.origin != .excerpt
      // A violated property stays the subject of the report unless the replay has refuted a step.
      guard conformance?.status == .violates || isWhole && verdict != .violates,
        let search = BehaviorCause(behavior, self),
        let cause = search.cause ?? search.findings.first(where: \.isProven)
      else { continue }
      if case .refuted(let refutation) = cause.fault {
        conformance?.lead(with: refutation)
      } else if let refutation = cause.refutation {
        conformance?.lead(with: refutation)
      }
    }
    decide()
  }
}

extension ConformanceResult {
  /// Moves a refutation to the front, or adds it there if the replay has none for its step and rule.
  fileprivate mutating func lead(with refutation: Refutation) {
    let known = refutations.firstIndex {
      $0.position == refutation.position && $0.nearMisses.first?.rule == refutation.nearMisses.first?.rule
    }
    let first = known.map { refutations.remove(at: $0) } ?? refutation
    refutations = [first] + refutations.prefix(Self.refutationMaximum - 1)
    if known == nil { refutationCount += 1 }
    status = .violates
  }
}
