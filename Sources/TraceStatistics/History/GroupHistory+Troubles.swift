import TraceCore

/// What servers tell of their troubles, summed up.
extension GroupHistory {
  /// One finding a server, trouble and peer, in the order of these troubles.
  func troubles(_ troubles: [TroubleReport.Trouble]) -> [Finding] {
    let troubled = servers.indices.filter { !servers[$0].troubles.isEmpty }
    return troubles.flatMap { trouble in troubled.flatMap { findings(servers[$0], trouble) } }
  }

  private func findings(_ history: ServerRecord, _ trouble: TroubleReport.Trouble) -> [Finding] {
    var sums: [TroubleSpell] = []
    let ends = trouble == .peerUnreachable ? history.processEnds : []
    for spell in history.troubles where spell.trouble == trouble && !isOfEnd(spell, ends) {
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
      Finding(.troubled) {
        $0.server = history.server
        $0.trouble = trouble
        $0.others = sum.peer.map { [$0] } ?? []
        $0.count = sum.reports
        $0.total = sum.count > 0 ? sum.count : nil
        $0.longest = sum.longest
        $0.detail = sum.detail
        $0.index = sum.index
        $0.evidence = [sum.longestAt.position, sum.last.position].uniqued
      }
    }
  }
}
