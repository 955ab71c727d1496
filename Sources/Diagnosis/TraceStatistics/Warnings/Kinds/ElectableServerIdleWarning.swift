extension WarningKind {
  /// The only electable server starts no election.
  public static let electableServerIdle = WarningKind(
    name: "ElectableServerIdle", category: .noLeader,
    summary: "the only electable server starts no election",
    meaning:
      "Only one server's log is up-to-date enough to win, and that server never becomes a candidate.",
    causes:
      "Usually that server is stalled, has elections disabled, or still has membership changes to apply.",
    remedy: "Find out why its election timer does not fire. Restart it if it is stuck.",
    rule: { $0.all(OngoingElection.self).isEmpty ? [] : $0.all(IdleElectableServer.self) })
}
