import TraceEvents
import TraceHistory

extension WarningKind {
  /// A state machine stopped applying.
  public static let applyStalled = WarningKind(
    name: "ApplyStalled", category: .noProgress,
    summary: "a state machine stopped applying",
    rule: { [any Fact](joining: $0.stalls(.applyStalled), $0.reports(.applyBehind)) })
}
