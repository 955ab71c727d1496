import TraceEvents

/// Every quorum of the latest leader's configuration includes a server with all committed entries.
///
/// Raft §5.4.3 (the proof of Leader Completeness).
///
/// It is checked only while the winner of the highest term is still leader. An old configuration that is no
/// longer in use may have a quorum without the committed entries.
package enum QuorumLog: Invariant {
  package static let sentence =
    "every quorum of the latest leader's configuration includes a server with all committed entries"
  package static let reference = "Raft §5.4.3"
  package static let layer = InvariantLayer.harm
  package static let concerns: StepAspects = [.commitIndex, .log, .role, .restart]

  package static func judge(
    before: ClusterState, _ action: Action, after: ClusterState, _ context: StepContext
  ) -> Judgement {
    let history = after.history
    guard history.leaderCount > 0, let entry = history.committedEntry(at: history.lastCommitted)?.entry
    else { return .notConcerned }
    let latest = history.leader(at: history.leaderCount - 1)
    let leader = ServerID(UInt32(latest.server))
    guard after[leader].role == .leader, after[leader].currentTerm.rawValue == UInt64(latest.term)
    else { return .notConcerned }
    var lacking = ServerSet()
    for j in after.allServers
    where after[j].log.lastIndex < history.lastCommitted
      || !after[j].log.holds(entry, at: history.lastCommitted)
    {
      lacking.insert(j)
    }
    return Judgement(
      !after[leader].membership.hasQuorum(lacking),
      otherwise: "\(lacking.modelNames), a quorum, lack the committed entry at index \(history.lastCommitted)"
    )
  }
}
