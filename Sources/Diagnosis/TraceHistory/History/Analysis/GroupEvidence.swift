package import TraceEvents

/// Everything that the leaderships, the availability and the final state of a group are derived from.
package final class GroupEvidence {
  package let group: GroupRecord
  package let clock: CommonClock
  let peers: PeerReports
  let followers: FollowerLosses
  package let membership: MembershipAnalysis
  let precursors: PrecursorSearch
  /// The runs of each server that has a log, in order.
  package let attempts: [ServerID: [Attempt]]
  let restarts: [any Fact]
  /// The last line of each server that has a log.
  package let lastLines: [ServerID: Sighting]
  /// The servers that have lines in any group.
  package let writers: Dictionary<ServerID, Stamp>.Keys
  /// Whether every server that may have led has a log.
  package let hasAllLogs: Bool

  init(_ group: GroupRecord, _ hosts: HostEvidence, _ lines: [ServerID: ProcessLines]) {
    let clock = CommonClock(group)
    let peers = PeerReports(group, hosts, clock)
    let analyses = group.servers.map {
      AttemptAnalysis(
        $0, lastLine: hosts.lastLines[$0.server], exits: hosts.exits[$0.server, default: []],
        lines: lines[$0.server] ?? ProcessLines(), clock, peers)
    }
    self.group = group
    self.clock = clock
    self.peers = peers
    writers = hosts.lastLines.keys
    followers = FollowerLosses(group, clock)
    membership = MembershipAnalysis(group, clock)
    precursors = PrecursorSearch(group)
    attempts = Dictionary(uniqueKeysWithValues: zip(group.servers.map(\.server), analyses.map(\.attempts)))
    restarts = analyses.flatMap(\.restarts)
    lastLines = Dictionary(
      uniqueKeysWithValues: group.servers.compactMap { record in
        hosts.lastLines[record.server].map { (record.server, clock.sighting($0, of: record.server)) }
      })
    // Without a known configuration, one or two servers are more often a part of a cluster than all of it.
    hasAllLogs =
      group.withoutLog.isEmpty && (group.latest != nil || hosts.hosts.union(group.participants).count > 2)
  }

  /// The process of a server that wrote one of its lines.
  func process(of server: ServerID, at line: Stamp) -> Attempt? {
    guard let all = attempts[server] else { return nil }
    let next = all.partitioningIndex { process in
      guard let first = process.firstLine else { return false }
      return line.isBeforeInLog(first.stamp)
    }
    return all[max(next - 1, 0)]
  }

  /// The process of a server that had ended or stopped Raft by a time of the common clock, if no other had started since.
  func endedProcess(of server: ServerID, at time: WallTime?) -> Attempt? {
    guard let all = attempts[server] else { return nil }
    let next =
      time.map { time in all.partitioningIndex { ($0.start?.time).isAfter(time) } } ?? all.count
    guard next > 0, let ended = all[next - 1].left?.time, !time.isBefore(ended) else { return nil }
    return all[next - 1]
  }
}
