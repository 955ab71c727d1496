/// Credits the checks and findings of a rule to the property that repeats it.
extension Findings {
  /// - Parameter premises: what a check may take for granted, and still count.
  mutating func add(_ replay: ReplayResult, assuming premises: Needs, _ names: ServerNames) {
    guard property.checker == nil, let rule = property.rule else { return }
    tested(replay.testCount(of: rule, assuming: premises))
    if let need = replay.conformance.unusedEvidence.compactMap({ need(after: $0, names.symbols) }).first {
      retract(facts, forWantOf: need)
    }
    if let doubted = replay.ownDoubts.first(where: { $0.rule == rule }) {
      retract(facts, forWantOf: doubted.needs.evidence)
    }
    let own = replay.contradictions.filter { $0.property == property }
    let statedLines = Set(own.filter { !$0.usesCarriedValue && $0.isProven }.compactMap(\.firstUnexplained))
    var known: Set<SourcePosition> = []
    for found in own {
      if found.usesCarriedValue, found.firstUnexplained.map(statedLines.contains) == true { continue }
      if let line = found.firstUnexplained, !known.insert(line).inserted { continue }
      if found.needs.isEmpty {
        names.nameless.identify(voterOf: found, names.symbols)
        violate(found)
      } else if !found.values.isVoid(names.symbols), !names.isAmbiguous(found) {
        doubt(found, needing: found.needs)
      }
    }
  }

  /// What kept a property about quorums from being checked at every step, as a phrase that follows "no event shows".
  private func need(after unused: UnusedEvidence, _ symbols: TraceSymbols) -> String? {
    let isAboutQuorums = property == .leaderHasQuorum || property == .commitQuorum
    switch unused.reason {
    case .unrecordedChange
    where isAboutQuorums || property == .commitCurrentTerm || property == .prevLogConform:
      guard let server = unused.server else { return "when the membership changes" }
      return "the membership that includes \(symbols.displayName(server)), with which messages are exchanged"
    case .unknownConfiguration where isAboutQuorums: return "the configuration of each leader"
    default: return nil
    }
  }
}
