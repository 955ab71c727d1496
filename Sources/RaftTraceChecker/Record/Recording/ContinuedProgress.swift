/// Recognizes commits and applies after a restart that continue those of the killed process.
///
/// Continuing proves nothing by itself, because a server may store its commit index or its state machine. The lines are taken
/// for the old process's only if the index falls back afterwards, as it does when the new process catches up.
struct ContinuedProgress {
  /// The latest indices of the running process.
  private var commit: LogIndex?
  private var applied: LogIndex?
  /// The commit index before the restart; nil once the server has logged anything but an apply.
  private var oldCommit: LogIndex?
  /// The last entry that the old process applied, including the lines that seem to continue it.
  private var oldApplied: LogIndex?
  @Indirect private var continuedCommit: (index: LogIndex, line: SourcePosition)?
  @Indirect private var continuedApply: SourcePosition?

  /// The progress of the server's next process.
  var restarted: ContinuedProgress {
    var next = ContinuedProgress()
    next.oldCommit = commit
    next.oldApplied = applied ?? oldApplied
    return next
  }

  /// Records an event; if it falls back behind lines that continued the old process, returns the first of those.
  mutating func lineOfOldProcess(shownBy event: TraceEvent) -> SourcePosition? {
    switch event.kind {
    case .applied(let entry): return apply(entry.index, at: event.position)
    case .committed(let advance): return commit(advance.index, at: event.position)
    case .snapshotInstalled:
      oldCommit = nil
      oldApplied = nil
    default: oldCommit = nil
    }
    return nil
  }

  private mutating func commit(_ index: LogIndex, at line: SourcePosition) -> SourcePosition? {
    defer {
      commit = index
      oldCommit = nil
    }
    if let oldCommit, index > oldCommit {
      continuedCommit = (index, line)
      return nil
    }
    guard let continued = continuedCommit, index < continued.index else { return nil }
    continuedCommit = nil
    return continued.line
  }

  private mutating func apply(_ index: LogIndex, at line: SourcePosition) -> SourcePosition? {
    if index == oldApplied?.next, index != applied?.next {
      oldApplied = index
      continuedApply = continuedApply ?? line
      return nil
    }
    defer { applied = index }
    guard let last = oldApplied else { return nil }
    // The running process has caught up, so later lines cannot be told apart.
    if index > last {
      oldApplied = nil
      continuedApply = nil
    }
    // If the new process applies entries after that commit, the commit was its own.
    if continuedApply == nil { continuedCommit = nil }
    return continuedApply.take()
  }
}
