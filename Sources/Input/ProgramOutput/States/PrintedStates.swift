/// What the first records of all files show about a program's printed states; their readers share it.
package final class PrintedStates {
  let options: RecordOptions
  private let patterns: [LinePattern]
  /// For the records after the sample.
  let finder: StateFinder
  var logs: PrintedLogs
  private(set) var numbering: LogNumbering
  var placement = LogPlacement()
  var openCommits = OpenCommits()
  /// Whether the program seems to compact its logs without printing where they begin.
  var hidesCompaction = false
  /// The first record whose log is shorter than its commit index, if the sample shows that no log is compacted.
  private(set) var uncompactedLog: (file: String, line: Int)?
  /// Whether a server is seen to print the role of a candidate before it raises its term.
  var printsPreVotes = false
  /// The servers that lead each term, if each has a file of its own.
  private(set) var leaders: [Int: Set<String>] = [:]
  /// Whether a field may mean something else, or servers of an earlier test may still print.
  private(set) var isGuess = false
  private(set) var servers: Set<String> = []
  private(set) var votes = PrintedVotes()
  private(set) var voters = PrintedVoters()
  private(set) var progress = PrintedProgress()
  private(set) var snapshots = SnapshotTerms()
  /// The meanings that no record has in a form that can be read.
  private(set) var unreadMeanings: Set<FieldMeaning> = []
  private(set) var unread = UnreadRecords()
  /// The fields that the sample's records are read by.
  private(set) var readFields: [Lexicon.Statement] = []
  private var sampledPatterns: Set<Int> = []
  private(set) var notes = PrintedStateNotes()
  /// A field that differs between two copies of an entry, with the file and the line of the second.
  private(set) var dispute: (key: String, file: String, line: Int)?
  /// Whether a record with only a term and a role is a line about an event, and no damaged state.
  private(set) var hasFragments = false
  private var areTables = false
  /// Whether logs have no brackets, so that an empty cell is an empty log.
  private var bareLogKey: FieldKey?
  /// Whether each log is printed as one number.
  private var countsEntries = false
  /// Whether the length of a log is one more than its last index.
  private(set) var countsSentinel = false
  private var roleCodes: RoleCodes?
  /// The fields of the command line; those of a mapping may be absent from a run.
  private var requiredFields: [Lexicon.Statement] = []
  /// What the whole sample leaves in doubt, with the place of its first record.
  private(set) var doubt: (cause: UnreadElectionLines.Cause, file: String, line: Int)?
  private var unsampled: [LineReader] = []

  /// - Parameter options: those of the command line, which outrank the mapping's.
  package convenience init(_ mapping: LogMapping, options: RecordOptions) {
    self.init(mapping.records?.adding(options) ?? options, patterns: mapping.linePatterns)
    requiredFields = options.lexicon.statements
  }

  init(_ options: RecordOptions, patterns: [LinePattern]) {
    self.options = options
    self.patterns = patterns
    finder = StateFinder(options.lexicon, patterns: patterns)
    logs = PrintedLogs(EntryLayout(options.lexicon))
    numbering = LogNumbering(firstIndex: options.firstIndex)
  }

  /// Whether a file has records with a server, a term and a role.
  package static func recognizes(_ lines: LineReader, _ options: RecordOptions) -> Bool {
    guard !BinaryContent.begins(lines.prefix(LineReader.probeLength)[...]) else { return false }
    let finder = StateFinder(options.lexicon, patterns: [], keepsUnknown: true)
    finder.learnWording(of: [lines])
    let sample = StateSample(lines, finder, recordMaximum: 500)
    // Such states cannot be checked, but their reader says why.
    return sample.showsStates
      || sample.hasOnlyNumberedRoles && !LogGuess(lines, lexicon: options.lexicon).isRaftLog
  }

  package var unmatchedPatterns: [LinePattern] {
    patterns.enumerated().filter { !finder.matchedPatterns.union(sampledPatterns).contains($0.offset) }.map(
      \.element)
  }

  func add(_ lines: LineReader) { unsampled.append(lines) }

  /// The server that a vote names, which may be `1` for `S1`.
  func server(called name: String) -> String? {
    if servers.contains(name) { return name }
    if let server = votes.aliases[name] { return server }
    let number = ServerName(name).flatMap { $0.isUsual ? String($0.number) : nil }
    return servers.filter { $0 == number || ServerName($0)?.number == name[...] }.sole
  }

  var knowsLeaderCode: Bool { roleCodes != nil }

  /// The key of a term, a role, a vote, a log or a commit index whose value cannot be read.
  func unreadKey(in record: StateRecord) -> String? { finder.recognized.unreadKey(in: record, self) }

  /// The record as the whole sample shows that it is meant.
  func completed(_ found: StateRecord) -> StateRecord {
    var record = found
    record.termShift = logs.termShift
    if countsEntries, let log = record.field(.log) {
      let isRead = !unreadMeanings.contains(.logLength) && log.value.bytes.last?.isDigit == true
      if !isRead, !record.has(.lastIndex) { record.unreadable.append(log) }
      if !record.has(.logLength) {
        record.fields.append(StateRecord.Field(meaning: .logLength, key: log.key, value: log.value))
      }
    }
    for meaning in unreadMeanings { record.remove(meaning) }
    if let key = notes.stateMachineKey, StateMachineField.isShown(by: record, under: key) {
      record.forget(.role)
    }
    if let blank = votes.blank, let vote = record.printed(.vote), vote.value == blank {
      record.forget(.vote)
      record.fields.append(StateRecord.Field(meaning: .vote, key: vote.key, value: PrintedValue([])))
    }
    if areTables { record.dropMissingCells() }
    if let code = record[.role] { record.role = roleCodes?[code] }
    if let bareLogKey, record[.commitIndex] ?? 1 <= 0, !record.has(.log) {
      record.fields.append(StateRecord.Field(meaning: .log, key: bareLogKey, value: PrintedValue([])))
    }
    return record
  }

  /// Samples the files that were added.
  func survey() {
    guard !unsampled.isEmpty else { return }
    let finder = StateFinder(options.lexicon, patterns: patterns, keepsUnknown: true)
    finder.learnWording(of: unsampled)
    self.finder.sentences = finder.sentences
    self.finder.serverColumn = finder.serverColumn
    let samples = unsampled.map { StateSample($0, finder) }
    let places = zip(unsampled, samples).flatMap { file, sample in sample.lines.map { (file.name, $0) } }
    hasFragments = samples.contains(where: \.hasFragments)
    areTables = unsampled.allSatisfy(\.unwrapping.isTable)
    unsampled = []
    let found = samples.flatMap(\.records)
    servers.formUnion(found.compactMap(\.server))
    votes = PrintedVotes()
    notes.stateMachineKey = StateMachineField.key(in: found)
    findUnreadFields(in: found)
    self.finder.recognized = RecognizedFields(found.map(completed), isTable: areTables)
    logs.brackets = LogBrackets(found)
    if found.contains(where: { $0[.term] == -1 || $0[.term] == 0 && $0.role == .leader }) {
      logs.termShift = 1
    }
    var records = found.map(completed)
    let entries = learn(from: records, places: places)
    if roleCodes == nil, samples.count == 1, records.contains(where: { $0[.role] != nil }) {
      roleCodes = RoleCodes(records, logs: entries) ?? RoleCodes(byVotesIn: records)
      records = found.map(completed)
      if roleCodes != nil { _ = learn(from: records, places: places) }
    }
    uncompactedLog = CompactionSurvey(records, logs: entries, numbering).recordWithoutCompaction.map {
      places[$0]
    }
    notes.takesShortLogAsWhole = uncompactedLog != nil
    votes = PrintedVotes(records) { server(called: $0) != nil }
    for record in records where record.role == .leader && !record.has(.group) && samples.count > 1 {
      if let term = record[.term], let server = record.server { leaders[term, default: []].insert(server) }
    }
    if let (file, line) = places.first, let cause = doubt(about: found, logs: entries) {
      doubt = (cause, file, line)
    }
    isGuess = isGuess || roleCodes != nil || mayMisread(records) || samples.contains { $0.testCount > 1 }
    sampledPatterns.formUnion(finder.matchedPatterns)
    readFields =
      records.prefix(1000).flatMap(\.fields).filter { !$0.key.path.hasPrefix("{") }.map {
        Lexicon.Statement($0.meaning, $0.key.path)
      }.uniqued
    surveySupplements(of: records, logs: entries, places: places, samples)
    notes.leaderCode = roleCodes?.leader
    notes.termShift = logs.termShift
    notes.hasSentinel = numbering.hasSentinel
    notes.indexShift = numbering.countsFromZero ? 1 : numbering.entryShift
    logs.reset()
  }

  private func doubt(about records: [StateRecord], logs: [[EntryLayout.Entry]?]) -> UnreadElectionLines.Cause?
  {
    let absent = requiredFields.first { field in
      [.server, .term, .role, .vote, .log, .commitIndex].contains(field.meaning)
        && !records.contains { $0.hasStated(field) }
    }
    requiredFields = []
    if let absent { return .absentField(key: absent.name) }
    let hasOnlyNumbers = roleCodes == nil && records.allSatisfy { $0[.role] != nil }
    let hasEntries = logs.contains { $0?.allSatisfy(\.mayBeSentinel) == false }
    return hasOnlyNumbers && !hasEntries ? .numberedRoles : nil
  }

  private func surveySupplements(
    of records: [StateRecord], logs: [[EntryLayout.Entry]?], places: [(file: String, line: Int)],
    _ samples: [StateSample]
  ) {
    voters = PrintedVoters(records, self, isOfOneCluster: samples.allSatisfy { $0.testCount <= 1 })
    progress = PrintedProgress(records, servers: servers)
    snapshots = SnapshotTerms(records, logs: logs, places: places)
    for key in voters.unreadKeys { unread.note(key: key) }
  }

  private func mayMisread(_ records: [StateRecord]) -> Bool {
    let hasManyNames = servers.count == records.count || servers.count > 4 * LogStyle.serverCountMaximum
    let mayCountRecords = hasManyNames && records.contains(where: \.hasVagueServer)
    let mayBeOfMessage = records.contains { ($0.describesStep || $0.has(.event)) && $0.isVague(.log) }
    return mayCountRecords || mayBeOfMessage || records.contains { !$0.rivals.isEmpty || $0.hasInitials }
  }

  private func findUnreadFields(in records: [StateRecord]) {
    let printed = records.compactMap { $0.field(.log) }
    logs.usesCommas = printed.contains { PrintedList($0.value)?.hasCommas == true }
    // A log of one number may be its length.
    let others = printed.filter { $0.value.number == nil }
    let mayHaveLists = others.contains { field in
      field.value.bytes.contains(where: \.isDigit) || PrintedList(field.value)?.content.bytes.isEmpty == true
    }
    countsEntries = !mayHaveLists && others.count * 2 < printed.count
    if countsEntries { unreadMeanings.insert(.log) }
    if areTables, !countsEntries, !records.contains(where: \.hasList) { bareLogKey = printed.first?.key }
    let lengths = records.compactMap { record in
      let length = record[.logLength] ?? (countsEntries ? record.value(.log)?.number : nil)
      return length.map { ($0, record[.commitIndex] ?? 0) }
    }
    let isLastIndex = lengths.contains { $0.0 == 0 } && lengths.allSatisfy { $0 >= $1 }
    // A log that counts its sentinel has one element before any entry exists.
    let firstCandidate = records.first { $0.has(.logLength) && $0[.term] == 1 }
    countsSentinel =
      firstCandidate?[.logLength] == 1 && firstCandidate?.role != .leader
      && firstCandidate?.value(.vote)?.serverName == firstCandidate?.server
      && lengths.allSatisfy { $0 > max($1, 0) }
    if !isLastIndex && !countsSentinel || records.contains(where: { $0.has(.logOffset) }) {
      unreadMeanings.insert(.logLength)
    }
    let leads = records.compactMap { record in
      record[.commitIndex].flatMap { $0 > 0 ? record[.appliedIndex] : nil }.map {
        $0 - (record[.commitIndex] ?? 0)
      }
    }
    if leads.count(where: { $0 == 1 }) > leads.count(where: { $0 == 0 }), leads.allSatisfy({ $0 <= 1 }),
      leads.count > 3
    {
      unreadMeanings.insert(.appliedIndex)
      notes.nextAppliedKey = records.lazy.compactMap { $0.field(.appliedIndex)?.key.path }.first
    }
    let groups = Dictionary(grouping: records.filter { $0.has(.group) }) { $0.value(.group)?.text }
    if groups.count > 1, groups.values.allSatisfy({ Set($0.map(\.server)).count == 1 }), servers.count > 1 {
      unreadMeanings.insert(.group)
      notes.ownSeedKey = records.lazy.compactMap { $0.field(.group)?.key.path }.first
    }
    for meaning in Set(records.flatMap { $0.unreadable.map(\.meaning) })
    where meaning.isNumeric && !records.contains(where: { $0.has(meaning) }) {
      unreadMeanings.insert(meaning)
    }
    unread.suggestions = FieldSuggestions(records).all
    let unused = records.flatMap { record in
      (record.fields + record.unreadable).filter {
        unreadMeanings.contains($0.meaning) && $0.meaning != .group
      }.map(\.key)
        + record.unknown.map(\.key)
    }
    var seen: Set<ObjectIdentifier> = []
    for key in unused where seen.insert(ObjectIdentifier(key)).inserted { unread.note(key: key.path) }
  }

  /// Learns the layout and the numbering of the entries, and returns the log of each record.
  private func learn(from records: [StateRecord], places: [(file: String, line: Int)]) -> [[EntryLayout
    .Entry]?]
  {
    logs.layout = EntryLayout(options.lexicon)
    logs.lacksSentinel = false
    logs.form = nil
    let newEntries = learnColumns(from: records)
    var agreement = EntryAgreement()
    for (number, place, printed) in newEntries {
      let fields = logs.layout.unknownFields(of: printed)
      guard !fields.isEmpty, case let entry = logs.layout.entry(printed),
        entry.index != nil || records[number][.logOffset].mayBeAtMost(0)
      else { continue }
      agreement.add(fields, of: entry, at: place, server: records[number].server, record: number)
    }
    logs.layout.commandKeys = agreement.commandKeys
    notes.localKey = agreement.ownKey
    dispute = agreement.dispute.map { ($0.key, places[$0.record].file, places[$0.record].line) }
    var entries = entries(of: records)
    if Self.beginsWithRealEntry(records, entries, termShift: logs.termShift) {
      logs.lacksSentinel = true
      entries = self.entries(of: records)
    }
    let form = LogForm(records, logs: entries)
    logs.form = form
    entries = entries.map { log in
      guard let log, form.admits(log) else { return nil }
      return form == .lengths ? log.map { _ in .unread } : log
    }
    numbering = LogNumbering(firstIndex: options.firstIndex)
    placement = LogPlacement()
    for (record, log) in zip(records, entries) { numbering.learn(from: record, log) }
    for case (let record, let log?) in zip(records, entries) { placement.learn(from: record, log, numbering) }
    placement.narrow()
    return entries
  }

  private func entries(of records: [StateRecord]) -> [[EntryLayout.Entry]?] {
    logs.reset()
    return records.map { logs.entries(of: $0) }
  }

  /// Returns each entry that its server's previous record does not have.
  private func learnColumns(from records: [StateRecord]) -> [(record: Int, place: Int, entry: PrintedEntry)] {
    var latest: [String?: (record: Int, log: LatestLog<PrintedEntry>)] = [:]
    var newEntries: [(record: Int, place: Int, entry: PrintedEntry)] = []
    for (number, record) in records.enumerated() {
      guard let list = logs.list(of: record), let term = record[.term] else { continue }
      let previous = latest[record.server]?.record ?? number
      var log = latest.removeValue(forKey: record.server)?.log ?? LatestLog()
      defer { latest[record.server] = (number, log) }
      let oldCount = log.elements.count
      guard let kept = log.update(to: list, usesCommas: logs.usesCommas, { $0 }) else { continue }
      newEntries += log.elements.indices.dropFirst(kept).map { (number, $0, log.elements[$0]) }
      let keepsOffice =
        previous < number && record.role == .leader && records[previous].role == .leader
        && records[previous][.term] == term
      let reach = max(record[.commitIndex] ?? 0, record[.logOffset] ?? 0, 0) + 1
      let bounds = EntryLayout.Bounds(
        term: term - logs.termShift, firstIndices: -1...reach,
        createsLast: keepsOffice && log.elements.count > oldCount)
      logs.layout.learn(from: log.elements, bounds)
    }
    return newEntries
  }

  /// Whether a first entry of term 0 counts: term 0 has a leader, or a leader commits as many entries as its log has.
  private static func beginsWithRealEntry(
    _ records: [StateRecord], _ logs: [[EntryLayout.Entry]?], termShift: Int
  ) -> Bool {
    guard logs.contains(where: { $0?.first?.mayBeSentinel == true }) else { return false }
    if termShift > 0, logs.contains(where: { $0?.isEmpty == true }) { return true }
    return zip(records, logs).contains { record, log in
      guard let log, let first = log.first, first.mayBeSentinel, !first.isBlank, first.term == termShift
      else { return false }
      let commitsAll = log.count > 1 && record[.commitIndex] == log.count && record[.logOffset].mayBeAtMost(0)
      return termShift > 0 || record.role == .leader && commitsAll
    }
  }
}
