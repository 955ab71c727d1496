import TraceCore

/// Finds guessed events that apply different commands at one index.
///
/// The guess may have misread a line, so no property sees these events.
struct AppliedCommands {
  private struct Key: Hashable {
    var group: GroupID
    var index: LogIndex
  }

  private static let indexMaximum = 1 << 15
  private static let contradictionMaximum = 100

  /// The first line about each index, or nil once it is contradicted; a full `recent` replaces `older`.
  private var recent: [Key: Witness?] = [:]
  private var older: [Key: Witness?] = [:]
  private(set) var contradictions: [GroupID: [Contradiction]] = [:]

  mutating func consider(_ event: TraceEvent) {
    guard case .applied(let entry) = event.kind, entry.payload.isKnown else { return }
    let key = Key(group: event.group, index: entry.index)
    let witness = Witness(position: event.position, server: event.server, statement: .applied(entry))
    guard let known = recent[key] ?? older[key] else {
      if recent.count == Self.indexMaximum { (older, recent) = (recent, [:]) }
      recent[key] = witness
      return
    }
    guard let first = known, first.statement != witness.statement else { return }
    recent[key] = .some(nil)
    if contradictions[event.group]?.count ?? 0 < Self.contradictionMaximum {
      contradictions[event.group, default: []].append(Contradiction(first, witness))
    }
  }
}
