package import RaftTraceChecker
import TraceFormat

/// The sentences about a step that Raft does not allow.
extension BehaviorSentences {
  /// What the server did wrong, or else the damage that shows, without a full stop.
  package func headline(_ step: BehaviorStory.WrongStep) -> String { words(for: step).headline }

  /// The sentence that blames the action, with the place of its definition.
  package func cause(_ step: BehaviorStory.WrongStep) -> String {
    guard step.onlyShowsFault else { return words(for: step).cause }
    guard !step.unreadTallies.isEmpty else {
      return "The fault is in the step to state \(step.state), or in an earlier one."
    }
    let variables = Numerals.list(step.unreadTallies.prefix(3).map { VisibleText.escaped($0) }, "or")
    return words(for: step).cause
      + " An earlier step may have written a wrong value to \(variables), which was not understood."
  }

  /// The rule that the step breaks, as a sentence with its reference.
  package func rule(_ step: BehaviorStory.WrongStep) -> String {
    if let violation = step.ground.violation { return sentences.explanation(of: violation).rule }
    switch (step.ground.faulty?.fault, step.rule) {
    case (_, .restartKeepsLog?):
      return "A server keeps its stored entries across restarts (Raft Figure 2, persistent state)."
    case (_, .truncateOnlyOnConflict?):
      return "A server removes only entries that conflict with a leader's (Raft §5.3)."
    case (.countsForeignVote(_, nil, _)?, _):
      return "A candidate counts only the votes that were granted to it (Raft §5.2)."
    case (.countsForeignVote?, _): return "A candidate counts only the votes of its current term (Raft §5.2)."
    case (.changesMembers(_, .entryLeftBehind)?, _):
      return
        "Before the next change, a quorum of the current members has all committed entries (dissertation §4.1)."
    case (.countsLaterTerm?, _):
      return
        "A server in a later term rejects the entries of an old leader, which cannot count it (Raft §5.1, §5.3)."
    case (.forgetsVote(_, inRestart: true)?, _):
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

  private func words(for step: BehaviorStory.WrongStep) -> (headline: String, cause: String) {
    switch step.ground {
    case .contradicted(let faulty):
      let words = sentences.words(for: faulty)
      let fault = step.isGuess ? words.probableFault : words.fault
      let explanation = isVoteUnread(in: step) ? Self.unreadVote : words.explanation
      let deed = (step.isGuess ? "probably " : "") + (shortDeed(of: faulty) ?? words.deed)
      let headline = "\(words.server) \(deed)"
      return (headline, "In \(place(of: step)), \(fault)." + (explanation.isEmpty ? "" : " \(explanation)"))
    case .refuted(let refutation):
      let own = words(for: refutation, in: step.state)
      let isLoss = step.rule == .committedNotTruncated
      return (
        isLoss ? "a committed entry is lost from the log of \(sentences.name(step.server))" : own.headline,
        own.cause
      )
    case .violated(let violation):
      return (
        (step.isSymptom ? damage(violation) : nil) ?? sentences.title(of: violation),
        "In \(place(of: step)), \(violation.name) is violated. The fault is in this step, or in one that enabled it."
      )
    }
  }

  /// The headline that the fault has in a trace; nil if only a model shows it, so that its own words are short.
  private func shortDeed(of faulty: FaultyStep) -> String? {
    switch faulty.fault {
    case .countsForeignVote, .overstatesMatch, .acknowledgesUnheld, .acceptsFromOldLeader, .changesMembers:
      nil
    default: sentences.deed(of: faulty.fault, in: faulty.term) ?? sentences.deed(breaking: faulty.fault.rule)
    }
  }

  private static let unreadVote = "Its vote was not read, but its response is not marked as a refusal."

  private func isVoteUnread(in step: BehaviorStory.WrongStep) -> Bool {
    guard step.isGuess, case .votesTwice? = step.ground.faulty?.fault else { return false }
    return self[step.state]?[step.server]?.observation.votedFor.isKnown == false
  }

  private func place(of step: BehaviorStory.WrongStep) -> String {
    if self[step.state]?.followsGap == true { return "a step in the gap up to state \(step.state)" }
    return (step.onlyShowsFault ? nil : definedAction(of: step.state)) ?? "the step to state \(step.state)"
  }

  /// Damage whose cause is unknown; no server is the subject, because those that show it may have broken no rule.
  func damage(_ violation: Finding) -> String? {
    switch violation.clash {
    case .twoLeaders(let first, let second, let term):
      "term \(term) has two leaders, \(sentences.name(first)) and \(sentences.name(second))"
    case .leaderLacksCommitted: sentences.explanation(of: violation).headline
    case .committedEntryLost(let server, _, let index):
      "committed entry \(index) is lost from the log of \(sentences.name(server))"
    default: nil
    }
  }
}
