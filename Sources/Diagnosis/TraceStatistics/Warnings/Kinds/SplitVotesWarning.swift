extension WarningKind {
  /// Votes were split repeatedly.
  public static let splitVotes = WarningKind(
    name: "SplitVotes", category: .noLeader,
    summary: "votes were split repeatedly",
    meaning: "In several terms, candidates divided the votes and none was elected.",
    causes:
      "Usually the election timeouts are too similar, or too short for the latency of network and disk.",
    remedy:
      "Widen the range of election timeouts, and make it at least ten times a round trip (Raft §5.6).",
    isSymptom: true,
    rule: { evidence in evidence.all(SplitVotes.self).filter { $0.count > 2 || evidence.endsWithoutLeader } })
}
