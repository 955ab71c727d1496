import TraceCore

/// The elections and commits of a leader, against the quorums of the configurations that it may have been using.
///
/// Raft §5.2, §5.3, §5.4.2 and §6. A line may show a decision long after it was made, so the quorums are counted whenever a
/// reply arrives or the configuration changes.
///
/// A parameter `k` is the index of a term's campaign in the server's `campaigns`.
extension MessageReplay {
  func configurations(_ line: Line) -> [ConfigurationID] {
    quorums.configurations(ofSlot: line.slot, group: line.group)
  }

  func backing(
    _ decision: Backing.Decision, in term: Term, by supporters: [Supporter],
    under known: [ConfigurationID]? = nil, _ line: Line
  ) -> Backing {
    Backing(
      decision, at: line.event, in: term, configurations: known ?? configurations(line),
      supporters: supporters)
  }

  /// The followers that may have told the leader that they hold an entry.
  func holders(of index: LogIndex, _ k: Int, _ line: Line) -> [Supporter] {
    let stated = servers[line.slot].campaigns[k].acknowledgements.filter { $0.index >= index }
    return stated
      + servers[line.slot].campaigns[k].reportedEnds.filter { end in
        end.index >= index && !stated.contains { $0.server == end.server }
      }
  }

  func holds(_ server: ServerID, _ index: LogIndex, _ k: Int, _ line: Line) -> Bool {
    let reaches = { (supporter: Supporter) in supporter.server == server && supporter.index >= index }
    return server == line.event.server
      || servers[line.slot].campaigns[k].acknowledgements.contains(where: reaches)
      || servers[line.slot].campaigns[k].reportedEnds.contains(where: reaches)
  }

  /// What could still make a quorum of a backing.
  func shortfall(of backing: Backing, _ k: Int, _ line: Line) -> MessageFinding.Shortfall {
    let campaign = servers[line.slot].campaigns[k]
    var shortfall = MessageFinding.Shortfall(backing: backing, slot: line.slot, dialect: line.dialect)
    var isReported = quorums.servers[line.slot].confirmedTerm == campaign.term
    if case .commit(let index) = backing.decision {
      shortfall.possibleSupporters = campaign.possibleEnds.filter { $0.value >= index }.keys.sorted()
      let followsOwnChange = campaign.lastChange?.index.map { $0 <= index } ?? false
      if followsOwnChange, line.dialect.configurationUse == .onAppend { isReported = true }
    }
    if !isReported { shortfall.lastLog = campaign.lastLog ?? QuorumRecord.anyLog(before: campaign.term) }
    return shortfall
  }

  /// The line that shows the server's configuration, if the group has had several.
  func configurationLine(_ line: Line) -> Witness? {
    quorums.groups[line.group].firstLines.count > 1 ? quorums.servers[line.slot].line : nil
  }

  /// The server's latest message, if that is a reply.
  private func lastReply(_ line: Line) -> Witness? {
    guard let input = servers[line.slot].inputs.last, case .received(let message) = input.statement else {
      return nil
    }
    return message.body.isResponse ? input : nil
  }

  mutating func countVotes(_ k: Int, _ line: Line) {
    let s = line.slot
    guard servers[s].campaigns[k].winningConfigurations == nil else { return }
    let votes = backing(
      .leadership, in: servers[s].campaigns[k].term, by: servers[s].campaigns[k].votes, line)
    guard QuorumCount(in: votes.configurations, symbols, by: votes.includes) == .reached else { return }
    servers[s].campaigns[k].winningConfigurations = votes.configurations
  }

  mutating func checkVotes(_ k: Int, _ witness: Witness, _ line: Line) {
    let campaign = servers[line.slot].campaigns[k]
    let backing = backing(
      .leadership, in: campaign.term, by: campaign.votes, under: campaign.winningConfigurations, line)
    backings.add(backing)
    let count = QuorumCount(in: backing.configurations, symbols, by: backing.includes)
    if quorums.servers[line.slot].mayBeOutdated { unusedEvidence.note(.unknownConfiguration, at: line.event) }
    guard count != .unknown else { return unusedEvidence.note(.unknownConfiguration, at: line.event) }
    tested(.leaderHasVotes)
    guard case .missed(let voters) = count, !quorums.servers[line.slot].mayHaveLedAlone(campaign.term) else {
      return
    }
    let miss = NearMiss(of: .leaderHasVotes, voters: voters, agrees: backing.includes)
    let votes = campaign.votes.map { $0.vote(for: line.event.server, in: campaign.term) }
    var finding = finding(
      line, witness.statement, miss, term: campaign.term,
      because: [configurationLine(line), campaign.request] + votes)
    finding.voterCount = voters.count
    finding.shortfall = shortfall(of: backing, k, line)
    // A leader that enters a term without a campaign has taken it from a message.
    let hasCampaigned = campaign.request != nil || !votes.isEmpty
    finding.refutation.add(
      trigger: hasCampaigned ? lastReply(line) : servers[line.slot].inputs.source(of: campaign.term))
    record(finding, line)
  }

