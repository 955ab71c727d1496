/// A leader changes the membership one step at a time, after the previous change and an entry of its term are committed.
///
/// Raft §6 · dissertation §4.1, §4.3. A change that affects only learners changes no quorum.
struct MembershipChanges: StepReader {
  let step: ReplayedStep
  private var configurations: Configurations { Configurations(step: step) }
  private var knownCommits: KnownCommits { KnownCommits(step: step) }
  private var ledTerms: LedTerms { LedTerms(step: step) }

  /// Passes a line to the record of configurations, and counts the quorums again if the configuration has changed.
  func followMembership() {
    if !lasting.recording.hasEveryMessage { checkAgainstOwnChange() }
    guard lasting.recording.showsEachPromise(dialect) else { return }
    let shown = QuorumRecord.Report(event)
    let isNew =
      shown.map { $0.kind == .proposal || !configurations.possible.contains($0.configuration) } ?? false
    let led = isNew && !event.isStart ? ledTerms.leadership : nil
    if let shown, shown.kind == .proposal, configurations.showsChangesInLog { checkAtStep(shown) }
    if let shown, let led {
      noteChange(shown, led)
    } else if let shown, shown.kind == .proposal, lasting.recording.hasEveryMessage {
      noteChangeOfUnknownTerm(shown)
    }
    if shown?.kind == .state || shown?.kind == .inUse { lasting.recording.mayHaveUnseenConfiguration = false }
    let term = led.map { lasting.campaigns[$0].term }
    guard let report = quorumRecord.consider(event, slot: slot, dialect: dialect, ledTerm: term),
      lasting.recording.hasEveryMessage, !event.isStart, let k = ledTerms.latestCampaign
    else { return }
    LeaderCommits(step: step).countAcknowledgements(k)
    guard report.kind != .proposal else { return }
    Elections(step: step).countVotes(k)
    guard report.skipsSteps else { return }
    LeaderCommits(step: step).countAcknowledgements(k, under: [])
    lasting.campaigns[k].winningConfigurations = lasting.campaigns[k].winningConfigurations ?? []
  }

  private func missOfLeap(from replaced: [ConfigurationID], to new: ConfigurationID) -> Values? {
    guard let latest = replaced.last, !replaced.contains(where: { symbols[$0].isOneStep(to: symbols[new]) })
    else { return nil }
    return Values.breaks(.changeIsOneStep, expected: .configuration(latest), found: .configuration(new))
  }

  private func missOfEarlyChange(after index: LogIndex) -> Values {
    Values.breaks(
      .changeWaitsForCommit, expected: .index(index),
      found: (knownCommits.atEvent ?? state.commitIndex.value ?? knownCommits.written).map { .index($0) })
  }

  /// Nil if the change goes through a joint configuration, which needs no commit in the leader's term.
  private func missOfOwnCommit(
    from old: [Configuration], to new: Configuration, in term: Term, found: Term? = nil
  ) -> Values? {
    guard !new.isJoint, !old.contains(where: { $0.isJoint || $0.hasVoters(of: new) }) else { return nil }
    return Values.breaks(.changeNeedsOwnCommit, expected: .term(term), found: found.map { .term($0) })
  }

  /// Compares a proposal with its server's state at that step.
  private func checkAtStep(_ report: QuorumRecord.Report) {
    defer { Transitions(step: step).use(report.configuration) }
    guard report.index != nil, let term = implied.term, let used = implied.configuration,
      let role = implied.role
    else { return }
    recorder.tested()
    let old = symbols[used]
    let new = symbols[report.configuration]
    func refute(_ miss: Values?, as gravity: Gravity = .ofRule) {
      recorder.refute(
        .configurationIs(report.configuration), miss, as: gravity, because: process.lastLines.role,
        knownCommits.line)
    }
    refute(
      role == .leader ? missOfLeap(from: [used], to: report.configuration) : LeaderLog.missOfNonLeader(role))
    if role == .leader, let commit = knownCommits.atEvent {
      let open = configurations.logged.filter { $0.isCertain && $0.entry.index ?? .zero > commit }.map(
        \.entry)
      let ofVoters = open.last(where: \.changesVoters)
      if let index = (ofVoters ?? open.last)?.index {
        refute(
          missOfEarlyChange(after: index), as: Gravity(isHarmless: ofVoters == nil || old.hasVoters(of: new)))
      }
      if let committed = process.ownLog.position(at: commit)?.term,
        !RaftCondition.isOfCurrentTerm(entryTerm: committed, currentTerm: term)
      {
        refute(missOfOwnCommit(from: [old], to: new, in: term, found: committed))
      }
    }
  }

