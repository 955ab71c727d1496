package import TraceCore

extension GroupRecord {
  /// What servers reported in the time window: one fact for each server, trouble and peer, in the order of the troubles.
  package func troubles(_ troubles: [TroubleReport.Trouble]) -> [ReportedProblem] {
    let troubled = servers.indices.filter { !servers[$0].troubles.isEmpty }
    return troubles.flatMap { trouble in troubled.flatMap { problems(of: servers[$0], trouble) } }
  }

  private func problems(of record: ServerRecord, _ trouble: TroubleReport.Trouble) -> [ReportedProblem] {
    var sums: [TroubleSpell] = []
    let ends = trouble == .peerUnreachable ? record.processBoundaries : []
    for spell in record.troubles where spell.trouble == trouble && !isCausedByProcessEnd(spell, ends) {
      guard period.overlaps([spell.first.position, spell.last.position]) else { continue }
      if let i = sums.firstIndex(where: { $0.peer == spell.peer }) {
        sums[i].extend(by: spell)
      } else {
        sums.append(spell)
      }
    }
    sums.sort { a, b in
      guard let first = a.peer, let second = b.peer else { return a.peer == nil && b.peer != nil }
      return isBefore(first, second)
    }
    return sums.map { sum in
      ReportedProblem(
        server: record.server, trouble: trouble, peers: sum.peer.asList, reports: sum.reports,
        total: sum.count > 0 ? sum.count : nil,
        longest: sum.longest, index: sum.index, detail: sum.detail,
        lines: [sum.longestAt.position, sum.last.position].uniqued)
    }
  }
}
