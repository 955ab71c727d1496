import RaftTraceChecker
import TraceFormat

/// The values of a violation, and the sentence that they become.
struct ValueSample: Sendable {
  let violation: Finding
  let sentence: String

  var values: Values { violation.values }

  init(_ values: Values, by server: ServerID = Cast.n1, in term: Term = .zero, _ sentence: String) {
    let line = Witness(
      position: SourcePosition(file: FileID(0), line: 1), server: server, statement: .inTerm(term))
    let isRefutation = if case .breaks = values { true } else { false }
    violation = Finding(
      property: isRefutation ? nil : .electionSafety, group: GroupID(0), values: values, witnesses: [line]
    ).taken(by: server, in: term)
    self.sentence = sentence
  }

  static let all = elections + logs + commits + quorums + restarts

  private static let elections = [
    Self(.twoLeaders(Cast.n1, Cast.n3, Term(4)), "n1 and n3 were both elected leader in term 4"),
    Self(
      .votesTwice(first: Cast.n1, second: Cast.n3), by: Cast.n2, in: Term(4),
      "n2 voted for both n1 and n3 in term 4"),
    Self(
      .votesTwice(first: Cast.n2, second: Cast.n3), by: Cast.n2, in: Term(4),
      "n2 voted for both itself and n3 in term 4"),
    Self(
      .lowersTerm(from: Term(5), to: Term(4), inRestart: false), by: Cast.n2, in: Term(4),
      "n2's term fell from 5 to 4"),
    Self(
      .votesForStaleLog(candidate: Cast.n1, Cast.log(5, 2), own: Cast.log(7, 3)), by: Cast.n2, in: Term(4),
      "n2 voted for n1, whose log ends at entry 5 (term 2), while its own ends at entry 7 (term 3)"),
    Self(
      .votesForStaleLog(candidate: Cast.n1, Cast.log(nil, 2), own: Cast.log(nil, 3)), by: Cast.n2,
      in: Term(4),
      "n2 voted for n1, whose log ends in term 2, while its own ends in term 3"),
    Self(
      .votesForStaleLog(candidate: Cast.n1, Cast.log(nil, nil), own: Cast.log(7, 3)), by: Cast.n2,
      in: Term(4),
      "n2 voted for n1, whose log is behind its own"),
    Self(
      .campaignWithoutNewTerm(Cast.n1, Term(4)),
      "n1 started an election in term 4 without incrementing its term"),
    Self(
      .candidateVotesForOther(Cast.n1, votedFor: Cast.n2, Term(4)),
      "n1 started an election in term 4 but voted for n2"
    ),
    Self(
      .candidateVotesForOther(Cast.n1, votedFor: nil, Term(4)),
      "n1 started an election in term 4 but did not vote for itself"),
    Self(
      .logTermNotBelowCampaign(Cast.n1, Term(4), lastLogTerm: Term(5)),
      "n1 started an election in term 4 with an entry of term 5 in its log"),
  ]

  private static let logs = [
    Self(
      .entryTermFalls(Cast.n2, Cast.entry(7, 2), after: Term(3)),
      "n2's entry 7 (term 2) follows an entry of term 3"),
    Self(
      .entryTermAheadOfServer(Cast.n2, entryTerm: Term(5), currentTerm: Term(4)),
      "n2 is in term 4 with an entry of term 5 in its log"),
    Self(
      .entryGap(Cast.n2, expected: LogIndex(8), found: LogIndex(9)),
      "n2 appended entry 9, but its next index was 8"),
    Self(
      .removesAsLeader(LogIndex(7)), by: Cast.n1, in: Term(4),
      "n1 truncated its log from index 7 while it was leader in term 4"),
    Self(.entriesDiffer(LogIndex(7), Term(3)), "two different entries have index 7 and term 3"),
    Self(
      .predecessorsDiffer(LogPosition(term: Term(3), index: LogIndex(7)), Term(1), Term(2)),
      "entry 7 (term 3) follows an entry of term 1 in one log and of term 2 in another"),
  ]

