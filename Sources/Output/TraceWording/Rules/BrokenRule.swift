import RaftTraceChecker
import TraceFormat

/// Words the closest rule that a line breaks.
///
/// The replay raises most rules in several places. The kinds of the two values and the line's statement distinguish them.
struct BrokenRule {
  let refutation: Finding
  let rule: Rule
  let sentences: Sentences

  init?(_ refutation: Finding, _ sentences: Sentences) {
    guard refutation.isRefutation, let rule = refutation.rule else { return nil }
    self.refutation = refutation
    self.rule = rule
    self.sentences = sentences
  }

  /// The name of the server.
  var n: String { sentences.name(refutation.server) }

  var headline: String {
    let deed = refutation.fault.flatMap { sentences.deed(of: $0, in: refutation.termOfStep) }
    return deed.map { "\(n) \($0)" } ?? specialHeadline
      ?? sentences.headline(rule, by: refutation.server)
  }

  private var specialHeadline: String? {
    switch form {
    case (.requestShowsOwnLog, _, _, _) where precedesSecondCampaign:
      "\(n) asked for votes with a log that it then lost in a restart"
    case (.requestShowsOwnLog, _, _, _) where understatesLastTerm:
      "\(n)'s vote request showed too low a term for its last entry"
    case (.requestShowsOwnLog, _, _, _) where followsAcknowledgement:
      "\(n)'s vote request showed a shorter log than it had acknowledged"
    case (.leaderHasVotes, _, _, .sent): "\(n) acted as leader without the votes of a quorum"
    case (.voteLogUpToDate, _, _, .sent) where hasRestarted:
      "\(n) either lost its log in a restart, or compared logs wrongly"
    case (.staleRequestIsRejected, _, _, .sent) where hasRestarted:
      "\(n) either lost its term in a restart, or accepted a stale request"
    case (.acknowledgedEntryIsKept, _, _, .sent) where hasRestarted:
      "\(n) either lost its log in a restart, or rejected a valid request"
    case (.acknowledgedEntryIsKept, _, _, _) where hasRestarted:
      "\(n) restarted without an entry that it had to persist"
    // In these two cases, nothing shows that the server ever stored the entry.
    case (.acknowledgedEntryIsKept, _, nil, .sent):
      "\(n) denied having an entry that it had acknowledged"
    case (.acknowledgedEntryIsKept, _, _, .logEnd) where refutation.trigger == nil:
      "\(n) lacked an entry that it had acknowledged"
    case (.voteIsKept, _, .server(nil)?, _), (.voteIsKept, _, _, .votedForNobody):
      refutation.shownTerm.map { sentences.forgottenVote(of: refutation.server, in: $0) }
    case (.voteIsKept, _, .server?, .sent(let message)) where message.body.comesFromLeader:
      "\(n) acted as leader of a term in which it had voted for another server"
    case (.higherTermIsAdopted, _, .role?, _): "\(n) did not step down when it saw a higher term"
    case (.candidateRaisesTerm, .term(let next)?, .term(let term)?, _) where term > next:
      "\(n) skipped a term when it started an election"
    case (.messageOfCurrentTerm, _, _, .voted): "\(n) voted in a term that it had already left"
    case (.onlyLeaderAppends, _, _, .logEnd): "\(n) changed its log in a term without a leader"
    case (.truncateOnlyOnConflict, .index?, _, .truncated): "\(n) truncated its log at the wrong index"
    case (.commitDoesNotFall, _, _, .installedSnapshot), (.appliedInOrder, _, _, .installedSnapshot):
      "\(n) installed an outdated snapshot"
    case (.appliedInOrder, _, _, _) where refutation.trigger != nil:
      "\(n)'s state machine went back to an outdated snapshot"
    case (.appliedInOrder, _, _, _) where repeatsLastEntry: "\(n) applied an entry twice"
    case (.commitNeedsCurrentTerm, .term(let own)?, .term(let term)?, _) where term > own:
      "\(n) committed an entry of a later term"
    case (.restartKeepsTerm, .term(let had)?, .term(let term)?, _) where term > had:
      "\(n) restarted in a later term"
    case (.restartKeepsVote, _, .server(nil)?, _) where refutation.trigger != nil:
      "\(n) either lost its vote in a restart, or cleared it later"
    case (.senderIsLeader, _, _, .sent(let message)) where message.body.type == .installSnapshotRequest:
      "\(n) sent a snapshot although it was not the leader"
    case (.entriesWereSent, _, _, _) where followsSnapshot: "\(n) kept conflicting entries behind a snapshot"
    case (.restartKeepsVote, _, .server(_?)?, .votedForIs): "\(n) had a different vote after a restart"
    case (.restartKeepsVote, _, .server(_?)?, _): "\(n) restarted with a different vote"
    case (.restartKeepsLog, .index(let had)?, .index(let last)?, _):
      last < had
        ? "\(n) lost entries when it restarted" : "\(n) restarted with entries that it had not stored"
    case (.changeIsOneStep, .configuration(let old)?, .configuration(let new)?, _)
    where sentences.symbols[old].isJoint || sentences.symbols[new].isJoint:
      "\(n) skipped a step of a joint membership change"
    default: nil
    }
  }

