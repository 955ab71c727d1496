extension StatisticsReport {
  /// Tells the clusters that reject each other's cluster ID about each other.
  ///
  /// Each knows the other's hosts by IDs of its own, so the logs that it seems to lack are probably those of the other.
  mutating func relateSides() {
    let current = groups.indices.filter { groups[$0].situation != nil && !groups[$0].history.isReplaced }
    let rejecting = current.filter {
      groups[$0].situation?.problems.contains { $0.cause?.name == "ClusterIDMismatch" } == true
    }
    let sides = current.count == 2 && !rejecting.isEmpty ? current : rejecting
    for i in sides where sides.count > 1 {
      let others = sides.filter { $0 != i }.map {
        (groups[$0].servers, groups[$0].ledger?.current(.leads, .lacksLeader).first)
      }
      groups[i].situation?.otherSides = others
      groups[i].situation?.missingLogs = []
      guard rejecting.count == 2 else { continue }
      for (place, incident) in groups[i].incidents.enumerated()
      where incident.cause?.name == "ClusterIDMismatch" && incident.culprits.count == others[0].0.count {
        groups[i].situation?.incidents[place].culprits = others[0].0.map(Party.server)
        if others[0].0.count > 1, others[0].1?.kind == .leads {
          groups[i].situation?.incidents[place].singleOutReporter(from: others[0].0)
        }
      }
    }
  }
}
