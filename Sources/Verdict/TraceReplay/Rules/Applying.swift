import TraceCore

/// A server applies committed entries, each once and in the order of the log.
///
/// Raft §5.3, §7 and Figure 2 (All Servers).
extension Step {
  /// How many entries of a gap are compared with what the peers have applied.
  private static let skipMaximum: UInt64 = 8

  func apply(_ entry: LogEntry) {
    let line = (index: entry.index, witness: event.witness(.applied(entry)))
    if entry.payload.isKnown, !dialect.isFromPrints {
      noteSkip(before: line)
      compare(entry, line.witness)
    }
    if let commit = writtenCommit, entry.index > commit, process.applied.followsCommit {
      let clash = Clash.appliedBeyondCommit(event.server, lastApplied: entry.index, commitIndex: commit)
      let found = finding(line.witness.statement, missOfEarly(entry.index, commit), because: [commitLine])
      recordAsWritten(found.violating(clash))
    }
    process.applied.followsCommit = entry.index <= writtenCommit ?? .zero
    checkOrder(of: line)
    if process.isExact { process.applied.current = entry.index }
  }

  private func missOfOrder(_ index: LogIndex, expected: LogIndex) -> NearMiss {
    NearMiss(of: .appliedInOrder, expected: .index(expected), found: .index(index))
  }

  /// An outdated snapshot that no entry follows is a deviation.
  func checkOrder(ofSnapshot index: LogIndex, _ witness: Witness) {
    guard let last = process.applied.own, index < last.index else {
      process.applied.overtaken = process.applied.overtaken ?? (process.applied.own?.index ?? .zero).next
      return process.applied.advance(
        to: (index, witness), isOwn: process.applied.strays?.contains(index) != true)
    }
    process.applied.outdatedSnapshot = witness
    guard server.hasEveryMessage, !isComplete else { return }
    refute(witness.statement, missOfOrder(index, expected: last.index).harmless(), because: last.witness)
  }

  /// A service may skip no-op entries, so a gap is wrong only against a shown `lastApplied`.
  private func checkOrder(of line: AppliedEntries.Line) {
    let index = line.index
    let earlier = process.applied
    let isOwn = !process.applied.takeStray(index)
    // A handler may record a snapshot while the state machine is still working on the entries before it.
    let isOvertaken = index == earlier.overtaken && index <= earlier.own?.index ?? .zero
    if isOwn { process.applied.overtaken = isOvertaken ? index.next : nil }
    process.applied.advance(to: line, isOwn: isOwn && !isOvertaken)
    func step(after last: AppliedEntries.Line?) -> Finding {
      finding(
        line.witness.statement, missOfOrder(index, expected: (last?.index ?? .zero).next),
        because: [last?.witness])
    }
    guard showsEachPromise else {
      guard dialect.isReadAsWritten, isOwn, !isOvertaken, let last = earlier.own, index <= last.index,
        !earlier.hasGoneBack
      else { return }
      process.applied.hasGoneBack = index < last.index
      return record(step(after: last).provided(.inDoubt(.unrecordedRestart)))
    }
    // A restarted service may begin from its own snapshot.
    let knowsLast = earlier.last != nil || server.restart == nil && !server.followsGap
    if knowsLast, index != (earlier.last?.index ?? .zero).next {
      shared.findings.suspects[.appliedInOrder] = step(after: earlier.last).refutation
    }
    if earlier.current != nil { tested() }
    if let current = earlier.current, index < current || index > current.next && kinds.showsLogs {
      refute(line.witness.statement, missOfOrder(index, expected: current.next))
    }
    guard isOwn, let last = earlier.own else { return }
    tested(.appliedInOrder)
    guard index <= last.index, !earlier.hasGoneBack else { return }
    // Outside a trace of every step, the service may have ignored an index that is repeated at once.
    let isRepetition = index == last.index && earlier.outdatedSnapshot == nil && !isComplete
    guard !isOvertaken, !isRepetition else {
      return refute(
        line.witness.statement, missOfOrder(index, expected: last.index.next).harmless(),
        because: last.witness)
    }
    process.applied.hasGoneBack = !isComplete
    let request = earlier.outdatedRequest.flatMap { $0.index.next == index ? $0.witness : nil }
    let found = step(after: last).triggered(by: earlier.outdatedSnapshot ?? request)
    record(found.violating(.appliedOutOfOrder(event.server, index, after: last.index)))
  }

