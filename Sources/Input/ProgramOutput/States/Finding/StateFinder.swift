import ServerLogs
import TraceEvents
import TraceIO

/// Finds the states in a line: that of one server, or those of several in a list, by name or side by side.
///
/// The sample and the reader each have a finder, and must find the same records in a line, because what
/// `PrintedStates` learns from the first is applied to the second. Tested by `PrintedStateTests`.
final class StateFinder {
  /// The most objects of one line that are read as servers.
  private static let memberMaximum = 1000

  private let parser: RecordParser
  private let builder: RecordBuilder
  private var statedLines: StatedLines
  private var prefixes = StatePrefixes()
  var sentences = StateSentences()
  var serverColumn: ServerColumn?
  /// Whether a record without a clear server keeps the words of its line.
  var keepsWords = false

  /// What the sample has shown.
  var recognized: RecognizedFields {
    get { builder.recognized }
    set { builder.recognized = newValue }
  }

  /// The places in `patterns` of those that have matched a line.
  var matchedPatterns: Set<Int> { statedLines.matchedPatterns }

  /// - Parameter keepsUnknown: whether the fields without a meaning are kept.
  init(_ lexicon: Lexicon, patterns: [LinePattern], keepsUnknown: Bool = false) {
    parser = RecordParser(lexicon)
    builder = RecordBuilder(keepsUnknown: keepsUnknown)
    statedLines = StatedLines(patterns, parser, builder)
  }

  /// Finds out how the lines of some files spell their states and name their servers.
  func learnWording(of files: [LineReader]) {
    guard !statedLines.hasPatterns else { return }
    sentences = StateSentences(in: files, parser.lexicon)
    serverColumn = files.sole.flatMap { ServerColumn(in: $0, self) }
  }

  /// The states, and the records that resemble one.
  func records(in line: PrintedValue) -> [StateRecord] {
    var found = bestReading(of: line)
    let seeksServer = keepsWords || serverColumn != nil
    guard seeksServer, found.count == 1 else { return found }
    let lacksClearServer = found[0].server == nil || found[0].hasVagueServer
    guard lacksClearServer else { return found }

    if keepsWords { found[0].words = ServerColumn.words(in: line) }
    guard let server = serverColumn?.server(in: line) else { return found }
    found[0].removeWithRivals(.server)
    found[0].server = server
    return found
  }

  /// The line as the user's patterns read it; without patterns, as fields or as a sentence, whichever shows more.
  private func bestReading(of line: PrintedValue) -> [StateRecord] {
    let printed = parser.record(in: line)
    var own = builder.record(of: printed, in: 0)
    if printed.isOpen { own.isTorn = true }
    if statedLines.hasPatterns { return statedLines.completed(own, from: printed, &prefixes).asList }

    complete(&own, from: printed)
    let found = records(of: printed, own: own)
    guard sentences.occur, found.count <= 1, let spelled = sentence(beside: printed) else { return found }
    return found.allSatisfy(spelled.showsMore) ? [spelled] : found
  }

  /// Adds what initials such as `t=2 r=L` and the labels before the fields show.
  private func complete(_ own: inout StateRecord, from printed: PrintedRecord) {
    let mayHaveInitials = !own.has(.term) && printed.fields.count >= FieldInitials.minimum
    if mayHaveInitials { builder.addInitials(of: printed, to: &own) }
    let mayHaveLabels = own.has(.log) || own.has(.lastTerm) || own.isOwnState
    if mayHaveLabels { prefixes.complete(&own, from: printed) }
    // The key `s` is no label of a server here.
    if own.hasInitials, !own.has(.server) { own.hasVagueServer = true }
  }

  /// Chooses between the line as one record, which is `own`, and the records of the servers within it.
  private func records(of printed: PrintedRecord, own: StateRecord) -> [StateRecord] {
    let isState = own.isState
    if isState, own.server != nil, own.rivals.isEmpty { return [own] }
    var members = listedMembers(in: printed)
    if members.isEmpty { members = namedMembers(in: printed) }

    let hasOuterRole = (own.field(.role)?.key.depth).mayEqual(1)
    let isOfOneServer = isState && (own.server != nil || hasOuterRole)
    let memberMinimum = isOfOneServer ? 2 : 1
    if members.count >= memberMinimum { return members.map { member($0, of: own, isOpen: printed.isOpen) } }

    let isCut = own.isTorn && own.fields.count > 1
    let mayBeState = isState || own.resemblesState || isCut || recognized.areShown(by: own)
    return mayBeState ? [own] : []
  }

