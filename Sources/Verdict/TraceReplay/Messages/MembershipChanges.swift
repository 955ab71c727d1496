import TraceCore

/// A leader's changes of membership, against the acknowledgements that it has received.
///
/// Raft §6 and dissertation §4.1. A change that affects only learners changes no quorum, so it neither waits nor is waited for.
extension MessageReplay {
  struct Change {
    let configuration: ConfigurationID
    var index: LogIndex?
    let witness: Witness
  }

  /// A leader's new configuration, until its next state.
  struct Proposal {
    let event: TraceEvent
    let term: Term
    var change: Change
    let changesVoters: Bool
    /// The entries that must be committed before it.
    var preconditions: [Precondition] = []
    /// The finding if it changes too many voters.
    var leap: MessageFinding?
    /// Whether the leader is known to have appended it here; a line may also report a change when it is applied.
    var isConfirmed = false
  }

  struct Precondition {
    let index: LogIndex
    /// It has a shortfall if no quorum had acknowledged the entry before the change.
    var finding: MessageFinding
  }

  /// Passes a line to the record, and counts the quorums again if the configuration has changed.
  mutating func followMembership(_ line: Line) {
    let s = line.slot
    let shown = QuorumRecord.Report(line.event)
    let led = shown == nil || line.event.isStart ? nil : leadership(line)
    if let shown, let led {
      noteChange(shown, led, line)
    } else if let shown, shown.kind == .proposal {
      noteChangeOfUnknownTerm(shown, line)
    }
    let term = led.map { servers[s].campaigns[$0].term }
    guard let report = quorums.consider(line.event, slot: s, dialect: line.dialect, ledTerm: term) else {
      return
    }
    guard !line.event.isStart, let k = latestCampaign(line) else { return }
    countAcknowledgements(k, line)
    guard report.kind != .proposal else { return }
    countVotes(k, line)
    guard report.skipsSteps else { return }
    countAcknowledgements(k, under: [], line)
    servers[s].campaigns[k].winningConfigurations = servers[s].campaigns[k].winningConfigurations ?? []
  }

  /// The campaign of the latest term that the server may have won.
  private func latestCampaign(_ line: Line) -> Int? {
    let campaigns = servers[line.slot].campaigns
    return campaigns.indices.filter { campaigns[$0].leads != nil || !campaigns[$0].votes.isEmpty }
      .max { campaigns[$0].term < campaigns[$1].term }
  }

  /// The campaign of the term that the server leads, if it leads any; nil if that term is in doubt.
  func leadership(_ line: Line) -> Int? {
    let s = line.slot
    guard let k = latestCampaign(line) else { return nil }
    let term = servers[s].campaigns[k].term
    let isLatest = servers[s].campaigns.allSatisfy { $0.term <= term } && servers[s].following.term <= term
    let mayHaveWonSilently = quorums.servers[s].isAlone && !wasShownLeading(term, line)
    return isLatest && !mayHaveWonSilently ? k : nil
  }

  /// Whether the server's previous state is that of the term's leader.
  private func wasShownLeading(_ term: Term, _ line: Line) -> Bool {
    guard let state = servers[line.slot].shown?.state else { return false }
    return state.role == .known(.leader) && state.currentTerm == .known(term)
  }

  private mutating func noteChangeOfUnknownTerm(_ report: QuorumRecord.Report, _ line: Line) {
    let s = line.slot
    for k in servers[s].campaigns.indices { servers[s].campaigns[k].lastChange = nil }
    servers[s].proposal = nil
    let new = symbols[report.configuration]
    let witness = line.event.witness(.configurationIs(report.configuration))
    let previous = servers[s].soleChange.take()
    if quorums.servers[s].isAlone {
      // A sole voter commits at once, so only the change after its next voter can be too early.
      guard !Quorum.isReached(in: new, by: { $0 == line.event.server }) else { return }
      servers[s].soleChange = Change(
        configuration: report.configuration, index: report.index, witness: witness)
    } else if let previous, let index = previous.index, servers[s].inputs.last == nil {
      // No message has reached this process, so it cannot have committed that change.
      guard !symbols[previous.configuration].hasVoters(of: new) else {
        return servers[s].soleChange = previous
      }
      let miss = NearMiss(of: .changeWaitsForCommit, expected: .index(index))
      record(finding(line, witness.statement, miss, term: .zero, because: [previous.witness]), line)
    } else {
      unusedEvidence.note(.unknownChangeTerm, at: line.event)
    }
  }

