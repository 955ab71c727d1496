import TraceCore

extension WarningKind {
  /// A server could not reach a quorum.
  public static let noQuorum = WarningKind(
    name: "NoQuorum", category: .noLeader,
    summary: "a server could not reach a quorum",
    meaning:
      "A server kept asking for votes without getting replies, or reported that too few servers respond.",
    causes: "Usually the network is partitioned, or a majority of the servers is down.",
    remedy: "Check that a majority is running and that its peer ports are reachable in both directions.",
    isSymptom: true,
    title: { warning, words in
      let servers = warning.servers
      let isGuess = warning.facts.all(ClusterHistory.VoterShortage.self).allSatisfy(\.isGuess)
      return servers.isEmpty
        ? warning.claimed(words) ?? "a majority of the voters was \(isGuess ? "probably " : "")down"
        : "\(words.few(servers)) could not reach a quorum"
    },
    outcome: { warning, words in warning.servers.isEmpty ? warning.title(words) : nil },
    claims: { $0.claims(that: $0.ledger.timelines.cluster.atEnd.quorum, is: .lost) },
    rule: { evidence in
      // A cluster that is shut down or restarted as a whole passes through a short time without a quorum.
      let shortages = evidence.all(ClusterHistory.VoterShortage.self).filter {
        $0.isNotable && ($0.atLeast >= Thresholds.settling || $0.isOngoing && !$0.isPlanned)
      }
      return [any Fact](joining: evidence.all(Isolation.self), evidence.reports(.quorumMissing), shortages)
        .filter { !evidence.diagnosis.isNoise($0) }
    })
}
