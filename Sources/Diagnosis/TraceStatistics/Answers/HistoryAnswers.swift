import TraceDiagnosis
import TraceEvents
import TraceHistory
/// The answers that are parts of the history: the outages, the ends of leaderships and the restarts.
struct HistoryAnswers {
  let analysis: HistoryAnalysis

  private var group: GroupRecord { analysis.evidence.group }
  private var history: ClusterHistory { analysis.history }

  func noLeader(_ ledger: Ledger) -> StatisticsAnswer {
    let facts = [any Fact](
      joining: history.unplacedLeaders, history.unnamedLeaders, history.outages, ledger.leaderlessReports,
      ledger.ongoingElections)
    var missing = group.leaderTerms.isEmpty ? [Lack.leaders] : []
    guard !facts.isEmpty else { return .notObservable(.noLeader, missing + group.missingLogs) }
    missing += analysis.outages.missing
    if !group.leaderTerms.isEmpty {
      if !group.hasTimes { missing.append(.times) }
      if group.leaderTerms.allSatisfy({ $0.firstCommit == nil }) {
        missing.append(group.showsCommits ? .firstCommits : .commits)
      }
    }
    return StatisticsAnswer(.noLeader, facts, missing: missing + group.missingLogs)
  }

  var depositions: StatisticsAnswer {
    let ends = history.ends.flatMap { [any Fact](joining: [$0], $0.precursor.asList) }
    guard group.leaderTerms.isEmpty else {
      return StatisticsAnswer(.depositions, ends, missing: group.missingLogs)
    }
    let facts = [any Fact](joining: history.unplacedLeaders.filter { $0.reason != nil }, ends)
    let missing = [.leaders] + group.missingLogs
    return facts.isEmpty
      ? .notObservable(.depositions, missing) : StatisticsAnswer(.depositions, facts, missing: missing)
  }

  var restarts: StatisticsAnswer {
    let showsStarts = history.servers.contains { $0.processes.contains { $0.start != nil } }
    guard showsStarts else { return .notObservable(.restarts, group.missingLogs) }
    return StatisticsAnswer(.restarts, history.restarts, missing: group.missingLogs)
  }
}
