/// A requirement that a step of Raft must meet.
///
/// Its definition answers one question: can a run that breaks only this rule break safety? If it can, it has a `harm`, and
/// breaking the rule is a violation. If it cannot, it has a `harmlessness`, and breaking the rule is a deviation. A rule
/// with both has a harmless form, which the code that tests it marks as `Gravity.harmless`. Where the trace
/// leaves the form open, or the step is a `RiskyStep`, the code uses `Gravity.inDoubt`, and no report calls the step safe.
///
/// Each `harmlessness` is the core of a proof, for runs that keep all other rules. `RuleSearchTests` covers those about terms, roles,
/// votes and logs: its servers may enter any later term, step down, vote for themselves and remove what their leader lacks at any time.
public enum Rule: String, CaseIterable, Hashable, Sendable {
  case termDoesNotFall
  case termIsExplained
  case higherTermIsAdopted
  case campaignerIsFollowerOrCandidate
  case campaignerIsVoter
  case candidateRaisesTerm
  case ownVoteInCampaign
  case senderIsCandidate
  case requestShowsOwnLog
  case voteIsAsked
  case voteIsKept
  case voteLogUpToDate
  case grantNeedsVote
  case leaderWasCandidate
  case leaderHasVotes
  case candidateYieldsToLeader
  case onlyLeaderAppends
  case entryOfCurrentTerm
  case leaderKeepsLog
  case senderIsLeader
  case messageOfCurrentTerm
  case entriesSentAreOwn
  case leaderCommitIsOwn
  case entriesWereSent
  case acceptNeedsPrevious
  case entriesContiguous
  case logAfterAccept
  case truncateOnlyOnConflict
  case committedNotTruncated
  case acknowledgesOnlyVerified
  case commitDoesNotFall
  case commitWithinLog
  case commitNeedsQuorum
  case commitNeedsCurrentTerm
  case commitNeedsCause
  case followerCommitBound
  case appliedWithinCommit
  case appliedInOrder
  case snapshotIsCommitted
  case snapshotIsOwn
  case installIsExplained
  case installKeepsWhatFollows
  case restartKeepsTerm
  case restartKeepsVote
  case restartKeepsLog
  case changeIsOneStep
  case changeWaitsForCommit
  case changeNeedsOwnCommit
  case configurationIsLatest
  case transferTargetIsCaughtUp
  case messageWasSent
  case matchWasAcknowledged
  case matchWithinLog
  case matchDoesNotFall
  case nextAboveMatch
  case heartbeatCommitWithinMatch
  case countedVotesArrived
  case readNeedsOwnCommit
  case readIndexCoversCommit
  case readNeedsQuorum
  case readWaitsForApply
  case removedLeaderStepsDown
  case transferStopsCommands
  case transferCampaignWasAsked
  case acknowledgedEntryIsKept
  case staleRequestIsRejected
  case responseOfRequestTerm
  case requestOfOneTerm
  case installKeepsTerm
  case acknowledgesOnlyStored
  case commandIsApplied

