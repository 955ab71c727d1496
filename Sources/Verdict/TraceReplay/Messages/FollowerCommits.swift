import TraceCore

/// How far the requests that a follower has accepted allow it to commit.
///
/// Raft §5.3 and Figure 2 (AppendEntries RPC, 5). It is an upper bound: a request that may have been accepted counts as accepted.
struct FollowerCommits {
  /// A heartbeat that the follower accepted although no message had brought it the previous entry.
  struct Unfounded {
    var previous: LogPosition
    var request: Witness
    var response: Witness
    /// The index up to which other requests had matched.
    var matched: LogIndex

    /// The acceptance as the wrong step, with a line that shows its effect if there is one.
    func refutation(in group: GroupID, effect: Witness? = nil) -> Refutation {
      Refutation(
        group: group, server: response.server, position: response.position, shown: response.statement,
        nearMisses: [NearMiss(of: .acceptNeedsPrevious, expected: .position(previous))],
        causes: [request, effect].compactMap { $0 })
    }
  }

  /// The bound from the requests of earlier terms, from snapshots and from starts.
  var settled = LogIndex.zero
  /// The index up to which the log matches that of the current leader.
  var matched = LogIndex.zero
  var unfounded: Unfounded?
  /// The latest line that showed the commit index of the running process.
  var shown: (index: LogIndex, witness: Witness)?
  /// The last entry of the latest snapshot that a leader has sent.
  var snapshot: (last: LogPosition, witness: Witness)?
}

/// The state of a follower, against the requests that it has accepted.
extension MessageReplay {
  /// The highest index that the server may have committed as a follower.
  func followerCommitBound(_ line: Line) -> LogIndex {
    let s = line.slot
    var matched = servers[s].commits.matched
    for link in servers[s].open.links where !link.isAboutVotes {
      for request in link.requests {
        matched = max(matched, request.append.map { $0.reach ?? LogIndex(.max) } ?? .zero)
      }
    }
    return max(servers[s].commits.settled, min(servers[s].following.leaderCommit, matched))
  }

  /// Takes in a successful response to AppendEntries.
  mutating func noteMatch(_ match: LogIndex?, of requests: [OpenRequest], _ response: Witness, _ line: Line) {
    let s = line.slot
    if requests.isEmpty {
      servers[s].commits.matched = max(servers[s].following.reach, servers[s].commits.matched)
    }
    for request in requests {
      let key = MessageGroup.ServerTerm(server: line.event.server, term: request.term)
      let reach = max(request.append?.reach ?? LogIndex(.max), match ?? .zero)
      if let previous = request.append?.prevLog.value, previous.index == reach, !mayHold(previous, line) {
        servers[s].commits.unfounded = .init(
          previous: previous, request: request.witness(at: line.event.server), response: response,
          matched: max(servers[s].commits.matched, servers[s].commits.settled))
        if requests.count == 1, line.dialect.isOrdered {
          groups[line.group].unfounded[key] = servers[s].commits.unfounded
        }
        // Some followers acknowledge a heartbeat unchecked and take nothing from it, so this alone proves nothing.
        if requests.count == 1, let unfounded = servers[s].commits.unfounded,
          request.append?.leaderCommit.value ?? .zero > unfounded.matched
        {
          suspects[.acceptNeedsPrevious] = unfounded.refutation(in: line.event.group)
        }
      } else {
        if suspects[.acceptNeedsPrevious]?.server == line.event.server {
          suspects[.acceptNeedsPrevious] = nil
        }
        servers[s].commits.matched = max(servers[s].commits.matched, reach)
        if !groups[line.group].unfounded.isEmpty { groups[line.group].unfounded[key] = nil }
      }
    }
  }

  /// Tests that the commit index has not fallen, and that a follower's has not passed what its leader's requests matched.
  mutating func checkFollowerCommit(_ commit: LogIndex, _ term: Term, _ line: Line) {
    let s = line.slot
    let earlier = servers[s].commits.shown
    if earlier?.index != commit { servers[s].commits.shown = (commit, line.event.witness(.commitIs(commit))) }
    if let earlier, commit < earlier.index {
      let miss = NearMiss(of: .commitDoesNotFall, expected: .index(earlier.index), found: .index(commit))
      var finding = finding(line, .commitIs(commit), miss, term: term, because: [earlier.witness])
      finding.refutation.add(
        trigger: servers[s].inputs.request { $0.leaderCommit.value == commit || $0.reach == commit })
      return record(finding, line)
    }
    // With an entry of the leader's term, the whole log matches the leader's (Raft §5.3).
    guard commit > earlier?.index ?? .zero, commit > ownCommit(line), commit <= servers[s].learnedCommit,
      term == servers[s].following.term, commit <= line.event.observation.lastLogIndex.value ?? .zero,
      line.event.observation.lastLogTerm.value ?? term < term, commit >= servers[s].firstNewIndex
    else { return }
    tested(.followerCommitBound)
    let bound = followerCommitBound(line)
    guard commit > bound else { return }
    servers[s].commits.settled = commit
    let miss = NearMiss(of: .followerCommitBound, expected: .index(bound), found: .index(commit))
    var finding = finding(line, .commitIs(commit), miss, term: term, because: [])
    if let unfounded = servers[s].commits.unfounded, unfounded.previous.index >= commit {
      finding.refutation = unfounded.refutation(
        in: line.event.group, effect: line.event.witness(.commitIs(commit)))
    } else {
      finding.refutation.add(trigger: servers[s].inputs.request { $0.leaderCommit.value ?? commit >= commit })
    }
    (finding.index, finding.needsConfiguration) = (commit, true)
    record(finding, line)
  }

  /// Tests that a server has adopted the term of the leader whose entries it has stored.
  mutating func checkAdoptedTerm(_ term: Term, _ last: LogPosition, _ line: Line) {
    let s = line.slot
    guard last.term > term, last.term <= servers[s].following.term,
      servers[s].restart == nil || servers[s].inputs.last != nil,
      !servers[s].following.hasKeptTerm
    else { return }
    servers[s].following.hasKeptTerm = true
    let miss = NearMiss(of: .higherTermIsAdopted, expected: .term(last.term), found: .term(term))
    var finding = finding(line, .inTerm(term), miss, term: term, because: [])
    finding.refutation.add(trigger: servers[s].inputs.source(of: servers[s].following.term))
    record(finding, line)
  }

  /// Tests that a log which ends with a leader's snapshot has the term of that snapshot.
  ///
  /// - Parameter isCommitted: whether the line shows that the last entry is committed, and so cannot be an older one.
  mutating func checkSnapshotTerm(
    _ last: LogPosition, isCommitted: Bool, _ shown: Statement, _ term: Term, _ line: Line
  ) {
    let s = line.slot
    guard let snapshot = servers[s].commits.snapshot, last.index == snapshot.last.index else { return }
    tested(.installKeepsTerm)
    guard last.term != snapshot.last.term, isCommitted || last.term == .zero || !mayHaveHeld(last, line)
    else { return }
    // A vote request that understates the log proves nothing about the log itself.
    if case .sent = shown, last.term < snapshot.last.term {
      return understate(last, holding: snapshot.last, shown, because: snapshot.witness, in: term, line)
    }
    let miss = NearMiss(of: .installKeepsTerm, expected: .position(snapshot.last), found: .position(last))
    var finding = finding(line, shown, miss, term: term, because: [])
    finding.refutation.add(trigger: snapshot.witness)
    record(finding, line)
    servers[s].commits.snapshot = nil
  }
}
