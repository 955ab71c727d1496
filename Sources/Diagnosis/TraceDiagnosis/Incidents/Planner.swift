import LoggedErrors
import TraceEvents
import TraceHistory

/// Chooses the advice for an incident's cause and program, and keeps the steps that fit what the ledger knows.
///
/// With two cluster IDs, a server is replaced only if it is alone with its ID, began in term 0 and never had a leader, and
/// the logs of the others show theirs.
struct Planner {
  let ledger: Ledger
  let seen: Observations
  let files: [FileErrors]
  /// The errors of a paste are not over because its last line is newer.
  let isPaste: Bool

  func addPlans(to incidents: inout [Incident]) {
    let hosts = PartyHosts(incidents.flatMap { $0.culprits + $0.reporters }, seen.group, files)
    for i in incidents.indices {
      incidents[i].plan = plan(for: incidents[i])
      incidents[i].plan.hosts = hosts
    }
  }

  private func plan(for incident: Incident) -> Plan {
    guard let cause = incident.cause else { return Plan() }
    let advisor = Advisor(files, citing: incident.lines)
    let (advice, emptyPlan) = advisor.advice(for: cause)
    var plan = emptyPlan
    plan.begin(with: advice, isOngoing: incident.isOngoing, about: incident.culprits)
    guard incident.isOngoing || isPaste && !incident.isEndShown else { return plan }
    plan.isConditional = incident.isGuess || !incident.isOngoing
    if isPaste {
      let usualCauses = advice.usualCauses.isEmpty ? cause.advice.usualCauses : advice.usualCauses
      plan.usualCauses = usualCauses.map {
        ($0.sign, Plan.Step(kind: .repair, advice: Advice.Step(text: $0.fix), subjects: incident.culprits))
      }
    }
    let backup = advisor.backup
    if !plan.isConditional, mayBeStray(incident) {
      func steps(wasAdded: Bool) -> [Plan.Step] {
        let replacement = advice.repair.first { $0.replacesStray(wasAdded: wasAdded) }
        let harmless = advice.repair.prefix { !$0.isDestructive }.filter { step in
          step.conditions.allSatisfy { $0 == .dataIsSaved }
        }
        var own = Plan()
        own.begin(with: advice, isOngoing: incident.isOngoing, about: incident.reporters)
        for step in replacement.map({ [$0] }) ?? harmless {
          own.add(step, about: incident.reporters, after: backup)
        }
        return own.steps
      }
      plan.stepsForStray = steps(wasAdded: false)
      plan.stepsForAddedStray = steps(wasAdded: true)
    }
    // The steps after a destructive one rely on it.
    let destroys =
      !plan.isConditional && allowsDestruction(incident)
      && advice.repair.contains { $0.isDestructive && fitsQuorum($0, incident) }
    if destroys, advice.repair.contains(where: \.needsConfirmedServer) { plan.isConditional = true }
    let allowed = advice.repair.prefix { destroys || !$0.isDestructive }
    // The advice for any system names the procedure, where this system's has only its destructive steps.
    let general = cause.advice.repair.prefix { !$0.isDestructive }
    for step in allowed.isEmpty ? general : allowed {
      let subjects = subjects(of: step, among: incident.culprits, isConditional: plan.isConditional)
      guard subjects.isEmpty == incident.culprits.isEmpty, fitsQuorum(step, incident),
        !step.conditions.contains(.subjectWasAdded)
      else { continue }
      plan.add(step, about: subjects, after: allowed.isEmpty ? advisor.generalBackup : backup)
    }
    return plan
  }

  /// Whether the only server of this cluster ID began in term 0 and never had a leader, so that it holds no writes.
  private func mayBeStray(_ incident: Incident) -> Bool {
    guard incident.cause?.name == "ClusterIDMismatch", incident.reporters.count == 1,
      seen.group.servers.count == 1,
      ledger.all(.elected, .leads, .hasLeader).isEmpty
    else { return false }
    let segments = seen.group.servers.flatMap(\.segments)
    return segments.compactMap(\.term).first?.rawValue == 0 && segments.allSatisfy { $0.leader == nil }
  }

