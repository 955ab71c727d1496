import TraceCore

/// How a leader gives up its leadership: by a transfer, or because it was removed.
///
/// Raft §6 · dissertation §3.10, §4.2.2.
///
/// A transfer may be aborted without a message, so a leader is checked only if it shows `transferTarget`.
extension Replay {
  mutating func checkTransferTarget(to target: ServerID?, _ line: ReplayLine) {
    if let target { checkCommands(during: target, line) } else { checkMembership(line) }
  }

  private mutating func checkCommands(during target: ServerID, _ line: ReplayLine) {
    let s = line.slot
    guard case .entriesAppended(let batch) = line.event.kind, let entry = batch.entries.first else { return }
    // The entry that ends a joint configuration is not a command.
    if servers[s].configurationEntry?.index == entry.index { return }
    if let earlier = line.configurationBefore, symbols[earlier].isJoint { return }
    findings.tested()
    findings.refute(
      line, .appended(entry),
      [NearMiss(of: .transferStopsCommands, expected: .server(nil), found: .server(target))],
      because: [servers[s].lines.role])
  }

  /// Tests a leader that is not transferring its leadership.
  ///
  /// Only a removal in the leader's own term counts: a removed server may be elected before it knows of the commit.
  private mutating func checkMembership(_ line: ReplayLine) {
    let s = line.slot
    guard let commit = servers[s].commitIndex, let term = servers[s].term,
      let latest = configurations.latest(in: servers[s].log, servers[s].group),
      latest.configuration == servers[s].configuration, latest.position.term == term,
      latest.position.index <= commit
    else { return }
    findings.tested()
    guard isOutsideConfiguration(line.event.server, line) else { return }
    findings.refute(
      line, .leads(term),
      [NearMiss(of: .removedLeaderStepsDown, expected: .role(.follower), found: .role(.leader))],
      because: [servers[s].lines.role, servers[s].lines.proposal, servers[s].lines.commit])
  }

  /// Tests that a campaign for a transfer does not follow from a TimeoutNow request of an earlier term.
  mutating func followTimeoutNow(_ line: ReplayLine) {
    let s = line.slot
    switch line.event.kind {
    case .messageReceived(let message) where message.body.type == .timeoutNow:
      let isStale = message.term.value.map { $0 < line.termBefore ?? .zero } ?? false
      servers[s].mayBeTransferTarget = servers[s].mayBeTransferTarget || !isStale
    case .messageSent(let message):
      guard case .requestVoteRequest(let request) = message.body,
        request.isLeadershipTransfer == .known(true),
        line.showsEveryCause, servers[s].seenSince != nil, !servers[s].mayBeTransferTarget,
        let cause = servers[s].cause?.message, cause.body.type == .timeoutNow, let asked = cause.term.value,
        let term = message.term.value, term > .zero
      else { return }
      findings.tested()
      let miss = NearMiss(
        of: .transferCampaignWasAsked, expected: .term(Term(term.rawValue - 1)), found: .term(asked))
      findings.refute(line, .sent(message), [miss], because: [causeWitness(s), servers[s].lines.role])
      servers[s].mayBeTransferTarget = true
    default: break
    }
  }
}
