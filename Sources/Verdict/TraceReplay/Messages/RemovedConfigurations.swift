import TraceCore

/// A server whose log loses a configuration's entry returns to the configuration before it.
///
/// Raft §6 and dissertation §4.1.
extension MessageReplay {
  struct RemovedEntry {
    let entry: GroupMembership.Entry
    /// The term in which it was removed; a later leader may bring it back.
    let term: Term
    /// The state that held it, and the request that replaced it.
    let lines: [Witness]
    /// The finding at the first state after the removal, which the line about the configuration may still follow.
    var finding: MessageFinding?
  }

  /// Takes in a request with entries that the server has accepted.
  mutating func noteReplacedEntries(by open: OpenRequest, _ line: Line) {
    guard servers[line.slot].shown?.state.lastLogTerm != .known(open.term),
      let (entry, held) = latestEntry(line),
      let other = open.append?.entries.entries.first(where: { $0.index == entry.index })?.term.value,
      other != entry.term
    else { return }
    servers[line.slot].removedEntry = RemovedEntry(
      entry: entry, term: open.term, lines: [held, open.witness(at: line.event.server)])
  }

  /// The last configuration that the log held for certain in the previous state.
  private func latestEntry(_ line: Line) -> (GroupMembership.Entry, Witness)? {
    guard let (state, witness) = servers[line.slot].shown, let last = state.lastLog.value else { return nil }
    return quorums.groups[line.group].entries.last { $0.isCertain(inLogEndingWith: last) }.map {
      ($0, witness)
    }
  }

  mutating func checkRemovedEntry(_ term: Term, _ line: Line) {
    let s = line.slot
    let shown = line.event.observation
    let earlier = servers[s].removedEntry.take()
    let isReported = shown.configuration.isKnown || quorums.servers[s].isAnnounced
    guard line.dialect.configurationUse == .onAppend, hasReadEarlierChanges(line), isReported,
      let last = shown.lastLog.value, shown.lastHeldIndex == last.index, last.term > .zero,
      var removed = earlier ?? removedEntry(last, term, line), servers[s].following.term <= removed.term,
      case let used = removed.entry.configuration, configurations(line) == [used]
    else { return }
    let group = quorums.groups[line.group]
    let others = group.entries.filter { $0 != removed.entry && $0.mayBe(inLogEndingWith: last) }
    let possible = (group.startingOnes + others.map(\.configuration)).uniqued
    guard !possible.contains(where: { symbols[$0].hasVoters(of: symbols[used]) }) else { return }
    if let finding = removed.finding { return record(finding, line) }
    let miss = NearMiss(
      of: .configurationIsLatest, expected: possible.count == 1 ? .configuration(possible[0]) : nil,
      found: .configuration(used))
    let finding = finding(
      line, .logEnd(shown.logEnd), miss, term: term, because: [quorums.servers[s].line] + removed.lines)
    if shown.configuration.isKnown { return record(finding, line) }
    removed.finding = finding
    servers[s].removedEntry = removed
  }

  /// The entry that the log held in the previous state, and cannot hold with this last entry.
  private func removedEntry(_ last: LogPosition, _ term: Term, _ line: Line) -> RemovedEntry? {
    guard let before = servers[line.slot].shown?.state.lastLog.value,
      before.term != last.term || before.index > last.index, let (entry, held) = latestEntry(line),
      !entry.mayBe(inLogEndingWith: last)
    else { return nil }
    return RemovedEntry(entry: entry, term: term, lines: [held])
  }
}
