/// What kind of fault a finding is, and how far its step can be blamed.
extension Finding {
  /// The refuted line, or the latest line of a violation whose lines are in one file.
  package var lastLine: Witness {
    isRefutation ? step : witnesses.reversed().max { $0.position < $1.position } ?? step
  }

  var isProven: Bool { needs.isEmpty }
  /// Whether it uses a value that holds only if no line is missing, which its source does not declare.
  var usesCarriedValue: Bool { premises.contains(.everyChange) }

  /// Whether the lines only suggest what the server did.
  package var isInferred: Bool { needs.contains(.inference) }

  /// Whether the step may break no rule, and only show the damage of an earlier one.
  package var mayFollowFault: Bool { isHarm || breaks(.committedNotTruncated, .commitWithinLog) }

  /// Whether a correct action may take this step.
  package var onlyShowsFault: Bool { mayFollowFault || !unreadVariables.isEmpty }

  func breaks(_ rules: Rule...) -> Bool { rule.map { rules.contains($0) } ?? false }

  var dropsEntries: Bool { breaks(.truncateOnlyOnConflict, .acknowledgedEntryIsKept) }

  /// Whether popular specifications take such steps, mostly without consequences.
  var isOftenHarmless: Bool { dropsEntries || breaks(.commitDoesNotFall) || premises.contains(.harm) }

  /// Whether it can be the cause of a failure whatever else happens.
  var isDecisive: Bool { !mayFollowFault && !isOftenHarmless }

  var lacksMajority: Bool { breaks(.leaderHasVotes, .commitNeedsQuorum) }

  var changesMembership: Bool { breaks(.changeIsOneStep, .changeWaitsForCommit, .changeNeedsOwnCommit) }

  /// Whether two violations of one property are proofs of the same thing.
  func isTwin(of other: Finding) -> Bool {
    guard group == other.group else { return false }
    return switch (values, other.values) {
    case (.twoLeaders(_, _, let a), .twoLeaders(_, _, let b)): a == b
    case (.predecessorsDiffer(let a, _, _), .predecessorsDiffer(let b, _, _)): a == b
    case (.differentEntriesCommitted(let a, _, _), .differentEntriesCommitted(let b, _, _)): a == b
    case (
      .leaderLacksCommitted(let a, let led, _, _, _, _), .leaderLacksCommitted(let b, let term, _, _, _, _)
    ):
      a == b && led == term
    case (.acknowledgedWriteOverwritten(_, _, let a), .acknowledgedWriteOverwritten(_, _, let b)): a == b
    default: hasValues(of: other)
    }
  }

  /// Whether both are about the same step of one server.
  func sharesStep(with other: Finding) -> Bool {
    lastLine.position == other.lastLine.position && lastLine.server == other.lastLine.server
  }
}
