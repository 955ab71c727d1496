import TraceCore

/// A leader's `nextIndex` and `matchIndex` for each follower.
///
/// Raft §5.3 and Figure 2 (Volatile state on leaders).
///
/// Implementations move `nextIndex` in many ways: optimistically when they send, back by a whole term after a rejection, or to
/// a snapshot. Only its relation to `matchIndex` is required.
extension Replay {
  mutating func check(_ progress: FollowerProgress, _ line: ReplayLine) {
    let (s, follower) = (line.slot, progress.follower)
    guard let match = progress.matchIndex.value, let term = servers[s].term else { return }
    findings.tested()
    let earlier = servers[s].leadership.shownMatches.first { $0.server == follower }
    var misses: [NearMiss] = []
    // An unchanged matchIndex was already tested.
    if match != earlier?.index { misses = missesOfMatch(match, of: follower, earlier: earlier?.index, line) }
    if let next = progress.nextIndex.value, next <= match {
      misses.append(
        NearMiss(of: .nextAboveMatch, expected: .index(match), found: .index(next), follower: follower))
    }
    servers[s].leadership.shownMatches.removeAll { $0.server == follower }
    servers[s].leadership.shownMatches.append(
      Supporter(server: follower, index: match, position: line.event.position))
    guard !misses.isEmpty else { return }
    var shown = Statement.leads(term)
    if case .messageReceived(let message) = line.event.kind { shown = .received(message) }
    let isCause = servers[s].cause?.message.source == follower
    let cause = isCause ? causeWitness(s) : nil
    let acknowledgement = acknowledgementWitness(of: follower, line)
    findings.refute(
      line, shown, misses,
      because: [
        servers[s].lines.role, acknowledgement?.position == cause?.position ? nil : acknowledgement, cause,
      ])
  }

  private func missesOfMatch(
    _ match: LogIndex, of follower: ServerID, earlier: LogIndex?, _ line: ReplayLine
  ) -> [NearMiss] {
    let s = line.slot
    func miss(_ requirement: RuleTable, _ expected: LogIndex) -> [NearMiss] {
      [NearMiss(of: requirement, expected: .index(expected), found: .index(match), follower: follower)]
    }
    if let earlier, match < earlier {
      // The follower may have a new disk, or may have been added again in a change that the trace does not show.
      // A leader may also drop the progress of a server that is not a member.
      let mayBeNew = line.dialect.reusesIdentities || match == .zero && !line.showsConfiguration
      return mayBeNew || isOutsideConfiguration(follower, line) ? [] : miss(.matchDoesNotFall, earlier)
    }
    if line.showsEveryCause, let acknowledged = acknowledgedIndex(of: follower, line), match > acknowledged {
      return miss(.matchWasAcknowledged, acknowledged)
    }
    if let last = servers[s].log.last, match > last { return miss(.matchWithinLog, last) }
    return []
  }

  /// Whether a server is known not to be a member of the configuration in use.
  func isOutsideConfiguration(_ server: ServerID, _ line: ReplayLine) -> Bool {
    guard let configuration = servers[line.slot].configuration else { return false }
    let members = symbols[configuration]
    return !(members.voters + members.outgoingVoters + members.learners).contains(server)
  }

  /// Tests a heartbeat that makes its receiver commit without a consistency check, as etcd's heartbeats do.
  mutating func checkHeartbeat(_ request: AppendEntriesRequest, _ message: Message, _ line: ReplayLine) {
    guard line.has(.heartbeatsShowMatch), request.prevLogIndex == .known(.zero),
      request.entries.count == .known(0), let commit = request.leaderCommit.value,
      let follower = message.destination.value, servers[line.slot].role == .leader,
      let acknowledged = acknowledgedIndex(of: follower, line), commit > acknowledged
    else { return }
    let miss = NearMiss(
      of: .heartbeatCommitWithinMatch, expected: .index(acknowledged), found: .index(commit),
      follower: follower)
    findings.refute(
      line, .sent(message), [miss],
      because: [servers[line.slot].lines.role, acknowledgementWitness(of: follower, line)])
    for s in servers.indices where servers[s].server == follower && servers[s].group == line.event.group {
      servers[s].misreportedCommit = max(servers[s].misreportedCommit, commit)
    }
  }

  /// The highest index that a follower has acknowledged to the leader; nil if the trace may omit an acknowledgement.
  private func acknowledgedIndex(of follower: ServerID, _ line: ReplayLine) -> LogIndex? {
    guard line.dialect.showsMessages, servers[line.slot].leadership.isWhole else { return nil }
    return servers[line.slot].leadership.match(of: follower) ?? .zero
  }

  private func acknowledgementWitness(of follower: ServerID, _ line: ReplayLine) -> Witness? {
    let supporter = servers[line.slot].leadership.acknowledgements.first { $0.server == follower }
    // The largest index stands for an acknowledgement whose index is not shown.
    guard let supporter, supporter.index < LogIndex(.max) else { return nil }
    return supporter.acknowledgement(to: line.event.server)
  }
}

extension ReplayLine {
  /// Whether the configuration in use is certain at this event.
  var showsConfiguration: Bool { event.observation.configuration.isKnown || kinds.showsConfigurations }
}
