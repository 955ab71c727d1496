import TraceCore

/// Finds leaders that show only in that a server holds to them against a candidate.
///
/// Dissertation §4.2.3. A vote for itself does not make a server that leader, and one that campaigns next has followed it.
struct UnnamedLeaders {
  private let group: GroupHistory

  init(_ group: GroupHistory) { self.group = group }

  /// The last one that each server shows, one a term.
  var findings: [Finding] {
    var terms: Set<Term?> = []
    return group.servers.compactMap(finding).filter { terms.insert($0.term).inserted }
  }

  private func finding(_ history: ServerRecord) -> Finding? {
    guard let ignored = history.troubles.last(where: { $0.trouble == .requestIgnored }),
      let place = history.milestones.lastIndex(where: { $0.stamp == ignored.last }),
      let term = history.milestones[place].term
    else { return nil }
    var finding = Finding(.unnamedLeader)
    finding.server = history.server
    finding.term = term
    finding.others = ignored.peer.map { [$0] } ?? []
    finding.evidence = [ignored.last.position]
    guard let next = history.milestones[(place + 1)...].first, case .campaign = next.kind, next.term == term
    else { return finding }
    finding.reason = .timeoutAfterSilence
    finding.evidence.append(next.stamp.position)
    if let grown = lastGrowth(in: history.milestones[...place].filter { $0.term == term }) {
      finding.duration = group.offsets.duration(
        from: grown, of: history.server, to: next.stamp, of: history.server)
      finding.evidence.append(grown.position)
    }
    return finding
  }

  /// The last line that shows the server's log longer than the one before did.
  private func lastGrowth(in milestones: [Milestone]) -> Stamp? {
    let ends = milestones.compactMap { milestone in
      milestone.comparison?.ownLog.index.value.map { (index: $0, stamp: milestone.stamp) }
    }
    return Array(zip(ends, ends.dropFirst())).last { $0.index < $1.index }?.1.stamp
  }
}
