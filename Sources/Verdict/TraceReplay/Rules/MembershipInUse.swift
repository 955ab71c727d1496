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
  /// Whether a state has followed the lines with which the handler changed the log.
  var hasStateAfterChange = false
}

/// A server uses the latest configuration in its log, and returns to the one before if it loses that entry.
///
/// Raft §6 · dissertation §4.1.
extension Step {
  /// Notes whether a line begins, continues or ends a change of the log.
  ///
  /// A handler may truncate, append, store and apply entries before it restores its configuration, because none of these
  /// steps counts a quorum. A leader's commit does count one.
  func followLogChange() {
    switch event.kind.name {
    case .logTruncated, .entriesAppended, .snapshotInstalled: process.changes.isChangingLog = true
    case .persisted, .applied, .troubleReported: break
    case .committed where implied.role != .leader: break
    // A write would give each server a copy of its own.
    default: if process.changes.isChangingLog { process.changes.isChangingLog = false }
    }
  }

  /// Takes in the configuration that a line shows.
  func settleConfiguration() {
    guard let shown = state.configuration.value else { return }
    use(shown)
    guard showsChangesInLog, dialect.isOrdered, !group.hasWrongConfiguration,
      let latest = latestLoggedConfiguration
    else { return }
    tested()
    // After a change of the log, only later lines show the resulting configuration.
    let mayBeUpdatedLater = process.changes.isChangingLog || event.kind.name == .configurationProposed
    guard latest.configuration != shown, !mayBeUpdatedLater else { return }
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
    if isTooLate(toReplace: removed) { return record(found) }
    removed.findings = [found]
    if !process.changes.isChangingLog { removed.hasStateAfterChange = true }
    process.changes.removed = removed
  }

  /// Whether a correct server would have shown another configuration by this line.
  private func isTooLate(toReplace removed: RemovedConfiguration) -> Bool {
    guard !process.changes.isChangingLog else { return false }
    let beginsNextHandler = event.isReceipt && !removed.findings.isEmpty
    return state.configuration.isKnown || removed.hasStateAfterChange || beginsNextHandler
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
