import TraceEvents
import TraceHistory

/// Reports the entries that servers truncated: writes that were in flight when a leader was lost.
///
/// Raft §5.3, §5.4.2. Only `check` decides whether an acknowledged or committed entry was lost.
struct LostEntries {
  let group: GroupRecord
  let missing: MissingEntries?

  var answer: StatisticsAnswer {
    let abandoned = missing?.all(in: group.lifetimes, group.symbols) { group.hasLed($1, $2) } ?? []
    let facts = [any Fact](
      joining: group.servers.flatMap(\.cuts), abandoned.map { ElectionWithoutEntries($0) },
      group.troubles([.entriesLost, .logDiscarded]))
    return group.answer(.lostEntries, facts, needs: .cuts)
  }
}
