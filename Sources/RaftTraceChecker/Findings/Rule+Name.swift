extension Rule {
  /// The property whose name the rule has in reports, `explain`, `--only` and `--allow`.
  ///
  /// It is the property whose first rule this is. A rule with a harmless form keeps its own name, because a run can
  /// deviate from it while the property holds.
  package var namingProperty: PropertyKind? {
    harmlessness == nil ? PropertyKind.all.first { $0.rule == self } : nil
  }

  /// The name in text; JSON has `name`, which the options also accept.
  package var displayName: String { namingProperty?.name ?? name }

  /// The name in text for the name that JSON gives to a rule, a property or a warning.
  package static func displayName(for name: String) -> String {
    Rule(rawValue: name)?.displayName ?? name
  }
}
