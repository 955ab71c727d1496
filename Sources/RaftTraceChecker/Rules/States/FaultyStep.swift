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
  package var needs: Assumptions = []
  /// The indices that the step adds, removes or commits.
  package internal(set) var indices: ClosedRange<LogIndex>?
  let place: TermRecord.Place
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

  /// Whether damage leaves no other reading of the step.
  package var isCertain: Bool {
    switch fault {
    case .fewVotes, .fewCopies: needs.isSubset(of: .noHabits)
    default: needs.isSubset(of: [.writing, .noHabits])
    }
  }

  /// Whether it only lacks support, and no line contradicts it.
  package var restsOnAbsence: Bool { !needs.isDisjoint(with: [.absence, .ending, .promptness]) }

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
    refutation.recordedFault = fault
    refutation.recordedTerm = term
    return refutation
  }

  /// The same fault in the terms of the property that repeats its rule.
  package var clash: Clash? {
    let server = step.server
    switch fault {
    case .votesForStaleLog(let candidate, let theirs, let own):
      return .voteForStaleLog(
        voter: server, candidate: candidate, candidateLog: LogEnd(theirs), voterLog: LogEnd(own))
    case .fewVotes(let tally):
      return .electedWithoutQuorum(server, term, votes: tally.supporters.count, voters: tally.voterCount)
    case .fewCopies(let index, let tally):
      return .committedWithoutQuorum(
        server, index, term, acknowledgements: tally.supporters.count, voters: tally.voterCount)
    case .commitsOldTerm(let entry, _):
      return .commitsOldTerm(leader: server, term, entry.index, entryTerm: entry.term)
    default: return needs.isEmpty ? clashOfStates : nil
    }
  }

  /// What two states of the server contradict; nil if the replay judges the step.
  var clashOfStates: Clash? {
    guard bearsOnVerdict else { return nil }
    let server = step.server
    switch fault {
    case .lowersTerm(let had, let now, inRestart: false): return .termFell(server, from: had, to: now)
    case .lowersCommit(let had, let now): return .commitFell(server, from: had, to: now)
    case .votesTwice(let first, let second): return .twoVotes(voter: server, first, second, term)
    case .forgetsVote(let first, inRestart: false):
      guard let laterVote else { return .voteForgotten(voter: server, given: first, now: nil, term) }
      return .twoVotes(voter: server, first, laterVote, term)
    default: return nil
    }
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
    case .votesForStaleLog(_, let theirs, let own): return miss(.position(own), .position(theirs))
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
