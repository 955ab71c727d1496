import TraceEvents
import TraceIO
import TraceReading

/// Learns from a sample how a program prints its entries, and how it numbers them.
///
/// Each step reads the logs with what the steps before it have learned: first the columns, then the fields of the
/// command, the sentinel, the form, and last the indices. A change of the layout therefore needs `logs.reset()`.
struct EntrySurvey {
  typealias Log = [EntryLayout.Entry]

  /// The reader of logs, with the layout and the form that were learned.
  private(set) var logs: PrintedLogs
  /// The log of each record; nil if it has none that can be read.
  private(set) var entries: [Log?] = []
  private(set) var numbering: LogNumbering
  private(set) var placement = LogPlacement()
  /// What the copies of an entry show about its fields without a meaning.
  private(set) var agreement = EntryAgreement()

  /// An entry that its server's previous record does not have.
  private struct NewEntry {
    let record: Int
    let place: Int
    let printed: PrintedEntry
  }

  init(_ records: [StateRecord], _ unlearned: PrintedLogs, _ options: RecordOptions) {
    numbering = LogNumbering(firstIndex: options.firstIndex)
    logs = unlearned
    logs.layout = EntryLayout(options.lexicon)
    logs.lacksSentinel = false
    logs.form = nil

    let newEntries = learnColumns(from: records)
    learnCommandKeys(from: newEntries, in: records)
    readEntries(of: records)
    if beginsWithRealEntry(records) {
      logs.lacksSentinel = true
      readEntries(of: records)
    }
    learnForm(from: records)
    for (record, log) in zip(records, entries) { numbering.learn(from: record, log) }
    logs.mayHaveSeeds = mayHaveSeeds(records)
    for case (let record, let log?) in zip(records, entries) { placement.learn(from: record, log, numbering) }
    placement.narrow()
  }

  private mutating func learnColumns(from records: [StateRecord]) -> [NewEntry] {
    var latest: [String?: (record: Int, log: LatestLog<PrintedEntry>)] = [:]
    var newEntries: [NewEntry] = []
    for (number, record) in records.enumerated() {
      guard let list = logs.list(of: record), let term = record[.term] else { continue }
      let previous = latest[record.server]?.record
      var log = latest.removeValue(forKey: record.server)?.log ?? LatestLog()
      defer { latest[record.server] = (number, log) }
      let oldCount = log.elements.count
      guard let kept = log.update(to: list, usesCommas: logs.usesCommas, { $0 }) else { continue }
      for place in log.elements.indices.dropFirst(kept) {
        newEntries.append(NewEntry(record: number, place: place, printed: log.elements[place]))
      }

      let ledBefore = previous.map { records[$0].role == .leader && records[$0][.term] == term } == true
      let keepsOffice = ledBefore && record.role == .leader
      let reach = max(record[.commitIndex] ?? 0, record[.logOffset] ?? 0, 0) + 1
      let bounds = EntryLayout.Bounds(
        term: term - logs.termShift, firstIndices: -1...reach,
        createsLast: keepsOffice && log.elements.count > oldCount,
        isStandardPrint: record.isStandardPrint)
      logs.layout.learn(from: log.elements, bounds)
    }
    return newEntries
  }

  private mutating func learnCommandKeys(from newEntries: [NewEntry], in records: [StateRecord]) {
    let runs = records.runNumbers
    for new in newEntries {
      let fields = logs.layout.unknownFields(of: new.printed)
      guard !fields.isEmpty else { continue }
      let entry = logs.layout.entry(new.printed)
      let record = records[new.record]
      let hasKnownPlace = entry.index != nil || record[.logOffset].mayBeAtMost(0)
      guard hasKnownPlace else { continue }
      agreement.add(
        fields, of: entry, at: new.place, run: runs[new.record], server: record.server, record: new.record)
    }
    logs.layout.commandKeys = agreement.commandKeys
  }

  private mutating func readEntries(of records: [StateRecord]) {
    logs.reset()
    entries = []
    for record in records { entries.append(logs.entries(of: record)) }
  }

