extension PropertyKind {
  /// Every property, in the order of reports.
  ///
  /// `check`, `--only`, `explain` and the completions read this list.
  public static let all: [PropertyKind] = [
    .electionSafety,
    .oneVotePerTerm,
    .voteDurable,
    .termMonotonic,
    .voteUpToDate,
    .campaignWellFormed,
    .logWellFormed,
    .leaderAppendOnly,
    .logMatching,
    .commitMonotonic,
    .commitCurrentTerm,
    .commitLeLast,
    .committedNeverOverwritten,
    .leaderCompleteness,
    .stateMachineSafety,
    .appliedLeCommit,
    .applyInOrder,
    .stateHashAgrees,
    .prevLogConform,
    .followerCommitBound,
    .leaderHasQuorum,
    .commitQuorum,
    .identityStable,
    .ackedSurvives,
    .linearizability,
  ]

  /// The property with exactly this name.
  public init?(name: String) {
    guard let kind = Self.all.first(where: { $0.name == name }) else { return nil }
    self = kind
  }
}
