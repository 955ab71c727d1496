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

  /// The finding with only those broken rules that are not allowed; nil if all of it is.
  func remainder(of finding: Finding) -> Finding? {
    guard !names.isEmpty else { return finding }
    guard finding.isRefutation else { return allowances(of: finding).isEmpty ? finding : nil }
    let breaches = finding.breaches
    let broken = breaches.filter { name(allowing: $0) == nil }
    guard broken.count < breaches.count else { return finding }
    guard let closest = broken.first else { return nil }
    var rest = finding
    rest.values = closest.values
    rest.furtherBreaches = Array(broken.dropFirst())
    return rest
  }

  /// The names that allow a violation, or some rules of a refutation.
  private func allowances(of finding: Finding) -> [String] {
    if finding.isRefutation { return finding.breaches.compactMap(name(allowing:)) }
    guard Damage(finding) == nil else { return [] }
    return (finding.brokenRules.map(\.name) + [finding.name]).first(where: names.contains).asList
  }

  private func name(allowing step: Finding) -> String? {
    guard let rule = step.rule, Damage(rule) == nil else { return nil }
    let twins = PropertyKind.all.filter { $0.rules.contains(rule) }
    let broader = step.values.broaderRule?.name
    return ([rule.name] + twins.map(\.name) + broader.asList).first(where: names.contains)
  }

  /// Both layers may find the same step, so the count is that of the layer which found more.
  func departures(among findings: [Finding]) -> [AllowedDeparture] {
    names.sorted().compactMap { name in
      let allowed = findings.filter { allowances(of: $0).contains(name) }
      let stepCount = allowed.filter(\.isRefutation).totalCount
      let count = max(stepCount, allowed.totalCount - stepCount)
      return allowed.map(\.position).min().map { AllowedDeparture(name: name, count: count, first: $0) }
    }
  }
}

extension Finding {
  /// The rules whose departure it is; state that is lost in a restart breaks another rule than state that a handler changes.
  var brokenRules: [Rule] {
    let hasRestart = witnesses.dropFirst().contains(where: \.statement.isStart)
    switch values {
    case .forgetsVote, .voteChanged: return [hasRestart ? .restartKeepsVote : .voteIsKept]
    case .lowersTerm: return [hasRestart ? .restartKeepsTerm : .termDoesNotFall]
    case .entryGap: return [.entriesContiguous]
    case .durableEntriesLost: return []
    default: return rules
    }
  }
}
