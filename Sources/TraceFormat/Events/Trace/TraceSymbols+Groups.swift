/// The groups that the owner stage derives from a group of the input: its clusters, their lifetimes, and scopes.
///
/// A scope holds the events of a lifetime that lines prove to belong together. It has the name of its group, and only the checker
/// uses it.
extension TraceSymbols {
  struct GroupTables {
    struct ScopeKey: Hashable {
      var group: GroupID
      var number: Int
    }

    /// For each derived group, the group that it was derived from.
    var parents: [GroupID: GroupID] = [:]
    /// The groups that are named after a cluster ID, and not by the owner stage.
    var clusterIDs: Set<GroupID> = []
    /// By group, the servers that have logged its first cluster ID, which gets no group of its own.
    var membersOfFirstCluster: [GroupID: Set<ServerID>] = [:]
    var scopes: [ScopeKey: GroupID] = [:]
    var groupsOfScopes: [GroupID: GroupID] = [:]
  }

  /// The group from which a cluster or a lifetime was derived; any other group is its own source.
  package func source(of group: GroupID) -> GroupID {
    tables.groups.parents[group].map(source(of:)) ?? group
  }

  /// The group that a reader gave to the events of a group, which may be that of a cluster ID.
  package func loggedGroup(of group: GroupID) -> GroupID {
    isClusterID(group) ? group : tables.groups.parents[group].map(loggedGroup(of:)) ?? group
  }

  /// Whether the lines of a group name no group.
  package func isUnnamed(_ group: GroupID) -> Bool { source(of: group) == Self.defaultGroup }

  /// The name by which reports call a lifetime of the input's only cluster that has several; nil for any other group.
  package func lifetimeName(of group: GroupID) -> String? {
    guard isUnnamed(group), let number = lifetimeNames.numbers[group],
      lifetimeNames.numbers.values.count(where: { $0 == 2 }) == 1
    else { return nil }
    return "lifetime \(number)"
  }

  /// The order of groups in a report: by name, and the clusters and lifetimes of one group together, oldest first.
  package func isListedBefore(_ a: GroupID, _ b: GroupID) -> Bool {
    let first = source(of: a)
    let second = source(of: b)
    guard first == second else { return NaturalOrder.isBefore(self[first], self[second]) }
    return (lifetimeNames.numbers[a] ?? 1, a) < (lifetimeNames.numbers[b] ?? 1, b)
  }

  /// Whether a group is named after the cluster ID that its servers log.
  package func isClusterID(_ group: GroupID) -> Bool { tables.groups.clusterIDs.contains(group) }

  /// Whether a server has logged the first cluster ID of a group.
  package func hasLoggedFirstCluster(_ server: ServerID, of group: GroupID) -> Bool {
    guard let members = tables.groups.membersOfFirstCluster[group] else { return false }
    return ([canonical(server)] + namesakes(of: canonical(server))).contains(where: members.contains)
  }

  /// Records that a server logs the ID of the cluster that has this group, in lines that would otherwise have the group `source`.
  package func note(_ server: ServerID, inCluster group: GroupID, of source: GroupID) {
    // An ID says nothing until there is a second one.
    let hasSeveral = !tables.groups.clusterIDs.isEmpty
    if group == source {
      let isNew = tables.groups.membersOfFirstCluster[source, default: []].insert(server).inserted
      if isNew, hasSeveral { tables.identityChanges.append(.cluster(server, group, of: source)) }
    } else if !isClusterID(group) {
      if !hasSeveral { tables.identityChanges += changesOfFirstClusters }
      tables.groups.clusterIDs.insert(group)
      tables.groups.parents[group] = source
      tables.identityChanges.append(.cluster(server, group, of: source))
    }
  }

  private var changesOfFirstClusters: [IdentityChange] {
    tables.groups.membersOfFirstCluster.sorted { $0.key < $1.key }.flatMap { group, members in
      members.sorted().map { .cluster($0, group, of: group) }
    }
  }

  /// The group of a further cluster or lifetime, such as `lifetime 2` or `_meta_ lifetime 2`.
  package func group(_ label: String, derivedFrom parent: GroupID) -> GroupID {
    let prefix = parent == Self.defaultGroup ? "" : self[parent] + " "
    let derived = group(prefix + label)
    if tables.groups.parents[derived] == nil { tables.groups.parents[derived] = parent }
    return derived
  }

  /// The scope with a number in a group, which is created on first use.
  package func scope(_ number: Int, of group: GroupID) -> GroupID {
    let key = GroupTables.ScopeKey(group: group, number: number)
    if let scope = tables.groups.scopes[key] { return scope }
    let scope = GroupID(tables.groupNames.addAgain(group.rawValue))
    tables.groups.scopes[key] = scope
    tables.groups.groupsOfScopes[scope] = group
    return scope
  }

  /// The group that contains a scope; a group contains itself.
  package func group(ofScope scope: GroupID) -> GroupID { tables.groups.groupsOfScopes[scope] ?? scope }
}
