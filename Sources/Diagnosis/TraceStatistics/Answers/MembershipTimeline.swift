import TraceEvents
import TraceHistory

/// Reports the cluster's configurations and anomalies of their members.
///
/// Raft §6, dissertation chapter 4.
struct MembershipTimeline {
  private static let loopbackPrefixes = ["127.", "localhost", "[::1]"]

  let group: GroupRecord
  let history: ClusterHistory

  var answer: StatisticsAnswer {
    let facts = [any Fact](
      joining: group.troubles(Trouble.operatorActions + [.noVoters]),
      group.troubles([.notVoter]).filter(\.isFromNonvoter), outsiders, loopbackAddresses,
      history.membershipChanges, configurations,
      reports(of: .memberAdded), reports(of: .memberRemoved))
    return group.answer(.membership, facts, needs: .memberships)
  }

  /// Whether the names of the servers show a fault, even if no event does.
  var hasMisfits: Bool { !outsiders.isEmpty || !loopbackAddresses.isEmpty }

  /// The distinct configurations, starting with those of the server that shows the most.
  private var configurations: [ConfigurationUse] {
    let order = group.servers.sorted { $0.configurations.uniqued.count > $1.configurations.uniqued.count }
    var seen: Set<ConfigurationID> = []
    return order.flatMap { record in
      UsedConfiguration.all(of: record).filter { seen.insert($0.id).inserted }.map {
        ConfigurationUse(
          server: record.server, configuration: $0.id, term: $0.term, index: $0.index,
          lines: [$0.stamp.position])
      }
    }
  }

  /// One fact per server for all members that it saw join or leave, because a restart may report them all again.
  private func reports(of notice: Notice) -> [ReportedProblem] {
    var reports: [ReportedProblem] = []
    for var report in group.notices(notice) {
      report.reports = nil
      if let i = reports.firstIndex(where: { $0.server == report.server && !$0.peers.isEmpty }),
        !report.peers.isEmpty
      {
        reports[i].peers += report.peers
        reports[i].lines = (reports[i].lines + report.lines).uniqued
      } else {
        reports.append(report)
      }
    }
    return reports
  }

  private var outsiders: [Outsider] {
    let members = Set(group.members)
    guard !members.isEmpty else { return [] }
    let others = group.participants.filter { !members.contains($0) && !group.symbols.isNamedByFile($0) }
    return others.map { server in
      let witness = group.servers.first { $0.server == server || $0.named[server] != nil }
      return Outsider(
        server: server, lines: (witness?.named[server] ?? witness?.first).asList.map(\.position))
    }
  }

  private var loopbackAddresses: [LoopbackAddress] {
    let loopbacks = group.participants.filter { group.symbols.allNames(of: $0).contains(where: isLoopback) }
    let others = group.participants.filter { !loopbacks.contains($0) }
    // In a cluster on one host all addresses are loopback addresses, and the logs may show only some of them.
    guard others.contains(where: { group.symbols.allNames(of: $0).contains(where: isAddress) }) else {
      return []
    }
    return loopbacks.map { server in
      LoopbackAddress(
        server: server,
        address: group.symbols.allNames(of: server).first(where: isLoopback).map { group.symbols.name($0) },
        voters: group.voters.contains(server) ? group.voters.count : nil,
        lines: group.servers.compactMap { $0.named[server]?.position }.first.asList)
    }
  }

  /// Whether a name ends with a port.
  private func isAddress(_ name: String) -> Bool {
    guard let colon = name.lastIndex(of: ":"), colon != name.startIndex else { return false }
    let port = name[name.index(after: colon)...]
    return !port.isEmpty && port.allSatisfy(\.isNumber)
  }

  private func isLoopback(_ name: String) -> Bool {
    name == "::1" || Self.loopbackPrefixes.contains { name.hasPrefix($0) }
  }
}
