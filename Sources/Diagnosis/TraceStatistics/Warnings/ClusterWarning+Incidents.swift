import TraceCore

extension ClusterWarning {
  /// Whether any of the incidents says all that the warning would, and more.
  package func isExplained(by incidents: [Incident]) -> Bool {
    let own = Set(facts.all(Incident.self))
    lazy var times = evidence.compactMap { $0.time }
    return incidents.contains { incident in
      guard let cause = incident.cause, !incident.isRoutine else { return false }
      // Each of two clusters has an incident for the same rejected messages.
      let isOtherSide =
        cause.name == "ClusterIDMismatch"
        && own.allSatisfy { $0.cause == cause && $0.reporters.allSatisfy(incident.culprits.contains) }
      guard own.isEmpty else { return own.contains(incident) || isOtherSide }
      let hasSymptoms = incident.impact != .none || cause.effect != .slows
      guard kind.isSymptom && hasSymptoms || cause.warnings.contains(kind.name) else { return false }
      // Only the loss of a server or of the leader has symptoms on other servers.
      let isLocal =
        [.removed, .leaderChange, .lostState].contains(incident.impact) && !incident.victims.isEmpty
      guard !isLocal || servers.isEmpty || servers.contains(where: { incident.victims.contains(.server($0)) })
      else { return false }
      return times.isEmpty || times.contains { incident.isNear($0) }
    }
  }
}
