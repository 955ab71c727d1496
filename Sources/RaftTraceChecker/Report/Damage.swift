/// A failure of what Raft guarantees; every other finding is a departure from a rule.
package enum Damage: String, CaseIterable, Sendable {
  case twoLeaders
  case differentEntries
  case differentStates
  case lostEntry
  case wrongResult

  /// Nil if a violation of the property need not be damage.
  package init?(_ property: PropertyKind?) {
    switch property {
    case .electionSafety: self = .twoLeaders
    case .stateMachineSafety: self = .differentEntries
    case .stateHashAgrees: self = .differentStates
    case .leaderCompleteness, .committedNeverOverwritten, .ackedSurvives: self = .lostEntry
    case .linearizability: self = .wrongResult
    default: return nil
    }
  }

  package init?(_ rule: Rule) {
    switch rule {
    case .committedNotTruncated: self = .lostEntry
    case .commandIsApplied: self = .differentStates
    default: return nil
    }
  }

  package init?(_ finding: Finding) {
    let isLoss = if case .durableEntriesLost = finding.values { true } else { false }
    let ofStep = finding.isRefutation ? finding.rule.flatMap { Damage($0) } : nil
    guard let damage = isLoss ? .lostEntry : Damage(finding.property) ?? ofStep else { return nil }
    self = damage
  }
}

extension CheckReport {
  /// The kinds of damage that the trace proves.
  package var damage: [Damage] {
    let rules = findings.filter(\.isRefutation).flatMap(\.rules)
    let shown = findings.compactMap { Damage($0) } + rules.compactMap { Damage($0) }
    return Damage.allCases.filter(shown.contains)
  }
}
