/// The findings about a step between two states of the record of terms.
///
/// Their `premises` are the undeclared assumptions without which the step may be right.
extension Finding {
  init(
    _ values: Values, of step: Witness, at place: TermRecord.Place, in term: Term, group: GroupID,
    because evidence: [Witness], assuming premises: Needs = []
  ) {
    self.init(group: group, step: step, values: values, causes: [])
    rest(on: evidence)
    self.term = term
    self.place = place
    self.premises = premises
  }

  /// Whether the record of terms has the step.
  package var isRecorded: Bool { place != nil }

  /// Whether it departs from Figure 2 even if a habit makes it harmless, so that only its harm is in doubt.
  package var departsDespiteHabit: Bool {
    guard isRecorded, case .forgetsVote(_, inRestart: false) = values else { return false }
    return !circumstances.seemsRestarted
  }

  /// Whether damage leaves no other reading of the step.
  package var isCertain: Bool {
    switch values {
    case .fewVotes, .fewCopies: premises.isSubset(of: .noHabits)
    default: premises.isSubset(of: [.everyChange, .noHabits])
    }
  }

  /// Whether it only lacks support, and no line contradicts it.
  var restsOnAbsence: Bool { !premises.isDisjoint(with: [.everyStep, .lastLines, .promptness]) }

  /// The order of Raft's proof.
  func precedes(_ other: Finding, _ order: LineOrder = LineOrder()) -> Bool {
    let own = (term, values.ruleNumber, order.rank(step.position))
    return own < (other.term, other.values.ruleNumber, order.rank(other.step.position))
  }

  /// The step under the name of the property that repeats its rule; nil if the replay judges that property.
  package var violation: Finding? {
    let needsOtherServers = [.voteUpToDate, .leaderHasQuorum, .commitQuorum, .commitCurrentTerm].contains(
      values.property)
    let isProvenByStates = premises.isEmpty && doubtedProperty != nil
    guard isRecorded, needsOtherServers || isProvenByStates else { return nil }
    return Finding(outcome, in: group, evidence + [step], blaming: step.position).taken(by: server, in: term)
      .assuming(premises)
  }

  /// Whether another finding is that violation.
  func amounts(to other: Finding) -> Bool { violation?.hasValues(of: other) == true }

  /// The property that two states of the server violate, unless a habit explains them.
  var doubtedProperty: PropertyKind? {
    let comparesOwnStates = [.termMonotonic, .voteDurable, .oneVotePerTerm, .commitMonotonic, .applyInOrder]
      .contains(values.property)
    return bearsOnVerdict && comparesOwnStates && !values.isInRestart ? outcome.property : nil
  }

  /// A cleared vote that another one follows amounts to two votes.
  private var outcome: Values {
    guard case .forgetsVote(let first, _) = values, let second = circumstances.laterVote else {
      return values
    }
    return .votesTwice(first: first, second: second)
  }

  /// The rule about restarts also applies where no line marks one.
  var ruleOfValues: Rule? {
    guard circumstances.seemsRestarted else { return values.rule }
    return values.rule == .voteIsKept ? .restartKeepsVote : .restartKeepsLog
  }

}
