import TraceFormat

extension CheckReport {
  /// What the violations and suspicions mean for the data of each group.
  var checkedData: [GroupID: CheckedData] {
    var found: [GroupID: CheckedData] = [:]
    for loss in possibleLosses {
      found[loss.group, default: CheckedData()].mayLackCommits = true
      found[loss.group]?.lackingLeaders.append(loss.leader)
    }
    if case .undecidedRestart(let restart, _)? = reservation {
      found[restart.group, default: CheckedData()].mayBeViolated = true
    }
    for group in groupsViolatingInOrder { found[group, default: CheckedData()].mayBeViolated = true }
    for violation in violations {
      found[violation.group, default: CheckedData()].add(violation, isProven: verdict == .violates)
    }
    return found
  }
}

extension CheckedData {
  fileprivate mutating func add(_ found: Finding, isProven: Bool) {
    if found.property?.isAboutCommittedEntries == true { mayLackCommits = true }
    guard isProven else { return }
    violation = violation ?? found.witnesses.last?.position
    guard case .leaderLacksCommitted(let leader, _, _, _, _, _) = found.values else { return }
    lackingLeaders.append(leader)
    for witness in found.witnesses {
      guard case .committed(let index, _) = witness.statement else { continue }
      if index > lostCommit?.index ?? .zero { lostCommit = (index, witness.position) }
    }
  }
}

extension PropertyKind {
  /// Whether a violation means that a committed entry was lost or replaced.
  var isAboutCommittedEntries: Bool {
    [
      .committedNeverOverwritten, .leaderCompleteness, .stateMachineSafety, .stateHashAgrees, .commitLeLast,
      .ackedSurvives,
    ].contains(self)
  }
}
