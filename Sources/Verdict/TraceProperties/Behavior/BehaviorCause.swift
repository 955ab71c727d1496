import TraceCore

/// Chooses among a behavior's findings the earliest one on which its failure depends.
struct BehaviorCause {
  let index: BehaviorIndex
  let findings: [BehaviorFinding]
  /// The violation of safety that is closest to the model checker's failure.
  let outcome: BehaviorFinding?
  let slice: FailureSlice
  private let failure: CheckedBehavior.Failure?
  /// The last step in which a server does something other than to restart.
  private let lastAction: Int
  private let endsInCrash: Bool
  /// The steps that happen before those of the slice.
  private let past: Set<Int>

  /// Nil if the behavior has no states.
  init?(_ behavior: CheckedBehavior, _ report: CheckReport) {
    guard let last = behavior.states.indices.last else { return nil }
    failure = behavior.failure
    index = BehaviorIndex(behavior, configurations: report.configurations)
    findings = index.findings(with: report)
    // A model checker stops in the first state that fails, but FizzBee may print a crash after it.
    let lastAction = index.changes.lastIndex { !$0.allSatisfy(\.restarts) } ?? last
    self.lastAction = lastAction
    endsInCrash = behavior.checker == "FizzBee" && lastAction < last
    let outcomes = findings.filter(\.isOutcome)
    let isOwnFailure = findings.contains { $0.step == last && $0.isProven && !$0.isOftenHarmless }
    // Earlier damage may be what the last step exposes, if that step changes a server of its proof.
    let changed = index.changes[last].map(\.id)
    let exposed = outcomes.last { finding in
      guard let violation = finding.violation, Damage(violation) != nil else { return false }
      return violation.witnesses.contains { changed.contains($0.server) }
    }
    outcome = outcomes.first { $0.step >= lastAction } ?? (isOwnFailure ? exposed : outcomes.last)
    slice = FailureSlice(index, outcome: outcome)
    past = index.causalPast(of: slice.deciding)
  }

  /// Whether the failure concerns the last state, and not what can or cannot follow it.
  var isAboutLastState: Bool { failure?.kind != .temporalProperty && failure?.kind != .deadlock }

  /// The finding that best explains the outcome, or else the last step.
  var cause: BehaviorFinding? {
    let deciding = findings.filter {
      slice.deciding.contains($0.step) && ($0.isSymptom || $0.step <= slice.clash ?? .max)
    }
    let lastProven = deciding.last { $0.isProven && !$0.isOftenHarmless }?.step
    let last = index.states.count - 1
    let admitted = deciding.filter { finding in
      if finding.isProven { return true }
      // Only harm, or the model checker's own failure, shows that a quorum was too small.
      if finding.dropsEntries, slice.losesQuorum, failure != nil {
        return slice.losses.contains(finding.step)
      }
      if finding.lacksMajority {
        return outcome != nil || failure != nil && finding.step == last && !index.mayHaveOwnQuorum(finding)
      }
      return finding.step <= lastProven ?? -1 && !finding.changesMembership
    }
    // If a server was in both quorums and voted wrongly, their size is not the cause.
    let quorumsOverlap =
      outcome != nil && admitted.contains { $0.breaks(.voteLogUpToDate, .voteIsKept, .restartKeepsVote) }
    let earlier = findings.filter { past.contains($0.step) && !$0.isSymptom && !$0.isOftenHarmless }
    let changes = findings.filter {
      outcome != nil && $0.changesMembership && slice.reconfigurations.contains($0.step)
    }
    // From the most direct explanation to the least.
    let choices = [
      admitted.first { !$0.isSymptom && !$0.isOftenHarmless && !(quorumsOverlap && $0.lacksMajority) },
      admitted.first { $0.dropsEntries && slice.losses.contains($0.step) },
      admitted.first { outcome == nil && $0.step == last && !$0.pullsLaterEntry },
      findings.first { outcome == nil && endsInCrash && $0.step == lastAction && $0.isProven },
      changes.first { !$0.breaks(.changeNeedsOwnCommit) },
      // That rule keeps a leader from missing the change of an earlier one.
      changes.last { change in
        index.reconfigurations.contains {
          slice.reconfigurations.contains($0.act.step) && $0.act.server != change.server
        }
      },
      earlier.first(where: \.isProven),
      admitted.first(where: \.isSymptom),
    ]
    return choices.lazy.compactMap(\.self).first
  }

  /// Whether the model checker's failure is known to depend on a step that `cause` chose.
  func failureDepends(on finding: BehaviorFinding) -> Bool {
    let last = index.states.count - 1
    guard isAboutLastState else { return false }
    if outcome?.step ?? -1 >= lastAction || finding.step == last { return true }
    return FailureSlice(index, outcome: nil).deciding.contains(finding.step)
      || outcome != nil && index.causalPast(of: [last]).contains(finding.step)
  }

  /// An append without a leader, if it copies the entry of a deposed one that then counts it.
  private func countedCopy(_ finding: BehaviorFinding) -> BehaviorFinding? {
    guard finding.breaks(.onlyLeaderAppends) else { return nil }
    for commit in findings {
      guard case .committedWithLaterTerm(let entry, _, finding.server, let term) = commit.fault,
        index.copies[entry]?.contains(where: { $0.step == finding.step }) == true
      else { continue }
      return BehaviorFinding(
        step: finding.step, server: finding.server,
        fault: .acceptedFromOldLeader(entry, leader: commit.server, ownTerm: term),
        evidence: finding.evidence + commit.evidence + [commit.step])
    }
    return nil
  }

  /// The step that wrote a wrong value, or that the six rules blame for a violated property; otherwise the finding itself.
  ///
  /// A finding that is no symptom yields only to an earlier step that is certainly behind the outcome.
  func tracedBack(_ finding: BehaviorFinding, in report: CheckReport) -> BehaviorFinding {
    if let writer = index.writer(behind: finding) ?? countedCopy(finding) { return writer }
    guard finding.violation != nil else { return finding }
    for symptom in [finding, outcome].compactMap(\.self) + findings.filter(\.isOutcome) {
      guard let cause = symptom.violation.flatMap(report.tracedCause), !cause.restsOnAbsence,
        cause.clash != symptom.violation?.clash,
        let step = index.step(at: cause.step.position)
      else { continue }
      // The events take a campaign for a vote.
      if index.asksItself, symptom.violation?.kind == .electionSafety { continue }
      let isBehind = cause.isCertain && step < finding.step && past.contains(step)
      guard symptom.fault == finding.fault || isBehind else { continue }
      let evidence = cause.evidence.compactMap { index.step(at: $0.position) }
      return BehaviorFinding(
        step: step, server: cause.step.server, fault: symptom.fault, evidence: evidence + symptom.evidence,
        traced: cause)
    }
    return finding
  }

  /// The finding to report if none explains the failure.
  var firstFault: BehaviorFinding? {
    findings.first { $0.isProven && !$0.isOftenHarmless } ?? findings.first(where: \.isProven)
  }

  /// The first finding of each kind that neither is the wrong step nor may follow from it.
  func unrelated(to wrong: BehaviorFinding?) -> [BehaviorFinding] {
    var rules: Set<RuleTable?> = []
    var steps = [wrong?.step]
    return findings.filter { finding in
      guard finding.isProven || finding.lacksMajority && finding.rule == wrong?.rule, !finding.isSymptom,
        finding.step < wrong?.step ?? 0 || finding.isOftenHarmless, steps[0] != finding.step,
        steps.last != finding.step
      else { return false }
      steps.append(finding.step)
      return rules.insert(finding.rule).inserted
    }
  }
}
