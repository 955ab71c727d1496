/// Finds the states in a line: that of one server, or those of several in a list, by name or side by side.
final class StateFinder {
  /// What is added to the distance of a field.
  private enum Penalty {
    static let vague = 100
    static let inSpan = 50
    static let unknownRole = 1000
    /// A field within the object names the list better than the object's own key does.
    static let wrappedLog = 500
  }

  /// The most texts of roles that are remembered.
  private static let roleCountMaximum = 20_000
  private static let stepMeanings: [FieldMeaning] = [
    .sender, .receiver, .candidate, .command, .granted, .success, .prevIndex, .leaderCommit,
  ]
  /// The objects whose fields are not the server's own.
  private static let foreignKeys: Set = ["msg", "message", "args", "request", "reply", "rpc", "peers"]
  private static let restartWords: Set = ["restart", "restarted", "reboot", "recover", "recovered"]

  private let parser: RecordParser
  private let patterns: [LinePattern]
  /// Whether the fields without a meaning are kept.
  private let keepsUnknown: Bool
  private var prefixes = StatePrefixes()
  private var roles: [String: (role: Role?, isDown: Bool)] = [:]
  /// The places in `patterns` of those that have matched a line.
  private(set) var matchedPatterns: Set<Int> = []
  /// What the sample has shown.
  var recognized = RecognizedFields()
  var sentences = StateSentences()
  var serverColumn: ServerColumn?
  /// Whether a record without a clear server keeps the words of its line.
  var keepsWords = false

  init(_ lexicon: Lexicon, patterns: [LinePattern], keepsUnknown: Bool = false) {
    parser = RecordParser(lexicon)
    self.patterns = patterns
    self.keepsUnknown = keepsUnknown
  }

  /// Finds out how the lines of some files spell their states and name their servers.
  func learnWording(of files: [LineReader]) {
    guard patterns.isEmpty else { return }
    sentences = StateSentences(in: files, parser.lexicon)
    serverColumn = files.sole.flatMap { ServerColumn(in: $0, self) }
  }

  /// The states, and the records that resemble one.
  func records(in line: PrintedValue) -> [StateRecord] {
    var found = bestReading(of: line)
    guard keepsWords || serverColumn != nil, found.count == 1,
      found[0].server == nil || found[0].hasVagueServer
    else { return found }
    if keepsWords { found[0].words = ServerColumn.words(in: line) }
    guard let server = serverColumn?.server(in: line) else { return found }
    found[0].remove(.server)
    found[0].rivals.removeAll { $0.meaning == .server }
    found[0].server = server
    return found
  }

  private func bestReading(of line: PrintedValue) -> [StateRecord] {
    let printed = parser.record(in: line)
    let found = records(of: printed)
    guard sentences.occur, patterns.isEmpty, found.count <= 1, let spelled = sentence(beside: printed) else {
      return found
    }
    return found.allSatisfy(spelled.showsMore) ? [spelled] : found
  }

  /// The line as a sentence; nil unless that gives one whole state.
  private func sentence(beside plain: PrintedRecord) -> StateRecord? {
    guard !parser.lexicon.statements.isEmpty || RaftWords.mayShowState(plain.line.bytes.span) else {
      return nil
    }
    var printed = parser.record(inSentence: plain.line)
    let plainKeys = Set(plain.fields.map { ObjectIdentifier($0.key) })
    func isUnusual(_ field: PrintedRecord.Field) -> Bool {
      guard let meaning = field.meaning.flatMap(Self.meaning(inState:)) else { return false }
      return !plainKeys.contains(ObjectIdentifier(field.key)) && !sentences.admit(field.key, as: meaning)
    }
    let unusual = printed.fields.filter(isUnusual)
    printed.fields.removeAll(where: isUnusual)
    var record = record(of: printed, in: 0)
    let hasRoleField = record.hasRole
    prefixes.completeServer(of: &record, from: printed)
    if record.server == nil, let number = StatePrefixes.numberBeforeRole(in: printed) {
      record.server = number
      record.hasVagueServer = true
    }
    if !hasRoleField {
      record.role = printed.roles.uniqued.sole
      record.labelCount = 0
    }
    // A vote may have a term of its own; to skip such a record would hide a step of its server.
    let hasOnlyLesserTerms = record.rivals.allSatisfy {
      $0.meaning == .term && $0.key !== record.field(.term)?.key
    }
    guard record.isWholeState, hasOnlyLesserTerms else { return nil }
    if keepsUnknown { record.unknown += unusual }
    record.isSentence = true
    record.isTorn = printed.isOpen
    return record
  }

