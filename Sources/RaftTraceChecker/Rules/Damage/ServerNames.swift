/// What the whole trace shows about which servers the names denote.
struct ServerNames {
  let symbols: TraceSymbols
  let nameless: NamelessServers

  /// The missing evidence if lines contradict each other but may come from two clusters.

  /// Whether a violation names a server that shared its name with another, so that its lines cannot be attributed.
  func isAmbiguous(_ violation: Finding) -> Bool {
    var servers = violation.witnesses.map(\.server)
    if case .twoLeaders(let a, let b, _) = violation.values { servers += [a, b] }
    return servers.contains(where: symbols.isDoubtful)
  }
}
