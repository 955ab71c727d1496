import TraceEvents

extension WarningKind {
  /// An operator replaced the membership.
  public static let forcedMembership = WarningKind(
    name: "ForcedMembership", category: .guaranteesSuspended,
    summary: "an operator replaced the membership",
    rule: { $0.reports(.membershipForced) })
}
