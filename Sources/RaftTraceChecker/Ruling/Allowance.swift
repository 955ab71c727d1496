/// The departures from one rule that the user has accepted.
package struct AllowedDeparture: Hashable, Sendable {
  /// The rule or property, as the user named it.
  package let name: String
  package let count: Int
  package let first: SourcePosition
}

/// The rules and properties whose departures a user accepts; each name includes its twin in the other layer, and never damage.
struct Allowance {
  private let names: Set<String>

  init(_ names: Set<String>) { self.names = names }

  /// The name that allows a violation; nil if none does.
  func name(of violation: Violation) -> String? {
    guard !names.isEmpty, Damage(violation) == nil else { return nil }
    return (violation.twinRules.map(\.rawValue) + [violation.kind.name]).first(where: names.contains)
  }

  private func name(of miss: NearMiss, in step: Refutation) -> String? {
    guard !names.isEmpty, Damage(miss.rule) == nil else { return nil }
    let twins = PropertyKind.all.filter { $0.rules.contains(miss.rule) }
    let broader = step.recordedFault?.broaderRule?.rawValue
    return ([miss.rule.name] + twins.map(\.name) + broader.asList).first(where: names.contains)
  }

  func covers(_ doubt: Doubt) -> Bool {
    switch doubt.subject {
    case .violation(let violation): name(of: violation) != nil
    case .step(let step): remainder(of: step) == nil
    }
  }

  /// The step with only those broken rules that are not allowed; nil if all are.
  func remainder(of step: Refutation) -> Refutation? {
    var rest = step
    rest.nearMisses.removeAll { name(of: $0, in: step) != nil }
    return rest.nearMisses.isEmpty && !step.nearMisses.isEmpty ? nil : rest
  }

  /// Both layers may find the same step, so the count is that of the layer which found more.
  func departures(among violations: [Violation], _ steps: [Refutation]) -> [AllowedDeparture] {
    names.sorted().compactMap { allowed in
      let violations = violations.filter { name(of: $0) == allowed }
      let steps = steps.filter { step in step.nearMisses.contains { name(of: $0, in: step) == allowed } }
      let lines =
        steps.map(\.position) + violations.compactMap { $0.firstUnexplained ?? $0.witnesses.last?.position }
      return lines.min().map {
        AllowedDeparture(name: allowed, count: max(violations.totalCount, steps.totalCount), first: $0)
      }
    }
  }
}

extension Violation {
  /// The rules whose departure it is; state that is lost in a restart breaks another rule than state that a handler changes.
  var twinRules: [Rule] {
    let hasRestart = witnesses.dropFirst().contains(where: \.statement.isStart)
    switch clash {
    case .voteForgotten: return [hasRestart ? .restartKeepsVote : .voteIsKept]
    case .termFell: return [hasRestart ? .restartKeepsTerm : .termDoesNotFall]
    case .entryGap: return [.entriesContiguous]
    case .durableEntriesLost: return []
    default: return kind.rules
    }
  }
}
