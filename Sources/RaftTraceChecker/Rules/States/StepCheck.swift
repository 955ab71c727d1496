import SafetyRules

/// Replays each group's record of terms against the six rules, and joins what they find to the replay's findings.
struct StepCheck {
  /// The properties that a wrong step can violate without any damage.
  static let properties: [PropertyKind] = [
    .oneVotePerTerm, .voteDurable, .termMonotonic, .voteUpToDate, .leaderHasQuorum, .commitMonotonic,
    .commitCurrentTerm, .commitQuorum, .followerCommitBound,
  ]

  private let symbols: TraceSymbols

  /// The steps that were added to the replay's findings.
  private(set) var proven: [Finding] = []
  private(set) var suspected: [Finding] = []
  private(set) var excused = ExcusedStates()
  private(set) var unusedEvidence: [UnusedEvidence] = []
  /// Whether a commit was compared with the lines of another server.
  private(set) var comparesCommits = false
  /// How many steps of all groups each part of the six rules has supported, found wrong or left undecided.
  private(set) var counts: [RecordJudge.Aspect: StepFindings.Count] = [:]
  /// The first step that was dropped, although it could have decided the verdict.
  private(set) var unjudged: UnjudgedLine?

  private var testCounts: [Rule: Int] = [:]

  /// - Parameter replayed: gets the proofs, and the counts of the tests.
  init(_ records: some Sequence<TermRecord>, beside replayed: inout ReplayResult, _ symbols: TraceSymbols) {
    self.symbols = symbols
    for record in records { check(record, beside: &replayed) }
    for (rule, count) in testCounts { replayed.credit(rule, count) }
  }

  /// The properties that a state would violate but for a habit, each with what would decide it.
  var doubtedProperties: [PropertyKind: String] {
    var needs: [PropertyKind: String] = [:]
    for kind in [PropertyKind.termMonotonic, .commitMonotonic] where !excused.losses.isEmpty {
      needs[kind] = "whether a reset term or commit index means a restart"
    }
    if !excused.lateLines.isEmpty { needs[.termMonotonic] = "whether a lower term was printed late" }
    for kind in [PropertyKind.commitMonotonic, .applyInOrder] where excused.firstFall != nil {
      needs[kind] = "whether a lower term or index was printed late"
    }
    for kind in suspected.compactMap(\.doubtedProperty) {
      needs[kind] = "the action behind a value that a state shows"
    }
    return needs
  }

  private mutating func noteUnjudged(in record: TermRecord) {
    let mayDecide = record.kinds.needs.suggests(.regularLines) || record.kinds.isComplete
    guard unjudged == nil, mayDecide, !record.kinds.declaresMessages else { return }
    let first = record.histories.compactMap(\.firstUnjudged).min()
    unjudged = first.map { UnjudgedLine(subject: .step, position: $0) }
  }

  private mutating func check(_ record: TermRecord, beside replayed: inout ReplayResult) {
    let judge = RecordJudge(record, Electorate(record, symbols), assuming: assumptions(for: record))
    let findings = StepFindings(judge)
    add(findings.proven, of: record, to: &replayed)
    credit(findings, judge)
    counts.merge(findings.counts) { $0.adding($1) }
    noteUnjudged(in: record)
    excused.consider(record)
    if raisesSuspicions(record) { suspected += findings.suspected }
    if raisesSuspicions(record) { suspected += repeatedApply(in: replayed, record).asList }
    if record.kinds.needs[.regularLines] == .open { suspected += contradictedAsWritten(record) }
    let hasPeers = record.histories.count > 1
    let countsCopies = findings.counts[.commitQuorum].map { $0.supported + $0.wrong > 0 } ?? false
    if record.coverage.committers.count > 1 || hasPeers && countsCopies { comparesCommits = true }
  }

  /// The steps that a native trace with the same lines would prove wrong; a guess may have missed a line, so they are suspected.
  private func contradictedAsWritten(_ record: TermRecord) -> [Finding] {
    let assumptions = assumptions(for: record).union(.everyChange)
    let judge = RecordJudge(record, Electorate(record, symbols), assuming: assumptions)
    return StepFindings(judge).suspected.filter {
      $0.withholdsVerdict && $0.premises == .everyChange && $0.rule == .commitNeedsCurrentTerm
    }
  }

  /// The first entry that a server applies again without a start between; the trace must show that starts have lines.
  private func repeatedApply(in replayed: ReplayResult, _ record: TermRecord) -> Finding? {
    let own = replayed.doubts.filter { $0.group == record.group && $0.needs == .everyRestart }
    let steps = own.compactMap { Finding(applyingAgain: $0, in: record) }
    // A service may ignore an entry that it is given twice in a row.
    let goingBack = steps.first {
      if case .appliesAgain(let index, let last) = $0.values { index < last } else { false }
    }
    guard var step = goingBack ?? steps.first else { return nil }
    if case .ruledOut(let line, let occasions) = record.habits[.restartsWithoutMark] {
      step.circumstances.answers = [
        Circumstances.Answer(habit: .restartsWithoutMark, line: line, occasions: occasions)
      ]
    }
    let isContradicted = goingBack != nil && !step.circumstances.answers.isEmpty
    return step.doubted(needing: .completeness, withholdsVerdict: isContradicted)
  }

