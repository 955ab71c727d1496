package import RaftTraceChecker
import TraceFormat

extension ClusterAccount {
  /// What a report shows of a current incident.
  package struct Fault {
    package let says: IncidentSentences
    /// Whether the headline has already stated the cause.
    package let repeatsState: Bool
    /// The evidence besides the deciding line: what has to stand in for a cause, and the other errors of a paste, whose reader
    /// has seen them.
    package let support: [any Fact]

    package var incident: Incident { says.incident }
  }

  /// The current incidents, one for each sentence about a cause.
  package func faults(_ words: StatisticsSentences) -> [Fault] {
    var causes: Set<String?> = []
    let all = current.map { IncidentSentences($0, words) }.filter { causes.insert($0.cause).inserted }
    let deciding = all.compactMap { $0.decidingLine?.position }
    return all.enumerated().map { i, says in
      let isLeaderless = says.incident.cause?.effect == .noLeader && says.incident.impact == .noLeader
      return Fault(
        says: says, repeatsState: all.count == 1 && says.cause.map { isLeaderless || states($0) } == true,
        support: support(of: says, besides: Set(all[..<i].flatMap(\.incident.lines) + deciding)))
    }
  }

  private func support(of says: IncidentSentences, besides cited: Set<SourcePosition>) -> [any Fact] {
    var cited = cited
    let (incident, isPaste) = (says.incident, group.situation?.restOfPaste != nil)
    let rest = incident.evidence.filter { $0.mainLine.map { cited.insert($0).inserted } ?? true }
    if incident.isVague || says.decidingLine == nil && rows.isEmpty { return rest }
    if isPaste, incident.impact == .noLeader {
      return rest.filter { !($0 is Problem) } + rest.filter { $0 is Problem }
    }
    return isPaste || says.decidingLine?.isFatal == true ? rest.filter { $0 is Problem } : []
  }
}
