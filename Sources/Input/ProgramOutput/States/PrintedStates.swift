package import ServerLogs
import TraceEvents
package import TraceIO
package import TraceReading

/// What the first records of all files show about a program's printed states; their readers share it.
///
/// `survey` decides once what names leave open, such as the first index, so that all records are read alike. A
/// reading that may be wrong must set `isGuess` or `doubt`, or leave the field unread (laws 1 and 2).
/// Tested by `PrintedStateTests`.
package final class PrintedStates {
  private typealias Place = (file: String, line: Int)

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
  /// Whether the sample has a log that is shorter than its commit index, and shows that it still begins with the first entry.
  private(set) var takesShortLogAsWhole = false
  /// Whether the user has declared the voters, so that no list is taken for them by its name alone.
  package var hasDeclaredVoters = false
  /// Whether a field may mean something else.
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
  package convenience init(_ mapping: LogMapping?, options: RecordOptions) {
    self.init(mapping?.records?.adding(options) ?? options, patterns: mapping?.linePatterns ?? [])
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
    if sample.showsStates { return true }
    // Such states cannot be checked, but their reader says why.
    return sample.hasOnlyNumberedRoles && !LogGuess(lines, lexicon: options.lexicon).isRaftLog
  }

  package var unmatchedPatterns: [LinePattern] {
    let matched = finder.matchedPatterns.union(sampledPatterns)
    return patterns.indices.filter { !matched.contains($0) }.map { patterns[$0] }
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
  func completed(_ found: consuming StateRecord) -> StateRecord {
    var record = found
    record.termShift = logs.termShift
    if countsEntries { readLogAsLength(in: &record) }
    for meaning in unreadMeanings { record.remove(meaning) }
    if let key = notes.stateMachineKey, StateMachineField.isShown(by: record, under: key) {
      record.forget(.role)
    }
    if let blank = votes.blank, let vote = record.printed(.vote), vote.value == blank {
      record.forget(.vote)
      record.addEmpty(.vote, key: vote.key)
    }
    if areTables { record.dropMissingCells() }
    if let code = record[.role] { record.role = roleCodes?[code] }
    if let bareLogKey, !record.has(.log), record[.commitIndex].isKnownBelow(1) {
      record.addEmpty(.log, key: bareLogKey)
    }
    return record
  }

  private func readLogAsLength(in record: inout StateRecord) {
    guard let log = record.field(.log) else { return }
    let isRead = !unreadMeanings.contains(.logLength) && log.value.bytes.last?.isDigit == true
    if !isRead, !record.has(.lastIndex) { record.unreadable.append(log) }
    guard !record.has(.logLength) else { return }
    record.fields.append(StateRecord.Field(meaning: .logLength, key: log.key, value: log.value))
  }

  /// Samples the files that were added.
  ///
  /// The order matters: `completed` applies what has been learned so far, and each later step reads its result.
  func survey() {
    guard !unsampled.isEmpty else { return }
    let (samples, places) = takeSamples()
    let found = samples.flatMap(\.records)
    surveyFields(of: found)

    var records = found.map { completed($0) }
    let entries = surveyEntries(of: records, places: places)
    let mayHaveRoleCodes = samples.count == 1 && records.contains { $0[.role] != nil }
    if roleCodes == nil, mayHaveRoleCodes {
      roleCodes = RoleCodes(records, logs: entries) ?? RoleCodes(byVotesIn: records)
      records = found.map { completed($0) }
      if roleCodes != nil { _ = surveyEntries(of: records, places: places) }
    }
    takesShortLogAsWhole = CompactionSurvey(records, logs: entries, numbering).hasShortWholeLog
    votes = PrintedVotes(records) { server(called: $0) != nil }

    if let (file, line) = places.first, let cause = doubt(about: found, logs: entries) {
      doubt = (cause, file, line)
    }
    let hasSeveralTests = samples.contains { $0.testCount > 1 || $0.records.runNumbers.last.isKnownAbove(0) }
    if roleCodes != nil || mayMisread(records) { isGuess = true }

    voters = PrintedVoters(records, self, isOfOneCluster: !hasSeveralTests)
    progress = PrintedProgress(records, servers: servers)
    snapshots = SnapshotTerms(records, logs: entries, places: places)
    noteFindings(in: records)
    logs.reset()
  }

  /// Returns a sample of each file, and the place of each of their records.
  private func takeSamples() -> (samples: [StateSample], places: [Place]) {
    let sampler = StateFinder(options.lexicon, patterns: patterns, keepsUnknown: true)
    sampler.learnWording(of: unsampled)
    finder.sentences = sampler.sentences
    finder.serverColumn = sampler.serverColumn
    let samples = unsampled.map { StateSample($0, sampler) }
    let places = zip(unsampled, samples).flatMap { file, sample in sample.lines.map { (file.name, $0) } }
    sampledPatterns.formUnion(sampler.matchedPatterns)
    hasFragments = samples.contains(where: \.hasFragments)
    areTables = unsampled.allSatisfy(\.unwrapping.isTable)
    unsampled = []
    return (samples, places)
  }

  private func surveyFields(of found: [StateRecord]) {
    servers.formUnion(found.compactMap(\.server))
    votes = PrintedVotes()
    notes.stateMachineKey = StateMachineField.key(in: found)

    let fields = FieldSurvey(found, serverCount: servers.count)
    logs.usesCommas = fields.usesCommas
    countsEntries = fields.countsEntries
    countsSentinel = fields.countsSentinel
    unreadMeanings.formUnion(fields.unreadMeanings)
    if areTables, let key = fields.bareLogKey { bareLogKey = key }
    if let key = fields.nextAppliedKey { notes.nextAppliedKey = key }
    if let key = fields.ownSeedKey { notes.ownSeedKey = key }
    unread.suggestions = FieldSuggestions(found).all
    noteUnreadKeys(in: found)

    finder.recognized = RecognizedFields(found.map { completed($0) }, isTable: areTables)
    logs.brackets = LogBrackets(found)
    let countsTermsFromZero = found.contains { $0[.term] == -1 || ($0[.term] == 0 && $0.role == .leader) }
    if countsTermsFromZero { logs.termShift = 1 }
  }

  private func noteUnreadKeys(in records: [StateRecord]) {
    let meanings = unreadMeanings.subtracting([.group])
    var seen: Set<ObjectIdentifier> = []
    func note(_ key: FieldKey) {
      if seen.insert(ObjectIdentifier(key)).inserted { unread.note(key: key.path) }
    }
    for record in records {
      for field in record.fields where meanings.contains(field.meaning) { note(field.key) }
      for field in record.unreadable where meanings.contains(field.meaning) { note(field.key) }
      for field in record.unknown { note(field.key) }
    }
  }

  /// Learns the layout and the numbering of the entries, and returns the log of each record.
  private func surveyEntries(of records: [StateRecord], places: [Place]) -> [EntrySurvey.Log?] {
    let survey = EntrySurvey(records, logs, options)
    logs = survey.logs
    numbering = survey.numbering
    placement = survey.placement
    notes.localKey = survey.agreement.ownKey
    dispute = survey.agreement.dispute.map { ($0.key, places[$0.record].file, places[$0.record].line) }
    return survey.entries
  }

  /// Keeps what the report says about how the records were read.
  private func noteFindings(in records: [StateRecord]) {
    let fields = records.prefix(1000).flatMap(\.fields).map { Lexicon.Statement($0.meaning, $0.key.path) }
    // The fields of a pattern have keys such as `{term}`.
    readFields = fields.uniqued.filter { !$0.name.hasPrefix("{") }
    for key in voters.unreadKeys { unread.note(key: key) }
    notes.takesShortLogAsWhole = takesShortLogAsWhole
    notes.leaderCode = roleCodes?.leader
    notes.termShift = logs.termShift
    notes.hasSentinel = numbering.hasSentinel
    notes.indexShift = numbering.countsFromZero ? 1 : numbering.entryShift
  }

  private func doubt(about records: [StateRecord], logs: [EntrySurvey.Log?]) -> UnreadElectionLines.Cause? {
    let absent = requiredFields.first { field in
      let isOfState = [.server, .term, .role, .vote, .log, .commitIndex].contains(field.meaning)
      return isOfState && !records.contains { $0.hasStated(field) }
    }
    requiredFields = []
    if let absent { return .absentField(key: absent.name) }
    let hasOnlyNumbers = roleCodes == nil && records.allSatisfy { $0[.role] != nil }
    let hasEntries = logs.contains { $0?.allSatisfy(\.mayBeSentinel) == false }
    return hasOnlyNumbers && !hasEntries ? .numberedRoles : nil
  }

  /// Whether a field that was read may mean something else.
  private func mayMisread(_ records: [StateRecord]) -> Bool {
    let hasManyNames = servers.count == records.count || servers.count > 4 * LogStyle.serverCountMaximum
    let mayCountRecords = hasManyNames && records.contains(where: \.hasVagueServer)
    let mayBeOfMessage = records.contains { ($0.describesStep || $0.has(.event)) && $0.isVague(.log) }
    let hasAmbiguousNames = records.contains { !$0.rivals.isEmpty || $0.hasInitials }
    return mayCountRecords || mayBeOfMessage || hasAmbiguousNames
  }
}