  var definition: Definition {
    switch self {
    case .termDoesNotFall:
      Definition(
        step: .updateTerm, sentence: "a server's term never decreases",
        deed: "went back to an earlier term",
        cause: .terms { n, had, term in "\(n)'s term fell from \(had) to \(term)." },
        formula: "currentTerm(i)′ ≥ currentTerm(i)",
        reference: "Raft §5.1", relation: .atLeast,
        harm: "The server can vote again in an earlier term, or follow a deposed leader.", file: "Terms")
    case .termIsExplained:
      Definition(
        step: .updateTerm,
        sentence: "a server's term increases only to that of a received message, or by one when it campaigns",
        deed: "raised its term without a message or a campaign",
        formula: "currentTerm(i)′ = m.term for a message m that i received", reference: "Raft §5.1, Figure 2",
        harm: "A leader or candidate that enters a term without a campaign can lead it without votes.",
        harmlessness: "A follower that raises its own term at worst causes an election, as a timeout would.",
        dialectParameter: "untracedMessages", file: "Terms")
    case .higherTermIsAdopted:
      Definition(
        step: .updateTerm,
        sentence: "a server that handles a message of a higher term adopts that term and becomes follower",
        deed: "ignored the higher term of a message",
        formula: "currentTerm(i)′ ≥ m.term for every message m that i handled",
        reference: "Raft §5.1, Figure 2", relation: .atLeast,
        harm:
          "A server that keeps its role can lead a term without votes, and one that keeps its term can follow a deposed leader.",
        harmlessness:
          "Ignoring a response or TimeoutNow has the same effect as losing it. Counting such a response breaks another rule.",
        dialectParameter: "mayIgnoreAnswers", file: "Terms")
    case .campaignerIsFollowerOrCandidate:
      Definition(
        step: .electionTimeout, sentence: "a leader does not campaign",
        deed: "started an election while it was leader",
        formula: "role(i) ≠ leader",
        reference: "Raft §5.2, Figure 4",
        harmlessness:
          "A leader that campaigns has the same effect as one that steps down and then times out.",
        file: "Candidacies")
    case .campaignerIsVoter:
      Definition(
        step: .electionTimeout, sentence: "only a voter campaigns",
        deed: "started an election although it is not a voter",
        formula: "i ∈ voters(i)",
        reference: "dissertation §4.2",
        harmlessness: "The candidate still needs the votes of a quorum of voters.", file: "Handovers")
    case .candidateRaisesTerm:
      Definition(
        step: .startElection, sentence: "a campaign raises the candidate's term by one",
        deed: "started an election without raising its term",
        formula: "currentTerm(i)′ = currentTerm(i) + 1", reference: "Raft §5.2, Figure 2",
        harm: "A server that campaigns in its current term can be elected again in it, with another log.",
        harmlessness:
          "A candidate that skips terms has the same effect as one whose earlier elections failed.",
        dialectParameter: "untracedMessages", file: "Candidacies")
    case .ownVoteInCampaign:
      Definition(
        step: .startElection, sentence: "a server votes for itself only when it campaigns",
        deed: "voted for itself without being a candidate",
        formula: "votedFor(i)′ = i",
        reference: "Raft §5.2, Figure 2",
        harmlessness: "A follower that votes for itself only wastes its vote.",
        dialectParameter: "asksItself", file: "Ballots")
    case .senderIsCandidate:
      Definition(
        step: .startElection, sentence: "only a candidate asks for votes",
        deed: "requested votes without being a candidate",
        formula: "role(i) = candidate",
        reference: "Raft §5.2, Figure 2",
        harmlessness: "Only a candidate can become leader, so the requested votes are only wasted.",
        file: "Roles")
    case .requestShowsOwnLog:
      Definition(
        step: .startElection, sentence: "a candidate's vote request reports its own last log entry",
        deed: "misstated the end of its log in a vote request",
        formula: "request.lastLog = lastLog(i)",
        reference: "Raft §5.4.1, Figure 2",
        harm: "A candidate that overstates its log can be elected without a committed entry.",
        harmlessness: "A candidate that understates its log can only lose votes.",
        tolerance:
          "A candidate that loses its log in a restart, and then wins the same term, gets a warning unless it lacks a committed entry.",
        dialectParameter: "comparesCommittableLogs", file: "VoteRequests")
    case .voteIsAsked:
      Definition(
        step: .handleRequestVoteRequest,
        sentence:
          "a server votes only for a candidate whose vote request it received in that term, or for itself when it campaigns",
        deed: "voted without a matching vote request",
        cause: .terms { n, term, asked in "\(n) voted in term \(term), but the request was for term \(asked)."
        },
        formula: "a RequestVote of votedFor(i)′ in currentTerm(i) reached i",
        reference: "Raft §5.2, Figure 2",
        harm:
          "Without a request the voter cannot compare logs, so it can elect a server that lacks a committed entry.",
        file: "Ballots")
    case .voteIsKept:
      Definition(
        step: .handleRequestVoteRequest, sentence: "a server casts at most one vote per term",
        deed: "changed its vote within a term",
        formula: "votedFor(i)′ = votedFor(i) unless that is none", reference: "Raft §5.2, Figure 2",
        harm: "Two candidates can win the same term.",
        harmlessness: "A candidate that gives up its election no longer uses its own vote.", file: "Ballots",
        sharedCondition: "mayVote")
    case .voteLogUpToDate:
      Definition(
        step: .handleRequestVoteRequest,
        sentence: "a server votes only for a candidate whose log is at least as up-to-date as its own",
        deed: "voted for a candidate with a less up-to-date log",
        formula: "request.lastLog ≥ lastLog(i)", reference: "Raft §5.4.1, Figure 2", relation: .atLeast,
        harm: "The new leader can lack a committed entry.", file: "ElectionRestriction",
        sharedCondition: "isUpToDate")
    case .grantNeedsVote:
      Definition(
        step: .handleRequestVoteRequest,
        sentence: "a server grants its vote to at most one candidate per term",
        deed: "granted a second vote in one term",
        formula: "votedFor(i)′ = request.candidateId", reference: "Raft §5.2, Figure 2",
        harm: "Two candidates can win the same term.", file: "Ballots", sharedCondition: "mayVote")
    case .leaderWasCandidate:
      Definition(
        step: .becomeLeader, sentence: "only a candidate becomes leader",
        deed: "became leader without being a candidate",
        formula: "role(i) = candidate",
        reference: "Raft §5.2, Figure 2", harm: "A term can have a second leader, which nobody elected.",
        file: "Roles")
    case .leaderHasVotes:
      Definition(
        step: .becomeLeader,
        sentence: "a candidate needs the votes of a quorum to become leader",
        deed: "became leader without the votes of a quorum",
        formula: "votesGranted(i) is a quorum of voters(i)", reference: "Raft §5.2, Figure 2",
        relation: .atLeast, harm: "Two candidates can win the same term.", file: "Elections",
        sharedCondition: "majority")
    case .candidateYieldsToLeader:
      Definition(
        step: .handleAppendEntriesRequest,
        sentence: "a candidate that hears from the leader of its term becomes follower",
        deed: "remained a candidate after it heard from the leader",
        formula: "role(i)′ = follower if request.term = currentTerm(i)", reference: "Raft §5.2, Figure 2",
        harmlessness: "A quorum has voted for the leader, so the candidate cannot win this term.",
        file: "Roles")
    case .onlyLeaderAppends:
      Definition(
        step: .clientAppend, sentence: "only a leader creates new entries",
        deed: "appended an entry that no leader of its term had sent",
        formula: "role(i) = leader",
        reference: "Raft §5.3, Figure 2", harm: "Two different entries can have the same index and term.",
        file: "LeaderLog")
    case .entryOfCurrentTerm:
      Definition(
        step: .clientAppend, sentence: "a leader creates entries with its current term",
        deed: "created an entry with the wrong term",
        cause: .terms { n, own, term in
          "\(n) was leader in term \(own), but appended an entry of term \(term)."
        },
        formula: "entry.term = currentTerm(i)",
        reference: "Raft §5.3, Figure 2", harm: "Two different entries can have the same index and term.",
        file: "LeaderLog")
    case .leaderKeepsLog:
      Definition(
        step: .clientAppend, sentence: "a leader only appends to its log",
        deed: "removed entries from its log while it was leader",
        cause: .indices { n, had, last in "\(n)'s last log index fell from \(had) to \(last)." },
        formula: "log(i) is a prefix of log(i)′",
        reference: "Raft §5.3, Figure 3", harm: "The leader can replace an entry that followers have stored.",
        file: "LeaderLog")
    case .senderIsLeader:
      Definition(
        step: .sendAppendEntries, sentence: "only a leader sends entries, heartbeats and snapshots",
        deed: "acted as leader while it was not the leader",
        formula: "role(i) = leader",
        reference: "Raft §5.3, Figure 2",
        harm: "Followers can replace committed entries with those of a server that was not elected.",
        harmlessness:
          "Every leader from the request's term on has the entries that a follower committed by that term and passes on.",
        file: "Roles")
    case .messageOfCurrentTerm:
      Definition(
        step: .send, sentence: "a server's messages and votes carry its current term",
        deed: "sent a message with the wrong term",
        cause: .terms { n, own, term in "\(n) was in term \(own) when it sent a message of term \(term)." },
        formula: "m.term = currentTerm(i)",
        reference: "Raft §5.1, Figure 2",
        harm: "A vote, an entry or an acknowledgement can count in a term in which it was not given.",
        harmlessness: "A vote request for a term that its sender has left elects nobody.",
        file: "MessageTerms")
    case .entriesSentAreOwn:
      Definition(
        step: .sendAppendEntries,
        sentence: "the entries that a leader sends, and their prevLogIndex and prevLogTerm, match its log",
        deed: "sent a request that does not match its own log",
        formula: "prevLog and entries ∈ log(i)",
        reference: "Raft §5.3, Figure 2",
        harm: "Followers can store other entries than the leader under the same index and term.",
        file: "LeaderLog")
    case .leaderCommitIsOwn:
      Definition(
        step: .sendAppendEntries, sentence: "a leader never sends a commit index greater than its own",
        deed: "announced a higher commit index than its own",
        cause: .indices { n, commit, sent in
          "\(n) sent leaderCommit \(sent), but its commit index was \(commit)."
        },
        formula: "leaderCommit ≤ commitIndex(i)",
        reference: "Raft §5.3, Figure 2", relation: .atMost,
        harm: "Followers can apply entries that are later replaced.", file: "LeaderLog")
    case .entriesWereSent:
      Definition(
        step: .handleAppendEntriesRequest,
        sentence: "a follower's log changes only through a request or a snapshot from its leader",
        deed: "had an entry that its leader's requests do not explain",
        cause: .terms { n, had, term in "\(n)'s last entry changed from term \(had) to term \(term)." },
        formula: "log(i)′ = log(i) unless i's leader sent it entries or a snapshot",
        reference: "Raft §5.3, Figure 2",
        harm: "The follower's log can differ from the leader's in entries that it has acknowledged.",
        file: "LogChanges")
    case .acceptNeedsPrevious:
      Definition(
        step: .handleAppendEntriesRequest,
        sentence: "a follower accepts entries only if its log contains the preceding entry",
        deed: "accepted a request although it lacked the preceding entry",
        formula: "prevLog ∈ log(i)",
        reference: "Raft §5.3, Figure 2", harm: "Two logs can agree on an entry and differ before it.",
        file: "Acknowledgements", sharedCondition: "previousEntryMatches")
    case .entriesContiguous:
      Definition(
        step: .handleAppendEntriesRequest, sentence: "a new entry directly follows the last entry",
        deed: "appended an entry at the wrong index",
        cause: .indices { n, next, index in "\(n) appended entry \(index), but its next index was \(next)." },
        formula: "entry.index = index of lastLog(i) + 1",
        reference: "Raft §5.3, Figure 2", harm: "A log can lack an entry that it counts as stored.",
        file: "LogChanges")
    case .logAfterAccept:
      Definition(
        step: .handleAppendEntriesRequest,
        sentence: "a follower that accepts a request stores its entries after prevLogIndex",
        deed: "did not store the entries as its leader sent them",
        cause: .terms { n, sent, term in
          "\(n) had an entry of term \(term) where the request called for one of term \(sent)."
        },
        formula: "log(i)′ = log(i) through prevLog, then entries", reference: "Raft §5.3, Figure 2",
        harm: "The leader can commit an entry that the follower does not have.", file: "LogChanges")
    case .truncateOnlyOnConflict:
      Definition(
        step: .handleAppendEntriesRequest,
        sentence: "a follower removes entries only if they conflict with an entry in a request",
        deed: "removed entries without a conflict",
        formula: "an entry of the request conflicts with log(i)", reference: "Raft §5.3, Figure 2",
        harm: "A late request can remove entries that the leader has counted as stored.",
        harmlessness:
          "An entry that conflicts with prevLogTerm is not committed, and neither are the entries after it.",
        file: "LogChanges")
    case .committedNotTruncated:
      Definition(
        step: .handleAppendEntriesRequest,
        sentence: "no server removes an entry that it knows to be committed",
        deed: "deleted a committed entry",
        cause: .indices { n, commit, index in
          "\(n) truncated its log from index \(index), although it had committed up to index \(commit)."
        },
        formula: "first index removed > commitIndex(i)",
        reference: "Raft §5.3, §5.4", relation: .above, harm: "A committed entry can be lost.",
        file: "LogChanges")
    case .acknowledgesOnlyVerified:
      Definition(
        step: .handleAppendEntriesRequest,
        sentence: "a follower acknowledges only entries that a request from its leader verified or contained",
        deed: "acknowledged entries that it had not verified and stored",
        formula: "matchIndex ≤ last index that a request verified", reference: "Raft §5.3, Figure 2",
        relation: .atMost, harm: "The leader can commit an entry that the follower does not have.",
        file: "Acknowledgements")
    case .commitDoesNotFall:
      Definition(
        step: .advanceCommitIndex, sentence: "a server's commit index never decreases while it runs",
        deed: "lowered its commit index",
        cause: .indices { n, had, index in "\(n)'s commit index fell from \(had) to \(index)." },
        formula: "commitIndex(i)′ ≥ commitIndex(i)",
        reference: "Raft Figure 2", relation: .atLeast,
        harm: "A read, or a state machine that is reset to an older snapshot, can miss a committed entry.",
        file: "CommitIndex")
    case .commitWithinLog:
      Definition(
        step: .advanceCommitIndex, sentence: "a server commits only entries that are in its log",
        deed: "committed beyond the end of its log",
        formula: "commitIndex(i)′ ≤ index of lastLog(i)",
        reference: "Raft Figure 2", relation: .atMost,
        harm: "An entry that arrives later can be applied although it is not committed.", file: "CommitIndex")
    case .commitNeedsQuorum:
      Definition(
        step: .advanceCommitIndex,
        sentence: "a leader commits only entries that a quorum of its configuration has acknowledged",
        deed: "committed an entry that no quorum had acknowledged",
        formula: "{j : matchIndex(i)(j) ≥ commitIndex(i)′} is a quorum", reference: "Raft §5.3, Figure 2",
        relation: .atLeast, harm: "The next leader can lack the committed entry.", file: "LeaderCommits",
        sharedCondition: "majority")
    case .commitNeedsCurrentTerm:
      Definition(
        step: .advanceCommitIndex,
        sentence: "a leader advances its commit index only to an entry of its own term",
        deed: "committed an entry of an earlier term",
        formula: "term of log(i) at commitIndex(i)′ = currentTerm(i)", reference: "Raft §5.4.2, Figure 8",
        harm: "A later leader can replace the committed entry, as in Figure 8.", file: "OlderEntries",
        sharedCondition: "isOfCurrentTerm")
    case .commitNeedsCause:
      Definition(
        step: .handleAppendEntriesRequest,
        sentence: "a follower commits only entries that its leader reports as committed",
        deed: "committed an entry that its leader had not confirmed",
        formula: "commitIndex(i)′ ≤ leaderCommit of a request that reached i",
        reference: "Raft §5.3, Figure 2", relation: .atMost,
        harm: "The follower can apply an entry that is later replaced.", file: "CommitIndex",
        sharedCondition: "followerCommitBound")
    case .followerCommitBound:
      Definition(
        step: .handleAppendEntriesRequest,
        sentence: "a follower commits no further than leaderCommit and the request's last entry",
        deed: "committed further than its leader's requests allow",
        cause: .indices { n, bound, index in
          "\(n) raised its commit index to \(index), but the requests allowed at most \(bound)."
        },
        formula: "commitIndex(i)′ ≤ min(leaderCommit, index of last new entry)",
        reference: "Raft §5.3, Figure 2", relation: .atMost,
        harm: "The follower can apply an entry that differs from the leader's.", file: "CommitIndex",
        sharedCondition: "followerCommitBound")
    case .appliedWithinCommit:
      Definition(
        step: .apply, sentence: "a server applies only entries that it knows to be committed",
        deed: "applied an entry beyond its commit index",
        cause: .indices { n, commit, index in
          "\(n) applied entry \(index), but its commit index was \(commit)."
        },
        formula: "lastApplied(i)′ ≤ commitIndex(i)",
        reference: "Raft §5.3, Figure 2", relation: .atMost,
        harm: "The server can apply an entry that is later replaced.", file: "Applying")
    case .appliedInOrder:
      Definition(
        step: .apply, sentence: "a server applies entries one by one in log order",
        deed: "applied entries out of order",
        formula: "lastApplied(i)′ = lastApplied(i) + 1",
        reference: "Raft §5.3, Figure 2", harm: "The state machines can differ.",
        harmlessness:
          "A state machine that ignores an entry or a snapshot that it has passed stays in order.",
        file: "Applying")
    case .snapshotIsCommitted:
      Definition(
        step: .takeSnapshot, sentence: "a snapshot covers only committed entries",
        deed: "had a snapshot beyond its commit index",
        cause: .indices { n, commit, index in
          "\(n)'s snapshot went up to entry \(index), but its commit index was \(commit)."
        },
        formula: "lastIncludedIndex ≤ commitIndex(i)",
        reference: "Raft §7", relation: .atMost,
        harm: "A snapshot can preserve an entry that is later replaced.", file: "Snapshots")
    case .snapshotIsOwn:
      Definition(
        step: .sendInstallSnapshot,
        sentence: "a snapshot ends with the index and term of an entry in its server's log",
        deed: "had a snapshot that does not match its log",
        formula: "request.lastIncluded = that of i's snapshot", reference: "Raft §7, Figure 13",
        harm: "A log can pass the consistency check, or win a vote, with a term that it never held.",
        file: "Snapshots")
    case .installIsExplained:
      Definition(
        step: .handleInstallSnapshotRequest,
        sentence: "a server installs only a snapshot that its leader sent it",
        deed: "installed a snapshot without a matching request",
        formula: "an InstallSnapshot with this lastIncludedIndex reached i", reference: "Raft §7, Figure 13",
        harm: "The server can replace its state with one that was never committed.", file: "Snapshots")
    case .installKeepsWhatFollows:
      Definition(
        step: .handleInstallSnapshotRequest,
        sentence: "a server whose log agrees with a snapshot keeps the entries after it",
        deed: "deleted matching entries when it installed a snapshot",
        cause: .indices { n, last, index in
          "\(n)'s log went up to entry \(last) and matched the snapshot at entry \(index), but it deleted the rest."
        },
        formula:
          "log(i)′ = log(i) after lastIncludedIndex, if log(i) holds (lastIncludedTerm, lastIncludedIndex)",
        reference: "Raft §7, Figure 13",
        harm: "The follower can lose entries that the leader has counted as stored.", file: "Snapshots")
    case .restartKeepsTerm:
      Definition(
        step: .restart,
        sentence: "a server stores its term before it answers, and keeps it across restarts",
        deed: "forgot its term when it restarted",
        cause: .terms { n, had, term in
          "\(n) was in term \(had) before the restart, and in term \(term) after it."
        },
        formula: "currentTerm(i)′ = currentTerm(i)",
        reference: "Raft Figure 2, persistent state",
        harm: "A server that restarts in an earlier term can vote again in it, or follow a deposed leader.",
        harmlessness:
          "A follower that restarts in a later term at worst causes an election, as a timeout would.",
        dialectParameter: "untracedMessages", file: "RecoveredState")
    case .restartKeepsVote:
      Definition(
        step: .restart,
        sentence: "a server stores its vote before it answers, and keeps it across restarts",
        deed: "forgot its vote when it restarted",
        formula: "votedFor(i)′ = votedFor(i)",
        reference: "Raft Figure 2, persistent state", harm: "The server can vote twice in one term.",
        file: "RecoveredState")
    case .restartKeepsLog:
      Definition(
        step: .restart,
        sentence: "a server stores entries before it acknowledges them, and keeps them across restarts",
        deed: "did not keep its log in a restart",
        formula: "log(i)′ = log(i)",
        reference: "Raft Figure 2, persistent state",
        harm: "The server can lose entries that a leader has counted as stored.", file: "PromisedEntries")
    case .changeIsOneStep:
      Definition(
        step: .changeMembership,
        sentence: "a membership change adds or removes one voter, or goes through a joint configuration",
        deed: "changed more than one voter at once",
        formula: "one voter is added or removed, or C_old,new with C_old = configuration(i)",
        reference: "Raft §6, dissertation §4.1",
        harm: "The old and the new configuration can have disjoint quorums.", file: "MembershipChanges",
        sharedCondition: "isSingleServerChange")
    case .changeWaitsForCommit:
      Definition(
        step: .changeMembership,
        sentence: "a leader starts a membership change only after the previous one is committed",
        deed: "began a membership change before the previous one was committed",
        formula: "commitIndex(i) ≥ index of configuration(i)", reference: "Raft §6, dissertation §4.1",
        relation: .atLeast, harm: "Two configurations in use can have disjoint quorums.",
        harmlessness: "A change that affects only learners changes no quorum.", file: "MembershipChanges")
    case .changeNeedsOwnCommit:
      Definition(
        step: .changeMembership,
        sentence: "a leader starts a membership change only after it has committed an entry in its term",
        deed: "began a membership change before it had committed an entry in its term",
        formula: "term of log(i) at commitIndex(i) = currentTerm(i)",
        reference: "dissertation §4.1, corrected in 2015",
        harm: "Changes by two leaders can have disjoint quorums.", file: "MembershipChanges",
        sharedCondition: "isOfCurrentTerm")
    case .configurationIsLatest:
      Definition(
        step: .membershipInUse, sentence: "a server uses the latest configuration in its log",
        deed: "did not use the latest configuration in its log",
        formula: "configuration(i) = the latest in log(i)", reference: "Raft §6, dissertation §4.1",
        harm: "Two configurations in use can have disjoint quorums.", file: "MembershipInUse")
    case .transferTargetIsCaughtUp:
      Definition(
        step: .transferLeadership,
        sentence: "a leader transfers leadership only to a server that has its whole log",
        deed: "transferred its leadership too early",
        formula: "matchIndex(i)(j) ≥ last index of log(i)", reference: "dissertation §3.10",
        relation: .atLeast,
        harmlessness: "The voters still compare logs, so at worst the target loses the election.",
        dialectParameter: "untracedMessages", file: "Handovers")
    case .messageWasSent:
      Definition(
        step: .receive,
        sentence: "the network may lose, delay or duplicate a message, but never creates or changes one",
        deed: "received a message that was never sent",
        formula: "m ∈ messages sent to i",
        reference: "Raft §2, §5.1",
        harm: "A vote or an acknowledgement that nobody gave can complete a quorum.", file: "MessageTerms")
    case .matchWasAcknowledged:
      Definition(
        step: .handleAppendEntriesResponse,
        sentence: "a leader's matchIndex covers only entries that the follower acknowledged in this term",
        deed: "raised matchIndex beyond what the follower acknowledged",
        formula: "matchIndex(i)(j)′ ≤ highest index that j acknowledged in currentTerm(i)",
        reference: "Raft §5.3, Figure 2", relation: .atMost,
        harm: "The leader can commit an entry that no quorum has stored.", file: "Progress",
        progressVariable: "matchIndex", needsVolatileState: true)
    case .matchWithinLog:
      Definition(
        step: .handleAppendEntriesResponse,
        sentence: "a leader's matchIndex never exceeds its own last log index",
        deed: "raised matchIndex beyond the end of its own log",
        formula: "matchIndex(i)(j)′ ≤ index of lastLog(i)", reference: "Raft Figure 2", relation: .atMost,
        harm: "The leader can commit its next entries before the follower has them.", file: "Progress",
        progressVariable: "matchIndex", needsVolatileState: true)
    case .matchDoesNotFall:
      Definition(
        step: .handleAppendEntriesResponse,
        sentence: "a leader's matchIndex for a follower never decreases during its term",
        deed: "lowered the matchIndex of a follower",
        formula: "matchIndex(i)(j)′ ≥ matchIndex(i)(j)",
        reference: "Raft Figure 2", relation: .atLeast,
        harmlessness: "A lower matchIndex only delays commits. A late response can cause it in raft.tla.",
        dialectParameter: "reusesIdentities", file: "Progress", progressVariable: "matchIndex",
        needsVolatileState: true)
    case .nextAboveMatch:
      Definition(
        step: .handleAppendEntriesResponse,
        sentence: "a leader's nextIndex for a follower is greater than its matchIndex",
        deed: "set nextIndex to an entry that the follower already had",
        formula: "nextIndex(i)(j)′ > matchIndex(i)(j)′", reference: "Raft §5.3, Figure 2", relation: .above,
        harmlessness:
          "The leader only sends entries again. Either a success did not advance nextIndex, or a late rejection lowered it, which Figure 2 allows.",
        file: "Progress", progressVariable: "nextIndex", needsVolatileState: true)
    case .heartbeatCommitWithinMatch:
      Definition(
        step: .sendHeartbeat,
        sentence: "a heartbeat that verifies no entry commits only what the follower has acknowledged",
        deed: "told a follower to commit unacknowledged entries",
        formula: "leaderCommit ≤ matchIndex(i)(j)", reference: "Raft §5.3, Figure 2", relation: .atMost,
        harm: "The follower can apply an entry that differs from the leader's.", file: "Progress",
        needsVolatileState: true)
    case .countedVotesArrived:
      Definition(
        step: .handleRequestVoteResponse,
        sentence: "a candidate counts only votes that it received in its current term",
        deed: "counted a vote that it had not received in its term",
        formula: "votesGranted(i)′ ⊆ servers whose vote for currentTerm(i) reached i",
        reference: "Raft §5.2, Figure 2", harm: "Two candidates can win the same term.", file: "Elections",
        needsVolatileState: true)
    case .readNeedsOwnCommit:
      Definition(
        step: .requestRead,
        sentence: "a leader chooses a read index only after it has committed an entry in its term",
        deed: "chose a read index before it had committed an entry in its term",
        formula: "term of log(i) at readIndex = currentTerm(i)", reference: "dissertation §6.4",
        harm: "The read can miss an entry that an earlier leader committed.", file: "Reads",
        sharedCondition: "isOfCurrentTerm", needsVolatileState: true)
    case .readIndexCoversCommit:
      Definition(
        step: .requestRead,
        sentence: "a read index covers every entry that was committed when the read arrived",
        deed: "chose a read index below its commit index",
        cause: .indices { n, commit, index in
          "\(n) chose read index \(index), but its commit index was \(commit) when the read arrived."
        },
        formula: "readIndex ≥ commitIndex(i) when the read arrived", reference: "dissertation §6.4",
        relation: .atLeast, harm: "The read can miss a committed entry.", file: "Reads",
        needsVolatileState: true)
    case .readNeedsQuorum:
      Definition(
        step: .requestRead,
        sentence:
          "after a read arrives, the leader sends heartbeats, and serves the read only once a quorum has answered",
        deed: "served a read without confirming its leadership",
        formula: "a quorum of voters(i) answered a request sent after the read arrived",
        reference: "dissertation §6.4", relation: .atLeast, harm: "A deposed leader can serve a stale read.",
        file: "Reads", sharedCondition: "majority",
        needsVolatileState: true)
    case .readWaitsForApply:
      Definition(
        step: .requestRead, sentence: "a leader serves a read only after it has applied the read index",
        deed: "served a read before it had applied the read index",
        cause: .indices { n, index, applied in
          "\(n) served a read at index \(index) when its lastApplied was \(applied)."
        },
        formula: "lastApplied(i) ≥ readIndex",
        reference: "dissertation §6.4", relation: .atLeast, harm: "The read can miss a committed entry.",
        file: "Reads", needsVolatileState: true)
    case .removedLeaderStepsDown:
      Definition(
        step: .advanceCommitIndex,
        sentence: "a leader that commits its own removal steps down or transfers its leadership",
        deed: "remained leader after it committed its own removal",
        formula: "role(i)′ ≠ leader if i ∉ configuration(i) and that is committed",
        reference: "Raft §6, dissertation §4.2.2",
        harmlessness: "The leader still needs a quorum of the new configuration, without itself.",
        file: "Handovers", needsVolatileState: true)
    case .transferStopsCommands:
      Definition(
        step: .clientAppend, sentence: "a leader accepts no commands while it transfers its leadership",
        deed: "accepted a command during a leadership transfer",
        cause: .server { n, target in
          "\(n) appended an entry while it was transferring its leadership to \(target)."
        },
        formula: "transferTarget(i) = none",
        reference: "dissertation §3.10",
        harmlessness: "At worst the target lacks the new entry and loses the election.", file: "Handovers",
        needsVolatileState: true)
    case .transferCampaignWasAsked:
      Definition(
        step: .handleTimeoutNow, sentence: "a server ignores a TimeoutNow request from an earlier term",
        deed: "obeyed a TimeoutNow request from an earlier term",
        cause: .terms { n, own, asked in
          "\(n) was in term \(own) when it obeyed a TimeoutNow request of term \(asked)."
        },
        formula: "request.term = currentTerm(i)",
        reference: "Raft §5.1, dissertation §3.10",
        harmlessness: "The request at worst causes an election, as a timeout would.",
        dialectParameter: "untracedMessages", file: "Handovers", needsVolatileState: true)
    case .acknowledgedEntryIsKept:
      Definition(
        step: .handleAppendEntriesRequest,
        sentence: "a follower keeps an entry that it has acknowledged, unless a later leader replaces it",
        deed: "lost an entry that it had acknowledged",
        formula: "log(i) holds every entry that i acknowledged", reference: "Raft §5.3, Figure 2",
        relation: .atLeast, harm: "The leader can commit an entry that no quorum has stored.",
        file: "PromisedEntries")
    case .installKeepsTerm:
      Definition(
        step: .handleInstallSnapshotRequest,
        sentence: "a server that installs a snapshot records the snapshot's lastIncludedTerm",
        deed: "recorded the wrong term for a snapshot",
        formula: "the term of log(i)′ at lastIncludedIndex = lastIncludedTerm",
        reference: "Raft §7, Figure 13",
        harm:
          "The server can vote for a candidate that lacks committed entries, or win an election without them.",
        file: "Snapshots")
    case .acknowledgesOnlyStored:
      Definition(
        step: .handleAppendEntriesRequest,
        sentence: "a follower acknowledges entries only once they are on stable storage",
        deed: "acknowledged an entry before it had stored it",
        formula: "matchIndex ≤ last index on i's disk", reference: "Raft Figure 2, persistent state",
        relation: .atMost,
        harm: "The leader can commit an entry that a crash then removes.", file: "DiskWrites")
    case .commandIsApplied:
      Definition(
        step: .apply, sentence: "a server skips no command that another server applies",
        deed: "skipped a command that another server applied",
        cause: .indices { n, skipped, index in
          "\(n) applied entry \(index) without entry \(skipped), which holds a command."
        },
        formula: "i applies each command up to lastApplied(i)′", reference: "Raft §5.3, Figure 2",
        harm: "The state machines differ.", file: "SkippedCommands")
    case .staleRequestIsRejected:
      Definition(
        step: .receive, sentence: "a server rejects a request whose term is lower than its own",
        deed: "accepted a request from a term that it had already left",
        cause: .terms { n, own, term in
          "\(n) accepted a request of term \(term) after it had reached term \(own)."
        },
        formula: "request.term ≥ currentTerm(i) if i consents", reference: "Raft §5.1, Figure 2",
        relation: .atLeast, harm: "A deposed leader can commit, or a term can have two leaders.",
        file: "MessageTerms")
    case .responseOfRequestTerm:
      Definition(
        step: .send,
        sentence: "a response that grants a vote or accepts entries carries the request's term",
        deed: "replied with an outdated term",
        cause: .terms { n, asked, term in
          "\(n) accepted a request of term \(asked), but replied with term \(term)."
        },
        formula: "response.term = request.term", reference: "Raft §5.1, Figure 2",
        harmlessness:
          "The receiver has left the older term, so it cannot count the response there. The response is checked as one of the request's term.",
        file: "OutdatedTerms")
    case .requestOfOneTerm:
      Definition(
        step: .sendAppendEntries,
        sentence: "a leader builds a request from its state in the request's term",
        deed: "mixed the state of two terms in one request",
        formula: "request.term = currentTerm(i) when i reads its log and commitIndex(i)",
        reference: "Raft §5.1, Figure 2",
        harm:
          "A follower that accepts the request commits in the old term, so a leader of a term in between can still replace the entry.",
        tolerance:
          "The request gets a warning unless a follower accepts it, and such an entry is then replaced.",
        file: "OutdatedTerms")
    }
  }
}