  /// Checks that `lastApplied` never decreases, and rises only with an `applied` event if the trace has those.
  func settleApplied() {
    if isContinued, !state.lastApplied.isKnown { return }
    let before = process.applied.current
    process.applied.current = state.lastApplied.value
    guard let before, let applied = state.lastApplied.value else { return }
    let mayRise = !(kinds.showsApplied && kinds.showsLogs) || event.kind.name == .snapshotInstalled
    if applied < before || applied > before && !mayRise {
      refute(.appliedThrough(applied), missOfOrder(applied, expected: before))
    }
  }

  /// Compares what the process has applied with a commit index that it shows then or later.
  ///
  /// A persistent state machine or a snapshot may be ahead of a commit index that restarts at 0 (dissertation §3.8).
  func checkAppliedWithinCommit() {
    if case .messageReceived(let message) = event.kind,
      case .installSnapshotRequest(let request) = message.body
    {
      process.restore(through: request.snapshot.lastIncludedIndex)
    }
    if let applied = state.lastApplied.value {
      if !process.applied.isShown, process.applied.last == nil { process.restore(through: applied) }
      process.applied.isShown = true
      if applied > max(process.restoredIndex, process.applied.highest?.index ?? .zero) {
        process.applied.highest = (applied, event.witness(.appliedThrough(applied)))
      }
    }
    if let commit = event.shownCommit, let highest = process.applied.highest {
      check(highest, within: commit)
    }
    guard case .applied(let entry) = event.kind, entry.index > process.applied.highest?.index ?? .zero else {
      return
    }
    process.applied.highest = process.applied.last
  }

  private func check(_ applied: AppliedEntries.Line, within commit: LogIndex) {
    credit(.appliedWithinCommit)
    guard applied.index > commit else { return }
    let wasCommitted = applied.index <= carried.after.highestCommit?.value ?? .zero
    let shown = state.lastApplied.value ?? .zero
    // After a commit index has fallen, only a line that still shows the applied index contradicts it.
    guard !wasCommitted || shown > commit else { return }
    violate(
      .appliedBeyondCommit(event.server, lastApplied: applied.index, commitIndex: commit), applied.witness,
      event.witness(ofCommit: commit), blaming: wasCommitted ? nil : applied.witness.position)
    guard process.isExact, shown > commit else { return }
    refute(.appliedThrough(shown), missOfEarly(shown, commit), because: commitLine)
  }

  private func missOfEarly(_ applied: LogIndex, _ commit: LogIndex) -> NearMiss {
    NearMiss(of: .appliedWithinCommit, expected: .index(commit), found: .index(applied))
  }

  /// An entry that a peer has applied is no no-op, so a server must not skip it.
  private func noteSkip(before line: AppliedEntries.Line) {
    let highest = process.applied.highestCommand
    process.applied.highestCommand = max(highest, line.index)
    // The entry comes late, which is reported as such.
    if line.index < highest { return withdrawSkip(of: line.index) }
    // A restarted service may begin from its own snapshot.
    let beganEmpty =
      carried.after.start?.value.term == .known(.zero)
      && carried.after.start?.value.lastLog.index == .known(.zero)
    guard
      let before = process.applied.own?.witness
        ?? (beganEmpty && server.restart == nil ? process.lines.start : nil),
      line.index != process.applied.strays?.lowerBound, showsEachPromise || dialect.isReadAsWritten
    else { return }
    let passed = max(
      highest, process.applied.last?.index ?? .zero, process.restoredIndex, state.snapshotIndex.value ?? .zero
    )
    guard line.index > passed.next else { return }
    let showsRequests =
      server.hasEveryMessage && (!server.mayHaveUnseenRequest || state.snapshotIndex.isKnown)
    let isCertain = (showsRequests || kinds.showsLogs) && process.applied.strays?.contains(line.index) != true
    let needsNoSnapshot = carried.log.entry(at: line.index.previous) != nil || showsRequests
    let doubt: DoubtedStep.Reason = needsNoSnapshot ? .unrecordedApply : .unrecordedSnapshot
    for offset in 1...min(Self.skipMaximum, line.index.rawValue - passed.rawValue - 1) {
      let skip = AppliedCommands.Skip(
        index: passed.adding(offset), before: before, after: line, doubt: isCertain ? nil : doubt)
      let place = AppliedCommands.place(of: skip.index)
      if let command = group.applied.commands[place], command.entry.index == skip.index {
        return report(skip, appliedAt: command.witness)
      }
      group.applied.skips[place] = skip
    }
  }

