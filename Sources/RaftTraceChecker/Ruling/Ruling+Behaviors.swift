extension Ruling {
  /// Adds what the states of a model's behaviors show, and puts the wrong step of the first faulty one in front.
  ///
  /// The findings must be those of all events of the behaviors.
  ///
  /// - Parameter isStrict: whether odd steps without consequences stay violations.
  mutating func considerBehaviors(isStrict: Bool = false) {
    frame.lacksVariables = symbols.run.behaviors.values.contains { !$0.missingParts.isEmpty }
    guard symbols.run.kind == .model else { return }
    frame.isAboutStates = !symbols.run.behaviors.isEmpty
    for (group, behavior) in symbols.run.behaviors.sorted(by: { $0.key > $1.key }) {
      for id in behavior.states.lazy.flatMap(\.servers).compactMap(\.observation.configuration.value) {
        frame.configurations[id] = symbols[id]
      }
      for id in behavior.configurationEntries.values { frame.configurations[id] = symbols[id] }
      objectToUnread(in: behavior, of: group)
      objectToAssumedVoters(in: behavior, of: group)
      if behavior.resemblesRaft { addFindings(of: behavior, isStrict: isStrict) }
    }
  }

  /// A finding must not need a variable which was not read (law 1).
  private mutating func objectToUnread(in behavior: CheckedBehavior, of group: GroupID) {
    // Two leaders of one epoch are a fault in any protocol that has both.
    guard behavior.resemblesRaft else {
      raise(
        Objection(need: "a variable or a message that only Raft has", coversSort: true)
      ) { $0.group == group && $0.property != .electionSafety }
      frame.conformance?.removeDeviations { $0.group == group }
      return
    }
    // Without the messages, the replay counts the votes and entries that servers still have, but they may have lost some since.
    let showsVotes = behavior.showsVotes
    let showsMessages = behavior.showsMessages
    guard !showsVotes || !showsMessages else { return }
    let index = BehaviorIndex(behavior, configurations: frame.configurations)
    let confirmed = Set(
      BehaviorRecord(index).stateFindings.filter { $0.lacksMajority || $0.breaks(.countedVotesArrived) }
        .map { index.states[$0.step].position })
    func isUnproven(_ rules: [Rule], at position: SourcePosition?) -> Bool {
      let needsVotes = rules.contains { [.leaderHasVotes, .countedVotesArrived].contains($0) }
      if needsVotes, !showsVotes { return true }
      guard !showsMessages, needsVotes || rules.contains(.commitNeedsQuorum), let position else {
        return false
      }
      return !confirmed.contains(position)
    }
    func isVoid(_ finding: Finding) -> Bool {
      finding.group == group && isUnproven(finding.rules, at: finding.step.position)
    }
    // Votes that were not read contradict nothing.
    raise(
      Objection(need: "the servers' votes and messages", isShown: true), to: isVoid)
    frame.conformance?.removeDeviations(where: isVoid)
  }

  /// The events give each server one configuration, but the states may allow several, or hide it (law 1).
  private mutating func objectToAssumedVoters(in behavior: CheckedBehavior, of group: GroupID) {
    let index = BehaviorIndex(behavior, configurations: frame.configurations)
    let record = BehaviorRecord(index)
    let small = record.stateFindings.filter(\.lacksMajority)
    let excused = Set(small.filter(record.mayHaveOwnQuorum).map(\.step))
    let confirmed = Set(small.map(\.step)).subtracting(excused).filter { $0 != index.unreadMembership }
    let doubts =
      [index.unreadMembership, index.reconfigurations.first?.act.step].compactMap(\.self) + excused
    guard let first = index.configurationEntries.isEmpty ? doubts.min() : 0 else { return }
    func isUnproven(_ rule: Rule?, at position: SourcePosition?) -> Bool {
      let step = position.flatMap(index.step) ?? first
      return Self.rulesAboutVoters.contains(rule) && step >= first && !confirmed.contains(step)
    }
    func isVoid(_ finding: Finding) -> Bool {
      guard finding.group == group else { return false }
      if finding.isRefutation { return finding.rules.contains { isUnproven($0, at: finding.position) } }
      return isUnproven(finding.rule, at: finding.witnesses.map(\.position).max())
    }
    let need = "the configuration that each server uses"
    raise(Objection(need: need, coversSort: true), to: isVoid)
    frame.conformance?.removeDeviations(where: isVoid)
    guard index.unreadMembership != nil else { return }
    for kind in [PropertyKind.leaderHasQuorum, .commitQuorum] { doubtedProperties[kind] = need }
  }

  private static let rulesAboutVoters: [Rule?] = [
    .leaderHasVotes, .commitNeedsQuorum, .campaignerIsVoter, .changeIsOneStep, .changeWaitsForCommit,
    .changeNeedsOwnCommit, .configurationIsLatest, .removedLeaderStepsDown,
  ]

  /// Makes the violations that a wrong step leads to cite it as their first unexplained line.
  private mutating func blame(_ cause: BehaviorFinding, among findings: BehaviorFindings) {
    let line = cause.refutation?.position ?? findings.index.states[cause.step].position
    let first = findings.index.step(at: line) ?? cause.step
    let later = findings.all.filter { $0.step >= first && ($0.isSymptom || $0.lacksMajority) }
    for violation in later.compactMap(\.violation) { blamedLines[violation] = line }
  }

  private mutating func addFindings(of behavior: CheckedBehavior, isStrict: Bool) {
    for violation in BehaviorIndex(behavior, configurations: frame.configurations).violationsInLogs {
      guard let i = frame.properties.firstIndex(where: { $0.kind == violation.property }),
        !standing.contains(where: { $0.property == violation.property })
      else { continue }
      frame.properties[i].facts += 1
      add([violation])
    }
    let found = report
    let conformance = found.conformance
    guard let tracer = BehaviorTracer(behavior, found) else { return }
    let proven = tracer.findings.all.filter(\.isProven)
    let traced = tracer.explanation?.cause
    guard let cause = traced ?? tracer.findings.firstFault else { return }
    // A trace that was only converted to states has no failure against which to weigh its steps.
    let isFromChecker = behavior.failure != nil || behavior.states.contains { $0.action?.module != nil }
    if !isStrict, isFromChecker, behavior.isChecked, behavior.droppedStates == 0,
      traced == nil,
      proven.allSatisfy(\.isOftenHarmless), conformance?.refutationCount == conformance?.refutations.count
    {
      return tolerate(proven, among: tracer.findings)
    }
    if let traced { blame(traced, among: tracer.findings) }
    // A violated property stays the subject of the report unless the replay has refuted a step.
    let isWhole = behavior.missingParts.isEmpty && behavior.origin != .excerpt
    guard let conformance, conformance.status == .violates || isWhole && found.violations.isEmpty else {
      return
    }
    if let refutation = cause.refutation { lead(with: refutation) }
  }

  /// Puts a step in front, and adds it if the replay has no refutation for its line and rule.
  private mutating func lead(with step: Finding) {
    let known = standing.first {
      $0.isRefutation && $0.position == step.position && $0.rule == step.rule
    }
    if known == nil { add([step]) }
    leadingSteps = leadingSteps.suffix(ConformanceResult.refutationMaximum) + [known?.alone ?? step]
  }

  /// Lists odd steps apart from the violations; their properties neither hold nor count as violated.
  private mutating func tolerate(_ odd: [BehaviorFinding], among findings: BehaviorFindings) {
    let faults = Set(odd.map(\.ground))
    frame.oddSteps[findings.index.group] = findings.unrelated(to: nil).map(findings.index.wrongStep)
    raise(
      Objection(need: "harm from the steps that depart from it", coversSort: true)
    ) {
      faults.contains($0.isRefutation ? .refuted($0.alone) : .violated($0.alone))
    }
  }
}