  /// Compares a proposal with the leader's previous one, in a trace whose lines need not show the whole state.
  private func checkAgainstOwnChange() {
    var showsEachChange: Bool { knownCommits.showsOnlyChanges && configurations.showsChangesInLog }
    guard event.name == .configurationProposed, needs[.everyChange] == .suggested || showsEachChange,
      let report = QuorumRecord.Report(event)
    else { return }
    guard let k = carried.ledTerm(at: event).flatMap({ lasting.campaigns.findOrAdd($0) }) else { return }
    let old = lasting.campaigns[k].lastChange?.configuration ?? implied.lastConfiguration?.value
    lasting.campaigns[k].lastChange = change(report)
    guard let old, !symbols[old].hasVoters(of: symbols[report.configuration]) else { return }
    let previous = lasting.campaigns[k].lastChangeOfVoters
    lasting.campaigns[k].lastChangeOfVoters = change(report)
    guard isAfter, let index = previous?.index,
      (state.commitIndex.value ?? knownCommits.written).isKnownBelow(index)
    else { return }
    let found = recorder.finding(
      .configurationIs(report.configuration), missOfEarlyChange(after: index), because: [previous?.witness])
    state.commitIndex.isKnown ? recorder.record(found) : recorder.recordAsWritten(found)
  }

  private func change(_ report: QuorumRecord.Report) -> OpenChanges.Change {
    .init(
      configuration: report.configuration, index: report.index,
      witness: event.witness(.configurationIs(report.configuration)))
  }

  private func noteChangeOfUnknownTerm(_ report: QuorumRecord.Report) {
    for k in lasting.campaigns.all.indices { lasting.campaigns[k].lastChange = nil }
    process.openChanges.proposal = nil
    let new = symbols[report.configuration]
    let previous = process.openChanges.soleChange.take()
    if configurations.ofServer.isAlone {
      // A sole voter commits at once, so only the change after its next voter can be too early.
      if !Quorum.isReached(in: new, by: { $0 == event.server }) {
        process.openChanges.soleChange = change(report)
      }
    } else if let previous, let index = previous.index, process.inputs.last == nil {
      // No message has reached this process, so it cannot have committed that change.
      guard !symbols[previous.configuration].hasVoters(of: new) else {
        return process.openChanges.soleChange = previous
      }
      recorder.record(
        recorder.finding(
          .configurationIs(report.configuration), missOfEarlyChange(after: index), because: [previous.witness]
        ))
    } else {
      recorder.note(.unknownChangeTerm)
    }
  }

  private func noteChange(_ report: QuorumRecord.Report, _ k: Int) {
    guard lasting.recording.hasEveryMessage else {
      if report.kind == .proposal { lasting.campaigns[k].lastChange = change(report) }
      return
    }
    if let change = process.openChanges.soleChange.take(), lasting.campaigns[k].request == nil {
      lasting.campaigns[k].lastChange = change
      lasting.campaigns[k].lastChangeOfVoters = change
    }
    let open = process.openChanges.proposal
    let isKnown =
      open?.change.configuration == report.configuration && open?.term == lasting.campaigns[k].term
    if report.kind == .proposal {
      if !isKnown { process.openChanges.proposal = proposal(report, k) }
      process.openChanges.proposal?.change.index = report.index
      confirmProposal(k)
    } else if !isKnown {
      process.openChanges.proposal = dialect.configurationUse == .onAppend ? proposal(report, k) : nil
      lasting.campaigns[k].lastChange = nil
    }
  }

  /// The configurations that a leader's change may replace; empty if they are unknown.
  private func replacedConfigurations(_ campaign: Campaign) -> [ConfigurationID] {
    if let own = campaign.lastChange { return [own.configuration] }
    let isReported =
      configurations.ofServer.isAnnounced || configurations.ofServer.confirmedTerm == campaign.term
    let isDerived = campaign.lastLog.map { $0.term == .zero || configurations.hasReadEarlierChanges } ?? false
    let isKnown =
      (isReported || isDerived) && campaign.isWhole && !lasting.recording.mayHaveUnseenConfiguration
    return isKnown ? configurations.possible : []
  }

