/// A server uses the latest configuration in its log, and returns to the one before if it loses that entry.
///
/// Raft §6 · dissertation §4.1.
struct MembershipInUse: StepReader {
  let step: ReplayedStep
  private var configurations: Configurations { Configurations(step: step) }

  /// Notes whether a line begins, continues or ends a change of the log.
  ///
  /// A handler may truncate, append, store and apply entries before it restores its configuration, because none of these
  /// steps counts a quorum. A leader's commit does count one.
  func followLogChange() {
    switch event.name {
    case .logTruncated, .entriesAppended, .snapshotInstalled: process.openChanges.isChangingLog = true
    case .persisted, .applied, .troubleReported: break
    case .committed where implied.role != .leader: break
    // A write would give each server a copy of its own.
    default: if process.openChanges.isChangingLog { process.openChanges.isChangingLog = false }
    }
  }

  /// Takes in the configuration that a line shows.
  func settleConfiguration() {
    guard let shown = state.configuration.value else { return }
    Transitions(step: step).use(shown)
    guard configurations.showsChangesInLog, dialect.isOrdered, !group.hasWrongConfiguration,
      let latest = configurations.latestLogged
    else { return }
    recorder.tested()
    // After a change of the log, only later lines show the resulting configuration.
    let mayBeUpdatedLater = process.openChanges.isChangingLog || event.name == .configurationProposed
    guard latest.configuration != shown, !mayBeUpdatedLater else { return }
    recorder.refute(
      .configurationIs(shown), missOfUse(shown, latest: latest.configuration), because: process.lastLines.log)
    group.hasWrongConfiguration = true
  }

  private func missOfUse(_ used: ConfigurationID, latest: ConfigurationID?) -> Values {
    Values.breaks(
      .configurationIsLatest, expected: latest.map { .configuration($0) }, found: .configuration(used))
  }

  /// Takes in a request with entries that the server has accepted.
  func noteReplacedConfiguration(by request: OpenRequest) {
    guard process.previousState?.value.lastLogTerm != .known(request.term),
      let (entry, held) = previouslyHeldConfiguration,
      let other = entry.index.flatMap({ request.append?.entry(at: $0)?.term.value }), other != entry.term
    else { return }
    process.openChanges.removed = RemovedConfiguration(
      entry: entry, term: request.term, lines: [held, request.line.receipt])
  }

  /// The last configuration that the log held for certain in the previous state.
  private var previouslyHeldConfiguration: (GroupMembership.Entry, Witness)? {
    guard let shown = process.previousState, let last = shown.value.lastLog.value else { return nil }
    let entry = configurations.ofGroup.entries.last { $0.isCertain(inLogEndingWith: last) }
    return entry.map { ($0, shown.witness(.logEnd(shown.value.logEnd))) }
  }

  func checkRemovedConfiguration(_ term: Term) {
    let earlier = process.openChanges.removed.take()
    let isReported = state.configuration.isKnown || configurations.ofServer.isAnnounced
    guard dialect.configurationUse == .onAppend, configurations.hasReadEarlierChanges, isReported,
      let last = state.lastLog.value,
      state.lastHeldIndex == last.index, last.term > .zero,
      var removed = earlier ?? removedConfiguration(last, term),
      lasting.following.term <= removed.term, case let used = removed.entry.configuration,
      configurations.possible == [used]
    else { return }
    let others = configurations.ofGroup.entries.filter {
      $0 != removed.entry && $0.mayBe(inLogEndingWith: last)
    }
    let possible = (configurations.ofGroup.startingOnes + others.map(\.configuration)).uniqued
    guard !possible.contains(where: { symbols[$0].hasVoters(of: symbols[used]) }) else { return }
    let miss = missOfUse(used, latest: possible.count == 1 ? possible[0] : nil)
    let found =
      removed.findings.first
      ?? recorder.finding(
        .logEnd(state.logEnd), miss, because: [configurations.ofServer.line] + removed.lines)
    if isTooLate(toReplace: removed) { return recorder.record(found) }
    removed.findings = [found]
    if !process.openChanges.isChangingLog { removed.hasStateAfterChange = true }
    process.openChanges.removed = removed
  }

  /// Whether a correct server would have shown another configuration by this line.
  private func isTooLate(toReplace removed: RemovedConfiguration) -> Bool {
    guard !process.openChanges.isChangingLog else { return false }
    let beginsNextHandler = event.isReceipt && !removed.findings.isEmpty
    return state.configuration.isKnown || removed.hasStateAfterChange || beginsNextHandler
  }

  /// The entry that the log held in the previous state, and cannot hold with this last entry.
  private func removedConfiguration(_ last: LogPosition, _ term: Term) -> RemovedConfiguration? {
    guard let before = process.previousState?.value.lastLog.value,
      before.term != last.term || before.index > last.index,
      let (entry, held) = previouslyHeldConfiguration, !entry.mayBe(inLogEndingWith: last)
    else { return nil }
    return RemovedConfiguration(entry: entry, term: term, lines: [held])
  }

  /// Derives the configuration from the log if no line shows it; it becomes unknown if the log's entries are uncertain.
  func followConfiguration() {
    guard configurations.showsChangesInLog, !configurations.isCertain,
      event.name != .configurationProposed
    else { return }
    let keepsOwnChange =
      implied.role == .leader
      && LedTerms(step: step).leadership.flatMap { lasting.campaigns[$0].lastChange } != nil
    guard !keepsOwnChange, !configurations.logged.isEmpty else { return }
    implied.use(configurations.latestLogged?.configuration)
  }
}
