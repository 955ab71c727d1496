import TraceCore

/// The changes of membership that a process's next state must confirm.
struct OpenChanges {
  struct Change {
    let configuration: ConfigurationID
    var index: LogIndex?
    let witness: Witness
  }

  /// A leader's new configuration.
  struct Proposal {
    let term: Term
    var change: Change
    let changesVoters: Bool
    /// The entries that must be committed before it; a finding has a shortfall if no quorum had acknowledged its entry.
    var preconditions: [(index: LogIndex, finding: Finding)] = []
    /// The failed requirement if it changes too many voters, and the line of the configuration that it replaces.
    var leap: [Finding] = []
    /// Whether the leader is known to have appended it here; a line may also report a change when it is applied.
    var isConfirmed = false
  }

  var proposal: Proposal?
  /// The latest change that it proposed as the sole voter, in a term that no line has shown yet.
  var soleChange: Change?
  var removed: RemovedConfiguration?
  /// Whether the current line belongs to a handler that has changed the log, and may have yet to update the configuration.
  var isChangingLog = false
}

/// A leader changes the membership one step at a time, after the previous change and an entry of its term are committed.
///
/// Raft §6 · dissertation §4.1, §4.3. A change that affects only learners changes no quorum.
extension Step {
  /// Passes a line to the record of configurations, and counts the quorums again if the configuration has changed.
  func followMembership() {
    if !server.hasEveryMessage { checkAgainstOwnChange() }
    guard showsEachPromise else { return }
    let shown = QuorumRecord.Report(event)
    let isNew =
      shown.map { $0.kind == .proposal || !possibleConfigurations.contains($0.configuration) } ?? false
    let led = isNew && !event.isStart ? leadership : nil
    if let shown, shown.kind == .proposal, showsChangesInLog { checkAtStep(shown) }
    if let shown, let led {
      noteChange(shown, led)
    } else if let shown, shown.kind == .proposal, server.hasEveryMessage {
      noteChangeOfUnknownTerm(shown)
    }
    if shown?.kind == .state || shown?.kind == .inUse { server.mayHaveUnseenConfiguration = false }
    let term = led.map { server.campaigns[$0].term }
    guard let report = shared.quorums.consider(event, slot: slot, dialect: dialect, ledTerm: term),
      server.hasEveryMessage, !event.isStart, let k = latestCampaign
    else { return }
    countAcknowledgements(k)
    guard report.kind != .proposal else { return }
    countVotes(k)
    guard report.skipsSteps else { return }
    countAcknowledgements(k, under: [])
    server.campaigns[k].winningConfigurations = server.campaigns[k].winningConfigurations ?? []
  }

  private func missOfLeap(from replaced: [ConfigurationID], to new: ConfigurationID) -> NearMiss? {
    guard let latest = replaced.last, !replaced.contains(where: { symbols[$0].isOneStep(to: symbols[new]) })
    else { return nil }
    return NearMiss(of: .changeIsOneStep, expected: .configuration(latest), found: .configuration(new))
  }

  private func missOfEarlyChange(after index: LogIndex) -> NearMiss {
    NearMiss(
      of: .changeWaitsForCommit, expected: .index(index),
      found: (currentCommit ?? state.commitIndex.value ?? writtenCommit).map { .index($0) })
  }

  /// Nil if the change goes through a joint configuration, which needs no commit in the leader's term.
  private func missOfOwnCommit(
    from old: [Configuration], to new: Configuration, in term: Term, found: Term? = nil
  ) -> NearMiss? {
    guard !new.isJoint, !old.contains(where: { $0.isJoint || $0.hasVoters(of: new) }) else { return nil }
    return NearMiss(of: .changeNeedsOwnCommit, expected: .term(term), found: found.map { .term($0) })
  }

  /// Compares a proposal with its server's state at that step.
  private func checkAtStep(_ report: QuorumRecord.Report) {
    defer { use(report.configuration) }
    guard report.index != nil, let term = implied.term, let used = implied.configuration,
      let role = implied.role
    else { return }
    tested()
    let old = symbols[used]
    let new = symbols[report.configuration]
    var misses = [role == .leader ? missOfLeap(from: [used], to: report.configuration) : missOfNonLeader]
    if role == .leader, let commit = currentCommit {
      let open = loggedConfigurations.filter { $0.isCertain && $0.entry.index ?? .zero > commit }.map(\.entry)
      let ofVoters = open.last(where: \.changesVoters)
      if let index = (ofVoters ?? open.last)?.index {
        misses.append(missOfEarlyChange(after: index).harmless(if: ofVoters == nil || old.hasVoters(of: new)))
      }
      if let committed = process.log.position(at: commit)?.term,
        !RaftCondition.isOfCurrentTerm(entryTerm: committed, currentTerm: term)
      {
        misses.append(missOfOwnCommit(from: [old], to: new, in: term, found: committed))
      }
    }
    refute(
      .configurationIs(report.configuration), misses.compactMap(\.self),
      because: [process.lines.role, commitLine])
  }

