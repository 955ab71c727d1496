package import RaftTraceChecker
import TraceFormat

/// The sentences about a step that Raft does not allow.
extension BehaviorSentences {
  /// What the server did wrong, or else the damage that shows, without a full stop.
  package func headline(_ step: Finding) -> String { words(for: step).headline }

  /// The sentence that blames the action, with the place of its definition.
  package func cause(_ step: Finding) -> String {
    guard step.onlyShowsFault else { return words(for: step).cause }
    let unread = step.unreadVariables.prefix(3).map { VisibleText.escaped($0) }
    guard !unread.isEmpty else {
      return "The fault is in the step to state \(behavior.state(of: step)), or in an earlier one."
    }
    if step.mayFollowFault {
      let variables = Numerals.list(unread, "and")
      return "Finding the wrong step needs the values of \(variables), which were not understood."
    }
    let variables = Numerals.list(unread, "or")
    return words(for: step).cause
      + " An earlier step may have written a wrong value to \(variables), which was not understood."
  }

  /// The rule that the step breaks, as a sentence with its reference.
  package func rule(_ step: Finding) -> String {
    guard step.isRefutation else { return sentences.explanation(of: step).rule }
    switch (step.values, step.rule) {
    case (_, .restartKeepsLog?):
      return "A server keeps its stored entries across restarts (Raft Figure 2, persistent state)."
    case (_, .truncateOnlyOnConflict?):
      return "A server removes only entries that conflict with a leader's (Raft §5.3)."
    case (.countsForeignVote(_, nil, _), _):
      return "A candidate counts only the votes that were granted to it (Raft §5.2)."
    case (.countsForeignVote, _): return "A candidate counts only the votes of its current term (Raft §5.2)."
    case (.changesMembers(_, .entryLeftBehind), _):
      return
        "Before the next change, a quorum of the current members has all committed entries (dissertation §4.1)."
    case (.countsLaterTerm, _):
      return
        "A server in a later term rejects the entries of an old leader, which cannot count it (Raft §5.1, §5.3)."
    case (.forgetsVote(_, inRestart: true), _):
      return "A server keeps its vote across restarts (Raft Figure 2, persistent state)."
    default:
      return step.rule.map { RuleSentences.rule($0.sentence, $0.reference) }
        ?? RuleSentences.rule(ConformanceDescription.sentence, ConformanceDescription.reference)
    }
  }

  /// The action that led to a state, with its place: `Restart (module Raft, line 12)`.
  func definedAction(of number: Int) -> String? {
    self[number].flatMap(action(of:)).map { action in
      VisibleText.escaped(action.name) + (Self.definition(of: action).map { " (\($0))" } ?? "")
    }
  }

  private func words(for step: Finding) -> (headline: String, cause: String) {
    if step.isRecorded {
      let words = sentences.words(for: step)
      let fault = step.isInferred ? words.probableFault : words.fault
      let explanation = isVoteUnread(in: step) ? Self.unreadVote : words.explanation
      let deed = (step.isInferred ? "probably " : "") + (shortDeed(of: step) ?? words.deed)
      let headline = "\(words.server) \(deed)"
      return (headline, "In \(place(of: step)), \(fault)." + (explanation.isEmpty ? "" : " \(explanation)"))
    }
    if step.isRefutation {
      let own = words(for: step, in: behavior.state(of: step))
      let isLoss = step.rule == .committedNotTruncated
      return (
        isLoss ? "a committed entry is lost from the log of \(sentences.name(step.server))" : own.headline,
        own.cause
      )
    }
    return (
      (step.mayFollowFault ? damage(step) : nil) ?? sentences.title(of: step),
      "In \(place(of: step)), \(step.name) is violated. The fault is in this step, or in one that enabled it."
    )
  }

  /// The headline that the fault has in a trace; nil if only a model shows it, so that its own words are short.
  private func shortDeed(of faulty: Finding) -> String? {
    switch faulty.values {
    case .countsForeignVote, .overstatesMatch, .acknowledgesUnheld, .acceptsFromOldLeader, .changesMembers:
      nil
    default:
      sentences.deed(of: faulty.values, in: faulty.term) ?? faulty.values.rule?.deed
    }
  }

  private static let unreadVote = "Its vote was not read, but its response is not marked as a refusal."

  private func isVoteUnread(in step: Finding) -> Bool {
    guard step.isInferred, case .votesTwice = step.values else { return false }
    return self[behavior.state(of: step)]?[step.server]?.observation.votedFor.isKnown == false
  }

  private func place(of step: Finding) -> String {
    let state = behavior.state(of: step)
    if self[state]?.followsGap == true { return "a step in the gap up to state \(state)" }
    return (step.onlyShowsFault ? nil : definedAction(of: state)) ?? "the step to state \(state)"
  }

  /// Damage whose cause is unknown; no server is the subject, because those that show it may have broken no rule.
  func damage(_ violation: Finding) -> String? {
    switch violation.values {
    case .twoLeaders(let first, let second, let term):
      "term \(term) has two leaders, \(sentences.name(first)) and \(sentences.name(second))"
    case .leaderLacksCommitted: sentences.explanation(of: violation).headline
    case .committedEntryLost(let server, _, let index):
      "committed entry \(index) is lost from the log of \(sentences.name(server))"
    default: nil
    }
  }
}
