/// Credits the checks and findings of a rule to the property that repeats it.
extension Findings {
  mutating func add(_ replay: ReplayResult, _ names: ServerNames) {
    guard property.checker == nil, let rule = property.rule else { return }
    tested(replay.testCount(of: rule))
    if let need = replay.conformance.unusedEvidence.compactMap({ need(after: $0, names.symbols) }).first {
      retract(facts, forWantOf: need)
    }
    if let doubted = replay.ownDoubts.first(where: { $0.rule == rule }) {
      retract(facts, forWantOf: doubted.needs.evidence)
    }
    var known: Set<SourcePosition> = []
    for found in replay.contradictions where found.property == property {
      if let line = found.firstUnexplained, !known.insert(line).inserted { continue }
      if found.needs.isEmpty {
        names.nameless.identify(voterOf: found.clash, names.symbols)
        violate(found)
      } else if !found.clash.isVoid(names.symbols), !names.isAmbiguous(found) {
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

extension Clash {
  var repeatedProperty: PropertyKind? {
    switch self {
    case .step(let fault, _, _): fault.property
    case .voteChanged: .voteDurable
    case .campaignWithoutNewTerm, .candidateVotesForOther, .logTermNotBelowCampaign: .campaignWellFormed

    case .commitBeyondLog: .commitLeLast
    case .appliedBeyondCommit: .appliedLeCommit
    case .appliedOutOfOrder: .applyInOrder
    case .acknowledgedBehindOther: .prevLogConform
    case .committedBeyondVerified: .followerCommitBound

    case .durableTermLost, .durableEntriesLost: .identityStable
    default: nil
    }
  }
}
