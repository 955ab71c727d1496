extension BehaviorIndex {
  /// What is wrong with a change, and the earlier step that shows this.
  func fault(of change: Reconfiguration) -> (fault: MembershipFault, evidence: Act?)? {
    let act = change.act
    guard let leader = states[act.step - 1][act.server], let new = configurations[change.new] else {
      return nil
    }
    if let id = change.old, let old = configurations[id] {
      guard !old.hasVoters(of: new) else { return nil }
      let previous = reconfigurations.last { $0.new == id && $0.act.step < act.step }?.act
      if !old.overlaps(new) { return (.quorumsApart(from: id), previous) }
      if isUncommitted(id, at: leader, before: act) { return (.previousIsUncommitted(id), previous) }
      let behind = firstCommits.filter { entry, commit in
        commit.step < act.step && commit.term <= act.term
          && !Quorum.isReached(in: old) { states[act.step][$0]?.lacks(entry) != true }
      }
      if let (entry, commit) = behind.max(by: { $0.key < $1.key }) {
        return (.entryLeftBehind(entry, current: id), commit)
      }
    }
    guard let commit = leader.observation.commitIndex.value, !new.isJoint,
      commit == .zero || (leader.entry(at: commit)?.term.value).isKnownBelow(act.term)
    else { return nil }
    return (.noCommitInTerm(act.term), election(of: act.server, in: act.term, through: act.step))
  }

  private func isUncommitted(_ id: ConfigurationID, at leader: BehaviorState.Server, before act: Act) -> Bool
  {
    let entry = loggedConfigurations(of: leader).last?.entry
    if let entry, leader.observation.commitIndex.isKnown {
      return firstCommits[entry]?.step ?? .max > act.step
    }
    let users = (entry.flatMap { copies[$0] } ?? adoptions[id] ?? []).filter { $0.step < act.step }.map(
      \.server)
    return configurations[id].map { !Quorum.isReached(in: $0) { users.contains($0) } } ?? false
  }
}

extension Configuration {
  /// Whether each quorum shares a server with each quorum of the other.
  fileprivate func overlaps(_ other: Configuration) -> Bool {
    [voters, outgoingVoters].contains { own in
      [other.voters, other.outgoingVoters].contains { theirs in
        let common = own.count(where: theirs.contains)
        let needed = [own, theirs].map { max(0, Quorum.majority(of: $0.count) - ($0.count - common)) }
        return !own.isEmpty && !theirs.isEmpty && needed[0] + needed[1] > common
      }
    }
  }
}