  /// A model's states are judged with its failure, and a server's log shows too few steps for one to be missed.
  private func raisesSuspicions(_ record: TermRecord) -> Bool {
    record.kinds.needs.suggests(.regularLines) && !record.kinds.needs.denies(.harm)
      && !record.kinds.declaresMessages
  }

  private func assumptions(for record: TermRecord) -> Needs {
    var assumptions = record.declaredAssumptions
    if record.kinds.needs.suggests(.everyChange) { assumptions.insert(.everyChange) }
    if raisesSuspicions(record) { assumptions.formUnion([.declarable, .noHabits, .durability]) }
    let mayLackLastLines = record.recording.denies(.lastLines) && !record.kinds.isOrdered
    if mayLackLastLines { assumptions.remove(.lastLines) }
    let isSampled =
      record.kinds.statesShow(.standing) && record.coverage.skipsCampaigns && !record.kinds.isComplete
    if isSampled || record.kinds.needs.denies(.everyStep) { assumptions.remove(.everyStep) }
    return assumptions
  }

  /// Messages refine the blame, so a finding of the replay stands for the steps from its line on.
  private mutating func add(_ steps: [Finding], of record: TermRecord, to replayed: inout ReplayResult) {
    guard !steps.isEmpty else { return }
    let refuted = replayed.conformance.departures.filter { $0.group == record.group }

    let refining = replayed.conformance.refutations.filter {
      record.kinds.hasReplies && $0.group == record.group
    }
    let order = LineOrder(symbols)
    let known = replayed.contradictions.filter {
      $0.group == record.group && !$0.premises.contains(.everyChange)
    }

    var refutations: [Finding] = []
    for step in steps {
      let violation = step.violation
      let isRefined = refining.contains { !order.isLater($0.position, than: step.step.position) }
      let isRefuted = refuted.contains { record.isLine($0.step, of: step) }
      let isNew = !isRefuted && !isRefined
      let isBlamed = known.contains { found in
        let blamed = found.witnesses.filter { $0.position == found.firstUnexplained }
        return found.property == violation?.property
          && blamed.contains { record.isLine($0, of: step) }
      }
      if isNew, record.kinds.isComplete || violation == nil { refutations.append(step) }
      if isNew, !isBlamed { proven.append(step) }
      guard var found = violation, !isBlamed, !isRefined || isRefuted else { continue }
      let assumesOffice = !step.premises.isEmpty && step.place.map { record[$0].isTermExact } == false
      if assumesOffice { found.premises.insert(.everyStepDown) }
      replayed.contradictions.append(found)
      replayed.contradictions += record.voteLost(in: step).asList
    }
    replayed.add(refutations)
  }

  /// A quorum has held only if each decision was counted, among declared voters, in a trace in which it could have failed.
  private mutating func credit(_ findings: StepFindings, _ judge: RecordJudge) {
    let kinds = judge.record.kinds
    for (aspect, rule) in [
      (RecordJudge.Aspect.vote, Rule.voteLogUpToDate), (.commitTerm, .commitNeedsCurrentTerm),
    ] {
      guard let count = findings.counts[aspect] else { continue }
      testCounts[rule, default: 0] += count.supported
    }
    let quorums: [(RecordJudge.Aspect, Rule, UnusedEvidence.Reason, hasReplies: Bool)] = [
      (.election, .leaderHasVotes, .uncountedVotes, kinds.hasVoteReplies),
      (.commitQuorum, .commitNeedsQuorum, .uncountedCopies, kinds.hasAcknowledgements),
    ]
    for (aspect, rule, reason, hasReplies) in quorums where !hasReplies && !kinds.declaresMessages {
      guard let count = findings.counts[aspect] else { continue }
      if kinds.isComplete, judge.electorate.isExact, count.unknown == 0 {
        testCounts[rule, default: 0] += count.supported
      }
      guard count.unknown > 0, raisesSuspicions(judge.record),
        let first = count.firstUnknown
      else { continue }
      unusedEvidence.note(reason, server: first.server, at: first.position)
    }
  }
}

extension TermRecord {
  /// Whether a line is that of a step, or that of an action which the step's state stands for.
  fileprivate func isLine(_ line: Witness, of step: Finding) -> Bool {
    if line.position == step.step.position { return true }
    guard let state = step.place.map({ self[$0] }) else { return false }
    let isOwn = line.server == step.step.server && line.position.file == state.position.file
    return isOwn && (state.firstRank..<state.rank).contains(line.position.rank)
  }
}

extension Finding {
  fileprivate init?(applyingAgain line: Finding, in record: TermRecord) {
    guard case .index(let next)? = line.expected,
      case .index(let index)? = line.found,
      let history = record.histories(of: line.server).first
    else { return nil }
    let states = record.histories[history].states
    let place = TermRecord.Place(
      history: history, index: states.lastIndex { $0.position <= line.position } ?? 0)
    self.init(
      .appliesAgain(index, after: next.previous), of: line.step, at: place, in: record[place].term,
      group: line.group,
      because: line.causes, assuming: .answers)
  }
}
