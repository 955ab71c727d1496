import TraceHistory
import TraceStatistics

/// Places a violation and its cause among the restarts, votes and operator actions of its group.
///
/// The six rules find the wrong step. A cluster's history adds the losses of state and the operator actions that its logs
/// report. A later event is never a cause, and one that only timestamps place earlier is not certain.
struct CitedHistory {
  /// The properties that correct servers violate after one of them has lost persistent state.
  private static let needsDurability: Set<PropertyKind> = [
    .electionSafety, .oneVotePerTerm, .voteDurable, .termMonotonic, .logMatching, .commitMonotonic,
    .commitLeLast,
    .committedNeverOverwritten, .leaderCompleteness, .stateMachineSafety, .stateHashAgrees, .identityStable,
    .ackedSurvives, .linearizability,
  ]

  private let proof: [Witness]
  @Indirect private var report: CheckReport
  /// The starts, votes and elections of the proof's group.
  private let events: [Witness]
  /// The restarts, losses of state and operator actions of that group.
  private let discontinuities: [any Fact]
  private let restartLines: Set<SourcePosition>
  let order: StepOrder

  init(proof: [Witness], in group: GroupID, _ report: CheckReport, _ statistics: StatisticsReport?) {
    self.proof = proof
    self.report = report
    order = StepOrder(report, statistics)
    if statistics == nil, report.isWithoutHistory, let record = report.records[group] {
      events = record.keyEvents
      discontinuities = record.termLosses
      restartLines = Set(record.restarts.map { record[$0].position })
      return
    }
    let all = statistics?.groups.filter { $0.group == group } ?? []
    // If the statistics have split the group, only the parts with a server of the proof count.
    let own = all.filter {
      all.count == 1 || $0.servers.contains { server in proof.contains { $0.server == server } }
    }
    events = own.flatMap(\.keyEvents)
    discontinuities = own.flatMap(\.discontinuities)
    restartLines = Set(discontinuities.all(ServerRestart.self).compactMap { $0.lines.first })
  }

  /// - Parameter traced: the wrong step; a server's log reports a loss of state better than it shows steps.
  func cause(of violation: Finding, traced: Finding?) -> ViolationStory.Cause {
    let isExplained = traced != nil && !report.isFromIncidentalLines(violation.group)
    if violation.property.map(Self.needsDurability.contains) == true, !isExplained {
      let story = proof + context
      let losses = discontinuities.filter { loss in
        // A later line of the same log gives the order even if the clocks disagree.
        (precedes(loss.line) || hasLaterLine(story, than: loss.line)) && explains(loss, violation)
      }
      if !losses.isEmpty {
        return .lostState(losses, isCertain: losses.contains(where: isProven))
      }

    }
    if let traced { return .wrongStep(traced.step) }
    // A follower that removes committed entries only obeys its leader, so its step is not the cause.
    if case .committedEntryLost = violation.values, proof.last?.statement.changesLog == true {
      return .unknown
    }
    return proof.last { $0.position == violation.firstUnexplained }.map { .wrongStep($0) } ?? .unknown
  }

  /// The proof, the lines of the cause and, if asked for, the elections and votes that connect them.
  func steps(_ cause: ViolationStory.Cause, evidence: [Witness] = [], withContext: Bool) -> [ViolationStory
    .Step]
  {
    var steps = proof.map { step($0, .proof) }
    func add(_ new: ViolationStory.Step) {
      guard let i = steps.lastIndex(where: { $0.position == new.position }) else {
        return steps.insert(new, at: 0)
      }
      if new.part == .cause { steps[i].part = .cause }
    }
    switch cause {
    case .lostState(let losses, _): for loss in losses.reversed() { step(loss).map(add) }

    case .wrongStep(let witness): add(step(witness, .cause))
    case .unknown: break
    }
    let cited = Set(proof.map(\.position))
    let further = evidence.filter { !cited.contains($0.position) }.map { step($0, .proof) }
    steps.insert(contentsOf: further, at: 0)
    // Without timestamps or a common file, a reader could not tell where the context belongs.
    if withContext {
      for event in context where StepOrder.canOrder(steps.map(\.position) + [event.position]) {
        add(step(event, .context))
      }
    }
    return order.sorted(steps)
  }

  /// Whether a loss concerns the term or index that the violation is about.
  private func explains(_ fact: any Fact, _ violation: Finding) -> Bool {
    switch fact {
    case let loss as TermLoss:
      guard let term = violation.repeatedTerm else { return loss.after == .zero || isInProof(loss) }
      return loss.before >= term && loss.after <= term
    case let loss as LogLoss: return violation.index.map { loss.after < $0 } ?? false || isInProof(loss)
    default: return fact is ReportedProblem
    }
  }

  private func isInProof(_ fact: any Fact) -> Bool { proof.contains { $0.position == fact.datingLines[0] } }

  /// Whether a violation cites the loss, and a later line of the same server is part of the story.
  private func isProven(_ loss: any Fact) -> Bool {
    report.violations.contains { $0.witnesses.contains { $0.position == loss.line.position } }
      && hasLaterLine(proof + context, than: loss.line)
  }

  private func hasLaterLine(_ witnesses: [Witness], than line: StepOrder.Line) -> Bool {
    witnesses.contains { order.log(of: $0.line) == order.log(of: line) && order.isNotAfter(line, $0.line) }
  }

  /// Whether a line is not after the last line of the proof.
  private func precedes(_ line: StepOrder.Line) -> Bool { proof.contains { order.isNotAfter(line, $0.line) } }

