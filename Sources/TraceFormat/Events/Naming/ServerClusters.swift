/// Maps servers to the clusters that their lines name.
///
/// Two clusters have unrelated terms and indices even if they share a file, so each is a group. The default group holds the first
/// cluster and all servers without one.
package struct ServerClusters {
  private var clusters: [ServerID: NameID] = [:]
  private var groups: [NameID: GroupID] = [:]

  package mutating func put(_ server: ServerID, into cluster: NameID) { clusters[server] = cluster }

  package mutating func group(of server: ServerID, _ symbols: TraceSymbols) -> GroupID {
    guard let cluster = clusters[server] else { return TraceSymbols.defaultGroup }
    if let group = groups[cluster] { return group }
    let group = groups.isEmpty ? TraceSymbols.defaultGroup : symbols.group(symbols[cluster])
    groups[cluster] = group
    return group
  }
}
