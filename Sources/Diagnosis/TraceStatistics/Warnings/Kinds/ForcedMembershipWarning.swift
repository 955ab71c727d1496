import TraceCore

extension WarningKind {
  /// An operator replaced the membership.
  public static let forcedMembership = WarningKind(
    name: "ForcedMembership", category: .guaranteesSuspended,
    summary: "an operator replaced the membership",
    meaning: "The configuration was replaced outside of Raft, for example with peers.json.",
    causes:
      "Raft's guarantees do not hold across this step: uncommitted entries may be committed, and committed ones lost.",
    remedy:
      "Give every surviving server the same configuration, and keep the removed servers from starting again.",
    rule: { $0.reports(.membershipForced) })
}
