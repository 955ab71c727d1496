import SafetyRules
import TraceCore

/// A leader commits an entry of its own term once a quorum has acknowledged it.
///
/// Raft §5.3, §5.4.2 and Figure 2 (Leaders). `LeaderCommit` judges the acknowledgements that have arrived.
extension Step {
  /// Tests a commit at the step that makes it.
  func checkLeaderCommit(_ commit: LogIndex, in term: Term) {
    guard let k = server.campaign(term) else { return }
    let shown = Statement.commitIs(commit)
    // A leader commits on acknowledgements, so any other last message is not a cause.
    var causes: [Witness?] {
      let reply = process.cause?.value.body.type == .appendEntriesResponse ? causeWitness : nil
      return [process.lines.role, commitLine, reply] + acknowledgementLines(k)
    }
    let entryTerm = process.log.knownTerm(at: commit)
    let showsReplies = dialect.showsMessages || group.showsAcknowledgements
    if showsReplies, LeaderCommit.judge(entryTerm: entryTerm, in: term) == .contradicted {
      refute(shown, [missOfEntryTerm(entryTerm, term)], because: causes)
    }
    let earlier = prior.configuration ?? implied.configuration ?? declaredConfiguration
    let known = [earlier, state.configuration.value].compactMap(\.self)
    let needsBounds = known.isEmpty || server.campaigns[k].hasBareReplies
    if server.hasEveryMessage, needsBounds { return checkCommitSoFar(commit, k, shown) }
    guard server.campaigns[k].counts(commit), keepsConfiguration else { return }

    let holders = server.campaigns[k].acknowledgements.filter { $0.index >= commit }
    let backing = backing(.commit(commit), in: term, by: holders, under: known)
    guard !known.isEmpty else { return showsReplies ? note(.unknownConfiguration) : () }
    guard kinds.showsCommits || known.first == known.last else { return }
    server.campaigns[k].checkedCommit = max(server.campaigns[k].checkedCommit, commit)
    if server.hasEveryMessage { noteMayHaveCommitted(commit, in: term) }
    if showsReplies { tested(.commitNeedsQuorum) }
    guard var found = lackOfQuorum(backing, commit, shown, causes, holds: backing.includes) else {
      return rely(on: backing, commit, k, shown)
    }
    if !dialect.showsMessages {
      found.condition = .isRecorded(.appendEntriesResponse, assumesConfiguration: !showsConfiguration)
    }
    found.isDirect = true
    found.contradiction?.witnesses = [server.campaigns[k].leads, event.witness(ofCommit: commit)].compactMap(
      \.self)
    if !showsConfiguration { found.contradiction?.excuse = .membershipChanged }
    record(found)
  }

  /// Tests a commit index at a later line, by any configuration that the leader may have used.
  func checkCommitSoFar(_ commit: LogIndex, _ k: Int, _ shown: @autoclosure () -> Statement) {
    guard commit > server.campaigns[k].checkedCommit, server.campaigns[k].counts(commit) else { return }
    // After a gap, only a state shows that the entry is the leader's own.
    let followsShownLog = !server.campaigns[k].isWhole && server.campaigns[k].firstCountedIndex != .zero
    let isOwn = followsShownLog && commit > server.learnedCommit && event.shownRole == .leader
    let wasChecked = server.campaigns.contains { $0.checkedCommit >= commit }
    guard isOwn || !mayHaveLearned(commit), !wasChecked else { return }
    server.campaigns[k].checkedCommit = commit
    let campaign = server.campaigns[k]
    let hadQuorum = commit <= campaign.committable
    let backing = backing(
      .commit(commit), in: campaign.term, by: campaign.holders(of: commit),
      under: hadQuorum ? campaign.committingConfigurations : nil)
    guard !backing.configurations.isEmpty else { return note(.unknownConfiguration) }
    tested(.commitNeedsQuorum)
    noteTestOfEntryTerm()
    if commit <= membership.soleCommit {
      let isUnbounded = membership.soleCommit == LogIndex(.max) && !membership.isAlone
      if isUnbounded, !hadQuorum { note(.unknownChangeIndex) }
      return noteMayHaveCommitted(commit, in: campaign.term)
    }
    if hadQuorum { return rely(on: backing, commit, k, shown()) }

    let causes = [campaign.request, configurationLine] + acknowledgementLines(k)
    // Some implementations pass on the commit index in other messages too.
    let isNew =
      campaign.term > .zero ? Finding.Condition.neverCommitted(commit, through: campaign.term.previous) : nil
    if var found = lackOfQuorum(backing, commit, shown(), causes, holds: backing.includes) {
      found.shortfall = shortfall(of: backing, k)
      record(found.triggered(by: uncountedReply(for: commit, k)).provided(isNew))
    } else if isFromEarlierTerm(commit, k) {
      let entryTerm = campaign.lastOlder.flatMap { $0.index == commit ? $0.term : nil }
      let found = finding(shown(), missOfEntryTerm(entryTerm, campaign.term), because: causes)
        .violating(
          .commitsOldTerm(leader: event.server, campaign.term, commit, entryTerm: Observed(entryTerm)))
      recordUnlessAlone(found.triggered(by: lastReply?.receipt).provided(isNew), in: campaign.term)
    }
  }

