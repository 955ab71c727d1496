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
    var leading = report.leadingRefutation
    if let first = leading, first.trigger == nil, (report.conformance?.checkedMessages).mayEqual(0) {
      let harm = report.violations.first { $0.firstUnexplained == first.position && $0.group == first.group }
      leading = harm ?? first
    }
    let all = leading.asList + report.violations + (report.conformance?.refutations ?? [])
    return all.compactMap(ViolationTarget.init).uniqued
  }

  /// The layer of the check that finds this violation.
  public var layer: CheckLayer {
    switch self {
    case .property: .facts
    case .step: .conformance
    }
  }

  /// Its instances in a report.
  package func findings(in report: CheckReport) -> [Finding] {
    report.findings.filter { ViolationTarget($0) == self }
  }

  /// The lines of each instance of the target in a report, restricted to those of `shape` if one is given.
  func positions(
    in report: CheckReport, like shape: RefutationShape? = nil, comparesMessages: Bool = true
  ) -> [[SourcePosition]] {
    func isAlike(_ finding: Finding) -> Bool {
      guard let shape else { return true }
      return report.refutation(of: finding).map { RefutationShape($0, comparesMessages: comparesMessages) }
        == shape
    }
    return findings(in: report).filter(isAlike).map {
      $0.isRefutation ? [$0.position] : $0.witnesses.map(\.position)
    }
  }

  /// The target for the requirement that the same line fails; nil if this is not a property or the replay accepts the line.
  func step(in report: CheckReport) -> ViolationTarget? {
    guard let violation = findings(in: report).first, !violation.isRefutation else { return nil }
    return report.refutation(of: violation).flatMap(ViolationTarget.init)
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
    !findings(in: report).isEmpty
  }
}
