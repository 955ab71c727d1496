/// How far a step that breaks a rule is known to be unsafe.
package enum Gravity: Hashable, Sendable {
  /// It is unsafe if the rule has a `harm`.
  case ofRule
  /// It is the harmless form of a rule whose other forms can break safety.
  case harmless
  /// It is neither proven unsafe nor proven harmless; a report then does not call it safe.
  case inDoubt

  init(isHarmless: Bool) { self = isHarmless ? .harmless : .ofRule }
}

extension Finding {
  /// Whether the step is only a warning, because it is not proven unsafe.
  var isDeviation: Bool { gravity != .ofRule || rule?.harm == nil }

  package var mayBeHarmful: Bool { gravity == .inDoubt }

  func weighed(as gravity: Gravity) -> Finding {
    assert(
      gravity != .harmless || rule?.harmlessness != nil, "the definition must say why \(name) can be harmless"
    )
    var finding = self
    finding.gravity = gravity
    return finding
  }
}
