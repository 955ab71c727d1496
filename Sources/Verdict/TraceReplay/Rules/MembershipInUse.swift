import TraceCore

/// A configuration whose entry a server's log has lost.
struct RemovedConfiguration {
  let entry: GroupMembership.Entry
  /// The term in which it was removed; a later leader may bring it back.
  let term: Term
  /// The state that held it, and the request that replaced it.
  let lines: [Witness]
  /// The finding at the first state after the removal, if any, which the line about the configuration may still follow.
  var findings: [Finding] = []
}

/// A server uses the latest configuration in its log, and returns to the one before if it loses that entry.
///
/// Raft §6 · dissertation §4.1.
extension Step {
  /// Takes in the configuration that a line shows.
  func settleConfiguration() {
    guard let shown = state.configuration.value else { return }
    use(shown)
    guard showsChangesInLog, dialect.isOrdered, !group.hasWrongConfiguration,
      let latest = latestLoggedConfiguration
    else { return }
    tested()
    // After a change of the log, only later lines show the resulting configuration.
    guard latest.configuration != shown,
      ![.configurationProposed, .entriesAppended, .logTruncated, .snapshotInstalled].contains(event.kind.name)
    else { return }
    refute(
      .configurationIs(shown), missOfUse(shown, latest: latest.configuration), because: process.lines.log)
    group.hasWrongConfiguration = true
  }

  private func missOfUse(_ used: ConfigurationID, latest: ConfigurationID?) -> NearMiss {
    NearMiss(
      of: .configurationIsLatest, expected: latest.map { .configuration($0) }, found: .configuration(used))
  }

  /// Takes in a request with entries that the server has accepted.
  func noteReplacedConfiguration(by request: OpenRequest) {
    guard process.shown?.value.lastLogTerm != .known(request.term),
      let (entry, held) = previouslyHeldConfiguration,
      let other = entry.index.flatMap({ request.append?.entry(at: $0)?.term.value }), other != entry.term
    else { return }
    process.changes.removed = RemovedConfiguration(
      entry: entry, term: request.term, lines: [held, request.line.receipt])
  }

  /// The last configuration that the log held for certain in the previous state.
  private var previouslyHeldConfiguration: (GroupMembership.Entry, Witness)? {
    guard let shown = process.shown, let last = shown.value.lastLog.value else { return nil }
    let entry = groupMembership.entries.last { $0.isCertain(inLogEndingWith: last) }
    return entry.map { ($0, shown.witness(.logEnd(shown.value.logEnd))) }
  }

  func checkRemovedConfiguration(_ term: Term) {
    let earlier = process.changes.removed.take()
    let isReported = state.configuration.isKnown || membership.isAnnounced
    guard dialect.configurationUse == .onAppend, hasReadEarlierChanges, isReported,
      let last = state.lastLog.value,
      state.lastHeldIndex == last.index, last.term > .zero,
      var removed = earlier ?? removedConfiguration(last, term),
      server.following.term <= removed.term, case let used = removed.entry.configuration,
      possibleConfigurations == [used]
    else { return }
    let others = groupMembership.entries.filter { $0 != removed.entry && $0.mayBe(inLogEndingWith: last) }
    let possible = (groupMembership.startingOnes + others.map(\.configuration)).uniqued
    guard !possible.contains(where: { symbols[$0].hasVoters(of: symbols[used]) }) else { return }
    let miss = missOfUse(used, latest: possible.count == 1 ? possible[0] : nil)
    let found =
      removed.findings.first
      ?? finding(.logEnd(state.logEnd), miss, because: [membership.line] + removed.lines)
    let isInStep = [.entriesAppended, .logTruncated, .snapshotInstalled].contains(event.kind.name)
    if !isInStep, state.configuration.isKnown || !removed.findings.isEmpty { return record(found) }
    removed.findings = [found]
    process.changes.removed = removed
  }

  /// The entry that the log held in the previous state, and cannot hold with this last entry.
  private func removedConfiguration(_ last: LogPosition, _ term: Term) -> RemovedConfiguration? {
    guard let before = process.shown?.value.lastLog.value,
      before.term != last.term || before.index > last.index,
      let (entry, held) = previouslyHeldConfiguration, !entry.mayBe(inLogEndingWith: last)
    else { return nil }
    return RemovedConfiguration(entry: entry, term: term, lines: [held])
  }
}
