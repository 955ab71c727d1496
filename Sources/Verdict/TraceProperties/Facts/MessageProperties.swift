import TraceCore

/// Credits the findings of `MessageReplay` to the properties that state the same requirement.
struct MessageProperties {
  private static let rules: [PropertyKind: ReplayRule] = [
    .voteUpToDate: ReplayRule(.voteLogUpToDate), .leaderHasQuorum: ReplayRule(.leaderHasVotes),
    .commitQuorum: ReplayRule(.commitNeedsQuorum), .commitCurrentTerm: ReplayRule(.commitNeedsCurrentTerm),
    .prevLogConform: ReplayRule(.acceptNeedsPrevious), .applyInOrder: ReplayRule(.appliedInOrder),
    .termMonotonic: ReplayRule(.termDoesNotFall),
  ]

  private let replay: MessageResult
  private let symbols: TraceSymbols

  init(_ replay: MessageResult, _ symbols: TraceSymbols) {
    self.replay = replay
    self.symbols = symbols
  }

  /// What kept a property about quorums from being checked at every step, as a phrase that follows "no event shows".
  private func need(of name: PropertyKind) -> String? {
    let isAboutQuorums = name == .leaderHasQuorum || name == .commitQuorum
    for unused in replay.unusedEvidence {
      let server = unused.server.map(symbols.displayName)
      switch unused.reason {
      case .unrecordedChange where isAboutQuorums || name == .commitCurrentTerm || name == .prevLogConform:
        return server.map { "the membership that includes \($0), with which messages are exchanged" }
          ?? "when the membership changes"
      case .unknownConfiguration where isAboutQuorums: return "the configuration of each leader"
      default: continue
      }
    }
    return nil
  }

  /// Adds the checks and violations of a property.
  func add(to findings: inout Findings, of name: PropertyKind) {
    guard let rule = Self.rules[name] else { return }
    findings.tested(replay.testCount(of: rule))
    if let need = need(of: name) { findings.retract(findings.facts, forWantOf: need) }
    let known = Set(findings.violations.compactMap(\.firstUnexplained))
    for finding in replay.findings where finding.refutation.nearMisses.first?.rule == rule {
      let line = finding.refutation
      guard !known.contains(line.position), let clash = Self.clash(finding, name) else { continue }
      var violation = Violation(
        property: name, group: line.group, clash: clash, witnesses: line.causes + [line.witness],
        firstUnexplained: line.position)
      violation.unlistedCount = line.unlistedCount
      findings.violate(violation)
    }
  }

  private static func clash(_ finding: MessageFinding, _ name: PropertyKind) -> Clash? {
    let (server, miss) = (finding.refutation.server, finding.refutation.nearMisses[0])
    switch (name, miss.expected, miss.found) {
    case (.leaderHasQuorum, _, .servers(let voters)?):
      return .electedWithoutQuorum(server, finding.term, votes: voters.count, voters: finding.voterCount)
    case (.commitQuorum, _, .servers(let holders)?):
      return .committedWithoutQuorum(
        server, finding.index, finding.term, acknowledgements: holders.count, voters: finding.voterCount)
    case (.commitCurrentTerm, _, let found):
      var entryTerm = Observed<Term>.unknown
      if case .term(let term)? = found { entryTerm = .known(term) }
      return .commitsOldTerm(leader: server, finding.term, finding.index, entryTerm: entryTerm)
    case (.prevLogConform, .position(let previous)?, _):
      return .acknowledgedBehindOther(server, finding.index, previous: previous, own: nil)
    case (.termMonotonic, .term(let had)?, _): return .termFell(server, from: had, to: finding.term)
    case (.applyInOrder, .index(let next)?, _):
      return .appliedOutOfOrder(server, finding.index, after: LogIndex(next.rawValue - 1))
    case (.voteUpToDate, _, .position(let end)?):
      guard case .sent(let vote) = finding.refutation.shown, let candidate = vote.destination.value else {
        return nil
      }
      // Messages show an entry that the voter has, but not where its log ends.
      return .voteForStaleLog(
        voter: server, candidate: candidate,
        candidateLog: LogEnd(index: .known(end.index), term: .known(end.term)),
        voterLog: LogEnd(index: .unknown, term: .unknown))
    default: return nil
    }
  }
}