  private func records(of printed: PrintedRecord) -> [StateRecord] {
    var own = record(of: printed, in: 0)
    own.isTorn = own.isTorn || printed.isOpen
    if !patterns.isEmpty { return stated(own, printed).asList }
    if !own.has(.term), printed.fields.count >= FieldInitials.minimum {
      readInitials(of: printed, into: &own)
    }
    if own.has(.log) || own.has(.lastTerm) || own.isOwnState { prefixes.complete(&own, from: printed) }
    // The key `s` is no label of a server here.
    if own.hasInitials, !own.has(.server) { own.hasVagueServer = true }
    if own.isState, own.server != nil, own.rivals.isEmpty { return [own] }
    var members = listed(in: printed)
    if members.isEmpty { members = named(in: printed) }
    let isOwn = own.isState && (own.server != nil || (own.field(.role)?.key.depth).mayEqual(1))
    guard members.count > 1 || !members.isEmpty && !isOwn else {
      let isCut = own.isTorn && own.fields.count > 1
      return own.isState || own.resemblesState || isCut || recognized.areShown(by: own) ? [own] : []
    }
    return members.map { member in
      var member = member
      member.hasVagueServer = false
      member.isTorn = member.isTorn || printed.isOpen
      member.fields += own.fields.filter { [.group, .time].contains($0.meaning) && !member.has($0.meaning) }
      return member
    }
  }

  private func readInitials(of printed: PrintedRecord, into record: inout StateRecord) {
    let fields = FieldInitials.fields(among: printed.fields.filter { $0.key.sense?.isStated != true })
    guard !fields.isEmpty else { return }
    for field in fields where !record.has(field.meaning) {
      record.fields.removeAll { $0.key === field.key }
      record.unknown.removeAll { $0.key === field.key }
      add(field, to: &record)
    }
    record.hasInitials = true
    settle(&record)
  }

  /// The record with the values of the patterns; nil unless one of them says what the line is.
  private func stated(_ found: StateRecord, _ printed: PrintedRecord) -> StateRecord? {
    var record = found
    var kinds: Set<LinePattern.Kind> = []
    let text = LineSplitter.plain(printed.line.bytes.span)
    var matches = patterns.map { $0.values(in: text) }
    let isWhole = zip(patterns, matches).contains { $0.kind != .any && $1 != nil }
    if !isWhole {
      let filled = Self.markingEmptyValue(in: printed.line)
      matches = zip(patterns, matches).map { pattern, values in
        values ?? pattern.valuesWithOneMisfit(in: text) ?? filled.flatMap(pattern.valuesWithOneMisfit)
      }
    }
    for (number, pattern) in patterns.enumerated() {
      guard let values = matches[number] else { continue }
      matchedPatterns.insert(number)
      kinds.insert(pattern.kind)
      for (meaning, value) in values {
        record.remove(meaning)
        record.rivals.removeAll { $0.meaning == meaning }
        let key = parser.key("{\(meaning.optionName)}")
        add(StateRecord.Field(meaning: meaning, key: key, value: value), to: &record)
      }
    }
    guard !kinds.subtracting([.any]).isEmpty else { return nil }
    settle(&record)
    prefixes.complete(&record, from: printed)
    if kinds.contains(.crash) { record.isDown = true }
    if kinds.contains(.start) { record.namesRestart = true }
    return record
  }

  /// An empty value leaves two spaces in a sentence; nil if it has none.
  private static func markingEmptyValue(in line: PrintedValue) -> [UInt8]? {
    let bytes = line.bytes
    guard let gap = bytes.indices.dropFirst().last(where: { bytes[$0].is(" ") && bytes[$0 - 1].is(" ") })
    else { return nil }
    var text = Array(bytes)
    text.insert(UInt8(ascii: "?"), at: gap - bytes.startIndex)
    return LineSplitter.plain(text.span)
  }

