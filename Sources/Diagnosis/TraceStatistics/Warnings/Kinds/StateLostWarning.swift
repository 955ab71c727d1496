import TraceEvents
import TraceHistory

extension WarningKind {
  /// A server lost persistent state.
  public static let stateLost = WarningKind(
    name: "StateLost", category: .guaranteesSuspended,
    summary: "a server lost persistent state",
    rule: { evidence in
      let logs = evidence.all(LogLoss.self).filter(\.isSignificant)
      return [any Fact](
        joining: evidence.all(TermLoss.self), logs, evidence.reports(.logDiscarded, .entriesLost))
    })
}
