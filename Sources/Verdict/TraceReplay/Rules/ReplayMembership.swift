import TraceCore

/// Membership changes: one step at a time, each in effect as soon as it is in the log.
///
/// Raft §6 · dissertation §4.1, §4.3.
extension Replay {
  /// A leader adds an entry with a configuration.
  mutating func propose(_ change: ConfigurationChange, _ line: ReplayLine) {
    let s = line.slot
    guard isChecked(line) else { return }
    defer { servers[s].configuration = change.configuration }
    guard let index = change.index.value, let term = servers[s].term else { return configurations.lose() }
    let position = LogPosition(term: term, index: index)
    let misses = misses(of: change, line)
    let keepsVoters = servers[s].configuration.map {
      symbols[$0].hasVoters(of: symbols[change.configuration])
    }
    configurations.note(
      change.configuration, at: position, mayChangeVoters: keepsVoters != true, servers[s].group)
    findings.tested()
    if !misses.isEmpty {
      findings.refute(
        line, .configurationIs(change.configuration), misses,
        because: [servers[s].lines.role, servers[s].lines.commit])
    }
    servers[s].configurationEntry = position
    servers[s].lines.proposal = line.witness(.configurationIs(change.configuration))
  }

  /// Derives the configuration from the log if no line shows it; it becomes unknown if the log's entries are uncertain.
  mutating func followConfiguration(_ line: ReplayLine) {
    let s = line.slot
    guard isChecked(line), !line.kinds.showsConfigurations, !line.event.observation.configuration.isKnown
    else {
      return
    }
    if case .configurationProposed = line.event.kind { return }
    // A leader keeps what it has added.
    if servers[s].role == .leader, let own = servers[s].configurationEntry, own.term == servers[s].term {
      return
    }
    guard configurations.mayBe(in: servers[s].log, servers[s].group) else { return }
    servers[s].configuration = configurations.latest(in: servers[s].log, servers[s].group)?.configuration
  }

  /// Whether the source changes its membership as the paper does.
  private func isChecked(_ line: ReplayLine) -> Bool {
    line.dialect.configurationUse == .onAppend && !line.has(.quorumsInEveryConfiguration)
  }

  private func misses(of change: ConfigurationChange, _ line: ReplayLine) -> [NearMiss] {
    let s = line.slot
    guard let known = servers[s].configuration, let role = servers[s].role else { return [] }
    if role != .leader {
      return [NearMiss(of: .onlyLeaderAppends, expected: .role(.leader), found: .role(role))]
    }
    let (old, new) = (symbols[known], symbols[change.configuration])
    var misses: [NearMiss] = []
    if !old.isOneStep(to: new) {
      misses.append(
        NearMiss(
          of: .changeIsOneStep, expected: .configuration(known), found: .configuration(change.configuration)))
    }
    guard let commit = commitIndex(at: line) else { return misses }
    if let last = servers[s].configurationEntry, last.index > commit,
      servers[s].log.contains(last.term, at: last.index) == true
    {
      let pending = configurations.changeOfVoters(in: servers[s].log, after: commit, servers[s].group)
      let miss = NearMiss(
        of: .changeWaitsForCommit, expected: .index((pending ?? last).index), found: .index(commit))
      misses.append(miss.harmless(if: pending == nil || old.hasVoters(of: new)))
    }
    let committed = commit == .zero ? .zero : servers[s].log.term(at: commit)
    if !new.isJoint, !old.isJoint, old.voters != new.voters, let committed,
      let term = servers[s].term, !RaftCondition.isOfCurrentTerm(entryTerm: committed, currentTerm: term)
    {
      misses.append(
        NearMiss(
          of: .changeNeedsOwnCommit, expected: .term(term), found: .term(committed)))
    }
    return misses
  }

  /// Takes in the configuration that a line shows.
  mutating func settleConfiguration(_ line: ReplayLine) {
    let s = line.slot
    guard let shown = line.event.observation.configuration.value else { return }
    defer { servers[s].configuration = shown }
    guard isChecked(line), line.dialect.isOrdered,
      let latest = configurations.latest(in: servers[s].log, servers[s].group)
    else { return }
    servers[s].configurationEntry = latest.position
    findings.tested()
    guard latest.configuration != shown, !isBeingChanged(line) else { return }
    let miss = NearMiss(
      of: .configurationIsLatest, expected: .configuration(latest.configuration), found: .configuration(shown)
    )
    findings.refute(line, .configurationIs(shown), [miss], because: [servers[s].lines.log])
    // Forget the known entries, so that later lines do not repeat this refutation.
    configurations = ConfigurationEntries()
  }

  /// Whether the event changes the log, so that only later lines show the resulting configuration.
  private func isBeingChanged(_ line: ReplayLine) -> Bool {
    switch line.event.kind {
    case .configurationProposed, .entriesAppended, .logTruncated, .snapshotInstalled: true
    case .start, .stop, .crash, .serverNamed, .roleChanged, .campaignStarted, .voteDecided, .leaderObserved,
      .messageSent, .messageReceived, .messageDropped, .messageDuplicated, .persisted, .committed, .applied,
      .snapshotTaken, .configurationInUse, .clientCalled, .clientReturned, .leaseHeld, .troubleReported,
      .observed:
      false
    }
  }
}
