import TraceEvents

/// Relates the differences of a step to the parts of Raft's state.
extension SpecReading {
  /// The part that a leaf is read as; nil if its variable is not read, or its value is not understood.
  func part(of difference: StateDifference, _ servers: SpecServers, _ network: SpecNetwork) -> SpecConcept? {
    let names = difference.path.map { String($0.trimmingPrefix(".")) }.filter { !$0.hasPrefix("[") }
    func holds(_ place: SpecPlace?) -> Bool { place.map { names.starts(with: $0.path + $0.fields) } ?? false }
    if holds(layout.messages) { return network.isUnderstood ? .messages : nil }
    if holds(layout.globalTerm) { return .currentTerm }
    if case .shared(let place) = membership.source, holds(place), membership.unread == nil {
      return .configuration
    }
    if holds(membership.joint?.place), membership.unread == nil { return .configuration }
    let server = difference.owner.flatMap { servers[$0] }
    return SpecConcept.allCases.first { concept in
      guard holds(layout.places[concept]) else { return false }
      return switch concept {
      case .role: server?.role.isKnown != false
      case .votedFor: server?.votedFor.isKnown != false
      case .configuration: server?.configuration.isKnown == true
      case .votesGranted: server?.volatile.votesGranted.flatMap(self.servers) != nil
      case .log: membership.unread?.variable != layout.places[.log]?.name
      default: true
      }
    }
  }
}
