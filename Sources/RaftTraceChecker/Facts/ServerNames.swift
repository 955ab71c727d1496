import TraceFormat

/// What the whole trace tells of whom its servers' names mean.
struct ServerNames {
  let symbols: TraceSymbols
  let membership: InferredMembership
  let recreations: ClusterRecreations
  let nameless: NamelessServers
  let reusedGroups: Set<GroupID>

  /// What is missing where lines contradict each other, but may be of two clusters.
  static let clusterNeed = "whether conflicting lines belong to the same cluster"

  /// Whether all that the violation speaks of may be taken for that of one cluster, and each line for that of its server.
  func areOfOneCluster(_ violation: Violation) -> Bool {
    var servers = violation.witnesses.map(\.server)
    if case .twoLeaders(let a, let b, _) = violation.clash { servers += [a, b] }
    return !reusedGroups.contains(violation.group) && !servers.contains(where: symbols.isDoubtful)
      && servers.allSatisfy { membership.areOfOneCluster(servers[0], $0) }
      && recreations.areOfOneCluster(violation.witnesses, group: violation.group)
  }

  /// Leaders by the cluster that they may be of, in their order.
  ///
  /// - Parameter identify: a leader's name, and the line that shows it.
  func clusters<Leader>(
    of leaders: [Leader], group: GroupID, by identify: (Leader) -> (ServerID, Witness)
  ) -> [[Leader]] {
    leaders.reduce(into: []) { clusters, leader in
      let (server, line) = identify(leader)
      let i = clusters.firstIndex { cluster in
        let (known, knownLine) = identify(cluster[0])
        return membership.areOfOneCluster(known, server)
          && recreations.areOfOneCluster([knownLine, line], group: group)
      }
      if let i { clusters[i].append(leader) } else { clusters.append([leader]) }
    }
  }
}
