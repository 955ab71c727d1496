import LoggedErrors
package import TraceDiagnosis
import TraceEvents
import TraceHistory

extension ClusterWarning {
  /// Whether any of the incidents says all that the warning would, and more.
  package func isExplained(by incidents: [Incident]) -> Bool {
    let own = Set(facts.all(Incident.self))
    lazy var times = evidence.compactMap { $0.time }
    return incidents.contains { incident in
      guard let cause = incident.cause, !incident.isRoutine else { return false }
      guard own.isEmpty else {
        return own.contains(incident) || own.allSatisfy { $0.isOtherSide(of: incident) }
      }
      guard mayResult(from: incident, cause), isWithinReach(of: incident) else { return false }
      return times.isEmpty || times.contains { incident.isNear($0) }
    }
  }

  /// Whether the cause lists this kind of warning, or the warning is a symptom and the incident more than harmless slowness.
  private func mayResult(from incident: Incident, _ cause: Cause) -> Bool {
    if cause.warnings.contains(kind.name) { return true }
    let hasSymptoms = incident.impact != .none || cause.effect != .slows
    return kind.isSymptom && hasSymptoms
  }

  /// Only the loss of a server or of the leader has symptoms on other servers.
  private func isWithinReach(of incident: Incident) -> Bool {
    let isLocal =
      [.removed, .leaderChange, .lostState].contains(incident.impact) && !incident.victims.isEmpty
    guard isLocal else { return true }
    return servers.isEmpty || servers.contains { incident.victims.contains(.server($0)) }
  }
}

extension Incident {
  /// Each of two clusters has an incident for the same rejected messages.
  fileprivate func isOtherSide(of other: Incident) -> Bool {
    guard let mismatch = other.cause, mismatch.name == "ClusterIDMismatch" else { return false }
    return cause == mismatch && reporters.allSatisfy(other.culprits.contains)
  }
}
