import TraceDiagnosis
import TraceEvents
import TraceHistory

extension WarningKind {
  /// A server could not reach a quorum.
  ///
  /// Two elections in a row get no reply, a server reports that too few peers respond, a majority is down for 5 s, or the
  /// cluster has no quorum when the logs end. It is not raised before a new cluster's first leader, or while the whole cluster
  /// shuts down.
  public static let noQuorum = WarningKind(
    name: "NoQuorum", category: .noLeader,
    summary: "a server could not reach a quorum",
    isSymptom: true,
    claims: { $0.claims(that: $0.ledger.timelines.cluster.atEnd.quorum, is: .lost) },
    rule: { evidence in
      // A cluster that is shut down or restarted as a whole passes through a short time without a quorum.
      let shortages = evidence.all(ClusterHistory.VoterShortage.self).filter {
        $0.isNotable && ($0.least >= Thresholds.settling || $0.isOngoing && !$0.isPlanned)
      }
      return [any Fact](joining: evidence.all(Isolation.self), evidence.reports(.quorumMissing), shortages)
        .filter { !evidence.diagnosis.isNoise($0) }
    })
}
