import TraceEvents
import TraceIO
import TraceReading

/// How a program numbers its entries, as its records show it; the paper counts from 1.
struct LogNumbering {
  typealias Entry = EntryLayout.Entry

  /// The fields that are -1 in some record.
  private var negativeFields: Set<FieldMeaning> = []
  private var hasEntryZero = false
  private var hasIndexedEntries = false
  /// Whether the name of the commit index says that it is a number of entries.
  private var countsCommitted = false
  private var latestCommitKey: FieldKey?
  /// Whether a commit index or a last index equals the number of entries, which no position from 0 does.
  private var reachesLength: Set<FieldMeaning> = []
  /// The lowest value of each field beside a log that has only its sentinel.
  private var valuesAtSentinel: [FieldMeaning: Int] = [:]
  /// The index that the sentinel states.
  private var sentinelIndex: Int?
  private(set) var hasSentinel = false
  /// Whether any server's commit index equals the number of its entries, as 0 does beside an empty log.
  private(set) var hasFullCommit = false
  /// What the user has stated.
  private let firstIndex: Int?

  init(firstIndex: Int?) { self.firstIndex = firstIndex }

  mutating func learn(from record: StateRecord, _ log: [Entry]?) {
    for field in [FieldMeaning.commitIndex, .appliedIndex, .lastIndex, .logOffset] where record[field] == -1 {
      negativeFields.insert(field)
    }
    if record[.lastIndex] == 0, record[.lastTerm].isKnownAbove(0) { hasEntryZero = true }
    if let key = record.field(.commitIndex)?.key, key !== latestCommitKey {
      latestCommitKey = key
      if key.name.lowercased().contains("len") { countsCommitted = true }
    }
    if let log, record[.commitIndex] == log.count { hasFullCommit = true }
    guard let log, let first = log.first else { return }
    if first.index != nil { hasIndexedEntries = true }
    if first.index == 0, !first.mayBeSentinel { hasEntryZero = true }
    guard record[.logOffset] ?? 0 <= 1, first.index ?? 0 <= 1 else { return }
    // After a snapshot, a command of term 0 may be any entry.
    let mayFollowSnapshot = !first.isBlank && snapshotIndex(of: record) == 1
    if first.mayBeSentinel, !mayFollowSnapshot {
      hasSentinel = true
      sentinelIndex = first.index.map { min($0, sentinelIndex ?? $0) }
    }
    for field in [FieldMeaning.commitIndex, .appliedIndex, .lastIndex] {
      guard let value = record[field] else { continue }
      if first.mayBeSentinel, log.count == 1 {
        valuesAtSentinel[field] = min(value, valuesAtSentinel[field] ?? value)
      }
      // A careless follower takes over its leader's commit index, however short its log is.
      let isReliable = record.role == .leader || field == .lastIndex
      let isCompacted =
        record[.logOffset].map { $0 > 0 || $0 == 0 && negativeFields.contains(.logOffset) } ?? false
      if isReliable, !isCompacted, !first.mayBeSentinel, value == log.count { reachesLength.insert(field) }
    }
  }

  /// What to add to the index that an entry states.
  var entryShift: Int { hasEntryZero ? 1 : -(sentinelIndex ?? 0) }

  /// What to add to a field; if that is open, the lower amount.
  func shift(of field: FieldMeaning) -> Int {
    if field == .commitIndex, countsCommitted, !hasSentinel { return 0 }
    if let firstIndex, !hasSentinel { return 1 - firstIndex }
    if hasSentinel { return min(entryShift, valuesAtSentinel[field] == 1 ? -1 : entryShift) }
    if reachesLength.contains(field) { return 0 }
    return negativeFields.contains(field) || field == .lastIndex && hasEntryZero ? 1 : 0
  }

  /// Whether a commit index may cover one more entry than it is taken to.
  var isCommitOpen: Bool {
    guard firstIndex == nil, !countsCommitted else { return false }
    let isKnown = hasSentinel || reachesLength.contains(.commitIndex) || hasIndexedEntries && !hasEntryZero
    // A faulty leader may commit beyond its log.
    let hasBothSigns =
      negativeFields.contains(.commitIndex) && reachesLength.contains(.commitIndex) && !hasSentinel
    return hasBothSigns || !isKnown && !negativeFields.contains(.commitIndex)
  }

  var countsFromZero: Bool { entryShift == 1 || shift(of: .commitIndex) == 1 || shift(of: .lastIndex) == 1 }

  /// The value of a field in the paper's numbering.
  func index(_ field: FieldMeaning, of record: StateRecord) -> Int? {
    guard let value = record[field] else { return nil }
    // A program that counts from 0 and never prints -1 may print 0 before its first commit too.
    let mayMeanNone = value == 0 && field != .lastIndex && !negativeFields.contains(field)
    return mayMeanNone ? 0 : max(value + shift(of: field), 0)
  }

  /// The last index of the record's snapshot, in the paper's numbering; nil unless a field's name says that it is that.
  func snapshotIndex(of record: StateRecord) -> Int? {
    guard record.field(.logOffset)?.key.meaning == .snapshotIndex else { return nil }
    return offset(of: record).map { $0 + (countsFromZero ? 1 : entryShift) }
  }

  /// Whether the first element of a log that begins at an index only stands for what precedes the entries.
  ///
  /// A program with a sentinel may keep one after a compaction, or print only the entries after its snapshot. Another
  /// program may add one with term 0 when it compacts.
  func beginsWithPlaceholder(_ log: [Entry], at first: Int, in record: StateRecord) -> Bool {
    guard let head = log.first else { return false }
    let isEntryAfterSnapshot = snapshotIndex(of: record) == first - 1 && !head.isBlank
    if hasSentinel { return head.mayBeSentinel || !isEntryAfterSnapshot }
    let isCompacted = first > 1 || snapshotIndex(of: record) != nil
    return isCompacted && head.mayBeSentinel && head.term != nil && !isEntryAfterSnapshot
  }

  /// The record's offset; nil if it has compacted nothing.
  func offset(of record: StateRecord) -> Int? {
    record[.logOffset].flatMap { $0 > (negativeFields.contains(.logOffset) ? -1 : 0) ? $0 : nil }
  }
}
