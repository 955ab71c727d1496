import RaftTraceChecker
import TraceFormat

/// What Raft requires in place of the wrong step; a rule without a sentence here is stated in general.
extension FailingCaseWords {
  var expected: (says: String, reference: String) {
    if let step = failing.story.traced, let miss = step.refutation.nearMisses.first {
      let own = instead(of: step.fault) ?? ofElection(miss) ?? ofLog(miss) ?? ofCommit(miss)
      if own != nil || failing.story.isTracedBack { return (own ?? miss.rule.sentence, miss.rule.reference) }
    }
    if case .lostState = failing.story.cause, failing.story.subject.violation?.isSymptom == true {
      return ("it recovers its term, its vote and its log", ReplayRule(of: .restartKeepsLog).reference)
    }
    switch failing.story.subject {
    case .refutation(let refutation):
      guard let miss = refutation.nearMisses.first else {
        return (ConformanceDescription.sentence, ConformanceDescription.reference)
      }
      return (ofElection(miss) ?? ofLog(miss) ?? ofCommit(miss) ?? miss.rule.sentence, miss.rule.reference)
    case .violation(let violation):
      let property = PropertyDescription(violation.kind)
      return (violation.wordedClash.flatMap(instead) ?? property.sentence, property.reference)
    }
  }

  private func instead(of fault: RuleFault) -> String? {
    switch fault {
    case .lowersTerm(let term, _, _): keeps(term)
    case .votesTwice(let first, _): keepsVote(for: first)
    case .winsWithStaleLog(_, let voter, let last):
      "it is not elected, because \(name(voter)), whose log ends at entry \(last.index) of term \(last.term), denies its vote"
    case .removesAsLeader(let index): "it keeps entry \(index)"
    case .removesEntry(let entry, _):
      "it keeps entry \(entry.index), which conflicts with no entry of its leader"
    case .keepsConflict(let own, _): resolvesConflict(at: own.index)
    case .commitsAhead(let entry, _?):
      resolvesConflict(at: entry.index) + "; it does not commit its own entry"
    case .commitsAhead(let entry, nil): "it does not commit entry \(entry.index) before its leader does"
    default: nil
    }
  }

  private func resolvesConflict(at index: LogIndex) -> String {
    "it rejects a request whose previous entry it lacks, and otherwise replaces its conflicting entry \(index)"
  }

  private func ofElection(_ miss: NearMiss) -> String? {
    switch (miss.rule.entry, miss.expected) {
    case (.termDoesNotFall, .term(let term)?), (.restartKeepsTerm, .term(let term)?): keeps(term)
    case (.higherTermIsAdopted, .term(let term)?): "it becomes a follower in term \(term)"
    case (.higherTermIsAdopted, _), (.candidateYieldsToLeader, _): "it becomes a follower"
    case (.candidateRaisesTerm, .term(let term)?): "it campaigns in term \(term)"
    case (.voteIsKept, .server(let given?)?), (.grantNeedsVote, .server(let given?)?),
      (.restartKeepsVote, .server(let given?)?):
      keepsVote(for: given)
    case (.voteLogUpToDate, _): Self.deniesVote
    case (.leaderHasVotes, .count(let needed)?): "it does not lead until it has \(needed) votes of that term"
    case (.leaderWasCandidate, _), (.senderIsLeader, _): "it does not act as leader"
    case (.staleRequestIsRejected, .term(let term)?):
      "it rejects the request, because it has reached term \(term)"
    default: nil
    }
  }

  private func ofLog(_ miss: NearMiss) -> String? {
    switch (miss.rule.entry, miss.expected, failing.step.statement) {
    case (.acceptNeedsPrevious, .position(let previous)?, _): rejects(after: previous)
    case (.acknowledgedEntryIsKept, .index(let index)?, _), (.committedNotTruncated, .index(let index)?, _),
      (.truncateOnlyOnConflict, .index(let index)?, .logEnd),
      (.installKeepsWhatFollows, .index(let index)?, _),
      (.truncateOnlyOnConflict, nil, .truncated(let index)), (.leaderKeepsLog, _, .truncated(let index)):
      "it keeps entry \(index)"
    case (.restartKeepsLog, .index(let index)?, _): "it recovers its log up to entry \(index)"
    case (.acknowledgedEntryIsKept, .position(let entry)?, _), (.restartKeepsLog, .position(let entry)?, _),
      (.logAfterAccept, .position(let entry)?, _):
      "its log has entry \(entry.index) of term \(entry.term)"
    case (.acknowledgesOnlyVerified, .index(let index)?, _): "it acknowledges no entry after index \(index)"
    case (.entriesWereSent, nil, _): discardsLog(miss)
    case (.matchWasAcknowledged, .index(let index)?, _):
      miss.follower.map { "its matchIndex for \(name($0)) is at most \(index)" }
    default: nil
    }
  }

  /// Nil unless the log still ends in an earlier term than the snapshot that has just arrived.
  private func discardsLog(_ miss: NearMiss) -> String? {
    guard case .message(let message, _, _)? = failing.inputs.last,
      case .installSnapshotRequest(let request) = message.body, case .position(let own)? = miss.found,
      let term = request.snapshot.lastIncludedTerm.value, own.term < term
    else { return nil }
    return
      "it discards its log, which then ends at entry \(request.snapshot.lastIncludedIndex) of term \(term)"
  }

  private func ofCommit(_ miss: NearMiss) -> String? {
    switch (miss.rule.entry, miss.expected, failing.step.statement.commitIndex) {
    case (.commitDoesNotFall, .index(let index)?, _): "its commit index stays at least \(index)"
    case (.commitWithinLog, .index(let index)?, _), (.followerCommitBound, .index(let index)?, _):
      "its commit index is at most \(index)"
    case (.commitNeedsQuorum, .count(let needed)?, let index?):
      "it does not commit entry \(index) until \(needed) voters have stored it in this term"
    case (.commitNeedsCurrentTerm, .term(let term)?, let index?): defers(index, in: term)
    case (.appliedWithinCommit, .index(let index)?, _): "it applies no entry after index \(index)"
    default: nil
    }
  }

  private func instead(of clash: Clash) -> String? {
    switch clash {
    case .twoVotes(_, let given, _, _), .voteForgotten(_, let given, _, _): keepsVote(for: given)
    case .termFell(_, let term, _), .durableTermLost(_, let term, _): keeps(term)
    case .voteForStaleLog: Self.deniesVote
    case .leaderShortensLog(_, _, let index), .committedEntryLost(_, _, let index),
      .durableEntriesLost(_, let index, _):
      "it keeps entry \(index)"
    case .commitFell(_, let index, _): "its commit index stays at least \(index)"
    case .commitBeyondLog(_, _, let index), .committedBeyondVerified(_, _, _, let index):
      "its commit index is at most \(index)"
    case .commitsOldTerm(_, let term, let index, _): defers(index, in: term)
    case .acknowledgedBehindOther(_, _, let previous, _): rejects(after: previous)
    default: nil
    }
  }

  private static let deniesVote = "it denies its vote, because its own log is more up-to-date"
  private func keeps(_ term: Term) -> String { "its term stays at least \(term)" }
  private func keepsVote(for given: ServerID) -> String {
    "it keeps its vote for \(name(given)), and gives no other in that term"
  }

  private func rejects(after previous: LogPosition) -> String {
    "it rejects the request, because it lacks entry \(previous.index) of term \(previous.term)"
  }

  private func defers(_ index: LogIndex, in term: Term) -> String {
    "it does not commit entry \(index) until a quorum has an entry of term \(term)"
  }
}
