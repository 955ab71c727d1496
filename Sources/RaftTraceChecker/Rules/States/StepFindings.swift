import SafetyRules

/// What the six rules add to the verdict on one group.
struct StepFindings {
  /// How often a rule was asked, and what it could not decide.
  struct Count {
    var supported = 0
    var wrong = 0
    var unknown = 0
    var firstUnknown: Witness?

    func adding(_ other: Count) -> Count {
      Count(
        supported: supported + other.supported, wrong: wrong + other.wrong, unknown: unknown + other.unknown,
        firstUnknown: firstUnknown ?? other.firstUnknown)
    }
  }

  /// The assumptions in the order in which a suspicion does without them.
  private static let leastWanted: [Needs] = [
    .noHabits, .promptness, .lastLines, .everyStep, .durability, .answers, .order, .voters, .everyChange,
  ]

  /// The steps that are wrong under the declared assumptions, or by one server's lines as they are written.
  private(set) var proven: [Finding] = []
  /// The doubts: the first of each rule, and first those that lines contradict.
  private(set) var suspected: [Finding] = []
  private(set) var counts: [RecordJudge.Aspect: Count] = [:]

  /// - Parameter judge: has the assumptions under which a step is worth mentioning.
  init(_ judge: RecordJudge) {
    var open: [(step: Finding, aspect: RecordJudge.Aspect)] = []
    judge.forEachOutcome { aspect, outcome, place in
      switch outcome {
      case .supported: counts[aspect, default: Count()].supported += 1
      case .unknown:
        counts[aspect, default: Count()].unknown += 1
        if counts[aspect]?.firstUnknown == nil {
          counts[aspect]?.firstUnknown = judge.record.roleWitness(at: place)
        }
      case .wrong(let found):
        counts[aspect, default: Count()].wrong += 1
        guard found.bearsOnVerdict else { return }
        let step = judge.narrowing(found, aspect, dropping: Self.leastWanted)
        let isWritten =
          aspect == .commitTerm && step.premises == .everyChange
          && judge.record.kinds.needs.suggests(.everyChange)
        if step.premises.isEmpty || isWritten { proven.append(step) } else { open.append((step, aspect)) }
      }
    }
    proven.sort { $0.precedes($1) }
    let kinds = judge.record.kinds
    // A step whose support a reply shows is not early, so the other replies say nothing against the states.
    let candidates = open.map(\.step).filter { kinds.statesShow(.standing) || Self.isWorthCiting($0, kinds) }
    let exception = kinds.declaresMessages ? nil : EarlySteps(among: candidates, in: judge.record).exception
    open.removeAll { $0.step != exception && !Self.isWorthCiting($0.step, kinds) }
    let mayHaveFewerVoters = judge.record.habits.isShown(.changesMembersSilently)

    let mayHaveLateLines = judge.record.recording.denies(.promptness)
    func isContradicted(_ step: Finding) -> Bool {
      if mayHaveFewerVoters, step.fitsFewerVoters { return false }
      if mayHaveLateLines, step.premises.contains(.order) { return false }
      return step.isContradicted || step == exception
    }
    open.sort {
      isContradicted($0.step) == isContradicted($1.step) ? $0.step.precedes($1.step) : isContradicted($0.step)
    }
    var rules: Set<Rule?> = []
    let declaring = judge.assuming(.declarable)
    for (step, aspect) in open where rules.insert(step.values.rule).inserted {
      // Many leaders print a commit only at their next step, and their authors would still give the promise.
      let awaitsLeadersLine =
        aspect == .learnedCommit && step.restsOnAbsence && step.premises.contains(.order)
      let decided = awaitsLeadersLine ? nil : declaring.confirming(step, aspect)
      let deciding = decided.map {
        declaring.narrowing($0, aspect, dropping: [.order, .completeness, .voters]).premises
      }
      var doubt = step.doubted(needing: deciding ?? .everyMessage, withholdsVerdict: isContradicted(step))
      doubt.circumstances.assumedVoterCount = judge.electorate.shown.count
      doubt.unlistedCount = open.count - 1
      suspected.append(doubt)
    }
  }

  /// The replay knows better which reply or write a step lacks, and says what it could not check.
  private static func isWorthCiting(_ step: Finding, _ kinds: RecordedKinds) -> Bool {
    if kinds.declaresMessages { return false }
    if step.isContradicted { return true }
    return !kinds.hasReplies && !(step.values.isInRestart && kinds.hasWriteLines)
  }
}

extension Finding {
  /// Whether its supporters would be a quorum of a smaller cluster than the servers that are shown.
  fileprivate var fitsFewerVoters: Bool {
    switch values {
    case .fewVotes(let tally), .fewCopies(_, let tally): premises.contains(.voters) && tally.shown.count > 1
    default: false
    }
  }

  fileprivate var isContradicted: Bool { !restsOnAbsence && !premises.contains(.noHabits) }
}
