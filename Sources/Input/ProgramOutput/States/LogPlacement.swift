import TraceEvents
import TraceIO
import TraceReading

/// Finds the index at which a printed log begins, if its entries state none (Raft §7).
///
/// Of the ways in which programs compact their logs, it keeps those under which the records disagree least. A log gets
/// its indices only if all of these give the same, so no violation rests on the choice, or if one of them is what
/// `explain printing` prescribes for the standard print.
struct LogPlacement {
  typealias Entry = EntryLayout.Entry

  private enum Start: Equatable {
    /// The program keeps the entries that its snapshot covers.
    case first
    case afterOffset(by: Int)
    case countedFromLastIndex
  }

  private struct Place: Hashable {
    let group: String?
    let index: Int
    /// Nil for the entry that is committed at the index.
    let term: Int?
  }

  /// Something that a reading does not explain.
  ///
  /// Each counts once, however many records repeat it, so that one fault cannot outweigh a wrong reading.
  private enum Disagreement: Hashable {
    case commit(Int, group: String?)
    case compaction(Int, group: String?)
    case entry(Entry, Place)
  }

  private struct Reading {
    let start: Start
    var isPossible = true
    var disagreements: Set<Disagreement> = []
    var entries: [Place: Entry] = [:]
    /// How often a command of one term is at another index than before, which decides only between equal readings.
    var moves = 0
    var indices: [Entry: Int] = [:]
    /// Whether each compacted log begins with a blank element at an index at which the standard print has an entry.
    var misplacesPlaceholder: Bool?

    var weight: Int { isPossible ? disagreements.count : .max }
  }

  /// How many entries at each end of a log are compared, and how many are remembered.
  private static let comparedCount = 16
  private static let entryMaximum = 1 << 14

  private var readings = ([.first, .countedFromLastIndex] + (0...2).map { .afterOffset(by: $0) }).map {
    Reading(start: $0)
  }

  /// Whether entries have commands, so that a blank element stands out.
  private var showsCommands = false

  var isOpen: Bool { readings.count > 1 }

  mutating func learn(from record: StateRecord, _ log: [Entry], _ numbering: LogNumbering) {
    guard record[.logOffset] ?? record[.lastIndex] != nil, log.last?.index == nil else { return }
    let commit = numbering.index(.commitIndex, of: record) ?? 0
    let group = record.value(.group)?.text
    let snapshotIndex = numbering.snapshotIndex(of: record)
    if log.last?.isBlank == false { showsCommands = true }
    for k in readings.indices {
      guard let first = Self.firstIndex(readings[k].start, record, log, numbering) else {
        readings[k].isPossible = false
        continue
      }
      let hasPlaceholder = numbering.beginsWithPlaceholder(log, at: first, in: record)
      if snapshotIndex != nil, readings[k].misplacesPlaceholder != false {
        let beginsBlank = hasPlaceholder && log.first?.isBlank == true
        let lacksSentinel = readings[k].start == .first && log.first?.mayBeSentinel == false
        let isMisplaced = snapshotIndex == first - 1 || lacksSentinel
        readings[k].misplacesPlaceholder = beginsBlank && isMisplaced && record.isStandardPrint
      }
      let places = log.indices.dropFirst(hasPlaceholder ? 1 : 0)
      let compared = Set(places.prefix(Self.comparedCount)).union(places.suffix(Self.comparedCount))
      if commit >= first + log.count { readings[k].disagreements.insert(.commit(commit, group: group)) }
      // Only committed entries are compacted; a commit index may be 0 after a restart.
      let compacted = hasPlaceholder ? first : first - 1
      if commit > 0, compacted > commit + (numbering.isCommitOpen ? 1 : 0) {
        readings[k].disagreements.insert(.compaction(compacted, group: group))
      }
      if readings[k].entries.count > Self.entryMaximum {
        readings[k].entries = [:]
        readings[k].indices = [:]
      }
      for i in compared.sorted() {
        let previous =
          log[i].command == nil ? nil : readings[k].indices.updateValue(first + i, forKey: log[i])
        let hasMoved = previous ?? first + i != first + i
        if hasMoved { readings[k].moves += 1 }
        for term in log[i].term.asList.map(Optional.some) + (first + i <= commit ? [nil] : []) {
          let place = Place(group: group, index: first + i, term: term)
          let earlier = readings[k].entries.updateValue(log[i], forKey: place)
          guard let earlier, earlier != log[i] else { continue }
          // Two prints of one command may differ, so they disagree only if one of them belongs elsewhere.
          let differsInCommand =
            earlier.term == log[i].term && earlier.payload.isKnown && log[i].payload.isKnown
          let isMisplaced = hasMoved || compared.contains { log[$0] == earlier }
          if !differsInCommand || isMisplaced { readings[k].disagreements.insert(.entry(log[i], place)) }
        }
      }
    }
  }

