import RaftModel
import TraceFormat

/// Snapshots and memberships.
extension ScheduleBuilder {
  mutating func takeSnapshotTaken(_ shown: Snapshot, _ line: Line) -> Int? {
    let i = line.server
    features.options.hasSnapshots = true
    self[i].log.compact(into: packets.snapshot(shown, of: i), keepsSuffix: true)
    self[i].logChanges()
    return begin(.takeSnapshot(i), at: i, line)
  }

  mutating func takeSnapshotInstalled(_ shown: Snapshot, _ line: Line) -> Int? {
    let i = line.server
    features.options.hasSnapshots = true
    var snapshot = packets.snapshot(shown, of: i)
    var step = steps.open(of: i)
    if survey.hides(.installSnapshotRequest) {
      step = implyInstallation(snapshot, line) ?? step
    } else if let received = step.flatMap({ steps[$0].action.received }),
      received.kind == .installSnapshotRequest, !isOwn,
      received.snapshot.position.index == snapshot.position.index
    {
      snapshot = received.snapshot
    }
    let end = snapshot.position.index
    let last = line.event.observation.lastLogIndex.value
    let keepsSuffix = last.map { $0 > end } ?? (self[i].log.term(at: end) == snapshot.position.term)
    self[i].log.compact(into: snapshot, keepsSuffix: keepsSuffix)
    if self[i].commitIndex < end { self[i].commitIndex = end }
    if self[i].lastApplied < end { self[i].lastApplied = end }
    self[i].logChanges()
    return join(line, step)
  }

  // MARK: Configurations

  mutating func takeProposal(_ change: ConfigurationChange, _ line: Line) -> Int? {
    let i = line.server
    let target = numbers.membership(change.configuration)
    features.note(target)
    let membership = self[i].log.membership
    let leaves =
      membership.isJoint && !target.isJoint && target.voters == membership.voters
      && target.learners == membership.learners
    if !leaves { implyAbortedTransfer(at: i) }
    let goal = Membership(voters: target.voters, learners: target.learners)
    let step = begin(leaves ? .leaveJointMembership(i) : .changeMembership(i, to: goal), at: i, line)
    steps[step].proposal = target
    return step
  }

  /// If the trace shows no proposals, treats a leader's new configuration as one.
  mutating func takeConfigurationInUse(_ change: ConfigurationChange, _ line: Line) -> Int? {
    let i = line.server
    let target = numbers.membership(change.configuration)
    guard target != self[i].log.membership else { return join(line) }
    features.note(target)
    guard self[i].role == .leader, !survey.events.contains(.configurationProposed),
      let step = steps.open(of: i)
    else {
      learn(target, at: change.index.value, i)
      return join(line)
    }
    if case .clientAppend = steps[step].action, steps[step].hasAppended {
      let index = change.index.value ?? self[i].log.lastIndex
      guard index == self[i].log.lastIndex else { return join(line) }
      let goal = Membership(voters: target.voters, learners: target.learners)
      steps[step].action =
        self[i].log.membership.isJoint && !target.isJoint
        ? .leaveJointMembership(i) : .changeMembership(i, to: goal)
      learn(target, at: index, i)
      return join(line, step)
    }
    return join(line)
  }

  /// Marks the entry at an index as carrying a configuration.
  private mutating func learn(_ membership: Membership, at index: LogIndex?, _ i: ServerID) {
    guard let index, let entry = self[i].log[index], !entry.isMembership, !isOwn else { return }
    self[i].log.replace(at: index, with: .membership(term: entry.term, membership))
  }
}
