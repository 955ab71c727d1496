import SafetyRules

/// A step that is wrong under assumptions which its trace does not declare.
package struct SuspectedStep: Sendable {
  package let faulty: FaultyStep
  /// The declarations with which a check proves it; nil if none can.
  package let deciding: Assumptions?
  /// The servers that were taken for the voters.
  package let voters: [ServerID]
  /// How many other steps of its group are suspected.
  package let otherCount: Int

  /// Whether lines contradict the step, so that the check is inconclusive; otherwise it lacks support, or may be a habit.
  package let isContradicted: Bool

  /// Whether it departs from Figure 2 even if a habit makes it harmless, so that only its harm is in doubt.
  package var isDeviation: Bool {
    guard case .forgetsVote(_, inRestart: false) = faulty.fault else { return false }
    return !faulty.seemsRestarted
  }
}

/// What the six rules add to the verdict on one group.
struct StepFindings {
  /// How often a rule was asked, and what it could not decide.
  struct Count {
    var supported = 0
    var wrong = 0
    var unknown = 0
    var firstUnknown: Witness?
  }

  /// The assumptions in the order in which a suspicion does without them.
  private static let leastWanted: [Assumptions] = [
    .noHabits, .promptness, .ending, .absence, .durability, .answers, .order, .voters, .writing,
  ]

  /// The steps that are wrong under the declared assumptions, or by one server's lines as they are written.
  private(set) var proven: [FaultyStep] = []
  /// The first of each rule, those that lines contradict first.
  private(set) var suspected: [SuspectedStep] = []
  private(set) var counts: [RecordJudge.Aspect: Count] = [:]

  /// - Parameter judge: has the assumptions under which a step is worth mentioning.
  init(_ judge: RecordJudge) {
    var open: [(step: FaultyStep, aspect: RecordJudge.Aspect)] = []
    judge.forEachOutcome { aspect, outcome, place in
      switch outcome {
      case .supported: counts[aspect, default: Count()].supported += 1
      case .unknown:
        counts[aspect, default: Count()].unknown += 1
        if counts[aspect]?.firstUnknown == nil {
          counts[aspect]?.firstUnknown = judge.record.roleWitness(at: place)
        }
      case .wrong(let found) where found.bearsOnVerdict:
        counts[aspect, default: Count()].wrong += 1
        let step = judge.narrowing(found, aspect, dropping: Self.leastWanted)
        let isWritten = aspect == .commitTerm && step.needs == .writing && judge.record.kinds.isReadAsWritten
        if step.needs.isEmpty || isWritten { proven.append(step) } else { open.append((step, aspect)) }
      case .wrong: break
      }
    }
    proven.sort { $0.precedes($1) }
    open.removeAll { !Self.isWorthCiting($0.step, judge.record.kinds) }
    let mayHaveFewerVoters = judge.record.habits.isShown(.changesMembersSilently)
    let exception = EarlySteps(among: open.map(\.step), in: judge.record).exception
    func isContradicted(_ step: FaultyStep) -> Bool {
      (step.isContradicted || step == exception) && !(mayHaveFewerVoters && step.fitsFewerVoters)
    }
    open.sort {
      isContradicted($0.step) == isContradicted($1.step) ? $0.step.precedes($1.step) : isContradicted($0.step)
    }
    var rules: Set<Rule> = []
    let declaring = judge.assuming(.declarable)
    for (step, aspect) in open where rules.insert(step.fault.rule).inserted {
      // Many leaders print a commit only at their next step, and their authors would still give the promise.
      let awaitsLeadersLine = aspect == .learnedCommit && step.restsOnAbsence && step.needs.contains(.order)
      let decided = awaitsLeadersLine ? nil : declaring.confirming(step, aspect)
      let deciding = decided.map {
        declaring.narrowing($0, aspect, dropping: [.order, .completeness, .voters]).needs
      }
      suspected.append(
        SuspectedStep(
          faulty: step, deciding: deciding, voters: judge.electorate.shown, otherCount: open.count - 1,
          isContradicted: isContradicted(step)))
    }
  }

  /// The replay knows better which reply or write a step lacks, and says what it could not check.
  private static func isWorthCiting(_ step: FaultyStep, _ kinds: RecordedKinds) -> Bool {
    if kinds.declaresMessages { return false }
    if step.isContradicted { return true }
    return !kinds.hasReplies && !(step.fault.isInRestart && kinds.hasWriteLines)
  }
}

extension FaultyStep {
  /// Whether its supporters would be a quorum of a smaller cluster than the servers that are shown.
  fileprivate var fitsFewerVoters: Bool {
    switch fault {
    case .fewVotes(let tally), .fewCopies(_, let tally): needs.contains(.voters) && tally.shown.count > 1
    default: false
    }
  }

  fileprivate var isContradicted: Bool { !restsOnAbsence && !needs.contains(.noHabits) }
}