  private static let commits = [
    Self(
      .lowersCommit(from: LogIndex(7), to: LogIndex(5)), by: Cast.n2, in: Term(4),
      "n2's commit index fell from 7 to 5"),
    Self(
      .commitsOldTerm(LogEntry(index: LogIndex(7), term: .known(Term(3))), isOnEveryVoter: false),
      by: Cast.n1, in: Term(4),
      "n1 committed entry 7, of term 3, as leader of term 4"),
    Self(
      .commitsOldTerm(LogEntry(index: LogIndex(7), term: .unknown), isOnEveryVoter: false), by: Cast.n1,
      in: Term(4),
      "n1 committed entry 7, of an earlier term, as leader of term 4"),
    Self(
      .commitBeyondLog(Cast.n2, commitIndex: LogIndex(9), lastLogIndex: LogIndex(7)),
      "n2 tried to commit up to index 9, but its log ends at entry 7"),
    Self(
      .commitBeyondLog(Cast.n2, commitIndex: LogIndex(9), lastLogIndex: .zero),
      "n2 tried to commit up to index 9, but its log is empty"),
    Self(
      .committedEntryLost(Cast.n2, commitIndex: LogIndex(7), from: LogIndex(5)),
      "n2 tried to truncate its log from index 5, but it had already committed up to index 7 (3 committed entries)"
    ),
    Self(
      .leaderLacksCommitted(
        leader: Cast.n3, Term(5), Cast.log(6, 3), committed: LogIndex(7), entryTerm: .known(Term(3)),
        by: Term(4)),
      "n3 was elected in term 5 without entry 7 (term 3), which was committed by term 4; its log ends at entry 6 (term 3)"
    ),
    Self(
      .leaderLacksCommitted(
        leader: Cast.n3, Term(5), Cast.log(nil, nil), committed: LogIndex(7), entryTerm: .unknown,
        by: Term(4)),
      "n3 was elected in term 5 without entry 7, which was committed by term 4"),
    Self(
      .differentEntriesCommitted(LogIndex(7), Cast.entry(7, 2), Cast.entry(7, 3)),
      "two different entries are committed at index 7: one with term 2 and one with term 3"),
    Self(
      .differentEntriesCommitted(LogIndex(7), Cast.entry(7), Cast.entry(7, 3)),
      "two different entries are committed at index 7"),
    Self(
      .appliedBeyondCommit(Cast.n2, lastApplied: LogIndex(9), commitIndex: LogIndex(7)),
      "n2 applied up to index 9, but its commit index was 7"),
    Self(
      .appliedOutOfOrder(Cast.n2, LogIndex(9), after: LogIndex(7)), "n2 applied entry 9 right after entry 7"),
    Self(
      .stateHashesDiffer(LogIndex(7), PayloadHash(1), PayloadHash(2)),
      "state machines at index 7 have different hashes, 0000000000000001 and 0000000000000002"),
  ]

  private static let quorums = [
    Self(
      .acknowledgedBehindOther(
        Cast.n1, LogIndex(14), previous: LogPosition(term: Term(2), index: LogIndex(13)), own: Term(1)),
      "n1 acknowledged entries up to index 14 that follow entry 13 (term 2), but its own entry 13 has term 1"),
    Self(
      .acknowledgedBehindOther(
        Cast.n1, LogIndex(14), previous: LogPosition(term: Term(2), index: LogIndex(13)), own: nil),
      "n1 acknowledged entries up to index 14 that follow entry 13 (term 2), but it does not have that entry"),
    Self(
      .committedBeyondVerified(Cast.n1, LogIndex(9), Term(4), verified: LogIndex(7)),
      "n1 committed entry 9 as a follower in term 4, but the leader had verified its log only up to index 7"),
    Self(
      .committedBeyondVerified(Cast.n1, LogIndex(9), Term(4), verified: .zero),
      "n1 committed entry 9 as a follower in term 4, but the leader had not verified any of its log"),
    Self(
      .fewVotes(.init(supporters: [Cast.n1], shown: [], voterCount: 3)), by: Cast.n1, in: Term(4),
      "n1 became leader in term 4 without a quorum: 1 vote from 3 voters"),
    Self(
      .fewCopies(LogIndex(7), .init(supporters: [Cast.n1, Cast.n2], shown: [], voterCount: 5)), by: Cast.n1,
      in: Term(4),
      "n1, leader in term 4, committed up to index 7 without a quorum: stored by 2 of 5 voters"),
  ]

