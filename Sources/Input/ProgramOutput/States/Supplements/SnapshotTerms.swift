import TraceEvents
import TraceIO
import TraceReading

/// Reads the term of a snapshot's last entry: from a field, or from the first element of a compacted log.
///
/// Raft §7.
struct SnapshotTerms {
  /// The first record whose first element has another term than the entry that it replaces, if that is a habit.
  private var otherTerm: (file: String, line: Int)?

  init() {}

  /// - Parameter logs: the log of each record.
  init(_ records: [StateRecord], logs: [[EntryLayout.Entry]?], places: [(file: String, line: Int)]) {
    var latest: [String?: Int] = [:]
    var misfits: [Int] = []
    var keepsOlderTerm = false
    for (number, record) in records.enumerated() {
      guard let log = logs[number], let previous = latest.updateValue(number, forKey: record.server),
        let head = log.first, let index = head.index, let term = head.term, term > 0,
        let earlier = logs[previous], let start = earlier.first?.index, start < index,
        let replaced = earlier.first(where: { $0.index == index })
      else { continue }
      // An uncommitted entry may yield to a leader's snapshot.
      guard record.role == .leader || index <= records[previous][.commitIndex] ?? 0 else { continue }
      if replaced.term != term { misfits.append(number) }
      if replaced.term == term, term != record[.term], term != earlier.first?.term { keepsOlderTerm = true }
    }
    // A follower may have installed its snapshot wrongly, but a leader has taken its own.
    let isHabit = !keepsOlderTerm || misfits.contains { records[$0].role == .leader }
    guard isHabit, let first = misfits.first, Self.field(in: records[first]) == nil else { return }
    otherTerm = places[first]
  }

  /// The line that shows why first elements are not compared, if it is in this file.
  func lineOfOtherTerm(in lines: LineReader) -> Int? {
    guard let otherTerm, otherTerm.file == lines.name else { return nil }
    return lines.unwrapping.line(of: otherTerm.line)
  }

  /// The term of the entry before a record's listed ones.
  ///
  /// - Parameter head: the placeholder that stands for that entry.
  func term(at base: LogIndex, head: EntryLayout.Entry?, in record: StateRecord, _ states: PrintedStates)
    -> Observed<Term>
  {
    guard base > .zero else { return .known(.zero) }
    if let field = Self.field(in: record) {
      guard states.numbering.snapshotIndex(of: record) == Int(base.rawValue) else { return .unknown }
      // A negative number stands for no term.
      guard let number = field.value.number, number + record.termShift >= 0 else { return .unknown }
      return .known(Term(printed: number + record.termShift))
    }
    guard otherTerm == nil, head?.index != nil else { return .unknown }
    // A placeholder may keep the term that it was created with.
    guard let term = head?.term, term > record.termShift else { return .unknown }
    return .known(Term(UInt64(term)))
  }

  private static func field(in record: StateRecord) -> PrintedRecord.Field? {
    record.supplements.first { $0.meaning == .snapshotTerm }
  }
}
