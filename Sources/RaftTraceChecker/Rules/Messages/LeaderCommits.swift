import SafetyRules

/// A leader commits an entry of its own term once a quorum has acknowledged it.
///
/// Raft §5.3, §5.4.2 and Figure 2 (Leaders). `LeaderCommit` judges the acknowledgements that have arrived.
struct LeaderCommits: StepReader {
  let step: ReplayedStep
  private var configurations: Configurations { Configurations(step: step) }
  private var olderEntries: OlderEntries { OlderEntries(step: step) }

  /// Tests a commit at the step that makes it.
  func checkLeaderCommit(_ commit: LogIndex, in term: Term) {
    guard let k = lasting.campaigns.findOrAdd(term) else { return }
    let shown = Statement.commitIs(commit)
    // A leader commits on acknowledgements, so any other last message is not a cause.
    var causes: [Witness?] {
      let reply =
        process.handling.cause?.value.body.type == .appendEntriesResponse ? process.handling.receipt : nil
      return [process.lastLines.role, KnownCommits(step: step).line, reply] + acknowledgementLines(k)
    }
    let entryTerm = process.ownLog.knownTerm(at: commit)
    let showsReplies = dialect.showsMessages || group.showsAcknowledgements
    if showsReplies, LeaderCommit.judge(entryTerm: entryTerm, in: term) == .contradicted {
      let miss = OlderEntries.missOfCommit(commit, of: entryTerm, in: term)
      recorder.record(recorder.directFinding(shown, miss, because: causes).taken(in: term))
    }
    let earlier = prior.configuration ?? implied.configuration ?? configurations.declared
    let known = [earlier, state.configuration.value].compactMap(\.self)
    let needsBounds = known.isEmpty || lasting.campaigns[k].hasBareReplies
    if lasting.recording.hasEveryMessage, needsBounds { return checkCommitSoFar(commit, k, shown) }
    guard lasting.campaigns[k].counts(commit), configurations.stillApplies else { return }

    let holders = lasting.campaigns[k].acknowledgements.filter { $0.index >= commit }
    let backing = configurations.backing(.commit(commit), in: term, by: holders, under: known)
    guard !known.isEmpty else { return showsReplies ? recorder.note(.unknownConfiguration) : () }
    guard kinds.showsCommits || known.first == known.last else { return }
    lasting.campaigns[k].checkedCommit = max(lasting.campaigns[k].checkedCommit, commit)
    if lasting.recording.hasEveryMessage { noteMayHaveCommitted(commit, in: term) }
    if showsReplies { recorder.tested(.commitNeedsQuorum) }
    guard var found = lackOfQuorum(backing, commit, shown, causes, holds: backing.includes) else {
      return rely(on: backing, commit, k, shown)
    }
    if !dialect.showsMessages {
      found.condition = .isRecorded(.appendEntriesResponse, assumesConfiguration: !configurations.isCertain)
    }
    found.isDirect = true
    found.contradiction?.witnesses = [lasting.campaigns[k].leads, event.witness(ofCommit: commit)].compactMap(
      \.self)
    if !configurations.isCertain { found.contradiction?.premises = .fixedVoters }
    recorder.record(found)
  }

  /// Tests a commit index at a later line, by any configuration that the leader may have used.
  func checkCommitSoFar(_ commit: LogIndex, _ k: Int, _ shown: @autoclosure () -> Statement) {
    guard commit > lasting.campaigns[k].checkedCommit, lasting.campaigns[k].counts(commit) else { return }
    // After a gap, only a state shows that the entry is the leader's own.
    let followsShownLog = !lasting.campaigns[k].isWhole && lasting.campaigns[k].firstCountedIndex != .zero
    let isOwn = followsShownLog && commit > lasting.commitBounds.learned && event.shownRole == .leader
    let wasChecked = lasting.campaigns.all.contains { $0.checkedCommit >= commit }
    guard isOwn || !KnownCommits(step: step).mayHaveLearned(commit), !wasChecked else { return }
    lasting.campaigns[k].checkedCommit = commit
    let campaign = lasting.campaigns[k]
    let hadQuorum = commit <= campaign.committable
    let backing = configurations.backing(
      .commit(commit), in: campaign.term, by: campaign.holders(of: commit),
      under: hadQuorum ? campaign.committingConfigurations : nil)
    guard !backing.configurations.isEmpty else { return recorder.note(.unknownConfiguration) }
    recorder.tested(.commitNeedsQuorum)
    olderEntries.noteTestOfEntryTerm()
    if commit <= configurations.ofServer.soleCommit {
      let isUnbounded =
        configurations.ofServer.soleCommit == LogIndex(.max) && !configurations.ofServer.isAlone
      if isUnbounded, !hadQuorum { recorder.note(.unknownChangeIndex) }
      return noteMayHaveCommitted(commit, in: campaign.term)
    }
    if hadQuorum { return rely(on: backing, commit, k, shown()) }

    let causes = [campaign.request, configurations.line] + acknowledgementLines(k)
    // Some implementations pass on the commit index in other messages too.
    let isNew =
      campaign.term > .zero
      ? PendingRefutation.Condition.neverCommitted(commit, through: campaign.term.previous) : nil
    if var found = lackOfQuorum(backing, commit, shown(), causes, holds: backing.includes) {
      found.shortfall = configurations.shortfall(of: backing, k)
      recorder.record(found.triggered(by: uncountedReply(for: commit, k)).provided(isNew))
    } else if olderEntries.isFromEarlierTerm(commit, k) {
      let entryTerm = campaign.lastOlder.flatMap { $0.index == commit ? $0.term : nil }
      let miss = OlderEntries.missOfCommit(commit, of: entryTerm, in: campaign.term)
      let found = recorder.finding(shown(), miss, because: causes).taken(in: campaign.term)
        .violating(miss, in: campaign.term)
      recorder.recordUnlessAlone(
        found.triggered(by: process.inputs.lastReply?.receipt).provided(isNew), in: campaign.term)
    }
  }

