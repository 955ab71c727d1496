/// A server skips no command that another server applies.
///
/// Raft §5.3 and Figure 2 (All Servers).
///
/// A service may skip no-op entries, so a gap is wrong only once a peer applies a command in it. The peer's line may come before or after
/// the gap. In skip.ndjson, n2 skips entry 2:
///
///     {"event":"applied","server":"n1","index":2,"payload":"v1.2"}
///     {"event":"applied","server":"n2","index":1,"payload":"v1.1"}
///     {"event":"applied","server":"n2","index":3,"payload":"v1.3"}
struct SkippedCommands: StepReader {
  /// How many entries of a gap are compared with what the peers have applied.
  private static let skipMaximum: UInt64 = 8

  let step: ReplayedStep

  /// Reports a gap before this line in which a peer has applied a command, or else keeps the gap for the peers' later lines.
  func noteSkip(before line: AppliedEntries.Line) {
    let highest = process.appliedEntries.highestCommand
    process.appliedEntries.highestCommand = max(highest, line.index)
    // The entry comes late, which is reported as such.
    if line.index < highest { return withdrawSkip(of: line.index) }
    let isOfKilledProcess = line.index == process.appliedEntries.strays?.lowerBound
    guard let before = precedingLine, !isOfKilledProcess else { return }
    guard lasting.recording.showsEachPromise(dialect) || needs.suggests(.everyChange) else { return }
    let passed = max(highest, process.appliedEntries.last?.index ?? .zero, lastIndexInSnapshot)
    guard line.index > passed.next else { return }

    let doubt = doubt(aboutGapBefore: line.index)
    let gapLength = line.index.rawValue - passed.rawValue - 1
    for offset in 1...min(Self.skipMaximum, gapLength) {
      let skip = AppliedCommands.Skip(index: passed.adding(offset), before: before, after: line, doubt: doubt)
      let place = AppliedCommands.place(of: skip.index)
      if let command = shared.appliedCommands.commands[place], command.entry.index == skip.index {
        return report(skip, appliedAt: command.witness)
      }
      shared.appliedCommands.skips[place] = skip
    }
  }

  /// Reports the server that has skipped the command which this line applies.
  func checkNoPeerSkipped(_ line: AppliedEntries.Line) {
    let place = AppliedCommands.place(of: line.index)
    guard let skip = shared.appliedCommands.skips.removeValue(forKey: place), skip.index == line.index else {
      return
    }
    report(skip, appliedAt: line.witness)
  }

  /// The last line that shows how far the process had come: an apply, or a first start with an empty log (skip-first.ndjson).
  private var precedingLine: Witness? {
    if let own = process.appliedEntries.own { return own.witness }
    // A restarted service may begin from its own snapshot.
    return beganEmpty && lasting.recording.restart == nil ? process.lastLines.start : nil
  }

  private var beganEmpty: Bool {
    carried.after.start?.value.term == .known(.zero)
      && carried.after.start?.value.lastLog.index == .known(.zero)
  }

  private var lastIndexInSnapshot: LogIndex {
    max(process.ownSnapshots.restoredIndex, state.snapshotIndex.value ?? .zero)
  }

  /// The kind of line that may be missing in a gap; nil if none can be.
  private func doubt(aboutGapBefore index: LogIndex) -> Needs? {
    let mayHideSnapshot = lasting.recording.mayHaveUnseenRequest && !state.snapshotIndex.isKnown
    let showsRequests = lasting.recording.hasEveryMessage && !mayHideSnapshot
    let mayBeStray = process.appliedEntries.strays?.contains(index) == true
    if showsRequests || kinds.showsLogs, !mayBeStray { return nil }
    let needsNoSnapshot = carried.log.entry(at: index.previous) != nil || showsRequests
    return needsNoSnapshot ? .everyApply : .everySnapshot
  }

  private func withdrawSkip(of index: LogIndex) {
    shared.appliedCommands.skips[AppliedCommands.place(of: index)] = nil
    recorder.withdrawFindings {
      $0.refutation.rule == .commandIsApplied && $0.refutation.expected == .index(index)
    }
  }

  private func report(_ skip: AppliedCommands.Skip, appliedAt peer: Witness) {
    let line = skip.after.witness
    guard peer.server != line.server else { return }
    let miss = Values.breaks(.commandIsApplied, expected: .index(skip.index), found: .index(skip.after.index))
    let refutation = Finding(
      group: event.group, step: line, values: miss, causes: [peer, skip.before])
    recorder.record(PendingRefutation(refutation: refutation).provided(skip.doubt.map { .inDoubt($0) }))
  }
}
