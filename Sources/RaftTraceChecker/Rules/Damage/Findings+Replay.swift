/// Credits the checks and findings of a rule to the property that repeats it.
extension Findings {
  mutating func add(_ replay: ReplayResult, _ names: ServerNames) {
    guard property.checker == nil, let rule = property.rule else { return }
    tested(replay.testCount(of: rule))
    if let need = replay.conformance.unusedEvidence.compactMap({ need(after: $0, names.symbols) }).first {
      retract(facts, forWantOf: need)
    }
    if let doubted = replay.doubtedSteps.first(where: { $0.step.rule == rule }) {
      retract(facts, forWantOf: doubted.reason.rawValue)
    }
    var known: Set<SourcePosition> = []
    for found in replay.contradictions where found.clash.repeatedProperty == property {
      if let line = found.blamed, !known.insert(line).inserted { continue }
      var violation = Finding(
        property: property, group: found.group, clash: found.clash, witnesses: found.witnesses,
        firstUnexplained: found.blamed)
      violation.unlistedCount = found.unlistedCount
      if let reason = found.doubt {
        if !found.clash.isVoid(names.symbols), !names.isAmbiguous(violation) {
          doubt(violation, need: reason.rawValue)
        }
      } else {
        names.nameless.identify(voterOf: found.clash, names.symbols)
        violate(violation, unless: found.excuse)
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
    case .twoVotes: .oneVotePerTerm
    case .voteForgotten: .voteDurable
    case .termFell: .termMonotonic
    case .voteForStaleLog: .voteUpToDate
    case .campaignWithoutNewTerm, .candidateVotesForOther, .logTermNotBelowCampaign: .campaignWellFormed
    case .commitFell: .commitMonotonic
    case .commitsOldTerm: .commitCurrentTerm
    case .commitBeyondLog: .commitLeLast
    case .appliedBeyondCommit: .appliedLeCommit
    case .appliedOutOfOrder: .applyInOrder
    case .acknowledgedBehindOther: .prevLogConform
    case .committedBeyondVerified: .followerCommitBound
    case .electedWithoutQuorum: .leaderHasQuorum
    case .committedWithoutQuorum: .commitQuorum
    case .durableTermLost, .durableEntriesLost: .identityStable
    default: nil
    }
  }
}
