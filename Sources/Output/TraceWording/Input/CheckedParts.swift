package import RaftTraceChecker
import TraceFormat

/// The parts of Raft about which a check has decided something.
struct CheckedParts {
  let elections: Bool
  let replication: Bool
  let clients: Bool
  private let commits: Bool

  init(_ report: CheckReport, context: ReportContext) {
    func shows(_ names: PropertyKind...) -> Bool {
      report.properties.contains { names.contains($0.kind) && $0.status != .notObservable }
    }
    // A server's log mentions a few entries at each start, which is no view of replication.
    let hasEntries =
      !context.stemsFromLogs
      || report.violations.contains { [.logMatching, .stateMachineSafety].contains($0.property) }
    elections = shows(.electionSafety, .oneVotePerTerm, .campaignWellFormed, .voteUpToDate)
    replication =
      hasEntries && shows(.logMatching, .stateMachineSafety) || shows(.prevLogConform, .commitQuorum)
      || report.recording.changes.recordsAppends
    commits = report.comparesCommits || shows(.commitQuorum)
    let skipsOperations = report.unusedEvidence.contains {
      [.undeclaredOperations, .unorderedOperations].contains($0.reason)
    }
    clients = shows(.linearizability, .ackedSurvives) && !skipsOperations
  }

  /// What the verdict CONFORMS covers, as words that follow "no safety violation".
  var extent: String { words.checked + (words.unchecked.map { "; \($0)" } ?? "") }

  var isEmpty: Bool { !elections && !replication && !clients }

  /// What follows "safe"; empty if that needs no limit.
  var safeParts: String {
    guard elections, replication else { return words.checked }
    return words.unchecked == nil ? "" : " in elections and logs"
  }

  /// `extent` in two parts.
  var words: (checked: String, unchecked: String?) {
    switch (elections, replication, clients) {
    case (true, true, false) where !commits: (" in elections or logs", "commits were not checked")
    case (false, true, false) where !commits: (" in logs", "elections and commits were not checked")
    case (true, true, true): (" in elections, replication or clients' results", nil)
    case (true, true, false): (" in elections or replication", nil)
    case (true, false, _): (" in elections", "replication was not checked")
    case (false, true, _): (" in replication", "elections were not checked")
    case (false, false, true): (" in clients' results", "servers were not checked")
    case (false, false, false): (", but elections and replication were not checked", nil)
    }
  }
}

extension ReportContext {
  /// A clause about the parts of Raft that a run leaves unchecked; nil if there are none.
  package func uncheckedParts(of report: CheckReport) -> String? {
    let parts = CheckedParts(report, context: self)
    return parts.isEmpty ? "elections and replication were not checked" : parts.words.unchecked
  }
}
