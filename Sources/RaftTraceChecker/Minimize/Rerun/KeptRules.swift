/// The properties and requirements that a trace is not shown to violate.
///
/// A minimized trace must not violate them either.
///
/// This includes those that the trace does not make observable: a rerun fills in what the trace omits, and a violation that
/// rests on those additions is not known to be true of the trace.
struct KeptRules {
  /// The violations that the trace does have; every other rule counts as kept.
  private let violated: Set<ViolationTarget>
  /// Every requirement that a line fails, including those of steps other than the closest one, and deviations.
  private let unmet: Set<Rule>

  init(_ report: CheckReport) {
    violated = Set(ViolationTarget.all(of: report))
    unmet = Set((report.conformance?.departures ?? []).flatMap(\.rules))
  }

  /// Whether a report shows only violations that the trace has too.
  func areKept(in report: CheckReport) -> Bool {
    let other = KeptRules(report)
    return violated.isSuperset(of: other.violated) && unmet.isSuperset(of: other.unmet)
  }
}
