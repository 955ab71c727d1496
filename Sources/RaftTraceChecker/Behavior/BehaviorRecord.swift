import SafetyRules

/// A behavior as a record of terms, so that the judge and the tracer of every other trace apply to it.
struct BehaviorRecord {
  let index: BehaviorIndex
  let judge: RecordJudge
  /// The steps that the six rules contradict, including those that a variant of Raft allows.
  let contradicted: [FaultyStep]

  init(_ index: BehaviorIndex) {
    self.index = index
    let servers = index.states.flatMap(\.servers).map(\.id).uniqued
    let electorate = Electorate(among: servers) { server, position in
      index.step(at: position).map { index.configurations(of: server, in: $0) } ?? []
    }
    judge = RecordJudge(TermRecord(index), electorate, assuming: [.declarable, .noHabits])
    var steps: [FaultyStep] = []
    judge.forEachOutcome { _, outcome, _ in steps += outcome.faulty.asList }
    contradicted = steps
  }

  /// The findings that need no message, by step.
  var stateFindings: [BehaviorFinding] {
    let refining = SpecificationRules(self).findings
    let miscounts = refining.filter { $0.breaks(.countedVotesArrived, .leaderHasVotes) }
    // The votes that a candidate has counted show that no voter need have compared the logs wrongly.
    let general = BehaviorSteps(self).findings.filter { finding in
      guard let election = finding.faulty, case .winsWithStaleLog = election.fault else { return true }
      return !miscounts.contains { $0.server == finding.server && $0.faulty?.term == election.term }
    }
    return (refining + general).sorted { $0.step < $1.step }
  }

  /// A fault that only a specification's other variables show.
  func faultyStep(_ fault: RuleFault, _ act: BehaviorIndex.Act, _ shown: Statement) -> FaultyStep {
    let history = judge.record.histories(of: act.server).first ?? 0
    let state = judge.record.histories[history].states.lastIndex {
      index.step(at: $0.position) ?? .max <= act.step
    }
    return FaultyStep(
      fault: fault, group: index.group,
      step: Witness(position: index.states[act.step].position, server: act.server, statement: shown),
      term: act.term, evidence: [], place: TermRecord.Place(history: history, index: state ?? 0))
  }
}
