import TraceFormat

/// The violation that a minimized trace must still show, because a different one may be a different bug.
public enum ViolationTarget: Hashable, Sendable {
  /// A property, and the name of the contradiction, such as `twoLeaders`.
  case property(PropertyKind, clash: String)
  /// A non-conforming event, identified by the failed requirement of the closest matching action.
  case step(Rule)

  /// The violations of a report: the leading one, then those of properties, then the other non-conforming events.
  ///
  /// If the leading event also violates a property by itself, the property is preferred, because it says more,
  /// unless the event has a trigger or is one of a recording of messages. Only its requirement keeps the lines that caused it.
  public static func all(of report: CheckReport) -> [ViolationTarget] {
    var targets: [ViolationTarget] = []
    if let first = report.leadingRefutation {
      let harm = report.violations.first {
        $0.firstUnexplained == first.position && $0.group == first.group
      }
      if let harm, first.trigger == nil, (report.conformance?.checkedMessages).mayEqual(0) {
        targets.append(ViolationTarget(harm))
      } else if let nearest = first.nearMisses.first {
        targets.append(.step(nearest.rule))
      }
    }
    targets += report.violations.map { ViolationTarget($0) }
    targets += (report.conformance?.refutations ?? []).compactMap(\.nearMisses.first).map {
      .step($0.rule)
    }
    return targets.uniqued
  }

  /// The layer of the check that finds this violation.
  public var layer: CheckLayer {
    switch self {
    case .property: .facts
    case .step: .conformance
    }
  }

  /// The report's instances of a `property` target; empty for a `step` target.
  package func violations(in report: CheckReport) -> [Violation] {
    guard case .property(let name, let kind) = self else { return [] }
    return report.violations.filter { $0.kind == name && $0.clash.name == kind }
  }

  /// The report's instances of a `step` target; empty for a `property` target.
  func refutations(in report: CheckReport) -> [Refutation] {
    guard case .step(let rule) = self else { return [] }
    return (report.conformance?.refutations ?? []).filter { $0.nearMisses.first?.rule == rule }
  }

  /// For each instance of the target in a report, the lines that the report names for it.
  func witnesses(in report: CheckReport) -> [[Witness]] {
    violations(in: report).map(\.witnesses) + refutations(in: report).map { $0.causes + [$0.witness] }
  }

  /// The lines of each instance of the target in a report, restricted to those of `shape` if one is given.
  func positions(
    in report: CheckReport, like shape: RefutationShape? = nil, comparesMessages: Bool = true
  ) -> [[SourcePosition]] {
    var violations = violations(in: report)
    var refutations = refutations(in: report)
    if let shape {
      func isAlike(_ refutation: Refutation) -> Bool {
        RefutationShape(refutation, comparesMessages: comparesMessages) == shape
      }
      violations = violations.filter { report.refutation(of: $0).map(isAlike) ?? false }
      refutations = refutations.filter(isAlike)
    }
    return violations.map { $0.witnesses.map(\.position) } + refutations.map { [$0.position] }
  }

  /// The target for the requirement that the same line fails; nil if this is not a property or the replay accepts the line.
  func step(in report: CheckReport) -> ViolationTarget? {
    guard let violation = violations(in: report).first,
      let nearest = report.refutation(of: violation)?.nearMisses.first
    else { return nil }
    return .step(nearest.rule)
  }

  /// The name of the property or the rule, which `--only` and `explain` accept.
  public var name: String {
    switch self {
    case .property(let property, _): property.name
    case .step(let rule): rule.name
    }
  }

  /// The same name as text reports print it.
  package var displayName: String { Rule.displayName(for: name) }

  func isLeading(in report: CheckReport) -> Bool { Self.all(of: report).first == self }

  /// Whether a report shows it.
  public func isShown(by report: CheckReport) -> Bool {
    !violations(in: report).isEmpty || !refutations(in: report).isEmpty
  }
}
