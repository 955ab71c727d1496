import TraceCore

/// Gives the rules the commit indices of a trace whose lines say only what changed.
extension Step {
  /// Where messages are declared, a change may follow from one and have no line.
  var showsOnlyChanges: Bool { carried.isWhole && !dialect.showsMessages && !dialect.isFromPrints && isAfter }

  /// The commit index, if the server's commits have lines in its present term and role.
  var writtenCommit: LogIndex? {
    guard showsOnlyChanges, process.writesCommits, let commit = carried.after.highestCommit else {
      return nil
    }
    return max(commit.value, process.restoredIndex, state.commitIndex.value ?? .zero)
  }

  func followChanges() {
    guard showsOnlyChanges, !event.isReceipt else { return }
    let keepsRole = !event.isRoleChange && state.currentTerm.agrees(with: Observed(carried.after.term))
    process.writesCommits = event.kind.name == .committed || process.writesCommits && keepsRole

  }

  /// Keeps a finding that rests on those values; it is a proof only if the trace is declared complete.
  func recordAsWritten(_ found: Finding) {
    if isComplete { tested(found.refutation.firstRule) }
    record(found.provided(isComplete ? nil : .inDoubt(.unrecordedChange)))
  }
}
