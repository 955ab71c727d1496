/// A step that one of the six rules contradicts, under some assumptions.
package struct FaultyStep: Hashable, Sendable {
  /// A line which speaks against a habit that would explain the step.
  package struct Answer: Hashable, Sendable {
    package let habit: Habit
    package let line: SourcePosition
    /// The number of steps that speak against it together.
    package let occasions: Int
  }

  package let fault: RuleFault
  package let group: GroupID
  package let step: Witness
  package let term: Term
  /// The lines that show the step to be wrong, and to matter.
  package var evidence: [Witness]
  /// The undeclared assumptions without which the step may be right.
  package var needs: Needs = []
  /// The indices that the step adds, removes or commits.
  package internal(set) var indices: ClosedRange<LogIndex>?
  var place: TermRecord.Place
  package var answers: [Answer] = []
  /// Whether the server's volatile state is reset at this step, although no line marks a restart.
  package var seemsRestarted = false
  /// Whether the server loses an entry that it had committed itself.
  package var losesOwnCommit = false
  /// The candidate for which the server votes after it has lost its vote.
  package var laterVote: ServerID?
  /// The followers with another entry at a committed index, whose false acknowledgements would have made a quorum.
  package internal(set) var staleHolders: [ServerID] = []
  /// Whether nothing in the run says if the leader has miscounted, or one of those followers has misled it.
  package internal(set) var mayBeMisled = false
  /// The commit and the elections through which the step has done damage.
  var decisions: [Witness] = []
  /// Whether it can decide a verdict; otherwise the replay judges the step, and it only explains damage.
  var bearsOnVerdict = false

  /// How many servers were taken for the voters, if the step is only suspected.
  package internal(set) var assumedVoterCount = 0

  /// Whether it departs from Figure 2 even if a habit makes it harmless, so that only its harm is in doubt.
  package var isDeviation: Bool {
    guard case .forgetsVote(_, inRestart: false) = fault else { return false }
    return !seemsRestarted
  }

  /// Whether damage leaves no other reading of the step.
  package var isCertain: Bool {
    switch fault {
    case .fewVotes, .fewCopies: needs.isSubset(of: .noHabits)
    default: needs.isSubset(of: [.everyChange, .noHabits])
    }
  }

  /// Whether it only lacks support, and no line contradicts it.
  package var restsOnAbsence: Bool { !needs.isDisjoint(with: [.everyStep, .lastLines, .promptness]) }

  /// The order of Raft's proof.
  func precedes(_ other: FaultyStep, _ order: LineOrder = LineOrder()) -> Bool {
    (term, fault.ruleNumber, order.rank(step.position)) < (
      other.term, other.fault.ruleNumber, order.rank(other.step.position)
    )
  }

  /// The step in the form of the replay's findings.
  package var refutation: Finding {
    var refutation = Finding(
      group: group, step: step, nearMisses: [miss],
      causes: evidence.filter { $0.position != step.position })
    refutation.recorded = self
    return refutation
  }

  /// The same as a finding that is proven only if something else is true.
  func refutation(needing open: Needs) -> Finding {
    var finding = refutation
    finding.needs = open
    return finding
  }

  /// The values with which it violates the property that repeats its rule; nil if the replay judges that property.
  package var clash: Clash? {
    let needsOtherServers = [.voteUpToDate, .leaderHasQuorum, .commitQuorum, .commitCurrentTerm].contains(
      fault.property)
    let isProvenByStates = needs.isEmpty && doubtedProperty != nil
    return needsOtherServers || isProvenByStates ? .step(outcome, by: step.server, in: term) : nil
  }

  /// The property that two states of the server violate, unless a habit explains them.
  var doubtedProperty: PropertyKind? {
    let comparesOwnStates = [.termMonotonic, .voteDurable, .oneVotePerTerm, .commitMonotonic, .applyInOrder]
      .contains(fault.property)
    return bearsOnVerdict && comparesOwnStates && !fault.isInRestart ? outcome.property : nil
  }

  /// A cleared vote that another one follows amounts to two votes.
  private var outcome: RuleFault {
    guard case .forgetsVote(let first, _) = fault, let laterVote else { return fault }
    return .votesTwice(first: first, second: laterVote)
  }

  /// The rule about restarts also applies where no line marks one.
  package var rule: Rule {
    guard seemsRestarted else { return fault.rule }
    return fault.rule == .voteIsKept ? .restartKeepsVote : .restartKeepsLog
  }

  private var miss: NearMiss {
    func miss(_ expected: ReplayValue?, _ found: ReplayValue?) -> NearMiss {
      NearMiss(of: rule, expected: expected, found: found)
    }
    switch fault {
    case .forgetsVote(let candidate, _): return miss(.server(candidate), .server(nil))
    case .votesTwice(let first, let second): return miss(.server(first), .server(second))
    case .lowersTerm(let had, let term, _): return miss(.term(had), .term(term))
    case .lowersCommit(let had, let index), .lowersApplied(let had, let index):
      return miss(.index(had), .index(index))
    case .appliesAgain(let index, let last): return miss(.index(last.next), .index(index))
    case .votesForStaleLog(_, let theirs, let own):
      return miss(own.position.map { .position($0) }, theirs.position.map { .position($0) })
    case .fewVotes(let tally), .fewCopies(_, let tally):
      return miss(.count(tally.needed), .servers(tally.supporters))
    case .keepsOffice: return miss(.role(.follower), .role(.leader))
    case .keepsConflict(let own, let term?):
      return miss(.position(LogPosition(term: term, index: own.index)), .term(own.term))
    case .storesForeignEntry(_, nil): return miss(.role(.leader), .role(.follower))
    case .storesForeignEntry(let entry, _): return miss(nil, .position(entry))
    case .removesEntry(let entry, let leader):
      let showsEnd = if case .logEnd = step.statement { true } else { false }
      return miss(
        leader.map { _ in .term(entry.term) }, .index(showsEnd ? entry.index.previous : entry.index))
    case .forgetsEntry(let entry):
      return miss(.index(indices?.upperBound ?? entry.index), .index(entry.index.previous))
    case .commitsAhead(let entry, _): return miss(nil, .index(entry.index))
    case .commitsOldTerm(let entry, _): return miss(.term(term), entry.term.value.map { .term($0) })
    default: return miss(nil, nil)
    }
  }
}