  /// The elections that the proof rests on; if it names none, the last one before its end.
  private var elections: [Witness] {
    let all = events.filter { $0.leadership != nil }
    let named = all.filter { event in proof.contains { $0.leadership == event.leadership } }
    guard named.isEmpty else { return named }
    return Array(all.filter { precedes($0.line) && follows($0.line) }.suffix(1))
  }

  /// Whether a line comes after the beginning of the proof.
  private func follows(_ line: StepOrder.Line) -> Bool { proof.contains { order.isNotAfter($0.line, line) } }

  /// The `elections`, and the votes of other servers that decided them.
  private var context: [Witness] {
    let elections = elections
    let votes = events.filter { event in
      guard case .voted(let candidate, let term) = event.statement, candidate != event.server else {
        return false
      }
      return elections.contains { $0.leadership == Election(leader: candidate, term: term) }
    }
    return elections + votes
  }

  private func isRestart(_ line: SourcePosition) -> Bool { restartLines.contains(line) }

  private func step(_ witness: Witness, _ part: ViolationStory.Step.Part) -> ViolationStory.Step {
    ViolationStory.Step(
      position: witness.position, server: witness.server, content: event(of: witness), part: part)
  }

  /// The event on a cited line, if it includes the fact that the proof takes from that line; otherwise the fact.
  private func event(of witness: Witness) -> ViolationStory.Step.Content {
    let event = events.first { $0.position == witness.position && $0.server == witness.server }?.statement
    let hasRun =
      isRestart(witness.position)
      || proof.contains {
        $0.server == witness.server && $0.position.file == witness.position.file
          && !order.isNotAfter(witness.line, $0.line)
      }
    switch (witness.statement, event) {
    case (.started(let recovered), _) where hasRun: return .restart(recovered)
    case (_, .started(let recovered)?):
      guard let recovered = recovered.including(witness.statement) else { break }
      return hasRun ? .restart(recovered) : .statement(.started(recovered))
    case (.inTerm(let term), .becameLeader(let own)?) where term == own:
      return .statement(.becameLeader(term))
    case (.inTerm(let term), .voted(let candidate, let own)?) where term == own:
      return .statement(.voted(candidate: candidate, term))
    default: break
    }
    return .statement(witness.statement)
  }

  /// The lines that complete violations after the end of the proof, in order.
  func damage(of violations: [Finding]) -> [ViolationStory.Consequence] {
    let ends = violations.compactMap { violation -> ViolationStory.Consequence? in
      let last = violation.witnesses.last { end in
        (violation.witnesses + proof).allSatisfy { order.isNotAfter($0.line, end.line) }
      }
      guard let last, !proof.contains(where: { $0.position == last.position }) else { return nil }
      return ViolationStory.Consequence(
        step: step(last, .context), violation: violation)
    }
    return order.sorted(ends.map(\.step)).map(\.position).uniqued.flatMap { line in
      ends.filter { $0.step.position == line }
    }
  }

  private func step(_ loss: any Fact) -> ViolationStory.Step? {
    let line = loss.datingLines[0]
    if !(loss is ReportedProblem), let start = events.first(where: { $0.position == line }) {
      return step(start, .cause)
    }
    return loss.subject.map {
      ViolationStory.Step(position: line, server: $0, content: .fact(loss), part: .cause)
    }
  }

  /// A leader and its term.
  fileprivate struct Election: Equatable {
    var leader: ServerID
    var term: Term
  }
}

extension Recovered {
  /// The recovered state with a fact from the same line; nil if the fact is not about that state.
  fileprivate func including(_ statement: Statement) -> Recovered? {
    var state = self
    switch statement {
    case .inTerm(let term): state.term = .known(term)
    case .votedForNobody(let term):
      state.term = .known(term)
      state.votedFor = .known(nil)
    case .voted(let candidate, let term):
      state.term = .known(term)
      state.votedFor = .known(candidate)
    case .votedForIs(let candidate, _): state.votedFor = .known(candidate)
    case .logEnd(let log) where log.index == lastLog.index: state.lastLog = log
    case .committed(let index, _), .commitIs(let index): if commitIndex != .known(index) { return nil }
    default: return nil
    }
    return state
  }
}

extension Fact {
  fileprivate var line: StepOrder.Line { (datingLines[0], subject) }
}

extension Witness {
  fileprivate var leadership: CitedHistory.Election? {
    switch statement {
    case .becameLeader(let term), .leads(let term): CitedHistory.Election(leader: server, term: term)
    case .followsLeader(let leader, let term): CitedHistory.Election(leader: leader, term: term)
    default: nil
    }
  }
}

extension Finding {
  /// The term in which a vote or an election was repeated.
  fileprivate var repeatedTerm: Term? {
    switch values {
    case .votesTwice, .forgetsVote: term
    case .twoLeaders(_, _, let term), .voteChanged(_, _, _, let term), .entriesDiffer(_, let term),
      .lowersTerm(let term, _, _), .durableTermLost(_, let term, _):
      term
    default: nil
    }
  }

  /// The highest index that must have been on a majority's disks.
  package var index: LogIndex? {
    switch values {
    case _ where isRefutation: nil
    case .committedEntryLost(_, let index, _), .leaderLacksCommitted(_, _, _, let index, _, _),
      .differentEntriesCommitted(let index, _, _), .commitBeyondLog(_, let index, _),
      .lowersCommit(let index, _),
      .stateHashesDiffer(let index, _, _), .durableEntriesLost(_, let index, _),
      .acknowledgedWriteLost(let index, _, _):
      index
    default: nil
    }
  }
}
