import SafetyRules

/// Runs Raft's safety proof backwards, from damage to the first wrong step on which it depends.
///
/// Raft §5.2 and §5.4.3. It finds no fault of its own: it chooses among the steps that the six rules contradict.
struct DamageTracer: Sendable {
  private let judge: RecordJudge
  private var steps: [(step: Finding, aspect: RecordJudge.Aspect?)] = []

  init(_ record: TermRecord, _ symbols: TraceSymbols) {
    // Support that only comes too late is still support for the proof, so damage does not depend on the order.
    var assumptions = Needs.ofCause.subtracting(.order)
    if !record.kinds.needs.suggests(.regularLines) { assumptions.remove(.everyStep) }
    judge = RecordJudge(record, Electorate(record, symbols), assuming: assumptions)
    var steps = steps
    judge.forEachOutcome { aspect, outcome, _ in
      if let step = outcome.faulty { steps.append((step, aspect)) }
    }
    let order = LineOrder(symbols)
    self.steps = steps.sorted { $0.step.precedes($1.step, order) }
  }

  /// Chooses among steps that rest on no assumption, as those of a model's states do.
  init(_ judge: RecordJudge, suspecting suspects: [Finding]) {
    self.judge = judge
    steps = suspects.sorted { $0.precedes($1) }.map { ($0, nil) }
  }

  /// The choice among findings on all of which a failure is known to depend; the six rules' come first.
  static func firstWrongStep(among suspects: [Finding]) -> Finding? {
    let recorded = suspects.filter(\.isRecorded).sorted { $0.precedes($1) }
    return roots(among: recorded).first ?? suspects.first { !$0.isRecorded }
  }

  private static func roots(among steps: [Finding]) -> [Finding] {
    steps.filter { step in !steps.contains { $0.refines(step) } }
  }

  var wrongLines: [SourcePosition] { steps.map(\.step.step.position) }

  /// Nil if the violation is no consequence of another step, or if the record shows no such step.
  ///
  /// - Parameter others: the violations of the group; a correct server may break a rule once one of them has happened.
  func cause(of violation: Finding, among others: [Finding] = []) -> Finding? {
    guard var cause = nearestCause(of: violation) else { return nil }
    while let harm = others.first(where: cause.mayFollow), let earlier = nearestCause(of: harm),
      earlier.isShown, earlier.precedes(cause)
    {
      cause = earlier
    }
    return cause
  }

  private func nearestCause(of violation: Finding) -> Finding? {
    guard let damage = Dependence(violation, judge) else {
      return InterruptedLeader(judge.record).explanation(of: violation)
    }
    let suspects = steps.lazy.filter { damage.includes($0.step) }.prefix(RecordJudge.lookaround).map {
      step, aspect in
      aspect.map { judge.narrowing(step, $0, dropping: [.inference, .lastLines, .everyStep, .voters]) }
        ?? step
    }
    let roots = Self.roots(among: Array(suspects))
    guard
      var cause = roots.first(where: \.isShown) ?? roots.first ?? damage.disjointQuorums
        ?? damage.otherCommand
    else { return nil }
    // Of two leaders without a quorum, either alone would have done no damage.
    if cause.values.ruleNumber == 3,
      roots.count(where: { $0.values.ruleNumber == 3 && $0.term == cause.term }) > 1
    {
      cause.premises.insert(.inference)
    }
    let cited = Set(([cause.step] + cause.evidence).map(\.position))
    cause.circumstances.decisions = damage.decisions
    cause.rest(on: cause.evidence + damage.decisions.filter { !cited.contains($0.position) })
    cause.circumstances.mayBeMisled =
      !cause.isCertain && !cause.circumstances.staleHolders.isEmpty && !hasMiscount
    return cause
  }

  /// Whether some commit lacks a quorum even if each follower acknowledges its whole log.
  private var hasMiscount: Bool {
    steps.contains { step, _ in
      if case .fewCopies = step.values { step.circumstances.staleHolders.isEmpty } else { false }
    }
  }
}

extension Finding {
  /// Whether lines contradict the step as they stand.
  var isShown: Bool { !restsOnAbsence && !premises.contains(.inference) }

  /// Whether a follower may take this step only because its leader should not have been elected.
  fileprivate func mayFollow(_ harm: Finding) -> Bool {
    guard harm.group == group, let indices = circumstances.indices, values.isFollowersStep else {
      return false
    }
    switch harm.values {
    case .twoLeaders(_, _, let contested): return contested == term
    case .leaderLacksCommitted(_, let led, _, let index, _, _):
      return led <= term && index >= indices.lowerBound
    default: return false
    }
  }

  /// Whether this step is the reason why another one is wrong, although it comes later in Raft's proof.
  fileprivate func refines(_ other: Finding) -> Bool {
    switch (values, other.values) {
    case (.acceptsAfterVote, .storesForeignEntry): step.server == other.step.server
    case (.acceptsAfterVote, .countsLaterTerm(_, let helper, _)),
      (.storesForeignEntry, .countsLaterTerm(_, let helper, _)):
      step.server == helper
    case (.forgetsVote, .fewVotes): step.server == other.step.server && term == other.term
    case (.removesAsLeader, .votesForStaleLog(let candidate, _, _)):
      step.server == candidate && !other.isShown
    default: false
    }
  }
}

extension Values {
  fileprivate var isFollowersStep: Bool {
    switch self {
    case .keepsConflict, .storesForeignEntry, .removesEntry, .commitsAhead: true
    default: false
    }
  }
}
