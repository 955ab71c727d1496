import RaftTraceChecker
import TraceFormat

/// What a report says about a broken rule of the replay, or about a violated property.
package struct RuleSentences {
  /// What went wrong, without a full stop.
  package var headline: String
  /// Whole sentences with the values that break the rule; nil if the headline has them all.
  package var cause: String?
  /// The rule as a whole sentence, with its reference.
  package var rule: String

  /// Makes a sentence of a rule's clause and its reference.
  static func rule(_ clause: String, _ reference: String) -> String {
    "\(clause.withCapital) (\(reference))."
  }
}

extension Sentences {
  func explanation(ofStep refutation: Finding) -> RuleSentences {
    guard let step = BrokenRule(refutation, self) else {
      return RuleSentences(
        headline: "\(name(refutation.server)) took a step that no rule of Raft explains", cause: nil,
        rule: RuleSentences.rule(ConformanceDescription.sentence, ConformanceDescription.reference))
    }
    let cause = [
      step.cause, step.alternatives, refutation.missingStep == nil ? nil : absence(in: refutation),
    ]
    return RuleSentences(headline: step.headline, cause: String(joining: cause), rule: rule(step.rule))
  }

  func explanation(of violation: Finding, violating kind: PropertyKind) -> RuleSentences {
    let property = PropertyDescription(kind)
    let rule = RuleSentences.rule(property.sentence, property.reference)
    let whole = title(of: violation)
    guard let headline = shortHeadline(of: violation) else {
      return RuleSentences(headline: whole, cause: nil, rule: rule)
    }
    let cause: String =
      switch violation.values {
      case .fewVotes(let tally):
        "\(name(violation.culprit)) had \(Numerals.count(tally.supporters.count, "vote")) in term \(violation.term) and needed \(tally.needed)."
      case .differentEntriesCommitted(let index, let a, let b):
        a.index > index
          ? "One log has \(phrase(b)). The other cannot have it, because terms never decrease and it has \(phrase(a))."
          : "One is \(phrase(a)), and the other is \(phrase(b))."
      // These do not begin with a server's name, which keeps its spelling.
      case .predecessorsDiffer, .stateHashesDiffer, .acknowledgedWriteLost, .notLinearizable:
        whole.withCapital + "."
      default: whole + "."
      }
    return RuleSentences(headline: headline, cause: cause, rule: rule)
  }

  /// A headline that leaves the values to the cause; nil if the violation's own sentence is short.
  private func shortHeadline(of violation: Finding) -> String? {
    if let request = violation.malformedRequest { return "\(name(request.source)) sent a malformed request" }
    return switch violation.values {
    case .forgetsVote, .lowersTerm, .lowersCommit: nil
    case .votesTwice: secondVote(of: violation.culprit, in: violation.term)
    case .fewCopies where violation.witnesses.contains(where: \.statement.isAboutStorage):
      "\(name(violation.culprit)) committed an entry that no quorum had stored"
    case .twoLeaders, .voteChanged, .entriesDiffer, .campaignWithoutNewTerm: nil
    case .candidateVotesForOther(let server, _, _): "\(name(server)) campaigned without voting for itself"
    case .logTermNotBelowCampaign(let server, _, _): "\(name(server)) campaigned in a term that was not new"
    case .entryTermFalls(let server, _, _): "the terms in \(name(server))'s log decrease"
    case .entryTermAheadOfServer(let server, _, _):
      "\(name(server)) has an entry of a term that it has not reached"
    case .entryGap(let server, _, _): headline(.entriesContiguous, by: server)

    case .predecessorsDiffer(let position, _, _):
      "two logs agree on entry \(position.index) but differ before it"

    case .commitBeyondLog(let server, _, _) where violation.witnesses.showsOnlyCommitIndex:
      "\(name(server))'s log ends before its commit index"
    case .commitBeyondLog(let server, _, _): "\(name(server)) tried to commit beyond the end of its log"
    case .committedEntryLost(let server, _, _): "\(name(server)) tried to delete a committed entry"
    // The leader may have broken no rule.
    case .leaderLacksCommitted(_, let term, _, let index, _, _):
      "committed entry \(index) is missing from the leader of term \(term)"
    case .differentEntriesCommitted(let index, let a, let b):
      details(a) == nil || details(b) == nil ? nil : "two different entries are committed at index \(index)"
    case .appliedBeyondCommit(let server, _, _): headline(.appliedWithinCommit, by: server)
    case .appliedOutOfOrder(let server, _, _): headline(.appliedInOrder, by: server)
    case .stateHashesDiffer(let index, _, _): "two state machines differ at index \(index)"
    case .acknowledgedBehindOther(let server, _, _, _): headline(.acceptNeedsPrevious, by: server)
    case .committedBeyondVerified(let server, _, _, _): headline(.followerCommitBound, by: server)

    case .durableTermLost(let server, _, _): headline(.restartKeepsTerm, by: server)
    case .durableEntriesLost(let server, _, _): "\(name(server)) restarted without a committed entry"
    case .acknowledgedWriteLost: "an acknowledged write was lost"
    case .acknowledgedWriteOverwritten, .readOfUnwrittenValue, .breaks, .stall: nil
    case .notLinearizable: "clients received inconsistent results"
    default: violation.values.rule.map { headline($0, by: violation.culprit) }
    }
  }
}

extension Finding {
  /// The request whose entries are malformed, if the violation is about a request and not about a log.
  var malformedRequest: Message? {
    guard property == .logWellFormed else { return nil }
    return witnesses.last?.statement.shownMessage
  }
}

extension Statement {
  var shownMessage: Message? {
    switch self {
    case .sent(let message), .received(let message): message
    default: nil
    }
  }

  fileprivate var isAboutStorage: Bool { if case .persisted = self { true } else { changesLog || isStart } }
}
