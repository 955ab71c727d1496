extension CheckReport {
  /// The name after VIOLATES: the damaged property, or else the broken rule.
  ///
  /// It depends only on the step and its damage, so that a bug has one name, whichever finding proves it.
  package func name(of finding: Finding, damage: Finding?) -> String {
    if let damage, !finding.isHarm { return damage.name }
    guard finding.isRefutation else { return finding.name }
    let own = violations.first { $0.firstUnexplained == finding.position && $0.group == finding.group }
    return (own ?? finding).displayName
  }

  package func name(of story: ViolationStory) -> String {
    name(of: story.subject, damage: story.fault?.damage ?? story.consequences.first(where: \.isHarm))
  }
}
