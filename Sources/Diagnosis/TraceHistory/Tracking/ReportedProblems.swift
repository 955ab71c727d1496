package import TraceEvents

extension GroupRecord {
  /// What servers reported in the time window: one fact for each server, trouble and peer, in the order of the troubles.
  package func troubles(_ troubles: [Trouble]) -> [ReportedProblem] {
    troubles.flatMap { reports(of: .trouble($0)) }
  }

  /// The same for an ordinary event.
  package func notices(_ notice: Notice) -> [ReportedProblem] { reports(of: .notice(notice)) }

  private func reports(of topic: Diagnostic.Topic) -> [ReportedProblem] {
    let reporting = servers.indices.filter { !servers[$0].signs.isEmpty }
    return reporting.flatMap { problems(of: servers[$0], topic) }
  }

  private func problems(of record: ServerRecord, _ topic: Diagnostic.Topic) -> [ReportedProblem] {
    let signs = record.signs.filter {
      $0.topic == topic && period.overlaps([$0.first.position, $0.last.position])
    }
    let byPeer = Dictionary(grouping: signs, by: \.peer)
    let peers: [ServerID?] = signs.compactMap(\.peer).uniqued.sorted(by: isBefore)
    return ([nil] + peers).compactMap { byPeer[$0] }.map { ReportedProblem($0, of: record.server) }
  }
}
