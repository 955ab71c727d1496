package import LoggedErrors
package import TraceDiagnosis
package import TraceEvents
package import TraceHistory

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
    /// A proven violation of Raft that no incident states.
    case violation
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

  package var isViolation: Bool { if case .violation = evidence { true } else { false } }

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
    self.init(
      evidence: .incident(incident), group: group, effect: incident.takesServersOut ? .takesOut : .impairs,
      servers: incident.faultyServers, began: incident.period?.begin)
  }

  /// One fault for each server that an incident takes out, because they may have failed one after the other.
  func parts(_ ledger: Ledger) -> [ClusterFault] {
    guard incident != nil, effect == .takesOut, servers.count > 1 else { return [self] }
    let claims = servers.compactMap { server in
      ledger.current(.down, .absent, .unreachable, .cutOff, .cannotJoin, about: server).first {
        $0.says.subjects == [server]
      }
    }
    return claims.count == servers.count ? claims.map { ClusterFault($0, ledger, in: group) } : [self]
  }

  init(_ claim: Claim, _ ledger: Ledger, in group: GroupID) {
    let effect = Effect(of: claim)
    self.init(
      evidence: .claim(claim, cause: ledger.cause(of: claim)), group: group, effect: effect,
      servers: effect == .stopsCluster ? [] : claim.says.subjects, began: claim.during.begin)
  }
}

extension ClusterFault.Effect {
  /// The effect of the fault that a claim states.
  init(of claim: Claim) {
    switch claim.kind {
    case .noLeader, .noQuorum, .refusesWrites: self = .stopsCluster
    case .failing: self = .impairs
    default: self = .takesOut
    }
  }
}

extension Incident {
  /// Whether it is about the whole cluster, and the faults of some voters explain it.
  private var isLackOfVoters: Bool { victims.isEmpty && !missingVoters.isEmpty }

  /// Whether its faulty servers take no part in the cluster.
  fileprivate var takesServersOut: Bool {
    [.down, .cannotJoin, .cutOff, .removed].contains(impact) || isStray || isLackOfVoters
  }

  fileprivate var faultyServers: [Party] {
    guard isLackOfVoters else { return isStray || victims.isEmpty ? culprits : victims }
    return missingVoters.map { voter in
      // A server that is cut off misses the others, but it is the one that is out.
      guard voter.fault.kind == .cutOff, let isolated = voter.fault.subject else { return voter.party }
      return isolated
    }.uniqued
  }
}