  private func listed(in printed: PrintedRecord) -> [StateRecord] {
    let values =
      printed.fields.filter { $0.meaning != .log && $0.meaning != .ignore }.map(\.value) + printed.prose
    for list in values where list.brackets?.isList == true {
      let records = (list.items ?? []).enumerated().compactMap { number, item -> StateRecord? in
        guard item.value.brackets != nil else { return nil }
        var record = record(of: parser.record(in: item.value), in: 0)
        record.server = record.server ?? String(number)
        return record
      }
      guard records.contains(where: \.isState) else { continue }
      return records.filter { $0.isState || $0.role != nil || recognized.areShown(by: $0) }
    }
    return []
  }

  /// The objects with a role of their own.
  private func named(in printed: PrintedRecord) -> [StateRecord] {
    let objects = Set(printed.fields.filter { $0.key.meaning == .role && $0.object > 0 }.map(\.object))
    return objects.sorted().prefix(1000).compactMap { object in
      var record = record(of: printed, in: object)
      let role = record.printed(.role)
      let hasTerm = record.has(.term) || record.isUnreadable(.term)
      guard record.isState || hasTerm, role?.key.depth == (printed.objects[object].key?.depth ?? 0) + 1
      else { return nil }
      record.server = record.server ?? printed.objects[object].key?.name
      return record.rivals.contains { $0.meaning == .term } ? nil : record
    }
  }

  private func record(of printed: PrintedRecord, in object: Int) -> StateRecord {
    var record = StateRecord()
    record.fields.reserveCapacity(8)
    let depth = printed.objects[object].key?.depth ?? 0
    for field in printed.fields where object == 0 || printed.object(field.object, liesIn: object) {
      if let meaning = field.meaning, Self.stepMeanings.contains(meaning),
        field.key.depth <= depth + 1 || isForeign(field, depth)
      {
        record.describesStep = true
      }
      if let meaning = field.meaning, meaning.isSupplement {
        if field.key.depth <= depth + 1 || !isForeign(field, depth) { record.supplements.append(field) }
        continue
      }
      guard let sense = field.key.sense, let meaning = Self.meaning(inState: sense.meaning),
        sense.isStated || field.key.depth <= depth + 1 || !isForeign(field, depth)
      else {
        if field.key.meaning == nil { record.unknown.append(field) }
        continue
      }
      var distance =
        sense.isStated ? 0 : 2 * field.key.depth + (sense.isVague ? Penalty.vague + sense.rank % 100 : 0)
      if sense.meaning == .snapshotIndex || sense.meaning == .peer { distance += sense.isVague ? 20 : 1 }
      if printed.objects[field.object].isSpan { distance += Penalty.inSpan }
      add(
        StateRecord.Field(meaning: meaning, key: field.key, value: field.value, distance: distance),
        to: &record)
    }
    // Of the nested fields, only those beside the log are likely to be Raft's.
    let objectOfLog =
      record.unknown.isEmpty
      ? nil : record.field(.log).flatMap { log in printed.fields.first { $0.key === log.key }?.object }
    record.unknown.removeAll { $0.key.depth > depth + 1 && $0.object != objectOfLog }
    settle(&record)
    if !keepsUnknown { record.unknown = [] }
    return record
  }

  private func isForeign(_ field: PrintedRecord.Field, _ depth: Int) -> Bool {
    field.key.path.lowercased().split(separator: ".").dropFirst(depth).dropLast().contains {
      Self.foreignKeys.contains(String($0))
    }
  }

  private static func meaning(inState meaning: FieldMeaning) -> FieldMeaning? {
    switch meaning {
    case .possibleServer, .peer: .server
    case .snapshotIndex: .logOffset
    case .server, .term, .role, .isLeader, .vote, .log, .logLength, .group, .event, .time, .commitIndex,
      .appliedIndex, .lastIndex, .lastTerm, .logOffset:
      meaning
    default: nil
    }
  }

  private func add(_ candidate: StateRecord.Field, to record: inout StateRecord) {
    var field = candidate
    guard let penalty = penalty(of: field) else {
      if field.meaning.isNumeric || FieldMeaning.essential.contains(field.meaning) {
        record.unreadable.append(field)
      }
      return
    }
    field.distance += penalty
    guard let place = record.place(of: field.meaning) else {
      return record.fields.append(field)
    }
    let other = record.fields[place]
    if field.distance < other.distance {
      record.fields[place] = field
      record.rivals.removeAll { $0.meaning == field.meaning }
    } else if field.distance == other.distance, field.value != other.value,
      ![.event, .time, .group].contains(field.meaning)
    {
      let isMoreSpecific = (field.key.sense?.rank ?? .max) < (other.key.sense?.rank ?? .max)
      if isMoreSpecific { record.fields[place] = field }
      record.rivals.append(isMoreSpecific ? other : field)
      if field.key === other.key { record.isTorn = true }
    }
  }

