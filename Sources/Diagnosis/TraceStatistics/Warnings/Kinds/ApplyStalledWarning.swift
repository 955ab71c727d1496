import TraceEvents
import TraceHistory

extension WarningKind {
  /// A state machine stopped applying.
  public static let applyStalled = WarningKind(
    name: "ApplyStalled", category: .noProgress,
    summary: "a state machine stopped applying",
    rule: { $0.reports(.applyBehind) })
}