  private func proposal(_ report: QuorumRecord.Report, _ k: Int) -> OpenChanges.Proposal {
    let campaign = lasting.campaigns[k]
    let replaced = replacedConfigurations(campaign)
    if replaced.isEmpty, report.kind == .proposal, !lasting.recording.showsEachState {
      recorder.note(.unknownConfiguration)
    }
    let old = replaced.map { symbols[$0] }
    let new = symbols[report.configuration]
    let shown = Statement.configurationIs(report.configuration)
    var proposal = OpenChanges.Proposal(
      term: campaign.term, change: change(report),
      changesVoters: !old.isEmpty && !old.contains { $0.hasVoters(of: new) })
    guard proposal.changesVoters else { return proposal }
    func require(
      _ index: LogIndex, _ miss: Values, because cause: Witness?,
      provided condition: PendingRefutation.Condition? = nil
    ) {
      let holders = campaign.holders(of: index)
      let stated = holders.filter(campaign.acknowledgements.contains).map {
        $0.acknowledgement(to: event.server)
      }
      var found = recorder.finding(shown, miss, because: [cause] + stated).provided(condition)
      if index > max(campaign.committable, configurations.ofServer.soleCommit), campaign.counts(index) {
        found.shortfall = configurations.shortfall(
          of: configurations.backing(.commit(index), in: campaign.term, by: holders), k)
        found.shortfall?.awaitsReports = false
      }
      proposal.preconditions.append((index, found))
    }
    if let previous = campaign.lastChangeOfVoters, let index = previous.index {
      require(index, missOfEarlyChange(after: index), because: previous.witness)
    }
    if let miss = missOfLeap(from: replaced, to: report.configuration) {
      proposal.leap = [recorder.finding(shown, miss, because: [configurations.ofServer.line])]
    }
    guard dialect.configurationUse == .onAppend, let last = campaign.lastLog else { return proposal }
    if let miss = missOfOwnCommit(from: old, to: new, in: campaign.term) {
      require(last.index.next, miss, because: campaign.request)
    }
    // The joint configuration with which a leader was elected must be committed too.
    if campaign.lastChangeOfVoters == nil,
      let joint = configurations.ofGroup.entries.last(where: { $0.isCertain(inLogEndingWith: last) }),
      replaced == [joint.configuration], old[0].isJoint, let index = joint.index,
      index > max(lasting.commitBounds.learned, knownCommits.asLeader),
      !lasting.recording.followsGap
    {
      require(
        index, missOfEarlyChange(after: index), because: configurations.line,
        provided: .neverCommitted(index, through: campaign.term.previous))
    }
    return proposal
  }

  /// Takes in that the leader has appended its new configuration.
  private func confirmProposal(_ k: Int) {
    guard let proposal = process.openChanges.proposal, !proposal.isConfirmed else { return }
    process.openChanges.proposal?.isConfirmed = true
    lasting.campaigns[k].lastChange = proposal.change
    guard proposal.changesVoters else { return }
    lasting.campaigns[k].lastChangeOfVoters = proposal.change
    recorder.tested()
    if proposal.change.index == nil { noteUnknownIndex(of: proposal) }
    for leap in proposal.leap { recorder.record(leap) }
    guard let unmet = proposal.preconditions.first(where: { $0.finding.shortfall != nil }) else { return }
    process.openChanges.proposal?.preconditions = []
    recorder.record(unmet.finding)
  }

  private func noteUnknownIndex(of proposal: OpenChanges.Proposal) {
    recorder.findings.result.unusedEvidence.note(
      .unknownChangeIndex, server: event.server, at: proposal.change.witness.position)
  }

  /// Compares a leader's latest change with the state that follows it.
  func checkShownMembership(_ term: Term) {
    if !configurations.ofGroup.entries.isEmpty { MembershipInUse(step: step).checkRemovedConfiguration(term) }
    guard let proposal = process.openChanges.proposal else { return }
    defer { process.openChanges.proposal = nil }
    guard proposal.term == term, state.role == .known(.leader), let commit = state.commitIndex.value,
      let k = lasting.campaigns.find(term)
    else { return }
    if !proposal.isConfirmed {
      guard ledTerms.wasShownLeading(term) else { return }
      let keepsCommit = process.previousState?.value.commitIndex == state.commitIndex
      let isOnlyNewEntry =
        keepsCommit && process.previousState?.value.lastHeldIndex?.next == state.lastHeldIndex
      guard let index = proposal.change.index ?? (isOnlyNewEntry ? state.lastHeldIndex : nil) else {
        return proposal.changesVoters ? noteUnknownIndex(of: proposal) : ()
      }
      guard index > commit, index > lasting.campaigns[k].lastLog?.index ?? .zero else { return }
      process.openChanges.proposal?.change.index = index
      // A commit in between may have completed a change that no line shows.
      if !keepsCommit { process.openChanges.proposal?.leap = [] }
      confirmProposal(k)
    }
    guard var unmet = process.openChanges.proposal?.preconditions.first(where: { $0.index > commit })?.finding
    else { return }
    if event.position != unmet.refutation.position {
      unmet.refutation.causes.append(event.witness(.commitIs(commit)))
    }
    recorder.record(unmet)
  }
}
