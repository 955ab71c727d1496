/// What the first records of all files show about a program's printed states; their readers share it.
package final class PrintedStates {
  /// The records at the beginning of one file.
  struct Sample {
    /// A few records with long logs fit.
    private static let length = 16 * LineReader.probeLength
    private static let recordMaximum = 20_000

    private(set) var records: [StateRecord] = []
    private(set) var testCount = 0
    /// Whether other lines are about elections.
    private(set) var hasOtherSteps = false

    init(_ lines: LineReader, recordMaximum: Int = recordMaximum) {
      var splitter = StateSplitter()
      var tests = TesterOutput(expectsTests: true)
      let name = ServerName.number(ofPath: lines.name).map { PrintedValue(text: $0) }
      for line in Self.lines(of: lines, isBrief: recordMaximum < Self.recordMaximum)
      where records.count < recordMaximum {
        let kind = tests.consider(line.span, line: 0)
        if kind == .beginsTest { testCount += 1 }
        guard kind == .other else { continue }
        let found = splitter.records(in: line.span).map { $0.named(name) }.filter { $0.server != nil }
        if found.isEmpty, line.first?.isOne(of: "#/") == false,
          RaftWords.mayShowLeader(line.span) || RaftWords.mentionsCheckedStep(line.span)
        {
          hasOtherSteps = true
        }
        records += found
      }
    }

    private static func lines(of log: LineReader, isBrief: Bool) -> [ArraySlice<UInt8>] {
      let first = LogSample.lines(of: log, length: isBrief ? LineReader.probeLength : length)
      return first.isEmpty ? LogSample.lines(of: log, length: LineReader.lineLengthMaximumDefault + 2) : first
    }

    /// A guess reads more of records that describe steps, unless they have logs.
    var showsStates: Bool {
      let roleCount = records.count {
        ($0.role != nil || $0[.role] != nil && $0.values[.log]?.content != nil) && $0[.term] != nil
          && !$0.vagueFields.contains(.term)
      }
      let times = records.compactMap {
        $0.values[.time].flatMap { Timestamp.read($0.bytes.span)?.nanoseconds }
      }
      let steps = zip(times, times.dropFirst())
      guard roleCount * 2 > records.count, steps.count(where: >) <= steps.count(where: <) else {
        return false
      }
      let hasLogs = records.contains {
        $0.values[.log]?.content != nil || $0.values[.log]?.bytes.first?.isDigit == true
          || $0[.lastTerm] != nil
      }
      return hasLogs
        || !hasOtherSteps
          && !records.contains { $0.describesStep || $0.keys[.server] == nil && $0.values[.event] != nil }
    }
  }

  var logs = PrintedLogs(EntryLayout())
  private(set) var numbering = LogNumbering()
  var placement = LogPlacement()
  /// Whether the program seems to compact its logs without printing where they begin.
  var hidesCompaction = false
  /// Whether the program is seen to clear its vote in a new term.
  var clearsVotes = false
  /// The servers that lead each term, if each has a file of its own.
  private(set) var leaders: [Int: Set<String>] = [:]
  /// Whether a field may mean something else, or servers of an earlier test may still print.
  private(set) var isGuess = false
  /// Whether the field of the log has only one number, which may be its length.
  private(set) var lacksEntries = false
  /// Whether logs have no brackets, so that an empty cell is an empty log.
  private(set) var hasBareLogs = false
  private(set) var servers: Set<String> = []
  /// The number that stands for the role of leader, if roles are numbers.
  private(set) var leaderCode: Int?
  private var unsampled: [LineReader] = []

  package init() {}

  /// Whether a file has records with a server, a term and a role under their usual names.
  package static func recognizes(_ lines: LineReader) -> Bool {
    !BinaryContent.begins(lines.prefix(LineReader.probeLength)[...])
      && Sample(lines, recordMaximum: 500).showsStates
  }

  func add(_ lines: LineReader) { unsampled.append(lines) }

  /// Samples the files that were added.
  func survey() {
    guard !unsampled.isEmpty else { return }
    let samples = unsampled.map { Sample($0) }
    let areTables = unsampled.allSatisfy(\.unwrapping.isTable)
    unsampled = []
    let records = samples.flatMap(\.records)
    servers.formUnion(records.compactMap(\.server))
    for record in records where record.role == .leader && record.values[.group] == nil && samples.count > 1 {
      if let term = record[.term], let server = record.server { leaders[term, default: []].insert(server) }
    }
    let mayCountRecords =
      servers.count == records.count && records.contains { $0.vagueFields.contains(.server) }
    let mayBeOfMessage = records.contains {
      ($0.describesStep || $0.values[.event] != nil) && $0.vagueFields.contains(.log)
    }
    isGuess =
      isGuess || mayCountRecords || mayBeOfMessage || records.contains { !$0.rivals.isEmpty }
      || samples.contains { $0.testCount > 1 }
    let printed = records.compactMap { $0.values[.log] }
    lacksEntries = !printed.isEmpty && printed.allSatisfy { $0.number != nil }
    hasBareLogs = areTables && !printed.isEmpty && !lacksEntries && printed.allSatisfy { $0.content == nil }
    learn(from: records.map(completed))
    guard leaderCode == nil, samples.count == 1, records.contains(where: { $0[.role] != nil }) else { return }
    leaderCode = codeOfCreators(in: records)
    guard leaderCode != nil else { return }
    isGuess = true
    learn(from: records.map(completed))
  }

  /// The role in which most entries first appear, because only a leader creates them.
  private func codeOfCreators(in records: [StateRecord]) -> Int? {
    var lengths: [Int: Int] = [:]
    var counts: [Int: Int] = [:]
    for record in records {
      guard let log = logs.entries(of: record), let term = log.last?.term, term > 0, term == record[.term],
        log.count > lengths[term] ?? 0, let code = record[.role]
      else { continue }
      lengths[term] = log.count
      counts[code, default: 0] += 1
    }
    let total = counts.values.reduce(0, +)
    return counts.first { 2 * $0.value > total }?.key
  }

  /// The record with the log that its field, or the absence of that, stands for.
  func completed(_ record: StateRecord) -> StateRecord {
    var record = record
    if lacksEntries, let key = record.keys.removeValue(forKey: .log) {
      record.values[.log] = nil
      record.unreadKeys.append(key)
    }
    if let leaderCode, record[.role] == leaderCode { record.values[.role] = PrintedValue(text: "leader") }
    if hasBareLogs, record[.commit] ?? 1 <= 0, record.values[.log] == nil {
      record.values[.log] = PrintedValue([])
    }
    return record
  }

  private func learn(from records: [StateRecord]) {
    var layout = logs.layout
    var latest: [String?: (record: StateRecord, log: [PrintedEntry])] = [:]
    for record in records {
      let before = latest[record.server]
      guard let log = record.values[.log].map({ PrintedEntry.all(in: $0, after: before?.log ?? []) }) else {
        continue
      }
      let keepsOffice =
        record.role == .leader && before?.record.role == .leader && before?.record[.term] == record[.term]
      layout.learn(from: log, of: record, hasAppended: keepsOffice && log.count > before?.log.count ?? 0)
      latest[record.server] = (record, log)
    }
    logs = PrintedLogs(layout)
    for record in records { numbering.learn(from: record, logs.entries(of: record)) }
    for record in records where record[.offset] ?? record[.lastIndex] != nil {
      if let log = logs.entries(of: record) { placement.learn(from: record, log, numbering) }
    }
    placement.narrow()
  }
}

extension StateRecord {
  /// The record with the server after which its file is named, unless it names one.
  func named(_ name: PrintedValue?) -> StateRecord {
    var record = self
    record.values[.server] = values[.server] ?? name
    return record
  }
}
