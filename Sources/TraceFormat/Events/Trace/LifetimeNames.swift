/// How the lifetimes of a cluster affect the names and the order of groups and servers in a report.
///
/// No rule reads it: the checker gets the lifetimes themselves as a `Note`.
package struct LifetimeNames {
  /// The position of each group among its cluster's lifetimes, from 1, if the cluster has several.
  package private(set) var numbers: [GroupID: Int] = [:]
  /// The servers that give the name of their host to its member in the next lifetime.
  package private(set) var formerServers: Set<ServerID> = []
  /// For a member that never joined, the server that started on its machine as a cluster of its own.
  package var strays: [ServerID: ServerID] = [:]

  package init(_ lifetimes: ClusterLifetimes = ClusterLifetimes()) {
    for group in lifetimes.later.flatMap({ [$0.predecessor, $0.group] }) {
      numbers[group] = lifetimes.number(of: group)
    }
    formerServers = lifetimes.formerServers
  }
}
