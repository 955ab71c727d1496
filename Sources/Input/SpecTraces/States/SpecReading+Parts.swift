/// Relates the differences of a step to the parts of Raft's state.
extension SpecReading {
  /// The part that a leaf is read as; nil if its variable is not read, or its value is not understood.
  func part(of difference: StateDifference, _ servers: SpecServers, _ network: SpecNetwork) -> SpecConcept? {
    let names = difference.path.map { String($0.trimmingPrefix(".")) }.filter { !$0.hasPrefix("[") }
    func holds(_ place: SpecPlace?) -> Bool { place.map { names.starts(with: $0.path + $0.fields) } ?? false }
    if holds(layout.messages) { return network.isUnderstood ? .messages : nil }
    if holds(layout.globalTerm) { return .currentTerm }
    let server = difference.owner.flatMap { servers[$0] }
    return SpecConcept.allCases.first { concept in
      guard holds(layout.places[concept]) else { return false }
      return switch concept {
      case .role: server?.role.isKnown != false
      case .votedFor: server?.votedFor.isKnown != false
      case .configuration: server?.configuration.isKnown == true
      case .votesGranted: server?.volatile.votesGranted.flatMap(self.servers) != nil
      default: true
      }
    }
  }

  /// The variables that describe membership in an unknown way; nil if one of them names only some of the servers.
  func membershipOfAllServers(in state: SpecState) -> Set<String>? {
    func namesAll(_ value: SpecValue) -> Bool {
      if let members = servers(value) { return members.isEmpty || members.count == layout.servers.count }
      let parts = value.elements ?? value.pairs?.map(\.value) ?? []
      // A status or a flag for each server, such as `Learner`, must be the same for all.
      let isByServer = Set(value.pairs?.compactMap(\.key.serverName) ?? []) == Set(layout.servers)
      return parts.allSatisfy(namesAll) && (!isByServer || Set(parts).count == 1)
    }
    let places = (SpecPlace.all(in: state) + layout.columns).filter {
      $0.mentions(["config", "member", "join", "learner", "witness"])
    }
    guard places.allSatisfy({ $0.value(in: state).map(namesAll) ?? true }) else { return nil }
    return Set(places.compactMap(\.path.first))
  }
}