  /// The record with the group and the time of its line, unless it has its own.
  private func member(_ found: StateRecord, of line: StateRecord, isOpen: Bool) -> StateRecord {
    var member = found
    member.hasVagueServer = false
    if isOpen { member.isTorn = true }
    for field in line.fields where field.meaning == .group || field.meaning == .time {
      if !found.has(field.meaning) { member.fields.append(field) }
    }
    return member
  }

  /// The items of the first list that has a state, as in `nodes=[{term: 2, role: leader}, {term: 2, …}]`.
  private func listedMembers(in printed: PrintedRecord) -> [StateRecord] {
    let fields = printed.fields.filter { $0.meaning != .log && $0.meaning != .ignore }
    for list in fields.map(\.value) + printed.prose where list.brackets?.isList == true {
      var records: [StateRecord] = []
      for (number, item) in (list.items ?? []).enumerated() where item.value.brackets != nil {
        var record = builder.record(of: parser.record(in: item.value), in: 0)
        if record.server == nil { record.server = String(number) }
        records.append(record)
      }
      guard records.contains(where: \.isState) else { continue }
      return records.filter { $0.isState || $0.role != nil || recognized.areShown(by: $0) }
    }
    return []
  }

  /// The objects with a role of their own, as in `{n1: {term: 2, role: leader}, n2: {term: 2, …}}`.
  private func namedMembers(in printed: PrintedRecord) -> [StateRecord] {
    let innerRoles = printed.fields.filter { $0.key.meaning == .role && $0.object > 0 }
    let objects = Set(innerRoles.map(\.object)).sorted()
    return objects.prefix(Self.memberMaximum).compactMap { object in
      var record = builder.record(of: printed, in: object)
      let key = printed.objects[object].key
      let hasTerm = record.has(.term) || record.isUnreadable(.term)
      let hasDirectRole = record.printed(.role)?.key.depth == (key?.depth ?? 0) + 1
      let hasSeveralTerms = record.rivals.contains { $0.meaning == .term }
      guard record.isState || hasTerm, hasDirectRole, !hasSeveralTerms else { return nil }
      if record.server == nil { record.server = key?.name }
      return record
    }
  }

  /// The line as a sentence, such as `S1 is leader, term 2, voted for 1`; nil unless that gives one whole state.
  private func sentence(beside plain: PrintedRecord) -> StateRecord? {
    let hasStatedNames = !parser.lexicon.statements.isEmpty
    guard hasStatedNames || RaftWords.mayShowState(plain.line.bytes.span) else { return nil }
    var printed = parser.record(inSentence: plain.line)
    let plainKeys = Set(plain.fields.map { ObjectIdentifier($0.key) })
    func isUnusual(_ field: PrintedRecord.Field) -> Bool {
      guard let meaning = field.meaning?.inState else { return false }
      return !plainKeys.contains(ObjectIdentifier(field.key)) && !sentences.admit(field.key, as: meaning)
    }
    let unusual = printed.fields.filter(isUnusual)
    printed.fields.removeAll(where: isUnusual)

    var record = builder.record(of: printed, in: 0)
    addSubject(to: &record, from: printed)
    // A vote may have a term of its own; to skip such a record would hide a step of its server.
    let hasOnlyLesserTerms = record.rivals.allSatisfy {
      $0.meaning == .term && $0.key !== record.field(.term)?.key
    }
    guard record.isWholeState, hasOnlyLesserTerms else { return nil }
    if builder.keepsUnknown { record.unknown += unusual }
    record.isSentence = true
    record.isTorn = printed.isOpen
    return record
  }

  /// Adds the server and the role that a sentence names outside its fields.
  private func addSubject(to record: inout StateRecord, from sentence: PrintedRecord) {
    let hasRoleField = record.hasRole
    prefixes.completeServer(of: &record, from: sentence)
    if record.server == nil, let number = StatePrefixes.numberBeforeRole(in: sentence) {
      record.server = number
      record.hasVagueServer = true
    }
    guard !hasRoleField else { return }
    record.role = sentence.roles.uniqued.sole
    record.labelCount = 0
  }
}
