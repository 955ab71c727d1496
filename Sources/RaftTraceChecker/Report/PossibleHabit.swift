/// A way of recording that would explain an accusation, and that the lines cannot tell from the fault.
package enum PossibleHabit: Sendable {
  case commitBeforeAppend
  case applyBeforeCommit
  case entriesWithoutLine
  case commitForEachEntry
  case roleAfterEntries
}

extension CheckReport {
  /// Nil if the group's messages show where each step begins.
  package func possibleHabit(in group: GroupID) -> PossibleHabit? {
    let recorded = recording.changes[group]
    guard recorded.recordsAppends, !recorded.showsMessages, !isAboutStates else { return nil }
    let own = violations.filter { $0.group == group }
    let cited = own.flatMap(\.witnesses).compactMap { unprovenHabits[$0.position] }
    if let habit = cited.first(where: { $0 != .commitForEachEntry || damage.isEmpty }) { return habit }
    if own.contains(where: \.replacesEntryRightAfterCommit) { return .commitBeforeAppend }
    guard damage.isEmpty else { return nil }
    if own.contains(where: { $0.property == .commitLeLast }) { return .commitBeforeAppend }
    if own.contains(where: { $0.property == .appliedLeCommit }) { return .applyBeforeCommit }
    let rule = conformance?.refutations.first { $0.group == group }?.rule
    return rule == .commitWithinLog || rule == .entriesContiguous ? .entriesWithoutLine : nil
  }
}

extension Finding {
  fileprivate var replacesEntryRightAfterCommit: Bool {
    guard case .committedEntryLost = values, let change = witnesses.last, !change.statement.isStart else {
      return false
    }
    return witnesses.contains { commit in
      let isAdjacent =
        commit.position.file == change.position.file && commit.position.line &+ 1 == change.position.line
      return isAdjacent && commit.server == change.server && commit.statement.commitIndex != nil
    }
  }
}
