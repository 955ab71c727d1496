package import TraceCore

/// One thing that is wrong with a process, a disk, a link or a whole cluster, from its first evidence to its recovery.
package struct ClusterFault: Sendable {
  /// The most serious first.
  package enum Effect: Comparable, Sendable {
    case stopsCluster
    /// Its servers take no part.
    case takesOut
    case impairs
  }

  /// What shows the fault.
  package enum Evidence: Sendable {
    case incident(Incident)
    case warning(ClusterWarning)
    /// A claim about a server or the cluster, with the claim that explains it.
    case claim(Claim, cause: Claim?)
    /// Servers have no leader, and have not been trying for long enough to be an incident.
    case withoutLeader([Claim])
    /// Only other groups of the same processes know these servers, which are down.
    case downInOtherGroups([Claim])
    /// A server of another cluster of the input has no leader.
    case otherCluster(Claim)
    case groupsWithoutLeader([GroupID], among: Int)
    case frequentElections(Claim)
    case noSuccessor(ClusterHistory.LeadershipEnd)
    /// Errors that belong to no incident, in logs that show no leader.
    case errors([Problem])
  }

  package let evidence: Evidence
  package let group: GroupID
  package let effect: Effect
  /// Empty for a fault of the whole cluster.
  package let servers: [Party]
  /// On the common clock; nil if the lines that show it have no timestamps.
  package var began: WallTime?
  /// Nil if it is open when the logs end.
  package var ended: WallTime?

  /// The time in which it may have held; an end that is unknown or not reached is open.
  package var during: Interval { Interval(began ?? .distantPast, ended ?? .distantFuture) }

  package var incident: Incident? { if case .incident(let incident) = evidence { incident } else { nil } }

  package var cause: Cause? {
    switch evidence {
    case .incident(let incident): incident.cause
    case .claim(_, let cause): cause?.says.cause
    case .errors(let errors): errors.first?.cause
    default: nil
    }
  }
}

extension ClusterFault {
  init(_ evidence: Evidence, in group: GroupID, of servers: [Party] = [], since began: WallTime?) {
    self.init(evidence: evidence, group: group, effect: .impairs, servers: servers, began: began)
  }

  /// Only a claim about the whole cluster stops it, so an incident is a fault of its servers.
  init(_ incident: Incident, in group: GroupID) {
    let isOut = [.down, .cannotJoin, .cutOff, .removed].contains(incident.impact) || incident.isStray
    let isOfCulprits = incident.isStray || incident.victims.isEmpty
    let lacksVoters = incident.victims.isEmpty && !incident.missingVoters.isEmpty
    // A server that is cut off misses the others, but it is the one that is out.
    let missing = incident.missingVoters.map {
      $0.fault.kind == .cutOff ? $0.fault.subject ?? $0.party : $0.party
    }
    self.init(
      evidence: .incident(incident), group: group, effect: isOut || lacksVoters ? .takesOut : .impairs,
      servers: lacksVoters
        ? missing.uniqued : isOfCulprits ? incident.culprits : incident.victims,
      began: incident.period?.begin)
  }

  /// One fault for each server that an incident takes out, because they may have failed one after the other.
  func parts(_ ledger: Ledger) -> [ClusterFault] {
    guard incident != nil, effect == .takesOut, servers.count > 1 else { return [self] }
    let claims = servers.compactMap { server in
      ledger.current(.down, .unreachable, .cutOff, .cannotJoin, about: server).first {
        $0.says.subjects == [server]
      }
    }
    return claims.count == servers.count ? claims.map { ClusterFault($0, ledger, in: group) } : [self]
  }

  init(_ claim: Claim, _ ledger: Ledger, in group: GroupID) {
    let stopsCluster = [.noLeader, .noQuorum, .refusesWrites].contains(claim.kind)
    self.init(
      evidence: .claim(claim, cause: ledger.cause(of: claim)), group: group,
      effect: stopsCluster ? .stopsCluster : claim.kind == .failing ? .impairs : .takesOut,
      servers: stopsCluster ? [] : claim.says.subjects, began: claim.during.begin)
  }
}
