import TraceEvents
import TraceIO
import TraceReading

/// Asks a sample whether a log that is shorter than its commit index is compacted, if no field says where logs begin.
///
/// Leaders compact too, and a compacted log never gets its first entries back.
struct CompactionSurvey {
  private struct PrintedLog {
    let elements: [EntryLayout.Entry]
    let commit: Int
    let leads: Bool

    var entryCount: Int { elements.drop(while: \.mayBeSentinel).count }
    var isShort: Bool { commit > entryCount }
  }

  private var logsByServer: [String?: [PrintedLog]] = [:]
  /// The highest index that a leader has committed in a whole log.
  private var leadersCommit = 0

  /// - Parameter logs: the log of each record.
  init(_ records: [StateRecord], logs: [[EntryLayout.Entry]?], _ numbering: LogNumbering) {
    let statesIndices = zip(records, logs).contains { record, log in
      record.has(.logOffset) || record.has(.lastIndex) || log?.last?.index != nil
    }
    guard !statesIndices else { return }
    for (number, record) in records.enumerated() {
      guard let elements = logs[number], let commit = numbering.index(.commitIndex, of: record) else {
        continue
      }
      let log = PrintedLog(elements: elements, commit: commit, leads: record.role == .leader)
      logsByServer[record.server, default: []].append(log)
      if log.leads, !log.isShort { leadersCommit = max(leadersCommit, commit) }
    }
  }

  /// Whether a log is short although nothing was compacted; false if any log may be compacted.
  var hasShortWholeLog: Bool {
    var isFound = false
    for logs in logsByServer.values {
      for place in logs.indices.dropFirst() where mayBeCompacted(at: place, in: logs) {
        guard isCutOrBehind(at: place, in: logs) else { return false }
        isFound = true
      }
      if logs.first?.isShort == true { return false }
    }
    return isFound
  }

  private func mayBeCompacted(at place: Int, in logs: [PrintedLog]) -> Bool {
    let log = logs[place]
    return log.isShort
      || LogPlacement.mayBeCompacted(log.elements, after: logs[place - 1].elements, commit: log.commit)
  }

  private func isCutOrBehind(at place: Int, in logs: [PrintedLog]) -> Bool {
    let log = logs[place]
    guard log.isShort, !log.leads, log.commit <= leadersCommit else { return false }
    let later = logs[(place + 1)...]
    let becomesWhole = later.contains { !$0.isShort && $0.commit >= log.commit }
    if becomesWhole { return true }
    let previous = logs[place - 1].elements
    let hasOnlyOldSentinel =
      log.entryCount == 0 && log.elements.count == 1 && log.elements[0] == previous.first
    let isUnchanged = log.elements == previous && !previous.isEmpty
    return (hasOnlyOldSentinel || isUnchanged) && later.allSatisfy { $0.elements == log.elements }
  }
}
