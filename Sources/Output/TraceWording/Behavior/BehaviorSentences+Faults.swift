package import RaftTraceChecker
import TraceFormat

/// The sentences about a step that Raft does not allow.
extension BehaviorSentences {
  /// What the server did wrong, without a full stop.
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
    switch step.fault {
    case .refuted where step.fault.rule?.entry == .restartKeepsLog:
      return "A server keeps its stored entries across restarts (Raft Figure 2, persistent state)."
    case .refuted where step.fault.rule?.entry == .truncateOnlyOnConflict:
      return "A server removes only entries that conflict with a leader's (Raft §5.3)."
    case .voteMiscounted(_, nil, _):
      return "A candidate counts only the votes that were granted to it (Raft §5.2)."
    case .voteMiscounted: return "A candidate counts only the votes of its current term (Raft §5.2)."
    case .changedMembers(_, .entryLeftBehind):
      return
        "Before the next change, a quorum of the current members has all committed entries (dissertation §4.1)."
    case .committedWithLaterTerm:
      return
        "A server in a later term rejects the entries of an old leader, which cannot count it (Raft §5.1, §5.3)."
    case .voteForgotten(_, _, true):
      return "A server keeps its vote across restarts (Raft Figure 2, persistent state)."
    case .violated(let violation): return sentences.explanation(of: violation).rule
    default:
      return step.fault.rule.map { RuleSentences.rule($0.sentence, $0.reference) }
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
    let server = name(step.server)
    let action =
      self[step.state]?.followsGap == true
      ? "A step in the gap up to state \(step.state)"
      : (step.onlyShowsFault ? nil : definedAction(of: step.state)) ?? "The step to state \(step.state)"
    switch step.fault {
    case .secondVote(let first, let second, let term):
      let first = sentences.name(first, from: step.server)
      let second = sentences.name(second, from: step.server)
      return (
        sentences.secondVote(of: step.server, in: term),
        "\(action) let \(server) vote for \(second), although it had voted for \(first) in that term."
      )
    case .probableSecondVote(let first, let second, let term):
      let earlier = first == step.server ? "was itself a candidate" : "had already answered \(name(first))"
      return (
        "\(server) probably voted twice in term \(term)",
        "\(action) probably let \(server) vote for \(name(second)), although it \(earlier) in that term. Its vote was not read, but the response is not marked as a refusal."
      )
    case .voteForgotten(let candidate, let term, let inRestart):
      return (
        inRestart
          ? sentences.headline(.restartKeepsVote, by: step.server)
          : sentences.forgottenVote(of: step.server, in: term),
        "\(action) cleared \(server)'s vote for \(sentences.name(candidate, from: step.server)), although \(server) stayed in term \(term)."
      )
    case .voteForStaleLog(let candidate, let theirs, let own):
      return (
        sentences.headline(.voteLogUpToDate, by: step.server),
        "\(action) let \(server) vote for \(name(candidate)), whose log \(end(theirs)), although \(server)'s log \(end(own))."
      )
    case .voteMiscounted(let voter, let voteTerm?, let term):
      let wasCounted = self[step.state].flatMap(predecessor)?[step.server]?.volatile?.votesGranted.value?
        .contains(voter)
      return (
        "\(server) counted a vote of \(voteTerm < term ? "an earlier" : "another") term",
        "\(action) \(wasCounted == true ? "kept" : "counted") \(voter == step.server ? "\(server)'s own" : "\(name(voter))'s") vote of term \(voteTerm) for the election of term \(term)."
      )
    case .voteMiscounted(let voter, nil, let term):
      return (
        "\(server) counted a vote that it was not given",
        "\(action) counted \(name(voter)), which had not voted for \(server) in term \(term)."
      )
    case .electedWithStaleLog(let voter, let own, let theirs):
      return (
        "\(server) was elected by a voter with a more up-to-date log",
        "\(action) elected \(server), whose log \(end(own)), with the vote of \(name(voter)), whose log \(end(theirs))."
      )
    case .electedWithoutQuorum(let term, let supporters, let voters):
      return (
        sentences.headline(.leaderHasVotes, by: step.server),
        "\(action) made \(server) leader of term \(term) with \(supporters.count) of \(voters) votes."
      )
    case .committedWithoutQuorum(let entry, let holders, let voters):
      return (
        "\(server) committed an entry that no quorum had",
        "\(action) committed \(phrase(entry)), which had reached only \(holders.count) of \(voters) voters (\(sentences.names(holders)))."
      )
    case .committedWithLaterTerm(let entry, let term, let helper, let helperTerm):
      return (
        "\(server) committed with the help of a server in a later term",
        "\(action) let \(server), the leader of term \(term), commit entry \(entry.index) by counting \(name(helper)), which was already in term \(helperTerm)."
      )
    case .committedOldTerm(let entry, let term):
      return (
        sentences.headline(.commitNeedsCurrentTerm, by: step.server),
        "\(action) let \(server), the leader of term \(term), commit \(phrase(entry))."
      )
    case .matchOverstated(let follower, let index, let isKept):
      let deed =
        isKept
        ? "kept \(server)'s old match index \(index) for \(name(follower))"
        : "set \(server)'s match index for \(name(follower)) to \(index)"
      return (
        "\(server) counted an entry that \(name(follower)) did not have",
        "\(action) \(deed), although \(name(follower)) did not have \(server)'s entries up to there. A commit relied on it."
      )
    case .acknowledgedUnheld(let index, let leader):
      return (
        "\(server) acknowledged an entry that it did not have",
        "\(action) let \(server) report the match index \(index), although it did not have \(name(leader))'s entries up to there. A commit relied on it."
      )
    case .acceptedFromOldLeader(let entry, let leader, let term):
      return (
        "\(server) accepted an entry from a deposed leader",
        "\(action) let \(server) store \(phrase(entry)), although it was in term \(term). \(name(leader)) counted it for a commit."
      )
    case .changedMembers(let new, let fault):
      let (when, obstacle) = words(for: fault)
      return (
        "\(server) changed the members \(when)",
        "\(action) let \(server) change the members to \(sentences.set(new)), although \(obstacle)."
      )
    case .refuted(let refutation): return words(for: refutation, in: step.state)
    case .violated(let violation):
      let place = definedAction(of: step.state) ?? "the step to state \(step.state)"
      // The title tells an election from a server that only acts as leader.
      let clash =
        violation.kind == .electionSafety ? nil : violation.wordedClash.map { sentences.sentence($0) }
      let traced = step.traced.map { "In \(place), \(sentences.words(for: $0).cause)" }
      return (
        clash ?? sentences.title(of: violation),
        traced
          ?? "\(action) violates \(violation.kind.name). The fault is in this step, or in one that enabled it."
      )
    }
  }

  private func words(for fault: MembershipFault) -> (when: String, obstacle: String) {
    switch fault {
    case .quorumsApart(let old):
      ("too much at once", "their quorums need not share a server with those of \(sentences.set(old))")
    case .previousIsUncommitted(let old):
      ("before the last change was committed", "the change to \(sentences.set(old)) was not committed")
    case .entryLeftBehind(let entry, let current):
      (
        "while a committed entry lacked a quorum",
        "no quorum of \(sentences.set(current)) had the committed \(phrase(entry))"
      )
    case .noCommitInTerm(let term):
      ("before its first commit", "it had committed no entry of its term \(term)")
    }
  }

  private func name(_ server: ServerID) -> String { sentences.name(server) }

  private func phrase(_ entry: LogPosition) -> String { "entry \(entry.index) of term \(entry.term)" }

  private func end(_ log: LogPosition) -> String {
    log.index == .zero ? "was empty" : "went up to \(phrase(log))"
  }
}
