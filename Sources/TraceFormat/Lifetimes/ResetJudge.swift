/// Decides whether a server's state continues at the beginning of a span, and if not, how it was reset.
///
/// Raft Figure 2 (persistent state). It takes each span with what the server had before it, and gives `EpochDivision` a
/// `ServerEpoch.Reset`, or nil if the state may continue. `RecreatedClusterTests` tests it.
struct ResetJudge {
  /// What a server is known to have had so far in its current epoch.
  struct State {
    var hasRun = false
    var highestTerm = Term.zero
    var durableTerm = Term.zero
    var commit = LogIndex.zero
    var endTime = Int64.min

    mutating func advance(past span: ServerSpan) {
      if span.hasRun, !span.hasStayedBlank { hasRun = true }
      highestTerm = max(highestTerm, span.highestTerm)
      durableTerm = max(durableTerm, span.highestLedTerm, span.recoveredTerm ?? .zero)
      if let recovered = span.recoveredIndex, let index = span.commit?.index {
        commit = min(index, recovered)
      }
      endTime = max(endTime, span.last.time ?? .min)
    }

    /// Whether the timestamps show that a span begins after all these lines.
    fileprivate func precedes(_ span: ServerSpan) -> Bool {
      endTime > .min && span.first.time.isKnownAbove(endTime)
    }
  }

  let symbols: TraceSymbols
  /// A start without state may begin another run, unless its process begins above this term.
  var repeatedTerm: Term?

  func reset(at span: ServerSpan, after previous: ServerSpan?, _ state: State) -> ServerEpoch.Reset? {
    guard !span.isDurable else { return nil }
    switch span.beginning {
    case .forcedCluster: return .forcedCluster
    case .forcedMembership: return .forcedMembership
    case .groupReused: return nil
    case .restored where span.isFromOwnTrace: return nil
    case .blank, .restored: return reset(atFreshStart: span, after: previous, state)
    case .silent, .unseen, .recovered:
      guard let previous, state.hasRun else { return nil }
      return regression(at: span, after: previous, state)
    }
  }

  /// The reset at a start that is blank or restored, if the server had anything to lose.
  private func reset(
    atFreshStart span: ServerSpan, after previous: ServerSpan?, _ state: State
  ) -> ServerEpoch.Reset? {
    guard state.hasRun else { return span.beginning == .restored ? .restored : nil }
    if let previous, surrounds(previous, start: span) { return nil }
    // A server that restarts in term 1 after being in term 1 has lost nothing.
    let keepsTerm = state.highestTerm > .zero && (span.recoveredTerm ?? .zero) >= state.highestTerm
    if keepsTerm { return nil }
    return span.beginning == .blank ? .blank : .restored
  }

  /// The reset that only a lower term or a shorter log shows.
  private func regression(at span: ServerSpan, after previous: ServerSpan, _ state: State) -> ServerEpoch
    .Reset?
  {
    let isSameFile = previous.key.file == span.key.file
    // Files that cover the same period show the same terms again.
    guard isSameFile || state.precedes(span) else { return nil }
    let isLower = span.firstTerm.isKnownBelow(state.highestTerm)
    if span.beginning == .silent {
      if let repeatedTerm, span.firstTerm.mayBeAtMost(repeatedTerm) { return .lowerTerm }
      return isLower ? .lowerTerm : nil
    }
    // Only operators replace or restore a server's files.
    guard span.isFromDeployment else { return nil }
    if span.beginning == .unseen {
      // The start may lie between two files.
      guard !isSameFile else { return nil }
      return isLower ? .lowerTerm : nil
    }
    let hasLostTerm = span.firstTerm.isKnownBelow(state.durableTerm)
    let hasLostCommit = span.recoveredIndex.isKnownBelow(state.commit)
    guard hasLostTerm || hasLostCommit else { return nil }
    return .rollback
  }

  /// Whether another part of a start's file goes on after the start, so that its terms are not known to precede it.
  private func surrounds(_ selection: ServerSpan, start: ServerSpan) -> Bool {
    guard selection.key.file != start.key.file, selection.beginning == .unseen else { return false }
    guard let end = selection.last.time, let time = start.first.time else { return false }
    return end > time && symbols[selection.key.file] == symbols[start.key.file]
  }
}

extension ServerSpan {
  /// A process that only started blank has nothing to lose, unless its steps may be missing.
  fileprivate var hasStayedBlank: Bool {
    guard beginning == .blank, !hasSteps else { return false }
    return dialect.needs.suggests(.everyChange)
  }
}