  private func lackOfQuorum(
    _ backing: Backing, _ commit: LogIndex, _ shown: Statement, _ causes: @autoclosure () -> [Witness?],
    holds: (ServerID) -> Bool
  ) -> PendingRefutation? {
    let electorate = InternedVoters(backing.configurations, symbols)
    guard let voters = electorate.votersLacking(entryOf: backing.term, holds: holds) else { return nil }
    let fault = Values.fewCopies(commit, Values.Tally(among: voters, supports: holds))
    return recorder.finding(
      shown, Values.lacksMajority(for: .commitNeedsQuorum, among: voters, agrees: holds), because: causes()
    )
    .violating(fault, in: backing.term)
  }

  private func acknowledgementLines(_ k: Int) -> [Witness?] {
    lasting.campaigns[k].acknowledgements.map { $0.acknowledgement(to: event.server) }
  }

  /// The latest reply, unless it rightly counts toward a commit or a state since then shows that it changed nothing.
  private func uncountedReply(for commit: LogIndex, _ k: Int) -> Witness? {
    guard let reply = process.inputs.lastReply else { return nil }
    if olderEntries.isFromEarlierTerm(commit, k) { return reply.receipt }
    let isPassed =
      process.previousState.map { reply.position < $0.position && $0.value.commitIndex.isKnown } ?? false
    let isVoter = configurations.possible.contains { symbols[$0].hasVoter(reply.value.source) }
    return isPassed || isVoter && lasting.campaigns[k].isHeld(commit, by: reply.value.source)
      ? nil : reply.receipt
  }

  /// Takes in a commit that has enough acknowledgements, each of which must be true.
  private func rely(on backing: Backing, _ commit: LogIndex, _ k: Int, _ shown: Statement) {
    if isComplete, !storesAtOnce, event.name == .committed,
      dialect.showsMessages || configurations.isCertain
    {
      DiskWrites(step: step).watchWrites(for: backing, commit, k)
    }
    guard lasting.recording.hasEveryMessage else { return }
    Acknowledgements(step: step).checkMatchesAreFounded(for: backing, commit, shown)
    guard let last = lasting.campaigns[k].lastLog, commit > last.index else { return }
    let ofFollowers = QuorumCount(in: backing.configurations + configurations.possible, symbols) {
      $0 != event.server && backing.includes($0)
    }
    guard ofFollowers != .reached else { return }
    lasting.promises.counted = Promises.Entry(
      term: backing.term, index: commit, entryTerm: backing.term, witness: event.witness(shown), kind: .stored
    )
  }

  /// Raises the index that a leader may have committed; a line may show the commit much later.
  ///
  /// - Parameter known: the configurations to count by, if not the current ones; empty if they are unknown.
  func countAcknowledgements(_ k: Int, under known: [ConfigurationID]? = nil) {
    let counted = known ?? configurations.possible
    let mayBeOutdated =
      !configurations.ofServer.isAnnounced && configurations.ofGroup.hasChanged
      || lasting.recording.mayHaveUnseenConfiguration
    for supporter in lasting.campaigns[k].acknowledgements + lasting.campaigns[k].reportedEnds {
      let index = supporter.index
      guard index > lasting.campaigns[k].committable, !olderEntries.isFromEarlierTerm(index, k) else {
        continue
      }
      let lacking = InternedVoters(counted, symbols).votersLacking(entryOf: lasting.campaigns[k].term) {
        $0 == event.server || lasting.campaigns[k].isHeld(index, by: $0)
      }
      let mayBeQuorum = lacking == nil
      if mayBeQuorum {
        lasting.campaigns[k].committable = index
        lasting.campaigns[k].committingConfigurations = counted
      }
      if mayBeQuorum || mayBeOutdated {
        noteMayHaveCommitted(index, in: lasting.campaigns[k].term)
      } else if !configurations.ofServer.isAnnounced, configurations.ofServer.isInStates {
        lasting.commitBounds.own = max(lasting.commitBounds.own, index)
      }
    }
  }

  func noteMayHaveCommitted(_ index: LogIndex, in term: Term) {
    group[term].commitLimit = max(group[term].commitLimit, index)
    lasting.commitBounds.own = max(lasting.commitBounds.own, index)
  }
}

extension InternedVoters {
  /// The voters of whom too few hold an entry for its leader to commit it; nil if it may.
  func votersLacking(entryOf term: Term, holds: (ServerID) -> Bool) -> [ServerID]? {
    let support = LeaderCommit.judge(among: self, in: term) { holds($0) ? .stored(in: term) : .absent }
    return support == .contradicted ? shortfall(holds)?.voters : nil
  }
}
