package import TraceCore

/// The diagnosis of one group: its ledger, and the history and the situation that are read from it.
package struct GroupDiagnosis {
  package let ledger: Ledger
  /// The history with the state at the end, and with its guesses marked.
  package private(set) var history: ClusterHistory
  private var seen: Observations
  private let files: [FileErrors]?

  /// - Parameters:
  ///   - errors: the errors of the cluster's logs; nil unless this is its main group.
  ///   - allFiles: what was kept of each log of the input.
  package init(_ analysis: HistoryAnalysis, errors: [FileErrors]?, allFiles: [FileID: FileErrors]) {
    seen = Observations(analysis, errors ?? [], allFiles: allFiles)
    (ledger, history, files) = (Ledger(seen), analysis.history, errors)
    history.take(ledger, seen)
    // The two lists differ only in their marks of guesses, and are long after an election storm.
    seen.history.leaderships = history.leaderships
  }

  /// The incidents and the errors; nil unless this is the main group of a cluster.
  ///
  /// - Parameter campaigns: what the candidates' own lines show about their elections, the most informative first.
  package func situation(campaigns: [any Fact]) -> Situation? {
    files.map { Situation(ledger, seen, history, files: $0, campaigns: campaigns) }
  }
}
