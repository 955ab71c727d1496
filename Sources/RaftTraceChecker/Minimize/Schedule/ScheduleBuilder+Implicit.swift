import RaftModel
import TraceFormat

/// Infers messages of the kinds that a trace does not show at all.
extension ScheduleBuilder {
  /// Infers the request that changed a follower's log or commit index.
  ///
  /// - Returns: the step of the request, to which the line belongs; nil where requests are shown, or the leader is not known.
  mutating func implyRequest(_ line: Line) -> Int? {
    let i = line.server
    guard survey.hides(.appendEntriesRequest) else { return nil }
    if let step = steps.open(of: i), steps[step].isImplied, steps[step].lines.upperBound == line.place {
      return join(line, step)
    }
    let term = currentTerm(at: line)
    guard let leader = payloads.leader(of: term), leader != i else { return nil }
    let packet = request(of: leader, term: term, line)
    begin(.sendAppendEntries(from: leader, to: i), at: leader, nil)
    let step = receive(packet, line)
    steps[step].isImplied = true
    return step
  }

  /// The request that explains the receiver's next consecutive lines.
  private func request(of leader: ServerID, term: Term, _ line: Line) -> Packet {
    let i = line.server
    let (log, appended, commit) = lookahead(line).replication(into: self[i].log)
    let first = appended.first?.index ?? log.lastIndex.next
    let leaderLog = self[leader].log
    let prevLog = LogPosition(
      term: log.term(at: first.previous) ?? leaderLog.term(at: first.previous) ?? .zero, index: first.previous
    )
    var entries = EntryList()
    for entry in appended.prefix(EntryList.capacity) {
      entries.append(payloads.entry(entry, term: log.lastTerm, at: leader))
    }
    return .appendEntriesRequest(
      from: leader, to: i, term: term, prevLog: prevLog, entries: entries,
      leaderCommit: max(commit, self[leader].commitIndex), round: self[leader].heartbeatRound)
  }

  /// Infers the acknowledgements that let a leader commit, from the followers that hold the entry.
  mutating func implyAcknowledgements(upTo index: LogIndex, _ line: Line) -> Int? {
    let i = line.server
    guard survey.hides(.appendEntriesResponse), let term = self[i].log.term(at: index) else {
      return nil
    }
    var step: Int?
    for j in self[i].log.membership.allVoters.removing(i)
    where self[i].acknowledged[j] < index && self[j].log.term(at: index) == term {
      step = receive(
        .appendEntriesResponse(
          from: j, to: i, term: self[i].currentTerm, success: true, matchIndex: index), nil)
    }
    guard let step else { return nil }
    return join(line, step)
  }

  /// Infers the request that carried an installed snapshot.
  mutating func implyInstallation(_ snapshot: ServerLog.SnapshotState, _ line: Line) -> Int? {
    let term = currentTerm(at: line)
    guard let leader = payloads.leader(of: term), leader != line.server else { return nil }
    begin(.sendInstallSnapshot(from: leader, to: line.server), at: leader, nil)
    return receive(
      .installSnapshotRequest(from: leader, to: line.server, term: term, snapshot: snapshot), line)
  }
}
