import TraceCore

/// Gives the rules the logs and commit indices of a trace whose lines say only what changed.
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

  /// The end of the carried log, with its line.
  var writtenEnd: (last: LogPosition, line: Witness?)? {
    guard showsOnlyChanges, carried.knowsLog, let end = carried.log.last, end.isExact else { return nil }
    return end.entry.position.value.map { ($0, end.proof.first) }
  }

  func followChanges() {
    guard showsOnlyChanges, !event.isReceipt else { return server.highestHeld = LogIndex(.max) }
    event.forEachConfiguration { new in
      group.configurations = group.configurations.suffix(8).filter { $0 != new } + [new]
    }
    let held: LogIndex? =
      switch event.kind {
      case .entriesAppended(let batch): batch.isWhole ? batch.entries.last?.index : nil
      case .configurationProposed(let change), .configurationInUse(let change): change.index.value
      case .persisted(let write): write.lastLogIndex.value ?? .zero
      default: event.committedEntry?.index ?? .zero
      }
    server.highestHeld = max(server.highestHeld, held ?? LogIndex(.max), state.lastHeldIndex ?? .zero)
    let keepsRole = !event.isRoleChange && state.currentTerm.agrees(with: Observed(carried.after.term))
    process.writesCommits = event.kind.name == .committed || process.writesCommits && keepsRole
    guard event.shownRole == .candidate, !event.isStart, let term = event.termAfter else { return }
    let end = writtenEnd.flatMap { $0.last.index < server.highestHeld ? nil : $0 }
    process.candidacy = end.map { (term, $0.last, event.witness(.becameCandidate(term))) }
  }

  /// Whether no line since a peer's first start has given it an index, although followers' appends have lines.
  func hasNeverHeld(_ index: LogIndex, _ peer: ServerID) -> Bool {
    guard peer != event.server, let other = group.slots[peer]?.sole, !places.servers[other].followsGap,
      places.servers[other].firstNewIndex <= index, places.servers[other].highestHeld < index
    else { return false }
    return group.slots.values.joined().contains { $0 != slot && places.servers[$0].hasOwnLogLines }
  }

  /// Keeps a finding that rests on those values; it is a proof only if the trace is declared complete.
  func recordAsWritten(_ found: Finding) {
    if isComplete { tested(found.refutation.firstRule) }
    record(found.provided(isComplete ? nil : .inDoubt(.unrecordedChange)))
  }
}
