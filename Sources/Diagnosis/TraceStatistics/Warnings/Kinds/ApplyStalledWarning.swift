import TraceCore

extension WarningKind {
  /// A state machine stopped applying.
  public static let applyStalled = WarningKind(
    name: "ApplyStalled", category: .noProgress,
    summary: "a state machine stopped applying",
    meaning: "Entries are committed, but a server does not apply them.",
    causes:
      "Usually the state machine is blocked on a lock, a slow disk or an entry that it cannot apply.",
    remedy: "Take a stack dump of that server. Until it recovers, it may serve stale data.",
    rule: { [any Fact](joining: $0.all(ApplyStall.self), $0.reports(.applyBehind)) })
}