  /// Raises the index that a leader may have committed.
  ///
  /// - Parameter known: the configurations to count by, if not the current ones; empty if they are unknown.
  mutating func countAcknowledgements(_ k: Int, under known: [ConfigurationID]? = nil, _ line: Line) {
    let s = line.slot
    let configurations = known ?? configurations(line)
    let isUnannounced = !quorums.servers[s].isAnnounced
    let mayBeOutdated = isUnannounced && quorums.groups[line.group].hasChanged
    for index in (servers[s].campaigns[k].acknowledgements + servers[s].campaigns[k].reportedEnds).map(
      \.index)
    where index > servers[s].campaigns[k].committable && !isFromEarlierTerm(index, k, line) {
      let count = QuorumCount(in: configurations, symbols) { holds($0, index, k, line) }
      let mayBeQuorum = count.votersWithoutMajority == nil
      if mayBeQuorum {
        servers[s].campaigns[k].committable = index
        servers[s].campaigns[k].committingConfigurations = configurations
      }
      if mayBeQuorum || mayBeOutdated {
        noteMayHaveCommitted(index, in: servers[s].campaigns[k].term, line)
      } else if isUnannounced, quorums.servers[s].isInStates {
        servers[s].ownCommit = max(servers[s].ownCommit, index)
      }
    }
  }

  private mutating func noteMayHaveCommitted(_ index: LogIndex, in term: Term, _ line: Line) {
    groups[line.group].commitLimits[term] = max(groups[line.group].commitLimits[term] ?? .zero, index)
    servers[line.slot].ownCommit = max(servers[line.slot].ownCommit, index)
  }

  /// The highest index that the server may have committed as leader, and so compacted.
  func ownCommit(_ line: Line) -> LogIndex {
    max(servers[line.slot].ownCommit, quorums.servers[line.slot].soleCommit)
  }

  /// Whether an entry is from an earlier term and not on every voter, so that counting replicas does not commit it (§5.4.2).
  private func isFromEarlierTerm(_ index: LogIndex, _ k: Int, _ line: Line) -> Bool {
    guard let last = servers[line.slot].campaigns[k].lastOlder, index <= last.index else { return false }
    let known = configurations(line)
    return !known.isEmpty && !known.contains { symbols[$0].voters.allSatisfy { holds($0, index, k, line) } }
  }

  /// Whether the server can know that an index is committed without having committed it itself.
  private func mayHaveLearned(_ commit: LogIndex, _ line: Line) -> Bool {
    commit <= servers[line.slot].learnedCommit || commit < servers[line.slot].firstNewIndex
  }

  mutating func checkCommit(_ commit: LogIndex, _ k: Int, _ shown: Statement, _ line: Line) {
    let s = line.slot
    guard !mayHaveLearned(commit, line),
      // A commit of an earlier leadership was checked then.
      !servers[s].campaigns.contains(where: { $0.checkedCommit >= commit })
    else { return }
    servers[s].campaigns[k].checkedCommit = commit
    let term = servers[s].campaigns[k].term
    let hadQuorum = commit <= servers[s].campaigns[k].committable
    let backing = backing(
      .commit(commit), in: term, by: holders(of: commit, k, line),
      under: hadQuorum ? servers[s].campaigns[k].committingConfigurations : nil, line)
    backings.add(backing)
    guard !backing.configurations.isEmpty else {
      return unusedEvidence.note(.unknownConfiguration, at: line.event)
    }
    tested(.commitNeedsQuorum)
    tested(.commitNeedsCurrentTerm)
    let soleCommit = quorums.servers[s].soleCommit
    if commit <= soleCommit {
      let isUnbounded = soleCommit == LogIndex(.max) && !quorums.servers[s].isAlone
      if isUnbounded, !hadQuorum { unusedEvidence.note(.unknownChangeIndex, at: line.event) }
      noteMayHaveCommitted(commit, in: term, line)
    } else if hadQuorum {
      checkCounted(commit, backing, shown, line)
      noteCounted(commit, backing, k, shown, line)
    } else {
      refute(commit, backing, k, shown, line)
    }
  }

