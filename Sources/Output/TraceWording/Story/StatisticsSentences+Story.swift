package import RaftTraceChecker
import TraceFormat

/// Sentences on the cause of a violation and the events that led to it.
extension StatisticsSentences {
  /// The cause of a violation in words.
  package struct CauseWords {
    package var text: String
    package var isCertain: Bool

    package var label: String { isCertain ? "Cause:" : "Probable cause:" }
  }

  /// Nil if the trace does not show the cause.
  package func cause(of story: ViolationStory) -> CauseWords? {
    switch story.cause {
    case .unknown: return nil
    case .wrongStep(let witness):
      if let traced = story.traced {
        return CauseWords(text: sentences.words(for: traced).cause, isCertain: traced.isCertain)
      }
      let step = sentences.sentence(witness.statement, of: witness.server)
      return CauseWords(text: fault(in: story) ?? "The first wrong step is that \(step).", isCertain: true)

    case .lostState(let facts, let isCertain):
      let actions = facts.all(ReportedProblem.self).map { sentence($0) }.uniqued
      return CauseWords(
        text: (actions + lostState(facts).asList).joined(separator: " "), isCertain: isCertain)
    }
  }

  /// The headline, cause and rule of a story's fault, or else of its finding.
  package func explanation(of story: ViolationStory) -> RuleSentences {
    if let fault = story.fault { return sentences.explanation(of: fault) }
    var words = sentences.explanation(of: story.subject)
    let opening =
      story.sharedBlame == nil ? loss(before: story.subject, in: story) : sentences.headlineOfSharedBlame
    words.headline = opening ?? words.headline
    return words
  }

  /// The headline of damage that follows a proven loss of persistent state.
  private func loss(before violation: Finding, in story: ViolationStory) -> String? {
    guard case .lostState(let facts, isCertain: true) = story.cause else { return nil }
    let servers = facts.compactMap { $0.subject }.uniqued
    guard !servers.isEmpty, facts.all(ReportedProblem.self).isEmpty else { return nil }
    let damage: String
    switch violation.values {
    case .twoLeaders(_, _, let term): damage = "term \(term) had two leaders"
    case .leaderLacksCommitted: damage = "a leader lacked a committed entry"
    case .committedEntryLost, .differentEntriesCommitted: damage = "committed entries conflicted"
    default: return nil
    }
    return "\(names(servers)) lost state, and \(damage)"
  }

  /// What is wrong with the wrong step; nil if the headline says all.
  func fault(in story: ViolationStory) -> String? {
    guard let step = story.steps.last(where: { $0.part == .cause }), case .restart = step.content,
      !story.subject.isRefutation
    else { return explanation(of: story).cause }
    let who = name(step.server)
    return switch story.subject.values {
    case .forgetsVote:
      "\(who) restarted without its vote, so votedFor was not saved or not loaded."
    case .voteChanged, .votesTwice:
      "\(who) restarted with a different vote, so votedFor was not saved or not loaded."
    case .lowersTerm, .durableTermLost:
      "\(who) restarted in an earlier term, so currentTerm was not saved or not loaded."
    default: explanation(of: story).cause
    }
  }

  private func lostState(_ facts: [any Fact]) -> String? {
    let losses = facts.filter { !($0 is ReportedProblem) }
    let servers = losses.compactMap { $0.subject }.uniqued
    guard !servers.isEmpty else { return nil }
    let lost = servers.count == 1 ? "its vote and log" : "their votes and logs"
    let isEmpty =
      losses.all(TermLoss.self).allSatisfy { $0.after == .zero }
      && losses.all(LogLoss.self).allSatisfy { $0.after == .zero }
    // A test may lose the term and keep the log.
    guard isEmpty, recording.kind != .test || !losses.all(LogLoss.self).isEmpty else {
      return servers.count == 1 && losses.count == 1
        ? sentence(losses[0]) : "\(names(servers)) restarted with older state."
    }
    return "\(names(servers)) restarted with empty state and forgot \(lost)."
  }

  /// What one event of the story shows, in the present tense.
  package func sentence(_ step: ViolationStory.Step) -> String {
    switch step.content {
    case .statement(let statement):
      return sentences.sentence(Witness(position: step.position, server: step.server, statement: statement))
    case .restart(var recovered):
      if recovered.lastLog.index == .known(.zero) { recovered.commitIndex = .unknown }
      return "\(name(step.server)) restarts" + sentences.phrase(recovered, of: step.server)
    case .fact(let fact): return clause(fact)
    }
  }
}
