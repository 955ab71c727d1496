import TraceCore

/// A server applies committed entries, each once and in the order of the log.
///
/// Raft §5.3, §7 and Figure 2 (All Servers).
final class Applying: EventReader {
  /// How many entries of a gap are compared with what the peers have applied.
  private static let skipMaximum: UInt64 = 8

  let current: CurrentEvent
  private let recorder: Recorder
  private let knownCommits: KnownCommits
  private let possibleEntries: PossibleEntries
  @ReadOnly private var carried: CarriedState
  @ReadOnly private var recording: ServerRecording
  @ReadOnly @Indirect private var following: Following
  @ReadOnly private var campaigns: RecentCampaigns
  @ReadOnly private var commitBounds: CommitBounds
  @ReadOnly private var lastLines: LastLines
  @Writable private var ownSnapshots: ProcessSnapshots
  @Writable @Indirect private var appliedEntries: AppliedEntries
  @Writable private var appliedCommands: AppliedCommands

  init(_ wiring: Wiring) {
    current = wiring.state.current
    recorder = wiring.recorder
    knownCommits = wiring.knownCommits
    possibleEntries = wiring.possibleEntries
    _carried = ReadOnly(wiring.state.carried)
    _recording = ReadOnly(wiring.state.server.recording)
    _following = ReadOnly(wiring.state.server.following)
    _campaigns = ReadOnly(wiring.state.server.campaigns)
    _commitBounds = ReadOnly(wiring.state.server.commitBounds)
    _lastLines = ReadOnly(wiring.state.process.lastLines)
    _ownSnapshots = Writable(wiring.state.process.ownSnapshots)
    _appliedEntries = Writable(wiring.state.process.appliedEntries)
    _appliedCommands = Writable(wiring.state.group.appliedCommands)
  }

  func apply(_ entry: LogEntry) {
    let line = (index: entry.index, witness: event.witness(.applied(entry)))
    if entry.payload.isKnown, !dialect.isFromPrints {
      noteSkip(before: line)
      compare(entry, line.witness)
    }
    if let commit = knownCommits.written, entry.index > commit, appliedEntries.followsCommit {
      let clash = Clash.appliedBeyondCommit(event.server, lastApplied: entry.index, commitIndex: commit)
      let found = recorder.finding(
        line.witness.statement, missOfEarly(entry.index, commit), because: [knownCommits.line])
      recorder.recordAsWritten(found.violating(clash))
    }
    appliedEntries.followsCommit = entry.index <= knownCommits.written ?? .zero
    checkOrder(of: line)
    if followsEachStep { appliedEntries.current = entry.index }
  }

  private func missOfOrder(_ index: LogIndex, expected: LogIndex) -> NearMiss {
    NearMiss(of: .appliedInOrder, expected: .index(expected), found: .index(index))
  }

  /// An outdated snapshot that no entry follows is a deviation.
  func checkOrder(ofSnapshot index: LogIndex, _ witness: Witness) {
    guard let last = appliedEntries.own, index < last.index else {
      appliedEntries.overtaken = appliedEntries.overtaken ?? (appliedEntries.own?.index ?? .zero).next
      return appliedEntries.advance(
        to: (index, witness), isOwn: appliedEntries.strays?.contains(index) != true)
    }
    appliedEntries.outdatedSnapshot = witness
    guard recording.hasEveryMessage, !isComplete else { return }
    recorder.refute(
      witness.statement, missOfOrder(index, expected: last.index).harmless(), because: last.witness)
  }