  /// How badly a value fits its name; nil if it cannot be such a field.
  private func penalty(of field: StateRecord.Field) -> Int? {
    let value = field.value
    switch field.meaning {
    case .log:
      if value.bytes.first?.is("[") == true { return 0 }
      guard let list = PrintedList(value) else { return nil }
      return list.isMap || value.unquoted.unwrapped.members == nil ? 0 : Penalty.wrappedLog
    case .role:
      let (role, isDown) = role(of: value)
      if role != nil || isDown { return 0 }
      return value.brackets == nil ? Penalty.unknownRole : nil
    case .server, .group: return value.serverName == nil ? nil : 0
    case .isLeader: return value.boolean == nil ? nil : 0
    case .vote:
      return value.serverName != nil || value.isNothing || value.held.isNothing || value.isNil ? 0 : nil
    case .event, .time: return value.brackets == nil ? 0 : nil
    // A program that counts from 0 begins at -1, and none begins lower.
    case .term: return field.number ?? .min >= -1 ? 0 : nil
    case .commitIndex: return field.number ?? .min >= -1 || value.isNothing ? 0 : nil
    default: return field.number != nil || value.isNothing ? 0 : nil
    }
  }

  private func role(of value: PrintedValue) -> (role: Role?, isDown: Bool) {
    guard value.bytes.last?.isDigit == false || value.isReference else { return (nil, false) }
    guard value.bytes.count < 100 else { return value.printedRole }
    let text = value.text
    if let known = roles[text] { return known }
    let meaning = value.printedRole
    if roles.count < Self.roleCountMaximum { roles[text] = meaning }
    return meaning
  }

  /// Derives the server and the role from the chosen fields.
  private func settle(_ record: inout StateRecord) {
    if !record.unreadable.isEmpty { dropStandIns(&record) }
    record.server = record.value(.server)?.serverName
    record.hasVagueServer = record.isVague(.server)
    if let value = record.value(.role) { (record.role, record.isDown) = role(of: value) }
    if record.role == nil, !record.isDown {
      if record.value(.isLeader)?.boolean == true { record.role = .leader }
      adoptRole(&record)
    }
    if record.role == .leader, record[.term] == -1, let term = record.field(.term) {
      record.remove(.term)
      record.unreadable.append(term)
    }
    guard record.role == .follower, let event = record.value(.event) else { return }
    record.namesRestart = Self.restartWords.contains(event.text.lowercased())
  }

  /// An unreadable field yields to another of its meaning, unless the program's records are read by its key.
  private func dropStandIns(_ record: inout StateRecord) {
    for field in record.unreadable where recognized.isUsual(field.key, for: field.meaning) {
      if record.field(field.meaning)?.key !== field.key { record.remove(field.meaning) }
    }
    record.unreadable = record.unreadable.filter { !record.has($0.meaning) }
  }

  /// A field of any name holds the role, if no other has such a value.
  private func adoptRole(_ record: inout StateRecord) {
    if let usual = record.unknown.first(where: { recognized.isUsual($0.key, for: .role) }),
      role(of: usual.value).role == nil
    {
      record.isDown = role(of: usual.value).isDown
      return record.unreadable.append(StateRecord.Field(meaning: .role, key: usual.key, value: usual.value))
    }
    let fitting = record.unknown.filter { $0.value.decoded.count > 1 && role(of: $0.value).role != nil }
    guard record.hasList, let field = fitting.sole, !field.key.name.lowercased().hasPrefix("old") else {
      return
    }
    record.remove(.role)
    record.rivals.removeAll { $0.meaning == .role }
    record.unknown.removeAll { $0.key === field.key }
    record.fields.append(StateRecord.Field(meaning: .role, key: field.key, value: field.value))
    record.role = role(of: field.value).role
  }
}

extension PrintedValue {
  /// Whether it is Go's `(*int)(nil)` or C's `(null)`.
  fileprivate var isNil: Bool {
    bytes.suffix(5).elementsEqual("(nil)".utf8) || bytes.elementsEqual("(null)".utf8)
  }
}