  private mutating func noteChange(_ report: QuorumRecord.Report, _ k: Int, _ line: Line) {
    let s = line.slot
    if let change = servers[s].soleChange.take(), servers[s].campaigns[k].request == nil {
      servers[s].campaigns[k].lastChange = change
      servers[s].campaigns[k].lastChangeOfVoters = change
    }
    let isKnown =
      servers[s].proposal?.change.configuration == report.configuration
      && servers[s].proposal?.term == servers[s].campaigns[k].term
    if report.kind == .proposal {
      if !isKnown { servers[s].proposal = proposal(report, k, line) }
      servers[s].proposal?.change.index = report.index
      confirmProposal(k, line)
    } else if !isKnown, !configurations(line).contains(report.configuration) {
      let mayBeAppended = line.dialect.configurationUse == .onAppend
      servers[s].proposal = mayBeAppended ? proposal(report, k, line) : nil
      servers[s].campaigns[k].lastChange = nil
    }
  }

  /// The configurations that a leader's change may replace; empty if they are unknown.
  private func replacedConfigurations(_ k: Int, _ line: Line) -> [ConfigurationID] {
    let campaign = servers[line.slot].campaigns[k]
    if let own = campaign.lastChange { return [own.configuration] }
    let server = quorums.servers[line.slot]
    let isReported = server.isAnnounced || server.confirmedTerm == campaign.term
    let isDerived = campaign.lastLog.map { $0.term == .zero || hasReadEarlierChanges(line) }
    return isReported || isDerived == true ? configurations(line) : []
  }

  /// Whether the lines of earlier leaders, with their changes, came before this one.
  func hasReadEarlierChanges(_ line: Line) -> Bool {
    line.dialect.isOrdered || !groups[line.group].hasEarlyReceipt
  }

  private mutating func proposal(_ report: QuorumRecord.Report, _ k: Int, _ line: Line) -> Proposal {
    let campaign = servers[line.slot].campaigns[k]
    let replaced = replacedConfigurations(k, line)
    if replaced.isEmpty, report.kind == .proposal {
      unusedEvidence.note(.unknownConfiguration, at: line.event)
    }
    let old = replaced.map { symbols[$0] }
    let new = symbols[report.configuration]
    let shown = Statement.configurationIs(report.configuration)
    var proposal = Proposal(
      event: line.event, term: campaign.term,
      change: Change(
        configuration: report.configuration, index: report.index, witness: line.event.witness(shown)),
      changesVoters: !old.isEmpty && !old.contains { $0.hasVoters(of: new) })
    guard proposal.changesVoters, let latest = replaced.last else { return proposal }
    if let previous = campaign.lastChangeOfVoters, let index = previous.index {
      let miss = NearMiss(of: .changeWaitsForCommit, expected: .index(index))
      proposal.preconditions.append(precondition(index, miss, shown, because: previous.witness, k, line))
    }
    if !old.contains(where: { $0.isOneStep(to: new) }) {
      let miss = NearMiss(
        of: .changeIsOneStep, expected: .configuration(latest), found: .configuration(report.configuration))
      proposal.leap = finding(
        line, shown, miss, term: campaign.term, because: [quorums.servers[line.slot].line])
    }
    guard line.dialect.configurationUse == .onAppend else { return proposal }
    if !new.isJoint, !old.contains(where: \.isJoint), let last = campaign.lastLog {
      let miss = NearMiss(of: .changeNeedsOwnCommit, expected: .term(campaign.term))
      proposal.preconditions.append(
        precondition(last.index.next, miss, shown, because: campaign.request, k, line))
    }
    if let index = inheritedJointIndex(replaced, k, line) {
      let miss = NearMiss(of: .changeWaitsForCommit, expected: .index(index))
      var joint = precondition(index, miss, shown, because: configurationLine(line), k, line)
      joint.finding.condition = .neverCommitted(index, through: Term(max(campaign.term.rawValue, 1) - 1))
      proposal.preconditions.append(joint)
    }
    return proposal
  }

