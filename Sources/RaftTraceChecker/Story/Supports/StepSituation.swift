import SafetyRules

/// What a step depends on outside its server, and the input that the states imply for it.
package struct StepSituation: Sendable {
  /// The state of the other servers, as far as the step's rule reads it.
  package enum Peers: Sendable {
    case candidate(ServerID, Term, last: LogPosition?)
    /// `log` has the leader's last entries.
    case leader(ServerID, Term, log: [LogPosition], commitIndex: LogIndex?)
    /// The other servers that have voted for it, and those that have not.
    case voters([ServerID], others: [ServerID], Term)
    /// The other servers that have stored the entry, and those that have not.
    case holders([ServerID], others: [ServerID], LogPosition)
  }

  package let peers: Peers
  /// The messages of which one has reached the server; for a leader's decision, those that can have reached it.
  package let messages: [Message]
}

extension StepSupports {
  private static let listedEntryMaximum: UInt64 = 12

  /// Nil if the step needs no other server, or the lines do not show which.
  package func situation(of step: Witness) -> StepSituation? {
    guard let place = place(at: Line(step.server, at: step.position)), !record[place].isRestart else {
      return nil
    }
    let state = record[place]
    let before = places(of: Line(step.server, at: step.position)).first.map(state(before:)) ?? state
    let isElection = state.leads && (!before.leads || before.term != state.term)
    let commits = state.commitIndex > before.commitIndex
    let votes = state.vote != before.vote || state.term != before.term
    if case .voted(let candidate, let term) = step.statement {
      return vote(for: candidate, in: term, at: place)
    }
    if isElection { return election(at: place) }
    if state.leads { return commits ? commit(at: place) : nil }
    if state.log != before.log || state.commitIndex != before.commitIndex {
      return request(at: place, after: before)
    }
    return votes ? state.votedFor.flatMap { vote(for: $0, in: state.term, at: place) } : nil
  }

  private func vote(for candidate: ServerID, in term: Term, at place: Place) -> StepSituation? {
    guard candidate != record.server(at: place) else { return nil }
    let request = voteRequest(of: candidate, in: term, at: place)
    return StepSituation(
      peers: .candidate(candidate, term, last: lastEntry(of: candidate, in: term, at: place)),
      messages: [request])
  }

  private func lastEntry(of candidate: ServerID, in term: Term, at place: Place) -> LogPosition? {
    judge.candidacy(of: candidate, in: term)?.last ?? record[place].quoted
  }

  private func voteRequest(of candidate: ServerID, in term: Term, at place: Place) -> Message {
    let last = lastEntry(of: candidate, in: term, at: place)
    let request = RequestVoteRequest(lastLogIndex: Observed(last?.index), lastLogTerm: Observed(last?.term))
    return Message(
      source: candidate, destination: .unknown, term: .known(term), body: .requestVoteRequest(request))
  }

  private func election(at place: Place) -> StepSituation? {
    let term = record[place].term
    guard record.coverage.showsVotes else { return nil }
    let voters = votes(forElectionAt: place).map(record.server)
    let others = peers(of: place).filter { !voters.contains($0) }
    let refusers = others.filter { record.places(of: $0, in: term).contains { mayPrecede($0, place) } }
    let replies = (voters + refusers).map { server in
      let reply = RequestVoteResponse(voteGranted: .known(voters.contains(server)))
      return message(.requestVoteResponse(reply), from: server, in: term, to: place)
    }
    return StepSituation(peers: .voters(voters, others: others, term), messages: replies)
  }

  private func commit(at place: Place) -> StepSituation? {
    let entry = committedEntry(at: place)
    guard record[place].log.holds(entry) == true else { return nil }
    let holders = copies(forCommitAt: place).map(record.server)
    let reply = AppendEntriesResponse(success: .known(true), matchIndex: .known(entry.index))
    return StepSituation(
      peers: .holders(holders, others: peers(of: place).filter { !holders.contains($0) }, entry),
      messages: holders.map {
        message(.appendEntriesResponse(reply), from: $0, in: record[place].term, to: place)
      })
  }

  /// A request begins where the log changes, or else at a conflicting entry that the follower has kept.
  private func request(at place: Place, after before: RecordedState) -> StepSituation? {
    guard let office = leader(followedAt: place) else { return nil }
    let after = record[place]
    let sender = office.stay.places.last { record[$0].leads && mayPrecede($0, place) } ?? office.election
    let log = judge.leader(of: office).log
    let last = after.log == before.log ? min(after.commitIndex, log.reach) : after.log.reach
    let changed = before.log.firstEntry(missingFrom: after.log)?.index ?? before.log.reach.next
    let conflict = after.log.firstEntry { log.holds($0) == false }?.index
    let starts = ([min(changed, last.next)] + conflict.asList.filter { $0 <= last }).uniqued
    let commit =
      after.commitIndex == before.commitIndex ? nil : min(after.commitIndex, record[sender].commitIndex)
    let hasNewEntries = after.log.firstEntry(from: changed) { log.holds($0) == false } == nil
    let explainsStep = last <= log.reach && hasNewEntries
    let requests = (explainsStep ? starts : []).map { first in
      let entries = Self.entries(of: log, from: first, through: last)
      return AppendEntriesRequest(
        prevLogIndex: .known(first.previous),
        prevLogTerm: Observed(first.previous == .zero ? .zero : log.term(at: first.previous)),
        entries: EntryBatch(
          count: .known(Int(clamping: last.rawValue - first.previous.rawValue)), entries: entries),
        leaderCommit: Observed(commit))
    }
    let isTimed = areInOrder(record[sender].position, after.position)
    let held = Self.entries(of: log, from: LogIndex(1), through: record[sender].log.reach)
    return StepSituation(
      peers: .leader(
        office.server, office.term, log: held.compactMap(\.position.value),
        commitIndex: isTimed && record[sender].showsCommit ? record[sender].commitIndex : nil),
      messages: requests.map {
        message(.appendEntriesRequest($0), from: office.server, in: office.term, to: place)
      })
  }

  /// The last entries of a range.
  private static func entries(of log: KnownLog, from first: LogIndex, through last: LogIndex) -> [LogEntry] {
    let count = min(last.rawValue - min(first.previous, last).rawValue, listedEntryMaximum)
    return (0..<count).reversed().map { distance in
      let index = LogIndex(last.rawValue - distance)
      return LogEntry(index: index, term: Observed(log.term(at: index)))
    }
  }

  private func peers(of place: Place) -> [ServerID] {
    judge.electorate.shown.filter { $0 != record.server(at: place) }
  }

  private func message(_ body: MessageBody, from sender: ServerID, in term: Term, to place: Place) -> Message
  {
    Message(source: sender, destination: .known(record.server(at: place)), term: .known(term), body: body)
  }
}
