import SafetyRules

/// The step after which a model checker stopped, and the findings that concern the values which it changes.
///
/// A specification's own invariant names no entry and no election, so these findings stand in for those of a `Dependence`.
struct LastStep {
  let rules: SpecificationRules
  private let failure: CheckedBehavior.Failure?
  let step: Int
  /// A model checker stops in the first state that fails, but FizzBee may print a crash after it.
  private let lastAction: Int

  private var index: BehaviorIndex { rules.index }

  init(_ rules: SpecificationRules, failure: CheckedBehavior.Failure?) {
    self.rules = rules
    self.failure = failure
    step = rules.index.states.count - 1
    lastAction = rules.index.changes.lastIndex { !$0.allSatisfy(\.restarts) } ?? step
  }

  /// The violation of safety that is closest to the failure.
  var damage: Finding? {
    let harms = rules.findings.filter(\.isHarm)
    if let own = harms.first(where: { index.step(of: $0) >= lastAction }) { return own }
    let isWrongItself = rules.findings.contains { isLast($0) && $0.isProven && !$0.isOftenHarmless }
    guard isWrongItself else { return harms.last }
    // Earlier damage may be what the step exposes, if it changes a server of that proof.
    let changed = index.changes[step].map(\.id)
    return harms.last { Damage($0) != nil && $0.witnesses.contains { changed.contains($0.server) } }
  }

  /// The findings that may explain the failure; one that a variant of Raft allows needs a proven fault or a loss after it.
  var suspects: [Finding] {
    let fails = failure != nil
    let related = rules.findings.filter(isRelated)
    let lastProven = related.last { $0.isProven && !$0.isOftenHarmless }.map(index.step(of:)) ?? -1
    let admitted = related.filter { finding in
      if finding.dropsEntries, fails, endsQuorum(finding) { return true }
      if finding.isOftenHarmless {
        return finding.isProven && isLast(finding) && !finding.premises.contains(.harm)
      }
      if finding.isProven { return true }
      if finding.lacksMajority {
        return fails && isLast(finding) && !finding.needs.contains(.ownConfiguration)
      }
      return index.step(of: finding) <= lastProven && !finding.changesMembership
    }
    guard admitted.isEmpty, index.hasCalls else { return admitted }
    return rules.findings.filter { index.step(of: $0) == lastAction && $0.isProven }
  }

  /// Whether the model checker's failure depends on the cause of this damage, or of the step itself.
  func depends(on cause: Finding, through damage: Finding?) -> Bool {
    guard failure.isAboutLastState else { return false }
    guard let damage, index.step(of: damage) < lastAction else { return true }
    return index.causalPast(of: [step]).contains(index.step(of: cause))
  }

  private func isLast(_ finding: Finding) -> Bool { index.step(of: finding) == step }

  /// The steps that create and commit the entries at the indices which the step changes.
  var landmarks: [Int] {
    committedEntries.flatMap { [$0.commit.step, index.copies[$0.entry]?.first?.step] }.compactMap(\.self)
  }

  private var indices: [LogIndex] {
    index.changes[step].flatMap {
      [$0.newCommit?.index, $0.removedEntries.first?.index, $0.addedEntries.first?.index]
    }.compactMap(\.self)
  }

  private var committedEntries: [(entry: LogPosition, commit: BehaviorIndex.Act)] {
    let indices = indices
    return index.firstCommits.filter { indices.contains($0.key.index) }.sorted { $0.key < $1.key }.map {
      (entry: $0.key, commit: $0.value)
    }
  }

  private func isRelated(_ finding: Finding) -> Bool {
    guard !isLast(finding) else { return true }
    guard finding.isRecorded else { return false }
    let elected = (index.elections[finding.term] ?? []).filter { $0.step == step }.map(\.server)
    switch finding.values {
    case .votesForStaleLog(let candidate, _, _): return elected.contains(candidate)
    case .countsForeignVote: return elected.contains(finding.server)
    default: return indices.contains { finding.circumstances.indices?.contains($0) == true }
    }
  }

  /// Whether a step removes a committed entry for good, which no quorum then has.
  private func endsQuorum(_ loss: Finding) -> Bool {
    committedEntries.contains { entry, commit in
      let removal = index.lastChange(of: loss.lastLine.server, through: step) {
        $0.removedEntries.contains { $0.position == .known(entry) }
      }
      let holders = index.states[step].servers.filter { !$0.lacks(entry) }.map(\.id)
      let isLost = removal?.step == index.step(of: loss) && !holders.contains(loss.lastLine.server)
      return isLost && index.support(forCommit: commit, storedBy: holders) == .contradicted
    }
  }
}

extension CheckedBehavior.Failure? {
  /// Whether a failure concerns the last state, and not what can or cannot follow it.
  var isAboutLastState: Bool { self?.kind != .temporalProperty && self?.kind != .deadlock }
}