  /// Keeps the readings with the fewest disagreements.
  ///
  /// A wrong reading can hide a fault. So if the run is faulty under each, what the standard print means comes first.
  mutating func narrow() {
    let isFaulty = readings.allSatisfy { $0.weight > 0 }
    let hasOtherReading = readings.contains { $0.isPossible && $0.misplacesPlaceholder != true }
    if isFaulty, showsCommands, hasOtherReading { readings.removeAll { $0.misplacesPlaceholder == true } }
    let fewest = readings.map(\.weight).min()
    readings.removeAll { $0.weight != fewest }
    for k in readings.indices { readings[k].disagreements = [] }
    if readings.contains(where: { $0.moves == 0 }) { readings.removeAll { $0.moves > 0 } }
  }

  /// The index of a log's first element, which may be a sentinel; nil if that is open.
  func firstIndex(of log: [Entry], in record: StateRecord, _ numbering: LogNumbering) -> Int? {
    if let last = log.last?.index { return last + numbering.entryShift - log.count + 1 }
    let statesNoIndex = !record.has(.lastIndex) && !record.has(.logOffset)
    if statesNoIndex, readings.first?.start == .first {
      return Self.firstIndex(.first, record, log, numbering)
    }
    let stated = readings.filter { $0.start == .countedFromLastIndex && record[.lastIndex] != nil }
    var starts = (stated.isEmpty ? readings : stated).map(\.start)
    // A log that is shorter than its snapshot has not kept the entries of that snapshot, whatever other logs do.
    if let snapshotIndex = numbering.snapshotIndex(of: record), snapshotIndex > log.count {
      starts.removeAll { $0 == .first }
      if starts.isEmpty, log.isEmpty { return snapshotIndex + 1 }
    }
    let firsts = Set(starts.compactMap { Self.firstIndex($0, record, log, numbering) })
    guard firsts.count > 1 else { return firsts.first }
    // A program with a sentinel has a reason to keep an element for its snapshot.
    let mayKeepPlaceholder = log.first.map { numbering.hasSentinel || $0.mayBeSentinel } == true
    guard record.isStandardPrint, !mayKeepPlaceholder, !numbering.isCommitOpen else { return nil }
    return firsts.first { $0 - 1 == numbering.snapshotIndex(of: record) }
  }

  private static func firstIndex(
    _ start: Start, _ record: StateRecord, _ log: [Entry], _ numbering: LogNumbering
  ) -> Int? {
    let whole = log.first?.mayBeSentinel == true ? 0 : 1
    switch start {
    case .first: return whole
    case .countedFromLastIndex:
      return numbering.index(.lastIndex, of: record).map { max($0 - log.count + 1, whole) }
    case .afterOffset(let distance):
      guard distance < 2 || numbering.countsFromZero || numbering.isCommitOpen else { return nil }
      return numbering.offset(of: record).map { $0 + distance } ?? whole
    }
  }

  /// Whether a log may have lost entries at its front, in a program that prints no index for it.
  static func mayBeCompacted(_ log: [Entry], after previous: [Entry], commit: Int) -> Bool {
    let entries = log.drop(while: \.mayBeSentinel)
    let earlier = previous.drop(while: \.mayBeSentinel)
    guard commit > 0, !log.starts(with: previous) else { return false }
    if let first = entries.first, first == earlier.first {
      return first.command == nil && commit > entries.count
    }
    return commit > entries.count || earlier.dropFirst().prefix(commit).contains { $0 == entries.first }
      || !earlier.isEmpty && commit >= earlier.count && entries.first?.term != earlier.first?.term
        && log.count < previous.count
  }
}
