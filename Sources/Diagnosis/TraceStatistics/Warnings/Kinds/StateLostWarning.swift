import TraceCore

extension WarningKind {
  /// A server lost persistent state.
  public static let stateLost = WarningKind(
    name: "StateLost", category: .guaranteesSuspended,
    summary: "a server lost persistent state",
    meaning: "A server restarted in a lower term or with a much shorter log, or discarded entries.",
    causes:
      "The usual cause is a wiped or restored data directory. The server may then vote twice or forget committed entries.",
    remedy:
      "Check that the server uses its original data directory, and that fsync is enabled. A server whose data is lost must rejoin under a new ID.",
    title: { warning, words in
      let losers = warning.facts.flatMap { fact -> [ServerID] in
        // A leader that finds that entries are lost has not lost them itself.
        guard let report = fact as? ReportedProblem, report.trouble == .entriesLost,
          report.total == nil || !report.peers.isEmpty
        else { return fact.subject.asList }
        return report.peers
      }
      return "\(losers.isEmpty ? "a server" : words.few(losers.uniqued)) lost persistent state"
    },
    rule: { evidence in
      let logs = evidence.all(LogLoss.self).filter(\.isSignificant)
      return [any Fact](
        joining: evidence.all(TermLoss.self), logs, evidence.reports(.logDiscarded, .entriesLost))
    })
}
