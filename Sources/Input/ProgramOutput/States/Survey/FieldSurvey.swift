import TraceEvents
import TraceIO
import TraceReading

/// Finds the fields of a sample that do not mean what their names suggest.
///
/// Such a field is left unread in every record, because a wrong meaning would raise false alarms (law 1).
/// `PrintedStates` lists it in the report (law 2).
struct FieldSurvey {
  /// Whether commas separate the entries of a log.
  let usesCommas: Bool
  /// Whether each log is printed as one number.
  let countsEntries: Bool
  /// Whether the length of a log is one more than its last index.
  let countsSentinel: Bool
  /// The key of the logs, if none has brackets.
  private(set) var bareLogKey: FieldKey?
  /// The key of an applied index that names the next entry to apply.
  private(set) var nextAppliedKey: String?
  /// The key of a seed that each server has for itself, so that it names no run.
  private(set) var ownSeedKey: String?
  private(set) var unreadMeanings: Set<FieldMeaning> = []

  private struct Length {
    let count: Int
    let commit: Int
  }

  init(_ records: [StateRecord], serverCount: Int) {
    let logs = records.compactMap { $0.field(.log) }
    usesCommas = logs.contains { PrintedList($0.value)?.hasCommas == true }
    countsEntries = Self.areNumbers(logs)
    let lengths = Self.lengths(in: records, countsEntries: countsEntries)
    countsSentinel = Self.countsSentinel(records, lengths)

    if countsEntries {
      unreadMeanings.insert(.log)
    } else if !records.contains(where: \.hasList) {
      bareLogKey = logs.first?.key
    }
    let lengthIsLastIndex = lengths.contains { $0.count == 0 } && lengths.allSatisfy { $0.count >= $0.commit }
    let lengthGivesIndex = lengthIsLastIndex || countsSentinel
    let mayBeCompacted = records.contains { $0.has(.logOffset) }
    if !lengthGivesIndex || mayBeCompacted { unreadMeanings.insert(.logLength) }
    if Self.appliedIndexIsNext(in: records) {
      unreadMeanings.insert(.appliedIndex)
      nextAppliedKey = Self.firstKey(of: .appliedIndex, in: records)
    }
    if serverCount > 1, Self.eachGroupHasOneServer(in: records) {
      unreadMeanings.insert(.group)
      ownSeedKey = Self.firstKey(of: .group, in: records)
    }
    unreadMeanings.formUnion(Self.neverNumeric(in: records))
  }

  /// Whether most logs are one number, which may be a length, and no other may be a list.
  private static func areNumbers(_ logs: [StateRecord.Field]) -> Bool {
    let others = logs.filter { $0.value.number == nil }
    let mayHaveLists = others.contains { field in
      field.value.bytes.contains(where: \.isDigit) || PrintedList(field.value)?.content.bytes.isEmpty == true
    }
    return !mayHaveLists && others.count * 2 < logs.count
  }

  private static func lengths(in records: [StateRecord], countsEntries: Bool) -> [Length] {
    records.compactMap { record in
      let numberAsLog = countsEntries ? record.value(.log)?.number : nil
      guard let count = record[.logLength] ?? numberAsLog else { return nil }
      return Length(count: count, commit: record[.commitIndex] ?? 0)
    }
  }

  /// A log that counts its sentinel has one element before any entry exists.
  ///
  ///     node=n1 term=1 role=candidate votedFor=n1 logLength=1
  private static func countsSentinel(_ records: [StateRecord], _ lengths: [Length]) -> Bool {
    guard let first = records.first(where: { $0.has(.logLength) && $0[.term] == 1 }) else { return false }
    let isCandidate = first.role != .leader && first.value(.vote)?.serverName == first.server
    let alwaysExceedsCommit = lengths.allSatisfy { $0.count > max($0.commit, 0) }
    return isCandidate && first[.logLength] == 1 && alwaysExceedsCommit
  }

  /// Whether the applied index is usually one above the commit index, and never more.
  private static func appliedIndexIsNext(in records: [StateRecord]) -> Bool {
    let leads = records.compactMap { record -> Int? in
      guard let commit = record[.commitIndex], commit > 0, let applied = record[.appliedIndex] else {
        return nil
      }
      return applied - commit
    }
    let usuallyLeads = leads.count(where: { $0 == 1 }) > leads.count(where: { $0 == 0 })
    return leads.count > 3 && usuallyLeads && leads.allSatisfy { $0 <= 1 }
  }

  private static func eachGroupHasOneServer(in records: [StateRecord]) -> Bool {
    var servers: [String: String?] = [:]
    for record in records {
      guard let group = record.value(.group)?.text else { continue }
      guard let earlier = servers.updateValue(record.server, forKey: group) else { continue }
      if earlier != record.server { return false }
    }
    return servers.count > 1
  }

  /// The meanings that need a number, and have none in any record.
  private static func neverNumeric(in records: [StateRecord]) -> Set<FieldMeaning> {
    let unreadable = Set(records.flatMap { $0.unreadable.map(\.meaning) })
    return unreadable.filter { meaning in meaning.isNumeric && !records.contains { $0.has(meaning) } }
  }

  private static func firstKey(of meaning: FieldMeaning, in records: [StateRecord]) -> String? {
    records.lazy.compactMap { $0.field(meaning)?.key.path }.first
  }
}
