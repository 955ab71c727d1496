import LoggedErrors
import TraceDiagnosis
import TraceEvents
import TraceHistory

extension StatisticsReport {
  /// Ends each rejected cluster whose logs all go on as those of other members of another cluster.
  mutating func endAbandonedSides(_ tracks: [ServerTrack], _ symbols: TraceSymbols) {
    func isSucceeded(_ track: ServerTrack) -> Bool {
      guard let last = track.last?.time.value else { return false }
      return tracks.contains {
        $0.file == track.file && $0.group != track.group && $0.server != track.server
          && ($0.first?.time.value).isAfter(last)
      }
    }
    // A single file may hold the logs of several machines, one after another.
    guard tracks.contains(where: { $0.file != tracks[0].file }) else { return }
    for i in groups.indices where groups[i].hasClusterIDMismatch {
      let own = tracks.filter { $0.group == groups[i].group && $0.last != nil }
      guard !own.isEmpty, own.allSatisfy(isSucceeded) else { continue }
      groups[i].end()
      let names = own.flatMap { symbols.everyName(of: $0.server) }
      let parties = own.map { Party.server($0.server) } + names.map(Party.address)
      // The other side of the mismatch is told with that cluster.
      for j in groups.indices where j != i {
        groups[j].situation?.incidents.removeAll { incident in
          incident.cause?.name == "ClusterIDMismatch" && !incident.culprits.isEmpty
            && incident.culprits.allSatisfy(parties.contains)
        }
      }
    }
  }

  /// Tells the clusters that reject each other's cluster ID about each other.
  ///
  /// Each knows the other's hosts by IDs of its own, so the logs that it seems to lack are probably those of the other.
  ///
  /// - Returns: for each new member that never joined, the server that started on its machine as a cluster of its own.
  mutating func relateSides() -> [ServerID: ServerID] {
    var strays: [ServerID: ServerID] = [:]
    let current = groups.indices.filter { groups[$0].situation != nil && !groups[$0].history.isReplaced }
    let rejecting = current.filter { groups[$0].hasClusterIDMismatch }
    let sides = current.count == 2 && !rejecting.isEmpty ? current : rejecting
    for i in sides where sides.count > 1 {
      let others = sides.filter { $0 != i }.map {
        (groups[$0].remainingServers, groups[$0].ledger?.current(.leads, .lacksLeader).first)
      }
      groups[i].situation?.otherSides = others
      groups[i].situation?.missingLogs = []
      guard rejecting.count == 2 else { continue }
      for (place, incident) in groups[i].incidents.enumerated()
      where incident.cause?.name == "ClusterIDMismatch" && incident.culprits.count == others[0].0.count {
        groups[i].situation?.incidents[place].culprits = others[0].0.map(Party.server)
        if others[0].0.count > 1, others[0].1?.kind == .leads {
          let added = sides.first { $0 != i }.flatMap { groups[$0].rejectedNewMember }
          groups[i].situation?.incidents[place].singleOutReporter(from: others[0].0, wasAdded: added != nil)
          if let added, groups[i].incidents[place].isStray { strays[added] = groups[i].servers.first }
        }
      }
    }
    return strays
  }
}

extension StatisticsReport.Group {
  /// The servers that have logs and were not removed.
  fileprivate var remainingServers: [ServerID] { servers.filter { history.server($0)?.state != .removed } }

  /// The only member that answers with another cluster ID, if it was added and has never joined.
  fileprivate var rejectedNewMember: ServerID? {
    let rejected = incidents.filter { $0.isOngoing && $0.cause?.name == "ClusterIDMismatch" }.flatMap(
      \.victims)
    let neverJoined = ledger?.all(.suffers).filter { $0.says.cause == Cause.neverStarted }.compactMap(
      \.subject)
    guard rejected.count == 1, let neverJoined, neverJoined.contains(rejected[0]) else { return nil }
    return rejected[0].server
  }

  fileprivate var hasClusterIDMismatch: Bool {
    situation?.problems.contains { $0.cause?.name == "ClusterIDMismatch" } == true
  }
}