  /// A service may skip no-op entries, so a gap is wrong only against a shown `lastApplied`.
  func checkOrder(of line: AppliedEntries.Line) {
    let index = line.index
    let earlier = appliedEntries
    let isOwn = !appliedEntries.takeStray(index)
    // A handler may record a snapshot while the state machine is still working on the entries before it.
    let isOvertaken = index == earlier.overtaken && index <= earlier.own?.index ?? .zero
    if isOwn { appliedEntries.overtaken = isOvertaken ? index.next : nil }
    appliedEntries.advance(to: line, isOwn: isOwn && !isOvertaken)
    func step(after last: AppliedEntries.Line?) -> Finding {
      recorder.finding(
        line.witness.statement, missOfOrder(index, expected: (last?.index ?? .zero).next),
        because: [last?.witness])
    }
    guard recording.showsEachPromise(dialect) else {
      guard dialect.isReadAsWritten, isOwn, !isOvertaken, let last = earlier.own, index <= last.index,
        !earlier.hasGoneBack
      else { return }
      appliedEntries.hasGoneBack = index < last.index
      return recorder.record(step(after: last).provided(.inDoubt(.unrecordedRestart)))
    }
    // A restarted service may begin from its own snapshot.
    let knowsLast = earlier.last != nil || recording.restart == nil && !recording.followsGap
    if knowsLast, index != (earlier.last?.index ?? .zero).next {
      recorder.findings.suspects[.appliedInOrder] = step(after: earlier.last).refutation
    }
    if earlier.current != nil { recorder.tested() }
    if let current = earlier.current, index < current || index > current.next && kinds.showsLogs {
      recorder.refute(line.witness.statement, missOfOrder(index, expected: current.next))
    }
    guard isOwn, let last = earlier.own else { return }
    recorder.tested(.appliedInOrder)
    guard index <= last.index, !earlier.hasGoneBack else { return }
    // Outside a trace of every step, the service may have ignored an index that is repeated at once.
    let isRepetition = index == last.index && earlier.outdatedSnapshot == nil && !isComplete
    guard !isOvertaken, !isRepetition else {
      return recorder.refute(
        line.witness.statement, missOfOrder(index, expected: last.index.next).harmless(),
        because: last.witness)
    }
    appliedEntries.hasGoneBack = !isComplete
    let request = earlier.outdatedRequest.flatMap { $0.index.next == index ? $0.witness : nil }
    let found = step(after: last).triggered(by: earlier.outdatedSnapshot ?? request)
    recorder.record(found.violating(.appliedOutOfOrder(event.server, index, after: last.index)))
  }

  /// Checks that `lastApplied` never decreases, and rises only with an `applied` event if the trace has those.
  func settleApplied() {
    if isContinued, !state.lastApplied.isKnown { return }
    let before = appliedEntries.current
    appliedEntries.current = state.lastApplied.value
    guard let before, let applied = state.lastApplied.value else { return }
    let mayRise = !(kinds.showsApplied && kinds.showsLogs) || event.kind.name == .snapshotInstalled
    if applied < before || applied > before && !mayRise {
      recorder.refute(.appliedThrough(applied), missOfOrder(applied, expected: before))
    }
  }

  /// Compares what the process has applied with a commit index that it shows then or later.
  ///
  /// A persistent state machine or a snapshot may be ahead of a commit index that restarts at 0 (dissertation §3.8).
  func checkAppliedWithinCommit() {
    if case .messageReceived(let message) = event.kind,
      case .installSnapshotRequest(let request) = message.body
    {
      ownSnapshots.restore(through: request.snapshot.lastIncludedIndex)
    }
    if let applied = state.lastApplied.value {
      if !appliedEntries.isShown, appliedEntries.last == nil { ownSnapshots.restore(through: applied) }
      appliedEntries.isShown = true
      if applied > max(ownSnapshots.restoredIndex, appliedEntries.highest?.index ?? .zero) {
        appliedEntries.highest = (applied, event.witness(.appliedThrough(applied)))
      }
    }
    if let commit = event.shownCommit, let highest = appliedEntries.highest {
      check(highest, within: commit)
    }
    guard case .applied(let entry) = event.kind, entry.index > appliedEntries.highest?.index ?? .zero else {
      return
    }
    appliedEntries.highest = appliedEntries.last
  }

  private func check(_ applied: AppliedEntries.Line, within commit: LogIndex) {
    recorder.credit(.appliedWithinCommit)
    guard applied.index > commit else { return }
    let wasCommitted = applied.index <= carried.after.highestCommit?.value ?? .zero
    let shown = state.lastApplied.value ?? .zero
    // After a commit index has fallen, only a line that still shows the applied index contradicts it.
    guard !wasCommitted || shown > commit else { return }
    recorder.violate(
      .appliedBeyondCommit(event.server, lastApplied: applied.index, commitIndex: commit), applied.witness,
      event.witness(ofCommit: commit), blaming: wasCommitted ? nil : applied.witness.position)
    guard followsEachStep, shown > commit else { return }
    recorder.refute(.appliedThrough(shown), missOfEarly(shown, commit), because: knownCommits.line)
  }

  private func missOfEarly(_ applied: LogIndex, _ commit: LogIndex) -> NearMiss {
    NearMiss(of: .appliedWithinCommit, expected: .index(commit), found: .index(applied))
  }

