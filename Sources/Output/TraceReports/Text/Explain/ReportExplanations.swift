import RaftTraceChecker

/// The names in the reports of `check` and `minimize`, other than properties and rules.
enum ReportExplanations {
  static var all: [Explanation] {
    var result: [Explanation] = []
    result += RaftStep.allCases.map(explanation(of:))
    result.add(
      clashes,
      "A kind of violation. minimize keeps the kind, and names it in its JSON output.",
      source: ManualPage.verdicts)
    result.add(outcomes, "A term in the reports of check.", source: ManualPage.verdicts)
    return result + [guess, deviation]
  }

  private static let deviation = Explanation(
    name: "deviation", sentence: "a step that differs from the Raft paper but is not proven unsafe",
    paragraphs: [
      "A deviation is a warning and never changes the verdict. With --fail-on warning it makes check exit with status 1. The report names the --dialect parameter that accepts it, if there is one.",
      "The report says whether the step can break safety, which means Figure 3 of the paper and reads that use no lease.",
      "These rules have deviations: "
        + Rule.allCases.filter(\.hasDeviations).map(\.name).joined(separator: ", ") + ".",
    ], source: ManualPage.verdicts)

  private static let guess = Explanation(
    name: "guess", sentence: "a reading of a log that no mapping describes, from its wording alone",
    paragraphs: [
      "A guess finds leaders, terms, votes and applied entries in lines such as “S1 T3 became leader”. They get the same check as any trace. A guess can misread a line, so the verdict is INCONCLUSIVE, and the report quotes the lines that decide.",
      "If those lines were read correctly, add --trust-guess. The verdict and the exit status are then those of any other log. A log in which no leader with its term was read never conforms.",
      "If you can change the program, print each server's state instead, which needs no guess. raft-trace explain printing shows how.",
      "To state what a line or a field means, pass --line or --field, as the report suggests. To correct the whole reading, run raft-trace formats --draft LOG > my.yaml, edit the rules, and run raft-trace check --mapping my.yaml LOG.",
    ], source: "Documentation/FreeText.md")

  private static let outcomes: [(name: String, sentence: String)] = [
    (Verdict.conforms.rawValue, "at least one check could be made, and no check found a violation"),
    (Verdict.violates.rawValue, "every run that is consistent with the trace violates Raft"),
    (PropertyStatus.held.rawValue, "the property was checked at least once and was not violated"),
    (PropertyStatus.violated.rawValue, "the trace proves a violation of the property"),
    (
      PropertyStatus.notObservable.rawValue,
      "the trace lacks the events that are needed to check the property"
    ),
    (
      CheckLayer.facts.rawValue, "the layer of check that tests the safety properties of the whole cluster"
    ),
  ]

  private static func explanation(of step: RaftStep) -> Explanation {
    var paragraphs = ["A step of Raft. In a complete trace, check tests these rules for it:"]
    paragraphs += Rule.allCases.filter { $0.step == step }.map { "\($0.name): \($0.sentence)." }
    paragraphs.append("The model's version of the step, which check does not run, is in \(step.sourceFile).")
    return Explanation(
      name: step.rawValue, sentence: step.sentence, paragraphs: paragraphs,
      source: "Sources/RaftTraceChecker/Rules/Messages")
  }

  /// The cases of `Values`, by name.
  private static let clashes: [(name: String, sentence: String)] = [
    ("twoLeaders", "two servers were elected leader in the same term"),
    ("twoVotes", "a server voted for two candidates in one term"),
    ("voteForgotten", "a server lost or changed its vote within a term"),
    ("termFell", "a server's term decreased"),
    ("voteForStaleLog", "a server voted for a candidate whose log was less up-to-date than its own"),
    ("campaignWithoutNewTerm", "a server started an election without incrementing its term"),
    ("candidateVotesForOther", "a candidate did not vote for itself"),
    (
      "logTermNotBelowCampaign", "a candidate's log has an entry from the term of its election or a later one"
    ),
    ("entryTermFalls", "an entry has a lower term than the entry before it"),
    ("entryTermAheadOfServer", "a log has an entry from a later term than its server's current term"),
    ("entryGap", "the indices in a log are not contiguous"),
    ("leaderShortensLog", "a leader removed entries from its log during its term"),
    ("entriesDiffer", "two entries with the same index and term have different contents"),
    ("predecessorsDiffer", "the same entry follows different entries in two logs"),
    ("commitFell", "a server's commit index decreased without a restart"),
    ("commitsOldTerm", "a leader advanced its commit index to an entry of an earlier term"),
    ("commitBeyondLog", "a server's commit index is beyond the end of its log"),
    ("committedEntryLost", "a server removed an entry that it had committed"),
    ("leaderLacksCommitted", "a leader was elected without a committed entry"),
    ("differentEntriesCommitted", "two different entries were committed at the same index"),
    ("appliedBeyondCommit", "a server applied an entry beyond its commit index"),
    ("appliedOutOfOrder", "a server applied an entry twice or out of order"),
    ("stateHashesDiffer", "two state machines have different hashes at the same index"),
    ("acknowledgedBehindOther", "a follower acknowledged entries although it lacked the entry before them"),
    ("committedBeyondVerified", "a follower committed entries that its leader had not verified"),
    ("electedWithoutQuorum", "a server became leader without votes from a quorum"),
    ("committedWithoutQuorum", "a leader committed an entry that a quorum had not stored and acknowledged"),
    ("durableTermLost", "a server restarted without the term that it had on disk"),
    ("durableEntriesLost", "a server restarted without committed entries that it had on disk"),
    ("acknowledgedWriteLost", "a write that was acknowledged to a client is missing from the log"),
    ("acknowledgedWriteOverwritten", "a later term replaced a write that was acknowledged to a client"),
    ("readOfUnwrittenValue", "a client read a value that no client wrote"),
    ("notLinearizable", "no order of the operations on a key explains their results"),
  ]
}