  /// Compares a proposal with the leader's previous one, in a trace whose lines need not show the whole state.
  private func checkAgainstOwnChange() {
    guard event.kind.name == .configurationProposed,
      dialect.isReadAsWritten || showsOnlyChanges && showsChangesInLog,
      let report = QuorumRecord.Report(event)
    else { return }
    guard let k = carried.ledTerm(at: event).flatMap({ server.campaign($0) }) else { return }
    let old = server.campaigns[k].lastChange?.configuration ?? implied.lastConfiguration?.value
    server.campaigns[k].lastChange = change(report)
    guard let old, !symbols[old].hasVoters(of: symbols[report.configuration]) else { return }
    let previous = server.campaigns[k].lastChangeOfVoters
    server.campaigns[k].lastChangeOfVoters = change(report)
    guard isAfter, let index = previous?.index, (state.commitIndex.value ?? writtenCommit).isKnownBelow(index)
    else { return }
    let found = finding(
      .configurationIs(report.configuration), missOfEarlyChange(after: index), because: [previous?.witness])
    state.commitIndex.isKnown ? record(found) : recordAsWritten(found)
  }

  private func change(_ report: QuorumRecord.Report) -> OpenChanges.Change {
    .init(
      configuration: report.configuration, index: report.index,
      witness: event.witness(.configurationIs(report.configuration)))
  }

  private func noteChangeOfUnknownTerm(_ report: QuorumRecord.Report) {
    for k in server.campaigns.indices { server.campaigns[k].lastChange = nil }
    process.changes.proposal = nil
    let new = symbols[report.configuration]
    let previous = process.changes.soleChange.take()
    if membership.isAlone {
      // A sole voter commits at once, so only the change after its next voter can be too early.
      if !Quorum.isReached(in: new, by: { $0 == event.server }) {
        process.changes.soleChange = change(report)
      }
    } else if let previous, let index = previous.index, process.inputs.last == nil {
      // No message has reached this process, so it cannot have committed that change.
      guard !symbols[previous.configuration].hasVoters(of: new) else {
        return process.changes.soleChange = previous
      }
      record(
        finding(
          .configurationIs(report.configuration), missOfEarlyChange(after: index), because: [previous.witness]
        ))
    } else {
      note(.unknownChangeTerm)
    }
  }

  private func noteChange(_ report: QuorumRecord.Report, _ k: Int) {
    guard server.hasEveryMessage else {
      if report.kind == .proposal { server.campaigns[k].lastChange = change(report) }
      return
    }
    if let change = process.changes.soleChange.take(), server.campaigns[k].request == nil {
      server.campaigns[k].lastChange = change
      server.campaigns[k].lastChangeOfVoters = change
    }
    let open = process.changes.proposal
    let isKnown = open?.change.configuration == report.configuration && open?.term == server.campaigns[k].term
    if report.kind == .proposal {
      if !isKnown { process.changes.proposal = proposal(report, k) }
      process.changes.proposal?.change.index = report.index
      confirmProposal(k)
    } else if !isKnown {
      process.changes.proposal = dialect.configurationUse == .onAppend ? proposal(report, k) : nil
      server.campaigns[k].lastChange = nil
    }
  }

  /// The configurations that a leader's change may replace; empty if they are unknown.
  private func replacedConfigurations(_ campaign: Campaign) -> [ConfigurationID] {
    if let own = campaign.lastChange { return [own.configuration] }
    let isReported = membership.isAnnounced || membership.confirmedTerm == campaign.term
    let isDerived = campaign.lastLog.map { $0.term == .zero || hasReadEarlierChanges } ?? false
    let isKnown = (isReported || isDerived) && campaign.isWhole && !server.mayHaveUnseenConfiguration
    return isKnown ? possibleConfigurations : []
  }

