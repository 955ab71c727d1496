import TraceEvents
import TraceIO
import TraceReading

/// Notes in a file's tally how its printed states were read, and what was left out.
struct StateNotebook {
  private static let namedFieldMaximum = 16
  /// The order in which a report lists the fields.
  private static let listed: [FieldMeaning] = [
    .server, .term, .role, .isLeader, .vote, .log, .logLength, .group, .commitIndex, .appliedIndex,
    .lastIndex, .lastTerm,
    .logOffset,
  ]

  private(set) var keyOfRole: String?
  /// The keys of the latest record whose fields were noted.
  private var notedKeys: [FieldKey] = []

  /// Takes over what the sample has shown.
  mutating func begin(_ states: PrintedStates, of lines: LineReader, _ tally: inout ReadingTally) {
    tally.printedStates = states.notes
    tally.unreadRecords = states.unread
    tally.printedStates?.otherPlaceholderLine = states.snapshots.lineOfOtherTerm(in: lines)
    if let (cause, file, line) = states.doubt, file == lines.name {
      tally.unreadElectionLines.add(cause, line: lines.unwrapping.line(of: line))
    }
    guard let (key, file, line) = states.dispute, file == lines.name else { return }
    tally.unreadElectionLines.add(.disputedField(key: key), line: lines.unwrapping.line(of: line))
  }

  mutating func note(
    _ reading: PrintedServer.Reading, of record: StateRecord, in group: GroupID, at line: Int,
    _ states: PrintedStates,
    _ tally: inout ReadingTally
  ) {
    if let cause = doubt(about: reading, of: record, in: group, states) {
      tally.unreadElectionLines.add(cause, line: line)
    }
    noteFields(of: record, &tally)
    guard var notes = tally.printedStates.take() else { return }
    if notes.rival == nil { notes.rival = record.rivals.first?.named }
    if reading.hidesCommands { notes.hidesCommands = true }
    if case .known(_?) = reading.observation.votedFor { notes.hasVotes = true }
    if let log = reading.log {
      if log.base.index > .zero { notes.isCompacted = true }
      if log.entries.count > 1 || !states.logs.lacksSentinel, log.entries.last?.term == .unknown {
        notes.lacksEntryTerms = true
      }
      if record[.commitIndex].isKnownAbove(0), states.numbering.isCommitOpen { notes.isCommitOpen = true }
    }
    tally.printedStates = notes
  }

  /// Why the record may hide a violation.
  private func doubt(
    about reading: PrintedServer.Reading, of record: StateRecord, in group: GroupID, _ states: PrintedStates
  )
    -> UnreadElectionLines.Cause?
  {
    if reading.hasUnreadLog, let field = record.field(.log) { return .unreadField(key: field.key.path) }
    if reading.hasUnplacedLog { return .unplacedLog }
    if reading.hasAmbiguousCommit { return .openNumbering(firstIndex: 1) }
    guard states.numbering.isCommitOpen, !states.numbering.hasFullCommit, let log = reading.log,
      states.openCommits.isContradicted(by: log, reading.observation, in: group)
    else { return nil }
    return .openNumbering(firstIndex: 0)
  }

  private mutating func noteFields(of record: StateRecord, _ tally: inout ReadingTally) {
    let hasSameCount = record.fields.count == notedKeys.count
    if hasSameCount, notedKeys.indices.allSatisfy({ record.fields[$0].key === notedKeys[$0] }) { return }
    notedKeys = record.fields.map(\.key)
    keyOfRole = keyOfRole ?? record.field(.role)?.key.name
    for field in Self.listed.compactMap({ record.field($0)?.named })
    where !tally.namedFields.contains(field) && tally.namedFields.count < Self.namedFieldMaximum {
      tally.namedFields.append(field)
    }
  }
}
