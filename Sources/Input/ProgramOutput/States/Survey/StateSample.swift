import ServerLogs
import TraceEvents
import TraceIO
import TraceReading

/// The records at the beginning of one file, or at the place that its reader has reached.
struct StateSample {
  /// A few records with long logs fit.
  static let length = 16 * LineReader.probeLength
  private static let recordMaximum = 20_000
  /// Fewer fragments may be records that were cut.
  private static let fragmentMinimum = 3

  private(set) var records: [StateRecord] = []
  /// The line of each record.
  private(set) var lines: [Int] = []
  private(set) var testCount = 0
  /// Whether other lines are about elections.
  private(set) var hasOtherSteps = false
  /// Whether lines about events have a term and a role too; the sample leaves them out.
  private(set) var hasFragments = false

  /// - Parameter recordMaximum: if given, the sample also ends where format detection does.
  init(_ log: LineReader, _ finder: StateFinder, recordMaximum: Int? = nil) {
    for length in [
      recordMaximum == nil ? Self.length : LineReader.probeLength, LineReader.lineLengthMaximumDefault + 2,
    ] {
      if read(log, length: length, finder, recordMaximum: recordMaximum ?? Self.recordMaximum) { break }
    }
    dropFragments()
  }

  private mutating func dropFragments() {
    let wholeCount = records.count { $0.server != nil && $0.isWholeState }
    hasFragments = min(wholeCount, records.count(where: \.isFragment)) >= Self.fragmentMinimum
    guard hasFragments else { return }
    hasOtherSteps = true
    lines = zip(lines, records).filter { !$1.isFragment }.map(\.0)
    records.removeAll(where: \.isFragment)
  }

  /// False if not even one line fits the length.
  private mutating func read(_ log: LineReader, length: Int, _ finder: StateFinder, recordMaximum: Int)
    -> Bool
  {
    var tests = TesterOutput(expectsTests: true)
    let name = ServerName.number(ofPath: log.name).map(String.init)
    let preview = log.preview(length: length)
    var total = 0
    while records.count < recordMaximum, let line = try? preview.nextReadable() {
      guard line.isTerminated || total + line.count < length - 1 else { return total > 0 }
      total += line.count + 1
      let bytes = preview.withBytes(of: line) { $0.copied }
      let kind = tests.consider(bytes.span, line: 0)
      if tests.latestBoundary?.beginsTest == true { testCount += 1 }
      guard kind == .other || tests.latestBoundary == nil else { continue }
      let found = finder.records(in: PrintedValue(bytes.dropFirst(tests.programStart))).filter { !$0.isTorn }
      // Go's `t.Logf` prints a state as a message of the tester.
      if kind == .tester, !found.contains(where: \.isState) { continue }
      if !found.contains(where: \.isState), tests.latestBoundary == nil,
        bytes.first?.isOne(of: "#/") == false,
        RaftWords.mayShowLeader(bytes.span) || RaftWords.mentionsCheckedStep(bytes.span)
      {
        hasOtherSteps = true
      }
      records += found.map { $0.named(preview.origin, orElse: name) }
      lines += found.map { _ in line.number }
    }
    return true
  }

  /// A guess reads more of records that describe steps, unless they have logs.
  var showsStates: Bool {
    let named = records.filter { $0.server != nil && $0.isState }
    if followsServers(in: named) { return true }
    let clearCount = named.count { record in
      // Among lines about elections, a record without a role shows less than those lines do.
      let isWholeState = record.has(.commitIndex) && !record.has(.event) && !record.describesStep
      let needsNoRole = (!record.has(.role) || isWholeState) && !hasOtherSteps
      let showsRole = record.role != nil || record.hasList && (record[.role] != nil || needsNoRole)
      guard record.has(.term) else { return record.role != nil && record.hasList && isWholeState }
      return showsRole && !record.isVague(.term)
    }
    let times = named.compactMap { $0.value(.time).flatMap { Timestamp.read($0.decoded.span)?.nanoseconds } }
    let steps = zip(times, times.dropFirst())
    guard steps.count(where: >) <= steps.count(where: <) else { return false }
    guard clearCount * 2 > named.count else { return lacksOnlyNames }
    let hasLogs = named.contains {
      $0.hasList || $0.value(.log)?.decoded.first?.isDigit == true || $0[.lastTerm] != nil
    }
    return hasLogs
      || !hasOtherSteps && !named.contains { $0.describesStep || !$0.has(.server) && $0.has(.event) }
  }

  /// Whether whole states follow several servers through a change of role, whatever else the program prints.
  private func followsServers(in named: [StateRecord]) -> Bool {
    let whole = named.filter { $0.isOwnState && !$0.has(.event) && !$0.isVague(.term) }
    let roles = whole.map { $0.role.map { "\($0)" } ?? $0[.role].map(String.init) }
    let steps = whole.steps(byServers: whole.map(\.server))
    let changesRole = steps.contains { roles[$0.before] != nil && roles[$0.before] != roles[$0.after] }
    let commits = steps.contains { whole[$0.before][.commitIndex] ?? 0 < whole[$0.after][.commitIndex] ?? 0 }
    let isInOrder = 2 * whole.breakCount(byServers: whole.map(\.server)) < steps.count
    return 2 * whole.count > records.count && changesRole && commits && isInOrder && hasOtherSteps
  }

  /// Whether each record has a server, a term, a number as its role, and a vote or a commit index.
  var hasOnlyNumberedRoles: Bool {
    !records.isEmpty
      && records.allSatisfy { record in
        let hasTerm = record.has(.term) && !record.isVague(.term)
        let isOfRaft = record.has(.vote) || record.has(.commitIndex)
        return record.server != nil && hasTerm && record[.role] != nil && isOfRaft
      }
  }

  /// Whether the records would be states if the user said which field is their server, their term or their log.
  private var lacksOnlyNames: Bool {
    let similar = records.filter { $0.resemblesState && ($0.hasList || !hasOtherSteps) }
    guard similar.count * 2 > records.count else { return false }
    let suggested = FieldSuggestions(similar).all.map(\.meaning)
    let missing: [FieldMeaning?] = [
      similar[0].server == nil ? .server : nil, similar[0].has(.term) ? nil : .term,
      similar[0].hasList ? nil : .log,
    ]
    return !suggested.isEmpty && missing.allSatisfy { $0.map(suggested.contains) ?? true }
  }
}

extension [StateRecord] {
  /// For each record, how often a server has gone back to term 0 before it, counting those that do so together once.
  var runNumbers: [Int] {
    var number = 0
    var advanced: Set<String?> = []
    return map { record in
      if record[.term].isKnownAbove(0) { advanced.insert(record.server) }
      guard record[.term] == 0, advanced.contains(record.server) else { return number }
      advanced = []
      number += 1
      return number
    }
  }
}

extension StateRecord {
  /// The record with the server that a collector or its file names, unless it names one itself.
  func named(_ origin: LineOrigin, orElse name: String?) -> StateRecord {
    guard server == nil else { return self }
    var record = self
    let source = origin.source.flatMap { $0.identifiesServer && !$0.name.isEmpty ? $0.name : nil }
    record.server = name ?? source.map { String(decoding: $0, as: UTF8.self) }
    return record
  }
}
