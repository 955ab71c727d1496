/// How a program numbers its entries, as its records show it; the paper counts from 1.
struct LogNumbering {
  typealias Entry = EntryLayout.Entry

  /// The fields that are -1 in some record.
  private var negativeFields: Set<StateField> = []
  private var hasEntryZero = false
  private var hasIndexedEntries = false
  /// Whether a commit index or a last index equals the number of entries, which no position from 0 does.
  private var reachesLength: Set<StateField> = []
  /// The lowest value of each field beside a log that has only its sentinel.
  private var valuesAtSentinel: [StateField: Int] = [:]
  /// The index that the sentinel states.
  private var sentinelIndex: Int?
  private(set) var hasSentinel = false

  mutating func learn(from record: StateRecord, _ log: [Entry]?) {
    for field in [StateField.commit, .applied, .lastIndex, .offset] where record[field] == -1 {
      negativeFields.insert(field)
    }
    if record[.lastIndex] == 0, record[.lastTerm] ?? 0 > 0 { hasEntryZero = true }
    guard let log, let first = log.first else { return }
    if first.index != nil { hasIndexedEntries = true }
    if first.index == 0, !first.mayBeSentinel { hasEntryZero = true }
    guard record[.offset] ?? 0 <= 1, first.index ?? 0 <= 1 else { return }
    if first.mayBeSentinel {
      hasSentinel = true
      sentinelIndex = first.index.map { min($0, sentinelIndex ?? $0) }
    }
    for field in [StateField.commit, .applied, .lastIndex] {
      guard let value = record[field] else { continue }
      if first.mayBeSentinel, log.count == 1 {
        valuesAtSentinel[field] = min(value, valuesAtSentinel[field] ?? value)
      }
      // A careless follower takes over its leader's commit index, however short its log is.
      let isReliable = record.role == .leader || field == .lastIndex
      let isCompacted = record[.offset].map { $0 > 0 || $0 == 0 && negativeFields.contains(.offset) } ?? false
      if isReliable, !isCompacted, !first.mayBeSentinel, value == log.count { reachesLength.insert(field) }
    }
  }

  /// What to add to the index that an entry states.
  var entryShift: Int { hasEntryZero ? 1 : -(sentinelIndex ?? 0) }

  /// What to add to a field; if that is open, the lower amount.
  func shift(of field: StateField) -> Int {
    if hasSentinel { return min(entryShift, valuesAtSentinel[field] == 1 ? -1 : entryShift) }
    if reachesLength.contains(field) { return 0 }
    return negativeFields.contains(field) || field == .lastIndex && hasEntryZero ? 1 : 0
  }

  /// Whether a commit index may cover one more entry than it is taken to.
  var isCommitOpen: Bool {
    let isKnown = hasSentinel || reachesLength.contains(.commit) || hasIndexedEntries && !hasEntryZero
    // A faulty leader may commit beyond its log.
    let hasBothSigns = negativeFields.contains(.commit) && reachesLength.contains(.commit) && !hasSentinel
    return hasBothSigns || !isKnown && !negativeFields.contains(.commit)
  }

  var countsFromZero: Bool { entryShift == 1 || shift(of: .commit) == 1 || shift(of: .lastIndex) == 1 }

  /// The value of a field in the paper's numbering.
  func index(_ field: StateField, of record: StateRecord) -> Int? {
    record[field].map { max($0 + shift(of: field), 0) }
  }

  /// The record's offset; nil if it has compacted nothing.
  func offset(of record: StateRecord) -> Int? {
    record[.offset].flatMap { $0 > (negativeFields.contains(.offset) ? -1 : 0) ? $0 : nil }
  }
}
