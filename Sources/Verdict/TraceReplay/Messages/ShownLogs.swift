import TraceCore

/// The log and the vote that a line shows, against the server's messages and its previous state.
///
/// Raft §5.2, §5.3, §7 and Figure 2.
extension MessageReplay {
  mutating func checkShownLog(_ term: Term, _ line: Line) {
    let (s, shown) = (line.slot, line.event.observation)
    guard let last = shown.lastLog.value, !line.event.isStart else { return }
    checkAdoptedTerm(term, last, line)
    let commit = shown.commitIndex.value ?? .zero
    checkSnapshotTerm(last, isCommitted: commit >= last.index, .logEnd(shown.logEnd), term, line)
    guard !servers[s].hasWrongLog,
      let (miss, causes) = missOfLeader(last, term, line) ?? missOfFollower(last, commit, line)
    else { return }
    servers[s].hasWrongLog = true
    var finding = finding(line, .logEnd(shown.logEnd), miss, term: term, because: causes)
    if shown.role != .known(.leader) { finding.refutation.add(trigger: servers[s].inputs.last) }
    finding.needsConfiguration = causes.isEmpty
    record(finding, line)
  }

  /// From its election on, a leader only appends entries of its own term.
  private func missOfLeader(_ last: LogPosition, _ term: Term, _ line: Line) -> (NearMiss, [Witness])? {
    guard line.event.observation.role == .known(.leader), let (previous, witness) = servers[line.slot].shown,
      previous.currentTerm == .known(term), [.known(.candidate), .known(.leader)].contains(previous.role),
      let before = previous.lastLog.value
    else { return nil }
    if line.event.observation.lastHeldIndex ?? before.index < before.index {
      return (NearMiss(of: .leaderKeepsLog, expected: .position(before), found: .position(last)), [witness])
    }
    guard last.index > before.index, last.term < term, previous.lastHeldIndex == before.index else {
      return nil
    }
    return (NearMiss(of: .entryOfCurrentTerm, expected: .term(term), found: .term(last.term)), [witness])
  }

  /// A log ends with an entry that a message brought, and with none older than what the server has accepted.
  private func missOfFollower(_ last: LogPosition, _ commit: LogIndex, _ line: Line) -> (NearMiss, [Witness])?
  {
    let server = servers[line.slot]
    if let held = server.held, held.isAcknowledged, held.restart == nil, let term = held.entryTerm,
      last.index >= held.index, last.term < term
    {
      let expected = LogPosition(term: term, index: held.index)
      return (
        NearMiss(of: .logAfterAccept, expected: .position(expected), found: .position(last)), [held.witness]
      )
    }
    if let snapshot = server.commits.snapshot, last.index > snapshot.last.index,
      commit >= snapshot.last.index,
      last.term < snapshot.last.term
    {
      return (
        NearMiss(of: .entriesWereSent, found: .position(last)),
        [server.shown?.witness, snapshot.witness].compactMap { $0 }
      )
    }
    // A server that claims to lead without votes is reported for that.
    guard line.event.observation.role != .known(.leader), !mayHold(last, line) else { return nil }
    return (NearMiss(of: .entriesWereSent, found: .position(last)), [])
  }

  /// A snapshot covers only entries that the server can know to be committed.
  mutating func checkShownSnapshot(_ term: Term, _ line: Line) {
    let (s, shown) = (line.slot, line.event.observation)
    guard let index = shown.snapshotIndex.value, let commit = shown.commitIndex.value, index > commit,
      index > servers[s].learnedCommit, index > ownCommit(line), index >= servers[s].firstNewIndex,
      index != servers[s].shown?.state.snapshotIndex.value
    else { return }
    let miss = NearMiss(of: .snapshotIsCommitted, expected: .index(commit), found: .index(index))
    var finding = finding(line, .commitIs(commit), miss, term: term, because: [])
    finding.needsConfiguration = true
    record(finding, line)
  }

  /// A server that has voted for another keeps that vote, and is no candidate of the term.
  mutating func checkShownVote(_ term: Term, _ line: Line) {
    let (s, shown) = (line.slot, line.event.observation)
    // A recorder that does not know the vote may show none on every line.
    if shown.votedFor != .known(nil), shown.lastLogIndex.isKnown { groups[line.group].showsVotes = true }
    checkChangeOfVote(term, line)
    guard let k = servers[s].campaigns.firstIndex(where: { $0.term == term }),
      let given = servers[s].campaigns[k].otherVote, given.restart == nil
    else { return }
    let isCandidate = shown.role == .known(.candidate) && servers[s].campaigns[k].request != nil
    guard isCandidate || shown.votedFor == .known(nil) && groups[line.group].showsVotes else { return }
    let miss = NearMiss(
      of: .voteIsKept, expected: .server(given.candidate),
      found: .server(isCandidate ? line.event.server : nil))
    let statement: Statement =
      isCandidate ? .roleIs(.candidate, .known(term)) : .votedForIs(nil, .known(term))
    let causes = [isCandidate ? servers[s].campaigns[k].request : nil, given.witness]
    record(finding(line, statement, miss, term: term, because: causes), line)
    servers[s].campaigns[k].otherVote = nil
  }

  /// A server votes only on request, and keeps its vote; some also note their leader as their vote.
  private mutating func checkChangeOfVote(_ term: Term, _ line: Line) {
    let server = servers[line.slot]
    guard case .known(let vote) = line.event.observation.votedFor, let (state, witness) = server.shown,
      case .known(let earlier) = state.votedFor, vote != earlier
    else { return }
    let miss: NearMiss
    var cause: Witness?
    if let earlier, vote == nil, state.currentTerm == .known(term) {
      miss = NearMiss(of: .voteIsKept, expected: .server(earlier), found: .server(nil))
      cause = Witness(
        position: witness.position, server: witness.server, statement: .votedForIs(earlier, .known(term)))
    } else if earlier == nil, vote != line.event.server,
      term == .zero || max(server.askedTerm, server.following.term) < term
    {
      miss = NearMiss(of: .voteIsAsked, found: .server(vote))
    } else {
      return
    }
    var finding = finding(line, .votedForIs(vote, .known(term)), miss, term: term, because: [cause])
    finding.refutation.add(trigger: server.inputs.last)
    record(finding, line)
  }
}