  /// The two explanations of a step, if the messages do not show which holds.
  var alternatives: String? {
    switch (rule, refutation.shown) {
    case (.requestShowsOwnLog, _) where precedesSecondCampaign: nil
    case (.requestShowsOwnLog, _) where understatesLastTerm:
      "Either only the request has the wrong term, as after a compaction, or \(n) compares other logs with that term too."
    case (.voteIsKept, .sent) where hasOnlyCampaigned:
      "Either \(n) gives up its election when it votes for another server, or it still counts its own vote."
    case (.requestShowsOwnLog, _) where followsAcknowledgement || refutation.mayBeHarmful:
      "Either the request understates the log, as by omitting a snapshot, or \(n) lost these entries."
    case (.logAfterAccept, .sent) where precedesApply:
      "Either \(n) kept a conflicting entry, or it applied the command of another index."
    case (.responseOfRequestTerm, _) where refutation.causes.count > 1:
      "Either the handler does not put currentTerm into its reply, or \(n) did not keep a term that it had reached."
    case (.appliedInOrder, .installedSnapshot):
      "Either the state machine ignored this snapshot, or it went back to it."
    case (.appliedInOrder, _) where refutation.trigger == nil && followsOnlyInstallation:
      "Either the state machine took the snapshot only after this entry, or it applied the entry on top of the snapshot."
    case (.appliedInOrder, _) where repeatsLastEntry:
      "Either the state machine ignored the entry the second time, or it executed the command twice."
    case (.voteLogUpToDate, .sent) where hasRestarted, (.acknowledgedEntryIsKept, .sent) where hasRestarted:
      "Either \(n) did not persist or restore its log, or this reply is wrong."
    case (.voteIsKept, .sent) where hasRestarted:
      "Either \(n) did not persist or restore its vote, or it ignored that vote."
    case (.staleRequestIsRejected, .sent) where hasRestarted:
      "Either \(n) did not persist or restore its term, or it did not compare the terms."
    default: nil
    }
  }

  /// Whether the server's log is known only from an acknowledgement that it sent.
  var followsAcknowledgement: Bool {
    refutation.causes.contains { line in
      switch line.statement {
      case .acknowledged: true
      case .sent(let message): message.body.type == .appendEntriesResponse
      default: false
      }
    }
  }

  /// Whether the line is a vote request that its server repeats after a restart.
  var precedesSecondCampaign: Bool {
    guard refutation.mayBeHarmful else { return false }
    return refutation.causes.contains { $0.statement.shownMessage?.body.type == .requestVoteRequest }
  }

  /// Whether the line applies the same index as the line before it, in a trace of messages.
  var repeatsLastEntry: Bool {
    guard case .applied(let entry) = refutation.shown, case .applied(let earlier)? = onlyCause
    else { return false }
    return earlier.index == entry.index
  }

  /// Whether the line shows a log that goes on, with entries of an earlier term, after a snapshot that the server received.
  var followsSnapshot: Bool {
    guard case .position(let last)? = refutation.found else { return false }
    return refutation.causes.contains { line in
      guard case .installSnapshotRequest(let request)? = line.statement.shownMessage?.body else {
        return false
      }
      return last.index > request.snapshot.lastIncludedIndex
        && last.term < request.snapshot.lastIncludedTerm.value ?? .zero
    }
  }

  /// Whether a vote request has the index of an entry that messages brought, but a lower term.
  private var understatesLastTerm: Bool {
    guard case .position(let own)? = refutation.expected, case .position(let claimed)? = refutation.found
    else {
      return false
    }
    return claimed.index == own.index && claimed.term < own.term
      && refutation.causes.contains { line in
        followsAcknowledgement || line.statement.shownMessage?.body.type == .installSnapshotRequest
      }
  }

  /// Whether a server's vote for itself is known only from its vote request.
  private var hasOnlyCampaigned: Bool { onlyCause?.shownMessage?.body.type == .requestVoteRequest }

  private var followsOnlyInstallation: Bool {
    if case .installedSnapshot? = onlyCause { true } else { false }
  }

  private var onlyCause: Statement? { refutation.causes.sole?.statement }

  private var precedesApply: Bool {
    refutation.causes.contains { if case .applied = $0.statement { true } else { false } }
  }

  var hasRestarted: Bool {
    refutation.causes.contains { $0.statement.isStart && $0.server == refutation.server }
  }
}

extension Finding {
  /// The term in which the server took the step, if the line shows it.
  var shownTerm: Term? {
    switch shown {
    case .sent(let message): message.term.value
    case .leads(let term), .becameLeader(let term), .becameCandidate(let term), .voted(_, let term),
      .votedForNobody(let term), .countedVote(_, let term), .followsLeader(_, let term):
      term
    case .roleIs(_, let term), .votedForIs(_, let term): term.value
    default: nil
    }
  }
}
