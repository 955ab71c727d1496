/// Finds the states in a line: that of one server, or those of several in a list, by name or side by side.
final class StateFinder {
  /// What is added to the distance of a field.
  private enum Penalty {
    static let vague = 100
    static let inSpan = 50
    static let unknownRole = 1000
  }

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

  init(_ lexicon: Lexicon, patterns: [LinePattern], keepsUnknown: Bool = false) {
    parser = RecordParser(lexicon)
    self.patterns = patterns
    self.keepsUnknown = keepsUnknown
  }

  /// The states, and the records that resemble one.
  func records(in line: PrintedValue) -> [StateRecord] {
    let printed = parser.record(in: line)
    var own = record(of: printed, in: 0)
    own.isTorn = own.isTorn || printed.isOpen
    if !patterns.isEmpty { return stated(own, printed).asList }
    if own.has(.log) || own.has(.lastTerm) { prefixes.complete(&own, from: printed) }
    if own.isState, own.server != nil, own.rivals.isEmpty { return [own] }
    var members = listed(in: printed)
    if members.isEmpty { members = named(in: printed) }
    let isOwn = own.isState && (own.server != nil || own.field(.role)?.key.depth ?? 1 == 1)
    guard members.count > 1 || !members.isEmpty && !isOwn else {
      return own.isState || own.resemblesState || own.isTorn && own.fields.count > 1 ? [own] : []
    }
    return members.map { member in
      var member = member
      member.hasVagueServer = false
      member.isTorn = member.isTorn || printed.isOpen
      member.fields += own.fields.filter { [.group, .time].contains($0.meaning) && !member.has($0.meaning) }
      return member
    }
  }

  /// The record with the values of the patterns; nil unless one of them says what the line is.
  private func stated(_ found: StateRecord, _ printed: PrintedRecord) -> StateRecord? {
    var record = found
    var kinds: Set<LinePattern.Kind> = []
    let text = LineSplitter.plain(printed.line.bytes.span)
    for (number, pattern) in patterns.enumerated() {
      guard let values = pattern.values(in: text) else { continue }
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
      if records.contains(where: \.isState) { return records.filter { $0.isState || $0.role != nil } }
    }
    return []
  }

  /// The objects with a role of their own.
  private func named(in printed: PrintedRecord) -> [StateRecord] {
    let objects = Set(printed.fields.filter { $0.key.meaning == .role && $0.object > 0 }.map(\.object))
    return objects.sorted().prefix(1000).compactMap { object in
      var record = record(of: printed, in: object)
      guard record.isState, record.field(.role)?.key.depth == (printed.objects[object].key?.depth ?? 0) + 1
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
      if field.meaning.isNumeric || field.meaning == .log && field.value.members == nil {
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
    case .log: return value.bytes.first?.is("[") == true || PrintedList(value) != nil ? 0 : nil
    case .role:
      let (role, isDown) = role(of: value)
      if role != nil || isDown { return 0 }
      return value.brackets == nil ? Penalty.unknownRole : nil
    case .server, .group: return value.serverName == nil ? nil : 0
    case .isLeader: return value.boolean == nil ? nil : 0
    case .vote: return value.serverName != nil || value.isNothing || value.unwrapped.isNothing ? 0 : nil
    case .event, .time: return value.brackets == nil ? 0 : nil
    default: return field.number != nil || value.isNothing && field.meaning != .term ? 0 : nil
    }
  }

  /// Rust prints the state of a role after its name, as in `Leader { next: … }`.
  private func role(of value: PrintedValue) -> (role: Role?, isDown: Bool) {
    guard value.bytes.last?.isDigit == false else { return (nil, false) }
    if let known = value.plainWord.flatMap({ roles[$0] }) { return known }
    let inner = value.present
    let word = inner.brackets.map { PrintedValue($0.type).text } ?? inner.text
    if let known = roles[word] { return known }
    let meaning = (Lexicon.role(constant: word), Lexicon.meansDown(word))
    if roles.count < RuleBook.shapeCountMaximum, word.utf8.count < 100 { roles[word] = meaning }
    return meaning
  }

  /// Derives the server and the role from the chosen fields.
  private func settle(_ record: inout StateRecord) {
    if !record.unreadable.isEmpty { record.unreadable = record.unreadable.filter { !record.has($0.meaning) } }
    record.server = record.value(.server)?.serverName
    record.hasVagueServer = record.isVague(.server)
    if let value = record.value(.role) { (record.role, record.isDown) = role(of: value) }
    if record.role == nil, !record.isDown {
      if record.value(.isLeader)?.boolean == true { record.role = .leader }
      adoptRole(&record)
    }
    guard record.role == .follower, let event = record.value(.event) else { return }
    record.namesRestart = Self.restartWords.contains(event.text.lowercased())
  }

  /// A field of any name holds the role, if no other has such a value.
  private func adoptRole(_ record: inout StateRecord) {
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