  private func withdrawSkip(of index: LogIndex) {
    group.applied.skips[AppliedCommands.place(of: index)] = nil
    withdrawFindings {
      $0.refutation.firstRule == .commandIsApplied && $0.refutation.nearMisses[0].expected == .index(index)
    }
  }

  private func report(_ skip: AppliedCommands.Skip, appliedAt peer: Witness) {
    let line = skip.after.witness
    guard peer.server != line.server else { return }
    let miss = NearMiss(of: .commandIsApplied, expected: .index(skip.index), found: .index(skip.after.index))
    let refutation = Refutation(
      group: event.group, server: line.server, position: line.position, shown: line.statement,
      nearMisses: [miss],
      causes: [peer, skip.before])
    record(Finding(refutation: refutation).provided(skip.doubt.map { .inDoubt($0) }))
  }

  /// If two servers apply different commands at one index, works back to the request that brought or committed each.
  ///
  /// An apply may be logged late, and a service may number its commands without the no-op entries, so nothing less is a proof.
  private func compare(_ entry: LogEntry, _ witness: Witness) {
    guard showsEachPromise || dialect.isReadAsWritten else { return }
    let place = AppliedCommands.place(of: entry.index)
    if let skip = group.applied.skips.removeValue(forKey: place), skip.index == entry.index {
      report(skip, appliedAt: witness)
    }
    guard let first = group.applied.commands[place], first.entry.index >= entry.index else {
      return group.applied.commands[place] = command(entry, witness)
    }
    guard first.entry.index == entry.index, first.entry.payload != entry.payload, !group.applied.hasDiverged
    else { return }
    group.applied.hasDiverged = true
    let now = command(entry, witness)
    // If both servers are suspects, the trace does not show which command is the right one.
    guard first.suspect.count + now.suspect.count == 1 else { return }
    let blamed = first.suspect.isEmpty ? now : first
    let other = first.suspect.isEmpty ? first : now
    // If neither applied what was sent, the service numbers or wraps its commands in its own way.
    if let sent = blamed.sent, sent != other.entry.payload { return }
    var found = blamed.suspect[0]
    let position = found.refutation.position
    found.refutation.causes += [first.witness, witness].filter { $0.position != position }
    recordUnlessAlone(found, in: server.following.term)
  }

  /// An applied entry with the step of a follower by which it may differ from its leader's.
  private func command(_ entry: LogEntry, _ witness: Witness) -> AppliedCommands.Command {
    var command = AppliedCommands.Command(entry: entry, witness: witness, suspect: [])
    let index = entry.index
    let term = server.following.term
    guard server.hasEveryMessage, !mayHaveUnseenRequest(of: term),
      !server.campaigns.indices.contains(where: {
        server.campaigns[$0].term >= term && server.campaigns[$0].leads != nil
      })
    else { return command }
    for (request, response) in process.applied.accepted.reversed() where request.value.term == .known(term) {
      guard let sent = request.value.body.append?.entry(at: index)?.payload else { continue }
      guard !sent.agrees(with: entry.payload) else { return command }
      let refutation = Refutation(
        group: event.group, server: event.server, position: response.position, shown: response.statement,
        nearMisses: [missOfStored(.index(index), sent: nil)], causes: [request.receipt])
      command.sent = sent
      command.suspect = [Finding(refutation: refutation)]
      return command
    }
    guard case let bound = answeredCommitBound, index > max(bound, ownCommit) else { return command }
    if let unfounded = server.following.unfounded, unfounded.previous.index >= index {
      command.suspect = [unfounded.finding(for: index)]
    } else if index <= server.following.leaderCommit {
      let found = finding(witness.statement, missOfBound(bound, index, isAnnounced: true))
      command.suspect = [found.triggered(by: server.following.commitRequest?.receipt)]
    } else if index >= server.firstNewIndex {
      command.suspect = [
        finding(witness.statement, missOfBound(server.following.leaderCommit, index, isAnnounced: false))
      ]
    }
    return command
  }
}
