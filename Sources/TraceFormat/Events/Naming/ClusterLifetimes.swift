/// What the owner stage decided about the lifetimes of an input's clusters.
///
/// A lifetime is the period in which a cluster's terms and indices continue. Each lifetime is a group of its own, so the input of
/// an ordinary cluster leaves all lists empty. `raft-trace explain lifetime` has the rules.
package struct ClusterLifetimes: Hashable, Sendable {
  /// The lifetimes that succeed another one; each comes after its predecessor.
  package var later: [ClusterLifetime] = []
  package var undecided: [UndecidedRestart] = []
  package var survivors: [Survivor] = []
  package var periods: [LogPeriods] = []
  /// The servers that have lines in a lifetime, and none in its successor.
  package var formerServers: Set<ServerID> = []
  /// The groups in which a member is assumed to have kept its state, as in a trace that does not come from server logs.
  package var groupsWithAssumedSurvivor: Set<GroupID> = []
  /// The groups in which the timestamps show each server starting without its state after an election.
  package var groupsWithEveryServerReset: Set<GroupID> = []
  /// The groups whose events were passed on before a line showed that they may belong to two lifetimes.
  package var groupsDecidedLate: Set<GroupID> = []
  /// The groups whose events were passed on in several scopes before a line showed that they belong together.
  package var groupsUnitedLate: Set<GroupID> = []

  package init() {}

  package mutating func add(_ other: ClusterLifetimes) {
    later += other.later
    undecided += other.undecided
    survivors += other.survivors
    periods += other.periods
    formerServers.formUnion(other.formerServers)
    groupsWithAssumedSurvivor.formUnion(other.groupsWithAssumedSurvivor)
    groupsWithEveryServerReset.formUnion(other.groupsWithEveryServerReset)
    groupsDecidedLate.formUnion(other.groupsDecidedLate)
    groupsUnitedLate.formUnion(other.groupsUnitedLate)
  }

  /// How a group's lifetime began; nil for a cluster's first lifetime.
  package func beginning(of group: GroupID) -> ClusterLifetime? { later.first { $0.group == group } }

  /// Whether another order of the lines might assign some of a group's lines to another lifetime.
  package func dependsOnOrder(_ group: GroupID) -> Bool {
    number(of: group) != nil || groupsWithEveryServerReset.contains(group)
  }

  /// Whether a later lifetime has replaced the group, and does not run beside it.
  package func isReplaced(_ group: GroupID) -> Bool {
    later.contains { $0.predecessor == group && ($0.split.map(\.hasStopped) ?? true) }
  }

  /// The position of a group among its cluster's lifetimes, from 1; nil if the cluster has only one.
  package func number(of group: GroupID) -> Int? {
    beginning(of: group)?.number ?? (later.contains { $0.predecessor == group } ? 1 : nil)
  }
}

/// A line, with the server that logged it.
package struct ServerLine: Hashable, Sendable {
  package var server: ServerID
  package var position: SourcePosition

  package init(_ server: ServerID, _ position: SourcePosition) {
    self.server = server
    self.position = position
  }
}

/// A lifetime of a cluster that succeeds an earlier one.
package struct ClusterLifetime: Hashable, Sendable {
  package enum Origin: String, Sendable {
    /// A server was restarted as a cluster of one, with its data.
    case forcedCluster
    /// The membership was replaced outside of Raft, as with a peers file.
    case forcedMembership
    case restore
    /// The servers started with empty state.
    case wipe
  }

  /// What the earlier lifetime had, and the servers of a forced recovery lacked.
  package enum Loss: Hashable, Sendable {
    /// Committed entries, and the line that shows the last of them to be committed.
    case entries(ClosedRange<LogIndex>, ServerLine)
    /// Whatever was committed from this term on, and the line that shows its leader.
    case terms(from: Term, ServerLine)
  }

  /// The evidence that the earlier lifetime runs beside this one.
  package struct Split: Hashable, Sendable {
    /// The members that remain in the earlier lifetime.
    package var servers: [ServerID]
    package var line: ServerLine
    /// Whether the line reports a message of the other lifetime; otherwise only its time suggests the split.
    package var isCertain: Bool
    /// False if those members stop, or if the later lifetime's founders end up following one of them.
    package var isOngoing = true
    package var hasStopped = false
    /// The earlier lifetime's last leader, if that is one of `servers`, with the line that shows it.
    package var leader: ServerLine?

    package init(servers: [ServerID], line: ServerLine, isCertain: Bool) {
      self.servers = servers
      self.line = line
      self.isCertain = isCertain
    }
  }

  /// The evidence that the earlier lifetime still worked when this one was forced, although it no longer runs beside it.
  package struct AbandonedQuorum: Hashable, Sendable {
    package enum Evidence: Sendable {
      /// Its members exit as removed.
      case evicted
      /// A forced member still follows its leader.
      case followedLeader
      /// By their timestamps, its members were stopped only later.
      case stoppedLate
    }

    /// The members that may still have its last writes; never empty.
    package var servers: [ServerID]
    package var lines: [ServerLine]
    package var evidence: Evidence

    package init(servers: [ServerID], lines: [ServerLine], evidence: Evidence) {
      self.servers = servers
      self.lines = lines
      self.evidence = evidence
    }
  }

  package var group: GroupID
  package var predecessor: GroupID
  /// The position among the cluster's lifetimes, from 1.
  package var number: Int
  package var origin: Origin
  /// The line at which each of its founders begins it; never empty.
  package var beginnings: [ServerLine]
  package var loss: Loss?
  /// The members that restart into the lifetime of a forced recovery, and may have kept their earlier data.
  package var returningServers: [ServerID] = []
  package var split: Split?
  package var abandonedQuorum: AbandonedQuorum?

  package init(group: GroupID, predecessor: GroupID, number: Int, origin: Origin, beginnings: [ServerLine]) {
    self.group = group
    self.predecessor = predecessor
    self.number = number
    self.origin = origin
    self.beginnings = beginnings
  }
}

/// Restarts without the earlier state that may be lost disks, or the beginning of a new lifetime.
package struct UndecidedRestart: Hashable, Sendable {
  package enum Kind: Hashable, Sendable {
    case wipe
    /// The servers of a program's own trace begin again, and no line says that a run has ended.
    case rerun
    /// The servers recovered older state.
    case rollback
    /// The servers start with state that is or may be empty, and then contradict lines that may be from an earlier lifetime.
    case start
    /// No log covers the time in which the servers may have restarted; `restarts` has the first line after it.
    case unseen(LogPeriods.Gap)
  }

  package var group: GroupID
  /// Never empty.
  package var restarts: [ServerLine]
  package var kind: Kind
  /// The members that may have kept their state, and have no log in the input.
  package var withoutLog: [ServerID]
  /// The members that may have kept their state, and whose logs are not shown to span the restarts.
  package var withShortLog: [ServerID]

  package init(
    group: GroupID, restarts: [ServerLine], kind: Kind, withoutLog: [ServerID], withShortLog: [ServerID]
  ) {
    self.group = group
    self.restarts = restarts
    self.kind = kind
    self.withoutLog = withoutLog
    self.withShortLog = withShortLog
  }
}

/// The evidence that a cluster continued while one of its servers lost its state.
package struct Survivor: Hashable, Sendable {
  package var restart: ServerLine
  /// The line that shows a member with its earlier state after that restart.
  package var line: ServerLine

  package init(restart: ServerLine, line: ServerLine) {
    self.restart = restart
    self.line = line
  }
}
