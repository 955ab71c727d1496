extension WarningKind {
  /// Votes were split repeatedly.
  public static let splitVotes = WarningKind(
    name: "SplitVotes", category: .noLeader,
    summary: "votes were split repeatedly",
    isSymptom: true,
    rule: { evidence in evidence.all(SplitVotes.self).filter { $0.count > 2 || evidence.endsWithoutLeader } })
}
