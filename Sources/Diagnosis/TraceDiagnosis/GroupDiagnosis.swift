// TraceDiagnosis takes a group's `HistoryAnalysis` and the errors in its logs, and explains what went wrong.
// Each `DiagnosisRule` adds to a `Ledger`, in which every `Claim` is observed, inferred or guessed. The target hands
// on that ledger, the `Timelines` of the servers, and a `Situation` with each `Incident`. Start with
// `GroupDiagnosis`, which runs these steps in order.

package import LoggedErrors
package import TraceEvents
package import TraceHistory

/// The diagnosis of one group: its ledger, and the history and the situation that are read from it.
package struct GroupDiagnosis {
  package private(set) var ledger: Ledger
  /// The history with the state at the end, and with its guesses marked.
  package let history: ClusterHistory
  private let seen: Observations
  private let files: [FileErrors]?

  /// - Parameters:
  ///   - analysis: what the lines show; its history is replaced by the diagnosed one.
  ///   - errors: the errors of the cluster's logs; nil unless this is its main group.
  ///   - allFiles: what was kept of each log of the input.
  ///   - isDrawn: whether the timelines need all roles, and not only the latest.
  package init(
    _ analysis: inout HistoryAnalysis, errors: [FileErrors]?, allFiles: [FileID: FileErrors], isDrawn: Bool
  ) {
    seen = Observations(analysis, errors ?? [], allFiles: allFiles)
    // The list is long after an election storm, and marking would copy it if it were shared.
    analysis.history.leaderships = []
    seen.markGuesses()
    ledger = Ledger(seen)
    files = errors
    analysis.history = seen.history
    ledger.timelines = Timelines(ledger, seen, analysis, detail: isDrawn ? .max : Thresholds.detail)
    history = ClusterHistory(ledger, seen)
    analysis.history = history
  }

  /// The group with the signs that the rules have read: also those that only the table of causes recognizes, and no noise.
  package var groupWithAllSigns: GroupRecord { seen.groupWithAllSigns }

  /// Whether a fact is part of the normal start or shutdown of a cluster.
  package func isNoise(_ fact: any Fact) -> Bool { Noise(seen: seen).contains(fact: fact) }

  /// The incidents and the errors; nil unless this is the main group of a cluster.
  ///
  /// - Parameter campaigns: what the candidates' own lines show about their elections, the most informative first.
  package func situation(campaigns: [any Fact]) -> Situation? {
    files.map { Situation(ledger, seen, history, files: $0, campaigns: campaigns) }
  }
}