  /// An entry that a peer has applied is no no-op, so a server must not skip it.
  private func noteSkip(before line: AppliedEntries.Line) {
    let highest = appliedEntries.highestCommand
    appliedEntries.highestCommand = max(highest, line.index)
    // The entry comes late, which is reported as such.
    if line.index < highest { return withdrawSkip(of: line.index) }
    // A restarted service may begin from its own snapshot.
    let beganEmpty =
      carried.after.start?.value.term == .known(.zero)
      && carried.after.start?.value.lastLog.index == .known(.zero)
    guard
      let before = appliedEntries.own?.witness
        ?? (beganEmpty && recording.restart == nil ? lastLines.start : nil),
      line.index != appliedEntries.strays?.lowerBound,
      recording.showsEachPromise(dialect) || dialect.isReadAsWritten
    else { return }
    let passed = max(
      highest, appliedEntries.last?.index ?? .zero, ownSnapshots.restoredIndex,
      state.snapshotIndex.value ?? .zero
    )
    guard line.index > passed.next else { return }
    let showsRequests =
      recording.hasEveryMessage && (!recording.mayHaveUnseenRequest || state.snapshotIndex.isKnown)
    let isCertain = (showsRequests || kinds.showsLogs) && appliedEntries.strays?.contains(line.index) != true
    let needsNoSnapshot = carried.log.entry(at: line.index.previous) != nil || showsRequests
    let doubt: DoubtedStep.Reason = needsNoSnapshot ? .unrecordedApply : .unrecordedSnapshot
    for offset in 1...min(Self.skipMaximum, line.index.rawValue - passed.rawValue - 1) {
      let skip = AppliedCommands.Skip(
        index: passed.adding(offset), before: before, after: line, doubt: isCertain ? nil : doubt)
      let place = AppliedCommands.place(of: skip.index)
      if let command = appliedCommands.commands[place], command.entry.index == skip.index {
        return report(skip, appliedAt: command.witness)
      }
      appliedCommands.skips[place] = skip
    }
  }

  private func withdrawSkip(of index: LogIndex) {
    appliedCommands.skips[AppliedCommands.place(of: index)] = nil
    recorder.withdrawFindings {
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
    recorder.record(Finding(refutation: refutation).provided(skip.doubt.map { .inDoubt($0) }))
  }

  /// If two servers apply different commands at one index, works back to the request that brought or committed each.
  ///
  /// An apply may be logged late, and a service may number its commands without the no-op entries, so nothing less is a proof.
  private func compare(_ entry: LogEntry, _ witness: Witness) {
    guard recording.showsEachPromise(dialect) || dialect.isReadAsWritten else { return }
    let place = AppliedCommands.place(of: entry.index)
    if let skip = appliedCommands.skips.removeValue(forKey: place), skip.index == entry.index {
      report(skip, appliedAt: witness)
    }
    guard let first = appliedCommands.commands[place], first.entry.index >= entry.index else {
      return appliedCommands.commands[place] = command(entry, witness)
    }
    guard first.entry.index == entry.index, first.entry.payload != entry.payload, !appliedCommands.hasDiverged
    else { return }
    appliedCommands.hasDiverged = true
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
    recorder.recordUnlessAlone(found, in: following.term)
  }

  /// An applied entry with the step of a follower by which it may differ from its leader's.
  private func command(_ entry: LogEntry, _ witness: Witness) -> AppliedCommands.Command {
    var command = AppliedCommands.Command(entry: entry, witness: witness, suspect: [])
    let index = entry.index
    let term = following.term
    guard recording.hasEveryMessage, !possibleEntries.mayHaveUnseenRequest(of: term),
      !campaigns.all.indices.contains(where: {
        campaigns[$0].term >= term && campaigns[$0].leads != nil
      })
    else { return command }
    for (request, response) in appliedEntries.accepted.reversed() where request.value.term == .known(term) {
      guard let sent = request.value.body.append?.entry(at: index)?.payload else { continue }
      guard !sent.agrees(with: entry.payload) else { return command }
      let refutation = Refutation(
        group: event.group, server: event.server, position: response.position, shown: response.statement,
        nearMisses: [LogChanges.missOfStored(.index(index), sent: nil)], causes: [request.receipt])
      command.sent = sent
      command.suspect = [Finding(refutation: refutation)]
      return command
    }
    guard case let bound = knownCommits.asFollower, index > max(bound, knownCommits.asLeader) else {
      return command
    }
    if let unfounded = following.unfounded, unfounded.previous.index >= index {
      command.suspect = [unfounded.finding(for: index)]
    } else if index <= following.leaderCommit {
      let found = recorder.finding(
        witness.statement, CommitIndex.missOfBound(bound, index, isAnnounced: true))
      command.suspect = [found.triggered(by: following.commitRequest?.receipt)]
    } else if index >= commitBounds.firstNewIndex {
      command.suspect = [
        recorder.finding(
          witness.statement, CommitIndex.missOfBound(following.leaderCommit, index, isAnnounced: false))
      ]
    }
    return command
  }
}
