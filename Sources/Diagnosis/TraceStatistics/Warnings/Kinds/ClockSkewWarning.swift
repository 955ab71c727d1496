import TraceCore

extension WarningKind {
  /// The servers' clocks differ.
  public static let clockSkew = WarningKind(
    name: "ClockSkew", category: .doubtfulInput,
    summary: "the servers' clocks differ",
    meaning: "A server reported that its clock differs from a peer's.",
    causes:
      "Raft tolerates this, but leases may not, and timestamps of different logs are not comparable.",
    remedy: "Synchronize the clocks, for example with NTP.",
    rule: { $0.reports(.clockDifference) })
}