  private func lackOfQuorum(
    _ backing: Backing, _ commit: LogIndex, _ shown: Statement, _ causes: @autoclosure () -> [Witness?],
    holds: (ServerID) -> Bool
  ) -> Finding? {
    let electorate = InternedVoters(backing.configurations, symbols)
    guard let voters = electorate.votersLacking(entryOf: backing.term, holds: holds) else { return nil }
    let clash = Clash.committedWithoutQuorum(
      event.server, commit, backing.term, acknowledgements: voters.count(where: holds), voters: voters.count)
    return finding(shown, NearMiss(of: .commitNeedsQuorum, voters: voters, agrees: holds), because: causes())
      .violating(clash)
  }

  private func acknowledgementLines(_ k: Int) -> [Witness?] {
    server.campaigns[k].acknowledgements.map { $0.acknowledgement(to: event.server) }
  }

  /// The latest reply, unless it rightly counts toward a commit or a state since then shows that it changed nothing.
  private func uncountedReply(for commit: LogIndex, _ k: Int) -> Witness? {
    guard let reply = lastReply else { return nil }
    if isFromEarlierTerm(commit, k) { return reply.receipt }
    let isPassed = process.shown.map { reply.position < $0.position && $0.value.commitIndex.isKnown } ?? false
    let isVoter = possibleConfigurations.contains { symbols[$0].hasVoter(reply.value.source) }
    return isPassed || isVoter && server.campaigns[k].isHeld(commit, by: reply.value.source)
      ? nil : reply.receipt
  }

  /// Takes in a commit that has enough acknowledgements, each of which must be true.
  private func rely(on backing: Backing, _ commit: LogIndex, _ k: Int, _ shown: Statement) {
    if isComplete, !storesAtOnce, event.kind.name == .committed, dialect.showsMessages || showsConfiguration {
      watchWrites(for: backing, commit, k)
    }
    guard server.hasEveryMessage else { return }
    checkMatchesAreFounded(for: backing, commit, shown)
    guard let last = server.campaigns[k].lastLog, commit > last.index else { return }
    let ofFollowers = QuorumCount(in: backing.configurations + possibleConfigurations, symbols) {
      $0 != event.server && backing.includes($0)
    }
    guard ofFollowers != .reached else { return }
    server.promises.counted = Promises.Entry(
      term: backing.term, index: commit, entryTerm: backing.term, witness: event.witness(shown), kind: .stored
    )
  }

  /// Raises the index that a leader may have committed; a line may show the commit much later.
  ///
  /// - Parameter known: the configurations to count by, if not the current ones; empty if they are unknown.
  func countAcknowledgements(_ k: Int, under known: [ConfigurationID]? = nil) {
    let configurations = known ?? possibleConfigurations
    let mayBeOutdated =
      !membership.isAnnounced && groupMembership.hasChanged || server.mayHaveUnseenConfiguration
    for supporter in server.campaigns[k].acknowledgements + server.campaigns[k].reportedEnds {
      let index = supporter.index
      guard index > server.campaigns[k].committable, !isFromEarlierTerm(index, k) else { continue }
      let lacking = InternedVoters(configurations, symbols).votersLacking(entryOf: server.campaigns[k].term) {
        holds($0, index, k)
      }
      let mayBeQuorum = lacking == nil
      if mayBeQuorum {
        server.campaigns[k].committable = index
        server.campaigns[k].committingConfigurations = configurations
      }
      if mayBeQuorum || mayBeOutdated {
        noteMayHaveCommitted(index, in: server.campaigns[k].term)
      } else if !membership.isAnnounced, membership.isInStates {
        server.ownCommit = max(server.ownCommit, index)
      }
    }
  }

  func holds(_ voter: ServerID, _ index: LogIndex, _ k: Int) -> Bool {
    voter == event.server || server.campaigns[k].isHeld(index, by: voter)
  }

  func noteMayHaveCommitted(_ index: LogIndex, in term: Term) {
    group[term].commitLimit = max(group[term].commitLimit, index)
    server.ownCommit = max(server.ownCommit, index)
  }
}

extension InternedVoters {
  /// The voters of whom too few hold an entry for its leader to commit it; nil if it may.
  func votersLacking(entryOf term: Term, holds: (ServerID) -> Bool) -> [ServerID]? {
    let support = LeaderCommit.judge(among: self, in: term) { holds($0) ? .stored(in: term) : .absent }
    return support == .contradicted ? shortfall(holds)?.voters : nil
  }
}