  /// Whether entries of term 0 at the front of a log may belong to the initial state, because no leader precedes them.
  private func mayHaveSeeds(_ records: [StateRecord]) -> Bool {
    let showing = records.indices.filter { number in
      entries[number]?.dropFirst(numbering.hasSentinel ? 1 : 0).first?.term.isKnownBelow(1) == true
    }
    guard let first = showing.first else { return false }
    let followsLeader = records[..<first].contains { $0.role == .leader }
    let hasEarlierState = records[..<first].contains { $0.server == records[first].server }
    return !followsLeader || !hasEarlierState || showing.contains { records[$0][.term] == 0 }
  }

  /// Whether each server begins with an empty log, and one still has it after term 0.
  private func logsBeginEmpty(_ records: [StateRecord]) -> Bool {
    var servers: Set<String?> = []
    let firsts = zip(records, entries).filter { servers.insert($0.0.server).inserted }
    let staysEmpty = zip(records, entries).contains { record, log in
      let hasNothingToCompact = record[.commitIndex].isKnownBelow(1) && record[.logOffset].mayBeAtMost(0)
      return log?.isEmpty == true && record[.term].isKnownAbove(0) && hasNothingToCompact
    }
    return staysEmpty && firsts.allSatisfy { $0.1?.isEmpty == true }
  }

  /// Whether a first entry of term 0 counts: term 0 has a leader, logs begin without it, or a leader commits as many
  /// entries as its log has.
  private func beginsWithRealEntry(_ records: [StateRecord]) -> Bool {
    guard entries.contains(where: { $0?.first?.mayBeSentinel == true }) else { return false }
    let termZeroHasLeader = logs.termShift > 0
    // A log with a sentinel is never empty.
    if termZeroHasLeader, entries.contains(where: { $0?.isEmpty == true }) { return true }
    let beginsEmpty = logsBeginEmpty(records)
    let firstCommands = Set(
      entries.compactMap { $0?.first }.filter { !$0.mayBeSentinel }.compactMap(\.command))
    return zip(records, entries).contains { record, log in
      guard let log, let first = log.first else { return false }
      let hasCommandInTermZero = first.mayBeSentinel && !first.isBlank && first.term == logs.termShift
      guard hasCommandInTermZero else { return false }
      if termZeroHasLeader { return true }
      // The placeholder of a snapshot may have term 0 too, but not the command that a whole log begins with.
      let isCopy = first.command.map(firstCommands.contains) == true
      let isUncompacted = record[.commitIndex].isKnownBelow(1) || record.has(.logOffset) || isCopy
      if beginsEmpty, isUncompacted, record[.logOffset].mayBeAtMost(0) { return true }
      return log.count > 1 && Self.commitsEveryElement(record, log)
    }
  }

  private mutating func learnForm(from records: [StateRecord]) {
    let printed = LogForm(records, logs: entries)
    let form = mayHideSentinel(printed, records) ? .opaque : printed
    logs.form = form
    entries = entries.map { log in
      guard let log, form.admits(log) else { return nil }
      return form == .lengths ? log.map { _ in .unread } : log
    }
  }

  /// Whether the first element of each log may be a sentinel that looks like any entry, so that no index is known.
  ///
  /// This leader commits its own entry if the first address is a sentinel, and an older one if it is not:
  ///
  ///     role=leader term=1 commit=0 log=[0xc0000da180]
  ///     role=leader term=1 commit=1 log=[0xc0000da180 0xc0000da2c0]
  private func mayHideSentinel(_ form: LogForm, _ records: [StateRecord]) -> Bool {
    guard form == .commands || form == .lengths else { return false }
    // A log with a sentinel is never empty.
    guard !entries.contains(where: { $0?.isEmpty == true }) else { return false }
    let hasEntryBeforeFirstLeader = zip(records, entries).contains { record, log in
      guard let first = log?.first, logs.termShift == 0 else { return false }
      let isFirstCandidate = record[.term] == 1 && record.role == .candidate
      let precedesLeaders = record[.term] == 0 || isFirstCandidate
      return precedesLeaders && !first.mayBeSentinel
    }
    if hasEntryBeforeFirstLeader { return true }
    return form == .lengths && !zip(records, entries).contains(where: Self.commitsEveryElement)
  }

  /// Whether a leader with an uncompacted log has committed as many entries as that has elements.
  private static func commitsEveryElement(_ record: StateRecord, _ log: Log?) -> Bool {
    guard let log, record.role == .leader else { return false }
    return record[.logOffset].mayBeAtMost(0) && record[.commitIndex] == log.count
  }
}
