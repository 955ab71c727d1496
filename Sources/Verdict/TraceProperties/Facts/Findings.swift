import TraceCore

/// Gathers the violations of one property; counts all and keeps the first few.
struct Findings {
  /// The most violations that are kept for one property.
  static let violationMaximum = 20

  let property: PropertyKind
  private(set) var violations: [Violation] = []
  private(set) var violationCount = 0
  /// The number of checks performed.
  private(set) var facts = 0

  init(of property: PropertyKind) { self.property = property }

  /// Counts checks that could have found a violation.
  mutating func tested(_ count: Int = 1) { facts += count }

  /// The distinct reasons why something could not be checked.
  private(set) var lacking: [String] = []

  /// Records missing evidence, as a phrase that follows "no event shows".
  mutating func lacks(_ reason: String) {
    if !lacking.contains(reason) { lacking.append(reason) }
  }

  /// Why the check itself was given up, as a clause; nil if it ran to its end.
  private(set) var abandonment: String?

  /// Notes that a limit of the checker, and not the trace, kept something from being decided.
  mutating func giveUp(_ reason: String, wanting need: String) {
    abandonment = abandonment ?? reason
    lacks(need)
  }

  /// The violations that hold for the trace as it is, but that further lines could explain.
  private(set) var excuses: [Violation: PossibleExcuse] = [:]

  mutating func violate(_ violation: @autoclosure () -> Violation, unless excuse: PossibleExcuse? = nil) {
    violationCount += 1
    guard violations.count < Self.violationMaximum else { return }
    let violation = violation()
    violations.append(violation)
    excuses[violation] = excuse
  }

  /// Records a violation for which an event's line is to blame.
  mutating func violate(_ clash: Clash, at event: TraceEvent, witnesses: @autoclosure () -> [Witness]) {
    let property = property
    violate(
      Violation(
        property: property, group: event.group, clash: clash, witnesses: witnesses(),
        firstUnexplained: event.position))
  }

  /// Records a violation in the property's own words.
  ///
  /// - Parameter clash: the most similar case, with the real values. Library users and `minimize` see it instead of the words.
  mutating func violate(
    saying words: @autoclosure () -> ViolationWords, releasedAs clash: Clash, at event: TraceEvent,
    witnesses: @autoclosure () -> [Witness]
  ) {
    let property = property
    func violation() -> Violation {
      var violation = Violation(
        property: property, group: event.group, clash: clash, witnesses: witnesses(),
        firstUnexplained: event.position)
      violation.words = words()
      return violation
    }
    violate(violation())
  }

  /// Retracts checks that turned out to decide nothing, and records the missing evidence.
  mutating func retract(_ count: Int, forWantOf reason: String) {
    facts = max(0, facts - count)
    lacks(reason)
  }

  /// Removes the violations that prove nothing; if no kept one remains, the count is reset to 0.
  mutating func dropViolations(where isVoid: (Violation) -> Bool) {
    let kept = violations.filter { !isVoid($0) }
    violationCount = kept.isEmpty ? 0 : violationCount - (violations.count - kept.count)
    violations = kept
  }
}
