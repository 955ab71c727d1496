import TraceCore

/// What one server has applied, and the requests that brought it its latest entries.
struct AppliedEntries {
  /// A request with entries that the server has acknowledged.
  struct Accepted {
    var request: OpenRequest
    var response: Witness
  }

  /// The entry that a group's servers first applied at an index, and the wrong step that may have led to it.
  struct First {
    var entry: LogEntry
    var witness: Witness
    var suspect: Refutation?
    /// The entry that the server's leader sent it for that index.
    var sent: LogEntry?
  }

  /// How many indices a group remembers.
  static let window: UInt64 = 4096
  private static let requestMaximum = 32

  var order = ApplyOrder()
  /// The latest request with the highest leaderCommit that the server has received in its leader's term.
  var commitRequest: Witness?
  private var accepted: [Accepted] = []

  mutating func accept(_ request: OpenRequest, with response: Witness) {
    if accepted.count == Self.requestMaximum { accepted.removeFirst() }
    accepted.append(Accepted(request: request, response: response))
  }

  /// The entry at an index in the latest acknowledged request of a term that has one.
  func entry(at index: LogIndex, acceptedIn term: Term) -> (entry: LogEntry, source: Accepted)? {
    for source in accepted.reversed() where source.request.term == term {
      guard let entries = source.request.append?.entries.entries, let first = entries.first,
        index >= first.index, let offset = Int(exactly: index.rawValue - first.index.rawValue),
        offset < entries.count
      else { continue }
      return (entries[offset], source)
    }
    return nil
  }
}

/// Works back from an applied entry to the request that brought it or committed it.
///
/// Raft §5.3 and Figure 2 (AppendEntries RPC, All Servers).
///
/// An apply may be logged late, and a service may number its commands without the log's no-op entries. So a step is blamed only
/// when two servers have applied different commands at one index, which proves that some step was wrong.
extension MessageReplay {
  mutating func checkApplied(_ entry: LogEntry, _ line: Line) {
    let witness = line.event.witness(.applied(entry))
    checkOrder(of: entry, witness, line)
    guard entry.payload.isKnown else { return }
    let sent = servers[line.slot].applied.entry(
      at: entry.index, acceptedIn: servers[line.slot].following.term)
    let now = AppliedEntries.First(
      entry: entry, witness: witness, suspect: wrongStep(before: entry, sent, line), sent: sent?.entry)
    let place = entry.index.rawValue % AppliedEntries.window
    guard let first = groups[line.group].applied[place], first.entry.index >= entry.index else {
      return groups[line.group].applied[place] = now
    }
    guard first.entry.index == entry.index, first.entry.payload != entry.payload,
      !groups[line.group].hasDiverged
    else { return }
    groups[line.group].hasDiverged = true
    // If both servers are suspects, the trace does not show which command is the right one.
    guard (first.suspect == nil) != (now.suspect == nil), var refutation = first.suspect ?? now.suspect else {
      return
    }
    // If neither applied what was sent, the service numbers or wraps its commands in its own way.
    let (blamed, other) = first.suspect != nil ? (first, now) : (now, first)
    if let sent = blamed.sent, sent.payload != other.entry.payload { return }
    refutation.causes += [first.witness, witness].filter { $0.position != refutation.position }
    var finding = MessageFinding(refutation: refutation, term: servers[line.slot].following.term)
    (finding.index, finding.needsConfiguration) = (entry.index, true)
    record(finding, line)
  }

  /// The step of a follower by which it may have applied another entry than its leader's.
  private func wrongStep(
    before entry: LogEntry, _ accepted: (entry: LogEntry, source: AppliedEntries.Accepted)?, _ line: Line
  ) -> Refutation? {
    let (server, index) = (servers[line.slot], entry.index)
    let term = server.following.term
    guard !server.campaigns.contains(where: { $0.term >= term && $0.leads != nil }) else { return nil }
    if let (sent, source) = accepted {
      guard !sent.payload.agrees(with: entry.payload) else { return nil }
      return Refutation(
        group: line.event.group, server: line.event.server, position: source.response.position,
        shown: source.response.statement, nearMisses: [NearMiss(of: .logAfterAccept, found: .index(index))],
        causes: [source.request.witness(at: line.event.server)])
    }
    guard case let bound = followerCommitBound(line), index > bound, index > ownCommit(line) else {
      return nil
    }
    if let unfounded = server.commits.unfounded, unfounded.previous.index >= index {
      return unfounded.refutation(in: line.event.group)
    }
    let isAnnounced = index <= server.following.leaderCommit
    // What was committed before the trace began needs no request.
    guard isAnnounced || index >= server.firstNewIndex else { return nil }
    let miss =
      isAnnounced
      ? NearMiss(of: .followerCommitBound, expected: .index(bound), found: .index(index))
      : NearMiss(of: .commitNeedsCause, expected: .index(server.following.leaderCommit), found: .index(index))
    var refutation = Refutation(of: line.event, .applied(entry), [miss], causes: [])
    refutation.add(trigger: isAnnounced ? server.applied.commitRequest : nil)
    return refutation
  }
}