  /// The entry of the joint configuration with which a leader was elected, unless it may know that entry to be committed.
  private func inheritedJointIndex(_ replaced: [ConfigurationID], _ k: Int, _ line: Line) -> LogIndex? {
    let campaign = servers[line.slot].campaigns[k]
    guard campaign.lastChangeOfVoters == nil, let last = campaign.lastLog,
      let entry = quorums.groups[line.group].entries.last(where: { $0.isCertain(inLogEndingWith: last) }),
      replaced == [entry.configuration], symbols[entry.configuration].isJoint, let index = entry.index
    else { return nil }
    return index > max(servers[line.slot].learnedCommit, ownCommit(line)) ? index : nil
  }

  private func precondition(
    _ index: LogIndex, _ miss: NearMiss, _ shown: Statement, because cause: Witness?, _ k: Int, _ line: Line
  ) -> Precondition {
    let campaign = servers[line.slot].campaigns[k]
    let holders = holders(of: index, k, line)
    let stated = holders.filter(campaign.acknowledgements.contains)
    var finding = finding(
      line, shown, miss, term: campaign.term,
      because: [cause] + stated.map { $0.acknowledgement(to: line.event.server) })
    if index > max(campaign.committable, quorums.servers[line.slot].soleCommit) {
      finding.shortfall = shortfall(
        of: backing(.commit(index), in: campaign.term, by: holders, line), k, line)
      finding.shortfall?.awaitsReports = false
    }
    return Precondition(index: index, finding: finding)
  }

  /// Takes in that the leader has appended its new configuration.
  private mutating func confirmProposal(_ k: Int, _ line: Line) {
    let s = line.slot
    guard let proposal = servers[s].proposal, !proposal.isConfirmed else { return }
    servers[s].proposal?.isConfirmed = true
    servers[s].campaigns[k].lastChange = proposal.change
    guard proposal.changesVoters else { return }
    servers[s].campaigns[k].lastChangeOfVoters = proposal.change
    tested(.changeWaitsForCommit)
    if proposal.change.index == nil { unusedEvidence.note(.unknownChangeIndex, at: proposal.event) }
    if let leap = proposal.leap { record(leap, line) }
    guard let unmet = proposal.preconditions.first(where: { $0.finding.shortfall != nil }) else { return }
    servers[s].proposal?.preconditions = []
    record(unmet.finding, line)
  }

  /// Compares a leader's latest change with the state that follows it.
  mutating func checkShownMembership(_ term: Term, _ line: Line) {
    let s = line.slot
    let shown = line.event.observation
    checkRemovedEntry(term, line)
    defer { servers[s].proposal = nil }
    guard let proposal = servers[s].proposal, proposal.term == term, shown.role == .known(.leader),
      let commit = shown.commitIndex.value, let k = servers[s].campaigns.lastIndex(where: { $0.term == term })
    else { return }
    if !proposal.isConfirmed {
      guard wasShownLeading(term, line) else { return }
      let before = servers[s].shown?.state
      let keepsCommit = before?.commitIndex == shown.commitIndex
      let isOnlyNewEntry = keepsCommit && before?.lastHeldIndex?.next == shown.lastHeldIndex
      guard let index = proposal.change.index ?? (isOnlyNewEntry ? shown.lastHeldIndex : nil) else {
        if proposal.changesVoters { unusedEvidence.note(.unknownChangeIndex, at: proposal.event) }
        return
      }
      guard index > commit, index > servers[s].campaigns[k].lastLog?.index ?? .zero else { return }
      servers[s].proposal?.change.index = index
      // A commit in between may have completed a change that no line shows.
      if !keepsCommit { servers[s].proposal?.leap = nil }
      confirmProposal(k, line)
    }
    guard var unmet = servers[s].proposal?.preconditions.first(where: { $0.index > commit }) else { return }
    if line.event.position != proposal.event.position {
      unmet.finding.refutation.causes.append(line.event.witness(.commitIs(commit)))
    }
    record(unmet.finding, line)
  }
}