  /// The culprits to which a step applies; one that starts a server is only for those that may be started.
  private func subjects(of step: Advice.Step, among culprits: [Party], isConditional: Bool) -> [Party] {
    guard step.conditions.contains(.subjectNotRunning) else { return culprits }
    let startable = culprits.filter(mayBeStarted)
    return isConditional ? startable.filter { !wouldFailAgain($0) } : startable
  }

  /// Whether a server is a member that is absent, and that no certain claim shows running.
  private func mayBeStarted(_ party: Party) -> Bool {
    // A former member that starts with its old data can split the cluster.
    let isFormer = party.server.map(seen.group.lifetimes.formerServers.contains) == true
    guard !isFormer, !ledger.holds(.removed, about: party) else { return false }
    guard ledger.current(.runs, .leads, about: party).allSatisfy(\.isGuess) else { return false }
    return seen.coverage.logs[party] == nil || ledger.holds(.down, .unreachable, about: party)
  }

  /// Whether a server has logged an error that does not pass by itself.
  private func wouldFailAgain(_ party: Party) -> Bool {
    seen.errors.problems.contains { $0.isUnrepaired && $0.reporter == party }
  }

  private func fitsQuorum(_ step: Advice.Step, _ incident: Incident) -> Bool {
    let absent =
      (step.needsConfirmedServer && incident.impact == .refusesWrites ? [] : incident.culprits)
      + ledger.current(.down, .unreachable).compactMap(\.subject)
    // A voter that is merely down may return with its data, so it does not justify a recovery.
    let mayHaveQuorum =
      hasQuorum(without: absent) ?? (absent.uniqued.count < Quorum.majority(of: Thresholds.usualVoters))
    if step.conditions.contains(.quorumWithoutSubject), !mayHaveQuorum { return false }
    return !step.conditions.contains(.quorumLost) || hasQuorum(without: incident.culprits) == false
  }

  /// Whether the other voters can form a quorum; nil if the logs do not show the voters.
  private func hasQuorum(without absent: [Party]) -> Bool? {
    guard let voters = ledger.latestVoters?.says.subjects else { return nil }
    return voters.count { !absent.contains($0) } >= Quorum.majority(of: voters.count)
  }

  /// Whether servers have lost their state while another leads; they need replacing even if they run again.
  private func isWipedBesideLeader(_ incident: Incident) -> Bool {
    incident.cause == Cause.emptyDataDirectory && ledger.holds(.leads) && seen.coverage.logs.count > 1
  }

  /// Whether the effect is as certain as the cause, and shows that a known server cannot go on as it is.
  private func allowsDestruction(_ incident: Incident) -> Bool {
    // Either side of a mismatch sees the other as the culprit.
    guard incident.cause?.name != "ClusterIDMismatch" else { return false }
    let isCertain = !incident.isEffectGuess || isWipedBesideLeader(incident)
    // A log without a line about Raft may be that of a client.
    guard isCertain, !incident.culprits.isEmpty,
      incident.culprits.allSatisfy({ $0.server != nil }),
      incident.impact == .refusesWrites
        || incident.culprits.allSatisfy({ !ledger.holds(.leads, about: $0) })
    else { return false }
    // The damaged server may be a copy, whose ID is that of a sound member.
    guard ledger.sufferings(from: .duplicateIdentity).isEmpty,
      !incident.culprits.contains(where: seen.hasSurplusLog)
    else { return false }
    switch incident.impact {
    case .down, .noLeader, .refusesWrites, .cutOff: return true
    // A program that only warns has often repaired the damage itself.
    case .failing:
      return incident.evidence.all(Problem.self).contains {
        $0.cause == incident.cause && $0.level > .warning
      }
    default: return false
    }
  }
}

extension Advice.Step {
  /// Whether it replaces whichever server the confirmation finds.
  fileprivate var needsConfirmedServer: Bool {
    conditions.contains(.quorumWithoutSubject) && !text.contains("{subject}")
  }

  /// Whether it replaces, in one step, a server that began a cluster of its own beside a working one.
  ///
  /// - Parameter wasAdded: whether the working cluster has added the server's machine as a new member.
  fileprivate func replacesStray(wasAdded: Bool) -> Bool {
    guard isDestructive, details.isEmpty, !conditions.contains(.quorumLost) else { return false }
    return wasAdded || !conditions.contains(.subjectWasAdded)
  }
}
