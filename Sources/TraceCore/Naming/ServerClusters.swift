/// Which cluster each server is of, where lines tell it.
///
/// Terms and indices of two clusters have nothing to do with each other, though their logs may stand in one file. So each
/// cluster is a group. The first is the default group, as is what no line gives a cluster.
package struct ServerClusters {
  private var clusters: [ServerID: NameID] = [:]
  private var groups: [NameID: GroupID] = [:]

  /// Takes note of the cluster that a server says it is of.
  package mutating func put(_ server: ServerID, into cluster: NameID) { clusters[server] = cluster }

  /// The group that a server's events are of.
  package mutating func group(of server: ServerID, _ symbols: TraceSymbols) -> GroupID {
    guard let cluster = clusters[server] else { return TraceSymbols.defaultGroup }
    if let group = groups[cluster] { return group }
    let group = groups.isEmpty ? TraceSymbols.defaultGroup : symbols.group(symbols[cluster])
    groups[cluster] = group
    return group
  }
}