  private static let restarts = [
    Self(
      .forgetsVote(Cast.n1, inRestart: false), by: Cast.n2, in: Term(4),
      "n2 forgot its vote for n1 in term 4"
    ),
    Self(
      .voteChanged(voter: Cast.n2, given: Cast.n2, now: Cast.n3, Term(4)),
      "n2's vote in term 4 changed from itself to n3"),
    Self(
      .durableTermLost(Cast.n2, had: Term(5), now: Term(3)),
      "n2 restarted in term 3, although it had term 5 on disk"),
    Self(
      .durableEntriesLost(Cast.n2, had: LogIndex(7), now: LogIndex(5)),
      "n2 restarted with last index 5, although it had committed entry 7 and stored it on disk"),
    Self(
      .durableEntriesLost(Cast.n2, had: LogIndex(7), now: .zero),
      "n2 restarted with an empty log, although it had committed entry 7 and stored it on disk"),
    Self(
      .acknowledgedWriteLost(LogIndex(9), nil, laterIndex: LogIndex(4)),
      "a write was acknowledged at index 9, but a write that was invoked later got index 4"),
    Self(
      .acknowledgedWriteOverwritten(Cast.n1, LogIndex(9), by: Term(4)),
      "term 4 overwrote the write that n1 had acknowledged at index 9"),
    Self(.readOfUnwrittenValue, "a client read a value that nobody wrote"),
    Self(.stall(Stall(.noElection, of: Cast.n2, in: Term(4))), "a server started no election"),
    Self(
      .notLinearizable(nil, operations: 3),
      "no order of 3 operations explains the results that the clients received"),
    Self(
      .breaks(.leaderWasCandidate), "a server became leader without being a candidate"),
  ]
}

/// The cases of `Values` by name; a new case breaks the build here, and the samples' test until it has one.
enum ValueKind: CaseIterable {
  case twoLeaders, twoVotes, voteForgotten, termFell, voteForStaleLog, campaignWithoutNewTerm,
    candidateVotesForOther, logTermNotBelowCampaign, entryTermFalls, entryTermAheadOfServer, entryGap,
    leaderShortensLog, entriesDiffer, predecessorsDiffer, commitFell, commitsOldTerm, commitBeyondLog,
    committedEntryLost, leaderLacksCommitted, differentEntriesCommitted, appliedBeyondCommit,
    appliedOutOfOrder, stateHashesDiffer, acknowledgedBehindOther, committedBeyondVerified,
    electedWithoutQuorum,
    committedWithoutQuorum, durableTermLost, durableEntriesLost, acknowledgedWriteLost,
    acknowledgedWriteOverwritten, readOfUnwrittenValue, notLinearizable, wrongStep, stall

  init(_ values: Values) {
    self =
      switch values {
      case .twoLeaders: .twoLeaders
      case .votesTwice: .twoVotes
      case .forgetsVote, .voteChanged: .voteForgotten
      case .lowersTerm: .termFell
      case .votesForStaleLog: .voteForStaleLog
      case .campaignWithoutNewTerm: .campaignWithoutNewTerm
      case .candidateVotesForOther: .candidateVotesForOther
      case .logTermNotBelowCampaign: .logTermNotBelowCampaign
      case .entryTermFalls: .entryTermFalls
      case .entryTermAheadOfServer: .entryTermAheadOfServer
      case .entryGap: .entryGap
      case .removesAsLeader: .leaderShortensLog
      case .entriesDiffer: .entriesDiffer
      case .predecessorsDiffer: .predecessorsDiffer
      case .lowersCommit: .commitFell
      case .commitsOldTerm: .commitsOldTerm
      case .commitBeyondLog: .commitBeyondLog
      case .committedEntryLost: .committedEntryLost
      case .leaderLacksCommitted: .leaderLacksCommitted
      case .differentEntriesCommitted: .differentEntriesCommitted
      case .appliedBeyondCommit: .appliedBeyondCommit
      case .appliedOutOfOrder: .appliedOutOfOrder
      case .stateHashesDiffer: .stateHashesDiffer
      case .acknowledgedBehindOther: .acknowledgedBehindOther
      case .committedBeyondVerified: .committedBeyondVerified
      case .fewVotes: .electedWithoutQuorum
      case .fewCopies: .committedWithoutQuorum
      case .durableTermLost: .durableTermLost
      case .durableEntriesLost: .durableEntriesLost
      case .acknowledgedWriteLost: .acknowledgedWriteLost
      case .acknowledgedWriteOverwritten: .acknowledgedWriteOverwritten
      case .readOfUnwrittenValue: .readOfUnwrittenValue
      case .notLinearizable: .notLinearizable
      case .breaks, .winsWithStaleLog, .followerLeads, .keepsOffice, .createsInOtherTerm, .keepsConflict,
        .storesForeignEntry,
        .storesOtherCommand, .acceptsAfterVote, .removesEntry, .followsEarlierLeader, .forgetsEntry,
        .lacksEntry, .commitsAhead,
        .countsLaterTerm, .lowersApplied, .appliesAgain, .disjointQuorums, .leadsWithOutdatedVoters,
        .commitsOutOfOrder,
        .appendsAfterSteppingDown, .countsForeignVote, .countsFewVotes, .overstatesMatch, .acknowledgesUnheld,
        .acceptsFromOldLeader,
        .changesMembers:
        .wrongStep
      case .stall: .stall
      }
  }
}
