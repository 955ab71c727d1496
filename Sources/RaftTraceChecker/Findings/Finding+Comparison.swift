/// The two values that a refutation's rule compares.
extension Finding {
  /// What the rule asks for, where that is a value.
  package var expected: ReplayValue? { comparedValues.expected }

  /// What the trace shows instead.
  package var found: ReplayValue? { comparedValues.found }

  /// The follower that the rule's formula calls j, if it has one.
  package var follower: ServerID? {
    if case .breaks(_, _, _, let follower) = values { follower } else { nil }
  }

  /// The values of a refutation, unless they are only the two that a rule compares.
  package var fault: Values? {
    if !isRecorded, case .breaks = values { return nil }
    return isRefutation ? values : nil
  }

  private var comparedValues: (expected: ReplayValue?, found: ReplayValue?) {
    let keepsRule = rule == ruleOfValues || rule == .grantNeedsVote
    guard isRefutation, keepsRule else { return (nil, nil) }
    switch values {
    case .breaks(_, let expected, let found, _): return (expected, found)
    case .forgetsVote(let candidate, _): return (.server(candidate), .server(nil))
    case .votesTwice(let first, let second): return (.server(first), .server(second))
    case .lowersTerm(let had, let term, _): return (.term(had), .term(term))
    case .lowersCommit(let had, let index), .lowersApplied(let had, let index):
      return (.index(had), .index(index))
    case .appliesAgain(let index, let last): return (.index(last.next), .index(index))
    case .votesForStaleLog(_, let theirs, let own):
      return (own.position.map { .position($0) }, theirs.position.map { .position($0) })
    case .fewVotes(let tally), .fewCopies(_, let tally):
      return (.count(tally.needed), .servers(tally.supporters))
    case .removesAsLeader(let index) where shown == .truncated(from: index):
      return (circumstances.indices.map { .index($0.upperBound) }, .index(index.previous))
    case .keepsOffice: return (.role(.follower), .role(.leader))
    case .keepsConflict(let own, let term?):
      return (.position(LogPosition(term: term, index: own.index)), .term(own.term))
    case .storesForeignEntry(_, nil): return (.role(.leader), .role(.follower))
    case .storesForeignEntry(let entry, _): return (nil, .position(entry))
    case .removesEntry(let entry, let leader):
      let showsEnd = if case .logEnd = step.statement { true } else { false }
      return (leader.map { _ in .term(entry.term) }, .index(showsEnd ? entry.index.previous : entry.index))
    case .forgetsEntry(let entry):
      return (.index(circumstances.indices?.upperBound ?? entry.index), .index(entry.index.previous))
    case .commitsAhead(let entry, _): return (nil, .index(entry.index))
    case .commitsOldTerm(let entry, _): return (.term(term), entry.term.value.map { .term($0) })
    default: return (nil, nil)
    }
  }
}
