import SafetyRules

/// The step after which a model checker stopped, and the findings that concern the values which it changes.
///
/// A specification's own invariant names no entry and no election, so these findings stand in for those of a `Dependence`.
struct LastStep {
  private let findings: BehaviorFindings
  /// Whether the model checker reports a failure.
  private let fails: Bool
  let step: Int
  /// A model checker stops in the first state that fails, but FizzBee may print a crash after it.
  let lastAction: Int

  private var index: BehaviorIndex { findings.index }

  init(_ findings: BehaviorFindings, fails: Bool) {
    self.findings = findings
    self.fails = fails
    step = findings.index.states.count - 1
    lastAction = findings.index.changes.lastIndex { !$0.allSatisfy(\.restarts) } ?? step
  }

  /// The violation of safety that is closest to the failure.
  var outcome: BehaviorFinding? {
    let outcomes = findings.all.filter(\.isOutcome)
    if let own = outcomes.first(where: { $0.step >= lastAction }) { return own }
    let isWrongItself = findings.all.contains { $0.step == step && $0.isProven && !$0.isOftenHarmless }
    guard isWrongItself else { return outcomes.last }
    // Earlier damage may be what the step exposes, if it changes a server of that proof.
    let changed = index.changes[step].map(\.id)
    return outcomes.last { finding in
      guard let violation = finding.violation, Damage(violation) != nil else { return false }
      return violation.witnesses.contains { changed.contains($0.server) }
    }
  }

  /// The findings that may explain the failure; one that a variant of Raft allows needs a proven fault or a loss after it.
  var suspects: [BehaviorFinding] {
    let related = findings.all.filter(isRelated)
    let lastProven = related.last { $0.isProven && !$0.isOftenHarmless }?.step ?? -1
    let admitted = related.filter { finding in
      if finding.dropsEntries, fails, endsQuorum(finding) { return true }
      if finding.isOftenHarmless {
        return finding.isProven && finding.step == step && !finding.pullsLaterEntry
      }
      if finding.isProven { return true }
      if finding.lacksMajority {
        return fails && finding.step == step && !findings.record.mayHaveOwnQuorum(finding)
      }
      return finding.step <= lastProven && !finding.changesMembership
    }
    guard admitted.isEmpty, index.hasCalls else { return admitted }
    return findings.all.filter { $0.step == lastAction && $0.isProven }
  }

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

  private func isRelated(_ finding: BehaviorFinding) -> Bool {
    guard finding.step != step else { return true }
    guard let faulty = finding.faulty else { return false }
    let elected = (index.elections[faulty.term] ?? []).filter { $0.step == step }.map(\.server)
    switch faulty.fault {
    case .votesForStaleLog(let candidate, _, _): return elected.contains(candidate)
    case .countsForeignVote: return elected.contains(finding.server)
    default: return indices.contains { faulty.indices?.contains($0) == true }
    }
  }

  /// Whether a step removes a committed entry for good, which no quorum then has.
  private func endsQuorum(_ loss: BehaviorFinding) -> Bool {
    committedEntries.contains { entry, commit in
      let removal = index.lastChange(of: loss.server, through: step) {
        $0.removedEntries.contains { $0.position == .known(entry) }
      }
      let holders = index.states[step].servers.filter { !$0.lacks(entry) }.map(\.id)
      let isLost = removal?.step == loss.step && !holders.contains(loss.server)
      return isLost && index.support(forCommit: commit, storedBy: holders) == .contradicted
    }
  }
}
