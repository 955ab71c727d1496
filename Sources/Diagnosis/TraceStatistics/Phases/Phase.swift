package import TraceDiagnosis
package import TraceEvents
package import TraceHistory

/// A period in which no server's condition, and neither the leader nor the membership, changes.
package struct Phase: Sendable {
  /// The state of a cluster in one word, the most serious first.
  package enum State: CaseIterable, Comparable, Sendable {
    /// Too few voters work, no leader is elected, or writes are refused.
    case outage
    /// There is a leader, and a server is out or impaired, or a fault keeps returning.
    case degraded
    /// Data is at risk, or there is a fault and the logs do not show whether there is a quorum.
    case fault
    /// No fault is open, and one would have shown.
    case noFault

    /// Whether the cluster may be in a more serious state, which the logs do not show.
    package func mayHide(_ other: State) -> Bool { self == .fault && other == .outage }
  }

  package enum Leader: Hashable, Sendable {
    case server(Party, Term?, isGuess: Bool)
    /// Servers have a leader that no line names.
    case unnamed
    case nobody
    case unknown
  }

  package enum Condition: String, Sendable {
    /// No fault of the server is open.
    case works
    case impaired
    case out
    /// No fault of the server is open, and none would have shown.
    case unknown
  }

  /// Why a fault might not have shown.
  package enum Blindness: Sendable {
    /// The lines are a sample, whose edges mean nothing.
    case paste
    /// No rule of the format reads the loss of a peer.
    case format
    /// No line was logged in the period.
    case noLines
    /// The logs show leaders, and none at this time.
    case noLeader
    /// A leader of another group stepped down, and no line shows who followed it.
    case noSuccessorInOtherGroup
    /// All servers probably stopped at some time in the period, and none was left to log it.
    case allStopped
    /// A server may have been out.
    case serverInDoubt
    /// Servers log symptoms or errors for which the logs show no fault.
    case unexplained
    /// The check suspects a violation that it cannot prove.
    case suspectedViolation
  }

  /// On the common clock; it tells no time unless `isDated`.
  package var during: Interval
  /// Whether the logs have timestamps.
  package var isDated = true
  /// Nil if the logs do not show who votes.
  package var voters: [Party]?
  package var learners: [Party] = []
  package var leader = Leader.unknown
  /// The faults that are open, the most serious first.
  package var faults: [ClusterFault] = []
  /// The servers that may be out, although no fault says so, with the condition that raises the doubt.
  package var doubts: [Party: ServerTimeline.Condition] = [:]
  /// Whether all servers were shut down on request.
  package var isShutDown = false
  /// Nil if a fault would have shown.
  package var blindness: Blindness?

  /// Whether an open fault stops the whole cluster.
  var hasStoppingFault: Bool { faults.contains { $0.effect == .stopsCluster } }

  /// Whether a fault of any server would have shown.
  private var showsEveryFault: Bool { blindness == nil && doubts.isEmpty }

  /// Nil if the logs do not show it.
  package var state: State? {
    if leader == .nobody || hasStoppingFault { return .outage }
    // A leader is no sign of health after a violation.
    if faults.contains(where: \.isViolation) { return .fault }
    guard faults.isEmpty else { return leader == .unknown ? .fault : .degraded }
    guard blindness != .suspectedViolation else { return nil }
    return isShutDown || showsEveryFault ? .noFault : nil
  }

  /// The members, then the other servers that have a fault.
  package var servers: [Party] { ((voters ?? []) + learners + faults.flatMap(\.servers)).uniqued }

  package func condition(of server: Party) -> Condition {
    let own = faults.filter { $0.servers.contains(server) }
    if isShutDown || own.contains(where: { $0.effect == .takesOut }) { return .out }
    guard own.isEmpty else { return .impaired }
    guard blindness == nil, doubts[server] == nil, leader != .unknown else { return .unknown }
    return .works
  }
}

extension Phase.Blindness {
  /// Why the input would have shown no fault at any time; nil if it would have.
  static func ofInput(_ statistics: StatisticsReport, isPaste: Bool) -> Self? {
    if isPaste { return .paste }
    return statistics.mayShowLostPeer ? nil : .format
  }
}
