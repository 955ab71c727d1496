/// The rules of the replay and the properties that state the same requirement.
extension PropertyKind {
  /// The twins beyond the one rule that `BehaviorFinding.rules` gives a property.
  private static let furtherTwins: [PropertyKind: [RuleTable]] = [
    .oneVotePerTerm: [.grantNeedsVote],
    .voteDurable: [.voteIsKept],
    .termMonotonic: [.restartKeepsTerm],
    .identityStable: [.restartKeepsTerm],
    .campaignWellFormed: [.candidateRaisesTerm],
    .appliedLeCommit: [.appliedWithinCommit],
    .applyInOrder: [.appliedInOrder],
    .followerCommitBound: [.commitNeedsCause],
  ]
  private static let twins = BehaviorFinding.rules.mapValues { [$0] }.merging(furtherTwins) { $0 + $1 }

  /// The rules of the replay that state the same requirement.
  var twinRules: [RuleTable] { Self.twins[self] ?? [] }
}

extension ReplayRule {
  /// The property whose name the rule has in reports, `explain`, `--only` and `--allow`.
  ///
  /// It is the property whose first twin this rule is. A rule with a harmless form keeps its own name, because a run can
  /// deviate from it while the property holds.
  package var namingProperty: PropertyKind? {
    harmlessness == nil ? PropertyKind.all.first { $0.twinRules.first == entry } : nil
  }

  /// The name in text; JSON has `name`, which the options also accept.
  package var displayName: String { namingProperty?.name ?? name }

  /// The name in text for the name that JSON gives to a rule, a property or a warning.
  package static func displayName(for name: String) -> String {
    RuleTable(rawValue: name).map { ReplayRule(of: $0).displayName } ?? name
  }
}
