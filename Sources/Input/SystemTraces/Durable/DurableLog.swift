import TraceEvents

/// Converts the records of one server's stable storage to events about its term, vote, log and commit index.
///
/// Records are passed in the order in which they were written. An entry at an existing index replaces that entry and all after
/// it. Only the entries from the commit index on are kept in memory.
struct DurableLog {
  let server: ServerID
  private let group: GroupID
  private var term: Observed<Term> = .unknown
  private var commit = LogIndex.zero
  /// The last entry known to be committed and all after it, with consecutive indexes.
  private var entries: [LogEntry] = []

  init(server: ServerID, group: GroupID) {
    self.server = server
    self.group = group
  }

  private var last: LogEntry? { entries.last }

  /// Emits the server's start.
  func begin(_ position: SourcePosition, _ events: inout [TraceEvent]) {
    events.append(event(.start, position))
  }

  /// Records a snapshot; a log that ends before its last included entry restarts from there.
  mutating func note(
    snapshot: LogEntry, configuration: ConfigurationID? = nil, _ position: SourcePosition,
    _ events: inout [TraceEvent]
  ) {
    guard snapshot.index > .zero else { return }
    let stored = Snapshot(
      lastIncludedIndex: snapshot.index, lastIncludedTerm: snapshot.term,
      configuration: Observed(configuration))
    let reachesFurther = (last?.index ?? .zero) < snapshot.index
    events.append(
      eventWithoutTerm(reachesFurther ? .snapshotInstalled(stored) : .snapshotTaken(stored), position))
    if reachesFurther { entries = [snapshot] }
    if snapshot.index > commit { commit = snapshot.index }
  }

  /// Records the term and the vote; `.known(nil)` means no vote.
  mutating func note(
    term: Term, votedFor: Observed<ServerID?>, _ position: SourcePosition, _ events: inout [TraceEvent]
  ) {
    self.term = .known(term)
    var event = event(.persisted(Persistence(coversTermAndVote: true)), position)
    event.observation.votedFor = votedFor
    events.append(event)
  }

  /// Records the leader that the server knows for a term.
  mutating func note(
    leader: ServerID, of term: Term, _ position: SourcePosition, _ events: inout [TraceEvent]
  ) {
    self.term = .known(term)
    events.append(event(.leaderObserved(leader), position))
  }

  mutating func append(
    _ entry: LogEntry, _ position: SourcePosition, _ events: inout [TraceEvent]
  ) {
    if let last, entry.index <= last.index {
      // Rewriting a committed entry unchanged does not truncate the entries after it.
      if entries.contains(entry), entry.index <= commit { return }
      events.append(eventWithoutTerm(.logTruncated(from: entry.index), position))
      entries.removeAll { $0.index >= entry.index }
    }
    if let last, last.index.next != entry.index { entries = [] }
    var appended = eventWithoutTerm(.entriesAppended(EntryBatch([entry])), position)
    if let last {
      // Show the state before the append, which identifies the preceding entry.
      appended.observation.moment = .before
      appended.observation.lastLogIndex = .known(last.index)
      appended.observation.lastLogTerm = last.term
    }
    events.append(appended)
    entries.append(entry)
  }

  /// Advances the commit index, with one event for each entry that is still held.
  mutating func note(commit index: LogIndex, _ position: SourcePosition, _ events: inout [TraceEvent]) {
    guard index > commit else { return }
    for entry in entries where entry.index > commit && entry.index <= index {
      events.append(
        event(.committed(CommitAdvance(index: entry.index, entryTerm: entry.term)), position))
    }
    if (last?.index ?? .zero) < index {
      events.append(event(.committed(CommitAdvance(index: index)), position))
    }
    commit = index
    let needed = entries.lastIndex { $0.index <= index } ?? 0
    entries.removeFirst(min(needed, entries.count))
  }

  /// Records the configuration that the entry at an index carries.
  mutating func note(
    configuration: ConfigurationID, at index: LogIndex, _ position: SourcePosition,
    _ events: inout [TraceEvent]
  ) {
    let change = ConfigurationChange(configuration: configuration, index: .known(index))
    events.append(eventWithoutTerm(.configurationInUse(change), position))
  }

  /// Records a diagnostic, which only statistics use.
  func note(_ report: Diagnostic, _ position: SourcePosition, _ events: inout [TraceEvent]) {
    events.append(eventWithoutTerm(.reported(report), position))
  }

  /// Records a snapshot from a separate file, which does not show where the log ends.
  func note(stored snapshot: Snapshot, _ position: SourcePosition, _ events: inout [TraceEvent]) {
    let commit = CommitAdvance(index: snapshot.lastIncludedIndex, entryTerm: snapshot.lastIncludedTerm)
    events += [
      eventWithoutTerm(.committed(commit), position), eventWithoutTerm(.snapshotTaken(snapshot), position),
    ]
  }

  /// An event without the current term, because entries and snapshots may be written before the term in which they arrived.
  private func eventWithoutTerm(_ kind: EventKind, _ position: SourcePosition) -> TraceEvent {
    TraceEvent(group: group, server: server, position: position, kind: kind)
  }

  private func event(_ kind: EventKind, _ position: SourcePosition) -> TraceEvent {
    var event = TraceEvent(group: group, server: server, position: position, kind: kind)
    event.observation.currentTerm = term
    return event
  }
}

extension SourceDialect {
  /// The dialect of stable storage: every record was durable when written, and volatile state has no records.
  static func durable(_ use: ConfigurationUse) -> SourceDialect {
    var dialect = SourceDialect()
    dialect.durability = .atOnce
    dialect.configurationUse = use
    return dialect
  }
}
