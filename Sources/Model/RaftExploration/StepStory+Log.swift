import RaftModel
import TraceEvents

/// The events for log changes, commits, applied entries and snapshots.
extension StepStory {
  mutating func emitLog(_ after: ServerState, _ action: Action) {
    let membership = view.membership
    if after.log.snapshot != view.log.snapshot, !action.takesSnapshot { emitSnapshotInstalled(after) }
    emitEntries(after.log)
    guard view.membership != membership, case .known(let configuration) = words.configuration(view.membership)
    else { return }
    let index = view.log.membershipIndex
    emit(
      .configurationInUse(
        ConfigurationChange(configuration: configuration, index: index == .zero ? .unknown : .known(index))))
  }

  private mutating func emitSnapshotInstalled(_ after: ServerState) {
    let snapshot = after.log.snapshot
    // A mutant may keep a removed configuration there, without any snapshot.
    let isSame =
      snapshot.position == view.log.snapshot.position && snapshot.content == view.log.snapshot.content
    guard !isSame else { return view.log.compact(into: snapshot) }
    let end = snapshot.position.index
    if after.log.lastIndex == end || end < view.log.snapshot.position.index {
      view.log = after.log
    } else {
      view.log.compact(into: snapshot)
    }
    if after.commitIndex >= end { view.commitIndex = max(view.commitIndex, end) }
    if after.lastApplied >= end, view.lastApplied < end {
      view.lastApplied = end
      view.machine = snapshot.content
    }
    emit(.snapshotInstalled(words.snapshot(snapshot)))
  }

  /// Records a truncation and an append, both starting at the first index at which `target` differs.
  private mutating func emitEntries(_ target: ServerLog) {
    var index = max(view.log.firstIndex, target.firstIndex)
    while index <= min(view.log.lastIndex, target.lastIndex), view.log[index] == target[index] {
      index = index.next
    }
    if index <= view.log.lastIndex {
      view.log.truncate(from: index)
      emit(.logTruncated(from: index))
    }
    guard index <= target.lastIndex else { return }
    var entries: [LogEntry] = []
    while let entry = target[index] {
      entries.append(words.entry(entry, at: index))
      if !view.log.isFull { view.log.append(entry) }
      index = index.next
    }
    emit(.entriesAppended(EntryBatch(entries)))
  }

  mutating func emitCommit(_ after: ServerState) {
    guard after.commitIndex != view.commitIndex else { return }
    view.commitIndex = after.commitIndex
    let term = after.log.term(at: after.commitIndex)
    emit(.committed(CommitAdvance(index: after.commitIndex, entryTerm: Observed(term))))
  }

  mutating func emitApplied(_ after: ServerState) {
    while view.lastApplied < after.lastApplied {
      view.lastApplied = view.lastApplied.next
      showsMachine = view.lastApplied == after.lastApplied
      if showsMachine { view.machine = after.machine }
      let index = view.lastApplied
      guard let entry = view.log[index] ?? after.log[index] else { continue }
      emit(.applied(words.entry(entry, at: index)))
    }
  }

  mutating func emitSnapshotTaken(_ after: ServerState, _ action: Action) {
    guard action.takesSnapshot, after.log.snapshot != view.log.snapshot else { return }
    view.log = after.log
    emit(.snapshotTaken(words.snapshot(after.log.snapshot)))
  }
}

extension Action {
  fileprivate var takesSnapshot: Bool {
    if case .takeSnapshot = self { true } else { false }
  }
}
