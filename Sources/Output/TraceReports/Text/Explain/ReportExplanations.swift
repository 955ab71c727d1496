import RaftTraceChecker

/// The names in the reports of `check` and `minimize`, other than properties and rules.
enum ReportExplanations {
  static var all: [Explanation] {
    var result: [Explanation] = []
    result += ReplayRule.stepNames.compactMap(explanation(ofStep:))
    result.add(
      ClashKind.allCases.map { ($0.rawValue, sentence($0)) },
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
        + ReplayRule.all.filter(\.hasDeviations).map(\.name).joined(separator: ", ") + ".",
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

  private static func explanation(ofStep name: String) -> Explanation? {
    let rules = ReplayRule.all.filter { $0.stepName == name }
    guard let first = rules.first,
      let summary = first.stepSentence ?? ReplayStep(rawValue: name).map({ sentence($0) })
    else { return nil }
    var paragraphs = ["A step of Raft. In a complete trace, check tests these rules for it:"]
    paragraphs += rules.map { "\($0.name): \($0.sentence)." }
    paragraphs.append("The model's version of the step, which check does not run, is in \(first.stepFile).")
    return Explanation(
      name: name, sentence: summary, paragraphs: paragraphs, source: "Sources/Verdict/TraceReplay/Rules")
  }

  private static func sentence(_ step: ReplayStep) -> String {
    switch step {
    case .updateTerm: "a server adopts the later term of a message and becomes a follower"
    case .electionTimeout: "a voter's election timer fires"
    case .startElection: "a server increments its term, votes for itself and requests votes"
    case .handleRequestVoteRequest: "a server grants or denies a vote request"
    case .becomeLeader: "a candidate with votes from a quorum becomes leader"
    case .clientAppend: "a leader appends an entry to its log"
    case .sendAppendEntries: "a leader sends entries or a heartbeat"
    case .handleAppendEntriesRequest: "a follower checks, appends and acknowledges a leader's entries"
    case .advanceCommitIndex: "a server advances its commit index"
    case .apply: "a server applies the next committed entry"
    case .takeSnapshot: "a server replaces committed entries with a snapshot"
    case .sendInstallSnapshot: "a leader sends its snapshot to a follower"
    case .handleInstallSnapshotRequest: "a follower installs a leader's snapshot"
    case .changeMembership: "a leader appends a new configuration"
    case .membershipInUse: "a server uses the latest configuration in its log"
    case .transferLeadership: "a leader sends TimeoutNow to a follower that has caught up"
    case .restart: "a server restarts with its term, vote and log"
    case .send: "a server sends a message"
    case .receive: "a server receives a message"
    }
  }

  private static func sentence(_ kind: ClashKind) -> String {
    switch kind {
    case .twoLeaders: "two servers were elected leader in the same term"
    case .twoVotes: "a server voted for two candidates in one term"
    case .voteForgotten: "a server lost or changed its vote within a term"
    case .termFell: "a server's term decreased"
    case .voteForStaleLog: "a server voted for a candidate whose log was less up-to-date than its own"
    case .campaignWithoutNewTerm: "a server started an election without incrementing its term"
    case .candidateVotesForOther: "a candidate did not vote for itself"
    case .logTermNotBelowCampaign:
      "a candidate's log has an entry from the term of its election or a later one"
    case .entryTermFalls: "an entry has a lower term than the entry before it"
    case .entryTermAheadOfServer: "a log has an entry from a later term than its server's current term"
    case .entryGap: "the indices in a log are not contiguous"
    case .leaderShortensLog: "a leader removed entries from its log during its term"
    case .entriesDiffer: "two entries with the same index and term have different contents"
    case .predecessorsDiffer: "the same entry follows different entries in two logs"
    case .commitFell: "a server's commit index decreased without a restart"
    case .commitsOldTerm: "a leader advanced its commit index to an entry of an earlier term"
    case .commitBeyondLog: "a server's commit index is beyond the end of its log"
    case .committedEntryLost: "a server removed an entry that it had committed"
    case .leaderLacksCommitted: "a leader was elected without a committed entry"
    case .differentEntriesCommitted: "two different entries were committed at the same index"
    case .appliedBeyondCommit: "a server applied an entry beyond its commit index"
    case .appliedOutOfOrder: "a server applied an entry twice or out of order"
    case .stateHashesDiffer: "two state machines have different hashes at the same index"
    case .acknowledgedBehindOther: "a follower acknowledged entries although it lacked the entry before them"
    case .committedBeyondVerified: "a follower committed entries that its leader had not verified"
    case .electedWithoutQuorum: "a server became leader without votes from a quorum"
    case .committedWithoutQuorum: "a leader committed an entry that a quorum had not stored and acknowledged"
    case .durableTermLost: "a server restarted without the term that it had on disk"
    case .durableEntriesLost: "a server restarted without committed entries that it had on disk"
    case .acknowledgedWriteLost: "a write that was acknowledged to a client is missing from the log"
    case .notLinearizable: "no order of the operations on a key explains their results"
    }
  }
}