extension CheckedBehavior {
  /// Whether every server's vote was read in every state.
  fileprivate var showsVotes: Bool {
    states.allSatisfy { $0.servers.allSatisfy(\.observation.votedFor.isKnown) }
  }

  /// Whether there is a network, and all that passed through it was understood.
  fileprivate var showsMessages: Bool {
    guard let name = usedVariables["messages"] else { return false }
    return states.dropFirst().allSatisfy {
      !$0.differences.contains { $0.variable == name && $0.part == nil }
    }
  }

  /// Whether the states have something that only Raft has; many protocols have an epoch, a leader or a log, and other rules.
  package var resemblesRaft: Bool {
    let term = usedVariables["currentTerm"] ?? ""
    let isTerm = term.mentions("term")
    let isRaftsTerm = term.mentions("currentterm")
    return states.isEmpty
      || states.contains { state in
        state.events.contains { $0.kind.message != nil }
          || state.servers.contains { server in
            let hasRole = server.observation.role.isKnown
            let hasEntry = server.log?.last?.term.isKnown == true
            return server.has(.candidate) || server.shownVote != nil || hasRole && (hasEntry || isTerm)
              || isRaftsTerm && (hasEntry || server.observation.votedFor.isKnown)
          }
      }
  }
}

extension Finding {
  package var violatesGuarantee: Bool { property.map(PropertyKind.guarantees.contains) ?? false }
}

extension PropertyKind {
  /// The five properties of Figure 3.
  package static let guarantees: [PropertyKind] = [
    .electionSafety, .leaderAppendOnly, .logMatching, .leaderCompleteness, .stateMachineSafety,
  ]
}