  private mutating func refute(
    _ commit: LogIndex, _ backing: Backing, _ k: Int, _ shown: Statement, _ line: Line
  ) {
    let campaign = servers[line.slot].campaigns[k]
    let term = campaign.term
    let voters = QuorumCount(in: backing.configurations, symbols, by: backing.includes).votersWithoutMajority
    guard voters != nil || isFromEarlierTerm(commit, k, line) else { return }
    let miss =
      if let voters {
        NearMiss(of: .commitNeedsQuorum, voters: voters, agrees: backing.includes)
      } else {
        NearMiss(
          of: .commitNeedsCurrentTerm, expected: .term(term),
          found: campaign.lastOlder.flatMap { $0.index == commit ? .term($0.term) : nil })
      }
    let acknowledgements = campaign.acknowledgements.map { $0.acknowledgement(to: line.event.server) }
    var finding = finding(
      line, shown, miss, term: term, because: [campaign.request, configurationLine(line)] + acknowledgements)
    finding.index = commit
    finding.voterCount = voters?.count ?? 0
    if voters == nil {
      finding.needsConfiguration = true
    } else {
      finding.shortfall = shortfall(of: backing, k, line)
    }
    finding.refutation.add(trigger: uncountedReply(for: commit, k, line))
    // Some implementations pass on the commit index in other messages too.
    if term > .zero { finding.condition = .neverCommitted(commit, through: Term(term.rawValue - 1)) }
    record(finding, line)
  }

  /// The latest reply, unless it rightly counts toward a commit or a state since then shows that it changed nothing.
  private func uncountedReply(for commit: LogIndex, _ k: Int, _ line: Line) -> Witness? {
    guard let reply = lastReply(line), case .received(let message) = reply.statement else { return nil }
    if isFromEarlierTerm(commit, k, line) { return reply }
    let isPassed = servers[line.slot].shown.map {
      reply.position < $0.witness.position && $0.state.commitIndex.isKnown
    }
    let isVoter = configurations(line).contains { symbols[$0].hasVoter(message.source) }
    return isPassed == true || isVoter && holds(message.source, commit, k, line) ? nil : reply
  }

  /// Blames a follower if a commit needs its acknowledgement of an entry that it cannot have.
  private mutating func checkCounted(_ commit: LogIndex, _ backing: Backing, _ shown: Statement, _ line: Line)
  {
    let term = backing.term
    let claims = groups[line.group].unfounded.filter { $0.key.term == term && $0.value.matched < commit }
    let needed = claims.values.filter { $0.previous.index >= commit }
    guard let first = needed.min(by: { $0.response.position < $1.response.position }) else { return }
    let count = QuorumCount(in: backing.configurations, symbols) {
      backing.includes($0) && claims[.init(server: $0, term: term)] == nil
    }
    guard count != .reached else { return }
    var finding = MessageFinding(
      refutation: first.refutation(in: line.event.group, effect: line.event.witness(shown)), term: term)
    finding.index = commit
    finding.needsConfiguration = true
    record(finding, line)
    groups[line.group].unfounded[.init(server: first.response.server, term: term)] = nil
  }

  /// Records a committed entry of the leader's term that its followers alone do not give a majority.
  private mutating func noteCounted(
    _ commit: LogIndex, _ backing: Backing, _ k: Int, _ shown: Statement, _ line: Line
  ) {
    guard let last = servers[line.slot].campaigns[k].lastLog, commit > last.index else { return }
    let count = QuorumCount(in: backing.configurations + configurations(line), symbols) {
      $0 != line.event.server && backing.includes($0)
    }
    guard count != .reached else { return }
    servers[line.slot].counted = Promises.Match(
      term: backing.term, index: commit, entryTerm: backing.term, witness: line.event.witness(shown),
      isCounted: true)
  }

  /// Tests the commit index in a server's state.
  mutating func checkShownCommit(_ commit: LogIndex, _ term: Term, _ line: Line) {
    let s = line.slot
    guard commit > servers[s].checkedCommit, !mayHaveLearned(commit, line) else { return }
    servers[s].checkedCommit = commit
    if let k = servers[s].campaigns.lastIndex(where: { $0.term == term && $0.leads != nil }) {
      return checkCommit(commit, k, .commitIs(commit), line)
    }
    tested(.commitNeedsCause)
    guard commit > ownCommit(line) else { return }
    let miss = NearMiss(
      of: .commitNeedsCause, expected: .index(servers[s].learnedCommit), found: .index(commit))
    var finding = finding(line, .commitIs(commit), miss, term: term, because: [])
    finding.condition = .neverCommitted(commit, through: term)
    finding.needsConfiguration = true
    record(finding, line)
  }
}
