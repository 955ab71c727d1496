import TraceEvents

extension WarningKind {
  /// The servers' clocks differ.
  public static let clockSkew = WarningKind(
    name: "ClockSkew", category: .doubtfulInput,
    summary: "the servers' clocks differ",
    rule: { $0.reports(.clockDifference) })
}
