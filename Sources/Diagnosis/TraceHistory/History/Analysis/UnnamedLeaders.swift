import TraceCore

/// Finds leaders that are known only because a follower ignored a vote request while it had a leader.
///
/// Dissertation §4.2.3. A vote for itself does not make the server that leader; if it campaigns next, it was a follower.
struct UnnamedLeaders {
  let group: GroupRecord

  /// The last such leader that each server shows, at most one per term.
  var all: [UnnamedLeader] {
    var terms: Set<Term> = []
    return group.servers.compactMap(leader).filter { terms.insert($0.term).inserted }
  }

  private func leader(of history: ServerRecord) -> UnnamedLeader? {
    guard let ignored = history.troubles.last(where: { $0.trouble == .requestIgnored }),
      let place = history.milestones.lastIndex(where: { $0.stamp == ignored.last }),
      let term = history.milestones[place].term
    else { return nil }
    var leader = UnnamedLeader(
      server: history.server, term: term, candidate: ignored.peer, lines: [ignored.last.position])
    guard let next = history.milestones[(place + 1)...].first, case .campaign = next.kind, next.term == term
    else { return leader }
    leader.campaignedNext = true
    leader.lines.append(next.stamp.position)
    if let grown = lastGrowth(in: history.milestones[...place].filter { $0.term == term }) {
      leader.sinceLastEntry = group.offsets.duration(
        from: grown, of: history.server, to: next.stamp, of: history.server)
      leader.lines.append(grown.position)
    }
    return leader
  }

  /// The last line that shows the server's log longer than the one before did.
  private func lastGrowth(in milestones: [Milestone]) -> Stamp? {
    let ends = milestones.compactMap { milestone in
      milestone.comparison?.ownLog.index.value.map { (index: $0, stamp: milestone.stamp) }
    }
    return Array(zip(ends, ends.dropFirst())).last { $0.index < $1.index }?.1.stamp
  }
}
