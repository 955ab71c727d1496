extension Ruling {
  /// Adds what the states of a model's behaviors show, and puts the wrong step of the first faulty one in front.
  ///
  /// The findings must be those of all events of the behaviors.
  ///
  /// - Parameter only: the properties that the user has chosen; odd steps without consequences then stay violations.
  mutating func considerBehaviors(only: [PropertyKind]? = nil) {
    frame.lacksVariables = frame.recording.behaviors.values.contains { !$0.missingParts.isEmpty }
    guard frame.recording.grants(.wholeStates) else { return }
    frame.isAboutStates = !frame.recording.behaviors.isEmpty
    for (group, behavior) in frame.recording.behaviors.sorted(by: { $0.key > $1.key }) {
      for id in behavior.states.lazy.flatMap(\.servers).compactMap(\.observation.configuration.value) {
        frame.configurations[id] = symbols[id]
      }
      for id in behavior.configurationEntries.values { frame.configurations[id] = symbols[id] }
      let index = BehaviorIndex(behavior, configurations: frame.configurations)
      let rules = SpecificationRules(index, TermRecord(index))
      objectToUnread(in: behavior, of: group, rules)
      objectToAssumedVoters(of: group, rules)
      if !behavior.states.isEmpty { blame(in: behavior, of: group, rules, only: only) }
    }
  }

  /// A finding must not need a variable which was not read (law 1).
  private mutating func objectToUnread(
    in behavior: CheckedBehavior, of group: GroupID, _ rules: SpecificationRules
  ) {
    // Two leaders of one epoch are a fault in any protocol that has both.
    guard behavior.resemblesRaft else {
      leaveOpen(.raft, coversSort: true) { $0.group == group && $0.property != .electionSafety }
      frame.conformance?.removeDeviations { $0.group == group }
      return
    }
    // Without the messages, the replay counts the votes and entries that servers still have, but they may have lost some since.
    let showsVotes = behavior.showsVotes
    let showsMessages = behavior.showsMessages
    guard !showsVotes || !showsMessages else { return }
    let confirmed = Set(
      rules.findings.filter { $0.lacksMajority || $0.breaks(.countedVotesArrived) }.map(\.position))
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
    refute(.everyVote, for: isVoid)
    frame.conformance?.removeDeviations(where: isVoid)
  }

  /// The events give each server one configuration, but the states may allow several, or hide it (law 1).
  private mutating func objectToAssumedVoters(of group: GroupID, _ rules: SpecificationRules) {
    let index = rules.index
    let small = rules.findings.filter(\.lacksMajority)
    let excused = Set(small.filter { $0.needs.contains(.ownConfiguration) }.map(index.step(of:)))
    let confirmed = Set(small.map(index.step(of:))).subtracting(excused).filter {
      $0 != index.unreadMembership
    }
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
    leaveOpen(.ownConfiguration, coversSort: true, for: isVoid)
    frame.conformance?.removeDeviations(where: isVoid)
    guard index.unreadMembership != nil else { return }
    for kind in [PropertyKind.leaderHasQuorum, .commitQuorum] {
      doubtedProperties[kind] = Needs.ownConfiguration.evidence
    }
  }

  private static let rulesAboutVoters: [Rule?] = [
    .leaderHasVotes, .commitNeedsQuorum, .campaignerIsVoter, .changeIsOneStep, .changeWaitsForCommit,
    .changeNeedsOwnCommit, .configurationIsLatest, .removedLeaderStepsDown,
  ]

  /// Chooses the fault that every output tells, and lets the report lead with it.
  private mutating func blame(
    in behavior: CheckedBehavior, of group: GroupID, _ states: SpecificationRules, only: [PropertyKind]?
  ) {
    let found = report
    let rules = states.joining(found)
    let lowersCommit = rules.index.changes.joined().contains(where: \.lowersCommitIndex)
    if lowersCommit || !rules.findings.isEmpty { frame.departingGroups.insert(group) }
    let last = LastStep(rules, failure: behavior.failure)
    let traced = last.tracedFault
    let fault = last.told(traced)
    frame.faults[group] = fault
    if let only {
      let last = LastStep(states.joining(found.restricted(to: only)), failure: behavior.failure)
      frame.faults[group] = last.told(last.tracedFault)
    }
    guard let fault, behavior.resemblesRaft else { return }

    let listsAll = found.conformance?.refutationCount == found.conformance?.refutations.count
    let isHarmless = traced == nil && rules.findings.allSatisfy { !$0.isProven || $0.isOftenHarmless }
    if only == nil, behavior.isWholeRunOfChecker, isHarmless, listsAll {
      return tolerate(Set(found.findings.filter { $0.group == group }), in: group, last)
    }
    let listed = rules.listed(for: fault.finding)
    if traced != nil { blame(listed?.position ?? fault.step.position, rules) }
    // A violated property stays the subject of the report unless the replay has refuted a step.
    let isWhole = behavior.missingParts.isEmpty && behavior.origin != .excerpt
    guard let status = found.conformance?.status, status == .violates || isWhole && found.violations.isEmpty
    else { return }
    if let listed { lead(with: listed) }
  }

  /// Makes the violations that a wrong step leads to cite it as their first unexplained line.
  private mutating func blame(_ line: SourcePosition, _ rules: SpecificationRules) {
    let first = rules.index.step(at: line) ?? 0
    for violation in rules.findings where !violation.isRefutation && rules.index.step(of: violation) >= first
    {
      if violation.mayFollowFault || violation.lacksMajority { blamedLines[violation] = line }
    }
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
  private mutating func tolerate(_ odd: Set<Finding>, in group: GroupID, _ last: LastStep) {
    frame.oddSteps[group] = last.unrelated(to: nil)
    leaveOpen(.harm, coversSort: true) { odd.contains($0.alone) }
  }
}

extension SpecificationRules {
  /// The refutation that the report lists for a cause: that of its step, or of the commit that it has misled.
  fileprivate func listed(for cause: Finding) -> Finding? {
    guard cause.isRefutation else { return nil }
    let own = findings.filter { $0.isRefutation && $0.sharesStep(with: cause) }
    var listed: Finding?
    switch cause.values {
    case _ where !cause.isRecorded: listed = cause
    case _ where cause.misledCommit != nil:
      listed = findings.first { $0.isRefutation && $0.lacksMajority && $0.step == cause.misledCommit }
    case .acceptsFromOldLeader: listed = own.first { $0.breaks(.onlyLeaderAppends) }
    default: listed = own.first { $0.rule == cause.rule }
    }
    guard var listed else { return nil }
    // The damage or the failure shows that the step is not taken on purpose.
    listed.needs = []
    listed.rest(on: listed.evidence)
    return listed
  }
}

extension CheckedBehavior {
  /// False for a trace that was only converted to states, which has no failure against which to weigh its steps.
  fileprivate var isWholeRunOfChecker: Bool {
    let isFromChecker = failure != nil || states.contains { $0.action?.module != nil }
    return isFromChecker && isChecked && droppedStates == 0
  }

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