  private func proposal(_ report: QuorumRecord.Report, _ k: Int) -> OpenChanges.Proposal {
    let campaign = server.campaigns[k]
    let replaced = replacedConfigurations(campaign)
    if replaced.isEmpty, report.kind == .proposal, !server.showsEachState { note(.unknownConfiguration) }
    let old = replaced.map { symbols[$0] }
    let new = symbols[report.configuration]
    let shown = Statement.configurationIs(report.configuration)
    var proposal = OpenChanges.Proposal(
      term: campaign.term, change: change(report),
      changesVoters: !old.isEmpty && !old.contains { $0.hasVoters(of: new) })
    guard proposal.changesVoters else { return proposal }
    func require(
      _ index: LogIndex, _ miss: NearMiss, because cause: Witness?,
      provided condition: Finding.Condition? = nil
    ) {
      let holders = campaign.holders(of: index)
      let stated = holders.filter(campaign.acknowledgements.contains).map {
        $0.acknowledgement(to: event.server)
      }
      var found = finding(shown, miss, because: [cause] + stated).provided(condition)
      if index > max(campaign.committable, membership.soleCommit), campaign.counts(index) {
        found.shortfall = shortfall(of: backing(.commit(index), in: campaign.term, by: holders), k)
        found.shortfall?.awaitsReports = false
      }
      proposal.preconditions.append((index, found))
    }
    if let previous = campaign.lastChangeOfVoters, let index = previous.index {
      require(index, missOfEarlyChange(after: index), because: previous.witness)
    }
    if let miss = missOfLeap(from: replaced, to: report.configuration) {
      proposal.leap = [finding(shown, miss, because: [membership.line])]
    }
    guard dialect.configurationUse == .onAppend, let last = campaign.lastLog else { return proposal }
    if let miss = missOfOwnCommit(from: old, to: new, in: campaign.term) {
      require(last.index.next, miss, because: campaign.request)
    }
    // The joint configuration with which a leader was elected must be committed too.
    if campaign.lastChangeOfVoters == nil,
      let joint = groupMembership.entries.last(where: { $0.isCertain(inLogEndingWith: last) }),
      replaced == [joint.configuration], old[0].isJoint, let index = joint.index,
      index > max(server.learnedCommit, ownCommit),
      !server.followsGap
    {
      require(
        index, missOfEarlyChange(after: index), because: configurationLine,
        provided: .neverCommitted(index, through: campaign.term.previous))
    }
    return proposal
  }

  /// Takes in that the leader has appended its new configuration.
  private func confirmProposal(_ k: Int) {
    guard let proposal = process.changes.proposal, !proposal.isConfirmed else { return }
    process.changes.proposal?.isConfirmed = true
    server.campaigns[k].lastChange = proposal.change
    guard proposal.changesVoters else { return }
    server.campaigns[k].lastChangeOfVoters = proposal.change
    tested()
    if proposal.change.index == nil { noteUnknownIndex(of: proposal) }
    for leap in proposal.leap { record(leap) }
    guard let unmet = proposal.preconditions.first(where: { $0.finding.shortfall != nil }) else { return }
    process.changes.proposal?.preconditions = []
    record(unmet.finding)
  }

  private func noteUnknownIndex(of proposal: OpenChanges.Proposal) {
    shared.findings.result.unusedEvidence.note(
      .unknownChangeIndex, server: event.server, at: proposal.change.witness.position)
  }

  /// Compares a leader's latest change with the state that follows it.
  func checkShownMembership(_ term: Term) {
    if !groupMembership.entries.isEmpty { checkRemovedConfiguration(term) }
    guard let proposal = process.changes.proposal else { return }
    defer { process.changes.proposal = nil }
    guard proposal.term == term, state.role == .known(.leader), let commit = state.commitIndex.value,
      let k = server.knownCampaign(term)
    else { return }
    if !proposal.isConfirmed {
      guard wasShownLeading(term) else { return }
      let keepsCommit = process.shown?.value.commitIndex == state.commitIndex
      let isOnlyNewEntry = keepsCommit && process.shown?.value.lastHeldIndex?.next == state.lastHeldIndex
      guard let index = proposal.change.index ?? (isOnlyNewEntry ? state.lastHeldIndex : nil) else {
        return proposal.changesVoters ? noteUnknownIndex(of: proposal) : ()
      }
      guard index > commit, index > server.campaigns[k].lastLog?.index ?? .zero else { return }
      process.changes.proposal?.change.index = index
      // A commit in between may have completed a change that no line shows.
      if !keepsCommit { process.changes.proposal?.leap = [] }
      confirmProposal(k)
    }
    guard var unmet = process.changes.proposal?.preconditions.first(where: { $0.index > commit })?.finding
    else { return }
    if event.position != unmet.refutation.position {
      unmet.refutation.causes.append(event.witness(.commitIs(commit)))
    }
    record(unmet)
  }
}
