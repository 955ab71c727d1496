extension WarningKind {
  /// A leader lost its quorum.
  public static let quorumLost = WarningKind(
    name: "QuorumLost", category: .unstableLeader,
    summary: "a leader lost its quorum",
    meaning: "A leader stepped down because a majority stopped responding.",
    causes: "Usually the leader was partitioned or paused, or its followers were down.",
    remedy:
      "Check the network and the leader's host at that time. Writes in flight may or may not have been committed.",
    isSymptom: true,
    title: { warning, words in
      warning.probably.isEmpty ? nil : "\(words.few(warning.servers)) probably lost the quorum"
    },
    outcome: { warning, _ in "a leader \(warning.probably)lost its quorum" },
    rule: { evidence in
      let ends = evidence.ends(.quorumLost).filter { $0.successor != nil || !evidence.diagnosis.isNoise($0) }
      return [any Fact](joining: ends, evidence.unplacedLeaders(.quorumLost))
    })
}
