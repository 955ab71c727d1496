import TraceCore

/// Reports the entries that servers truncated: writes that were in flight when a leader was lost.
///
/// Raft §5.3, §5.4.2. Only `check` decides whether an acknowledged or committed entry was lost.
struct LostEntries {
  private let group: GroupRecord
  private let abandoned: [AbandonedEntries]

  init(_ group: GroupRecord, _ missingEntries: MissingEntries?) {
    self.group = group
    abandoned = missingEntries?.all(group.symbols) { group.hasLed($1, $2) } ?? []
  }

  var answer: StatisticsAnswer {
    let truncations = group.servers.flatMap { record in
      record.cuts.map { cut in
        Truncation(
          server: record.server, term: cut.term, first: cut.first, last: cut.last,
          wasCommitted: cut.commit.map { $0 >= cut.first } ?? false, lines: [cut.stamp.position])
      }
    }
    let facts = [any Fact](
      joining: truncations, abandoned.map { ElectionWithoutEntries($0) },
      group.troubles([.entriesLost, .logDiscarded]))
    guard !facts.isEmpty else { return .notObservable(.lostEntries, [.cuts]) }
    return StatisticsAnswer(.lostEntries, facts, missing: group.missingLogs)
  }
}
