package import TraceEvents

/// Finds who joined and left a group, and who had a vote at a time (Raft §6).
///
/// Servers replay old changes when they start or join. A leader shows each change as it happens, so its lines always count. A
/// follower's line counts if it leads from the current configuration to one that has not been seen before.
package struct MembershipAnalysis {
  private enum Status {
    case voter
    case learner
    case removed
  }

  private enum Entry {
    case configuration(UsedConfiguration)
    /// A line about one member that does not show the others.
    case report(ServerID, isAdded: Bool, isFromLeader: Bool, isReplay: Bool)
  }

  private let group: GroupRecord
  private var statuses: [ServerID: Status] = [:]
  /// The configuration that `statuses` holds, once one is known.
  private var current: ConfigurationID?
  private var seen: Set<ConfigurationID> = []
  /// Every server that may have had a vote, sorted once because comparing names is slow.
  private var sortedServers: [ServerID] = []
  /// The line of the latest configuration that counts; nil if the logs show none.
  package private(set) var configurationLine: Sighting?
  private(set) var initialMembers: [ServerID]?
  package private(set) var changes: [(change: ClusterHistory.MembershipChange, at: Sighting)] = []

  init(_ group: GroupRecord, _ clock: CommonClock) {
    self.group = group
    var lists = group.servers.map { record in
      (Self.lateJoin(of: record, in: group, clock).asList + Self.entries(of: record)).map {
        (entry: $0.entry, at: clock.sighting($0.stamp, of: record.server))
      }
    }
    // Without timestamps the servers' lines cannot be merged, so the server that shows most stands for all.
    if lists.joined().contains(where: { $0.at.time == nil }) {
      lists = lists.max { $0.count < $1.count }.asList
    }
    for (entry, sighting) in lists.count > 1
      ? lists.joined().sorted(byTime: \.at.time) : Array(lists.joined())
    {
      switch entry {
      case .configuration(let configuration): take(configuration, sighting)
      case .report(let server, let isAdded, let isFromLeader, let isReplay):
        guard !isReplay else { continue }
        if isAdded {
          add(server, isFromLeader: isFromLeader, sighting, clock)
        } else if group.symbols.isUnnamed(group.group) || group.participants.contains(server) {
          // A process reports a removal to all its groups, also to those that the server was never in.
          set(server, to: .removed, sighting)
        }
      }
    }
    sortedServers = Set(group.participants + statuses.keys + changes.map(\.change.server)).sorted(
      by: group.isBefore)
  }

  package func isRemoved(_ server: ServerID) -> Bool { statuses[server] == .removed }

  /// Whether a configuration or a change names the server.
  package func isKnown(_ server: ServerID) -> Bool { statuses[server] != nil }

  /// The voters at a time of the common clock, or at the end; nil if the logs show too few servers to know them.
  package func voters(at time: WallTime? = nil) -> [ServerID]? {
    guard knowsMembers else { return nil }
    var voters = Set(
      current == nil
        ? group.participants.filter { !isRemoved($0) } : statuses.keys.filter { statuses[$0] == .voter })
    for (change, sighting) in changes.reversed() {
      guard let time, sighting.time.isAfter(time) else { break }
      switch change.kind {
      case .added, .promoted: voters.remove(change.server)
      case .demoted: voters.insert(change.server)
      case .removed where !wasLearner(change): voters.insert(change.server)
      default: break
      }
    }
    return sortedServers.filter(voters.contains)
  }

  /// Whether a configuration shows the members, or the servers in the logs can be treated as all of them.
  private var knowsMembers: Bool {
    if current != nil { return true }
    // One or two servers are more often a part of a cluster than all of it.
    guard group.participants.count > 2 else { return false }
    // A peer without a log may be a file's server under another name, unless all files name their servers.
    return group.withoutLog.isEmpty || !group.hasNamelessLog
  }

  private func wasLearner(_ removal: ClusterHistory.MembershipChange) -> Bool {
    let earlier = changes.map(\.change).prefix { $0 != removal }.last { $0.server == removal.server }
    return earlier?.kind == .addedAsLearner || earlier?.kind == .demoted
  }

  /// The first start of a server that joins a running cluster of a program that logs neither terms nor additions.
  ///
  /// It starts without any state, well after a leader was elected, and no other server has missed it before.
  private static func lateJoin(of record: ServerRecord, in group: GroupRecord, _ clock: CommonClock) -> (
    entry: Entry, stamp: Stamp
  )? {
    guard let led = group.termlessLeaders.first, group.latest == nil,
      let first = record.clusterBegin(before: .zero),
      case let start = clock.sighting(first, of: record.server),
      group.history(of: led.witness)?.clusterBegin(before: .zero) != nil,
      clock.isLater(
        start, than: clock.sighting(led.begin, of: led.witness), by: Thresholds.reaction)
    else { return nil }
    let wasMissed = group.servers.contains { other in
      other.signs.contains {
        $0.peer == record.server
          && clock.isLater(
            start, than: clock.sighting($0.first, of: other.server), by: Thresholds.reaction)
      }
    }
    guard !wasMissed else { return nil }
    return (.report(record.server, isAdded: true, isFromLeader: false, isReplay: false), first)
  }

  private static func entries(of record: ServerRecord) -> [(entry: Entry, stamp: Stamp)] {
    let reports = record.signs.filter {
      [.memberAdded, .memberRemoved].contains($0.notice) && $0.index == nil
    }
    let starts = reports.isEmpty ? [] : record.milestones.filter(\.isStart).map(\.stamp)
    let fromReports = reports.map { report -> (entry: Entry, stamp: Stamp) in
      let leads = record.segments.last { !report.first.isBeforeInLog($0.begin) }?.leads ?? false
      let sinceStart = starts.last { !report.first.isBeforeInLog($0) }?.duration(to: report.first)
      let isReplay = !leads && report.peer != nil && sinceStart.isAtMost(Thresholds.reaction)
      let isAdded = report.notice == .memberAdded
      return (
        .report(report.peer ?? record.server, isAdded: isAdded, isFromLeader: leads, isReplay: isReplay),
        report.first
      )
    }
    let configurations = UsedConfiguration.all(of: record).map {
      (entry: Entry.configuration($0), stamp: $0.stamp)
    }
    return (fromReports + configurations).sorted { $0.stamp.isBeforeInLog($1.stamp) }
  }

  private func statuses(in id: ConfigurationID) -> [ServerID: Status] {
    let configuration = group.symbols[id]
    var statuses: [ServerID: Status] = [:]
    for learner in configuration.learners { statuses[group.symbols.canonical(learner)] = .learner }
    for voter in configuration.voters + configuration.outgoingVoters {
      statuses[group.symbols.canonical(voter)] = .voter
    }
    return statuses
  }

  private mutating func take(_ configuration: UsedConfiguration, _ sighting: Sighting) {
    let new = statuses(in: configuration.id)
    let members = statuses.filter { $0.value != .removed }
    let isNew = seen.insert(configuration.id).inserted
    guard !new.isEmpty else { return }
    // The first members of a new cluster may be applied one by one.
    let isBootstrap =
      configuration.isRecovered && changes.isEmpty && members.allSatisfy { new[$0.key] == $0.value }
    if current == nil || isBootstrap {
      statuses.merge(new) { known, new in known == .removed && configuration.isRecovered ? known : new }
      if configuration.isRecovered, changes.isEmpty { initialMembers = new.keys.sorted(by: group.isBefore) }
      current = configuration.id
      configurationLine = sighting
      return
    }
    // A follower's configuration counts only if it is new and directly succeeds the current one.
    let isNext = isNew && succeedsCurrent(configuration, shownBy: sighting.server)
    guard configuration.isFromLeader || isNext else {
      if isNew { seen.remove(configuration.id) }
      return
    }
    for server in Set(members.keys).union(new.keys).sorted(by: group.isBefore) {
      set(server, to: new[server, default: .removed], sighting)
    }
    current = configuration.id
    configurationLine = sighting
  }

  /// Whether a member changed to a configuration from the current one while it was running.
  private func succeedsCurrent(_ configuration: UsedConfiguration, shownBy server: ServerID) -> Bool {
    guard !configuration.isRecovered, isMember(server) else { return false }
    return configuration.previous.map { statuses(in: $0) } == current.map { statuses(in: $0) }
  }

  private func isMember(_ server: ServerID) -> Bool { statuses[server, default: .removed] != .removed }

  private mutating func add(
    _ server: ServerID, isFromLeader: Bool, _ sighting: Sighting, _ clock: CommonClock
  ) {
    guard !isMember(server) else { return }
    if server != sighting.server {
      // The configuration that follows shows whether the new member has a vote.
      if current != nil, group.history(of: sighting.server)?.memberships.isEmpty == false { return }
      // A follower that joins replays the additions of earlier members.
      let first = group.history(of: server)?.segments.first { $0.leader != nil }?.begin
      let tookPart = first.map {
        clock.isLater(sighting, than: clock.sighting($0, of: server), by: Thresholds.reaction)
      }
      if !isFromLeader, statuses[server] == nil, tookPart == true { return }
    }
    set(server, to: .voter, sighting)
    changes[changes.count - 1].change.ownCluster =
      group.history(of: server)?.ownClusters[sighting.stamp.position]
  }

  private mutating func set(_ server: ServerID, to status: Status, _ sighting: Sighting) {
    let old = statuses.updateValue(status, forKey: server)
    guard old != status else { return }
    let kind: ClusterHistory.MembershipChange.Kind =
      switch (old, status) {
      case (_, .removed): .removed
      case (.learner, .voter): .promoted
      case (_, .voter): .added
      case (.voter, .learner): .demoted
      case (_, .learner): .addedAsLearner
      }
    let change = ClusterHistory.MembershipChange(server: server, kind: kind, lines: [sighting.stamp.position])
    changes.append((change, sighting))
  }
}
