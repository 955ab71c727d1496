import TraceEvents
import TraceIO
import TraceReading

/// Chooses one field for each part of a state, among the fields of one printed object.
///
/// The field with the lowest `FieldDistance` is read. No doubt may be lost on the way: an equally near field with
/// another value becomes a rival, and a value that does not fit its name is kept as unreadable (law 2).
/// This runs for each field of each line.
final class RecordBuilder {
  /// The objects whose fields are not the server's own.
  private static let foreignKeys: Set = ["msg", "message", "args", "request", "reply", "rpc", "peers"]
  private static let restartWords: Set = ["restart", "restarted", "reboot", "recover", "recovered"]

  /// Whether the fields without a meaning are kept.
  let keepsUnknown: Bool
  /// What the sample has shown.
  var recognized = RecognizedFields()
  private let roles = RoleTexts()

  init(keepsUnknown: Bool) { self.keepsUnknown = keepsUnknown }

  /// - Parameter object: its number in `printed`, where 0 is the whole line.
  func record(of printed: PrintedRecord, in object: Int) -> StateRecord {
    var record = StateRecord()
    record.fields.reserveCapacity(8)
    let depth = printed.objects[object].key?.depth ?? 0
    for field in printed.fields where object == 0 || printed.object(field.object, liesIn: object) {
      add(field, isInSpan: printed.objects[field.object].isSpan, objectDepth: depth, to: &record)
    }
    if !record.unknown.isEmpty {
      // Of the nested fields, only those beside the log are likely to be Raft's.
      let objectOfLog = record.field(.log).flatMap { log in
        printed.fields.first { $0.key === log.key }?.object
      }
      record.unknown.removeAll { $0.key.depth > depth + 1 && $0.object != objectOfLog }
    }
    settle(&record)
    if !keepsUnknown { record.unknown = [] }
    return record
  }

  private func add(
    _ field: PrintedRecord.Field, isInSpan: Bool, objectDepth: Int, to record: inout StateRecord
  ) {
    guard let sense = field.key.sense else { return record.unknown.append(field) }
    let isDirect = field.key.depth <= objectDepth + 1
    // In `{term: 2, msg: {from: 1, term: 3}}`, the second term is the message's.
    var isForeign: Bool { !isDirect && Self.liesInForeignObject(field.key, below: objectDepth) }

    if let meaning = field.meaning {
      if meaning.describesStep, isDirect || isForeign { record.describesStep = true }
      if meaning.isSupplement {
        if !isForeign { record.supplements.append(field) }
        return
      }
    }
    guard let meaning = sense.meaning.inState, sense.isStated || !isForeign else { return }
    let distance = FieldDistance.ofName(sense, depth: field.key.depth, isInSpan: isInSpan)
    add(
      StateRecord.Field(meaning: meaning, key: field.key, value: field.value, distance: distance), to: &record
    )
  }

  private static func liesInForeignObject(_ key: FieldKey, below depth: Int) -> Bool {
    let enclosingKeys = key.path.lowercased().split(separator: ".").dropFirst(depth).dropLast()
    return enclosingKeys.contains { foreignKeys.contains(String($0)) }
  }

  /// Lets a field compete with the record's field of the same meaning; call `settle` after the last one.
  func add(_ candidate: consuming StateRecord.Field, to record: inout StateRecord) {
    var field = candidate
    guard let misfit = FieldDistance.ofValue(field, roles) else {
      let isNeeded = field.meaning.isNumeric || FieldMeaning.essential.contains(field.meaning)
      if isNeeded { record.unreadable.append(field) }
      return
    }
    field.distance += misfit
    guard let place = record.place(of: field.meaning) else { return record.fields.append(field) }

    let other = record.fields[place]
    if field.distance < other.distance {
      record.fields[place] = field
      record.rivals.removeAll { $0.meaning == other.meaning }
      return
    }
    let mayRepeat = [.event, .time, .group].contains(field.meaning)
    guard field.distance == other.distance, field.value != other.value, !mayRepeat else { return }
    let isMoreSpecific = (field.key.sense?.rank ?? .max) < (other.key.sense?.rank ?? .max)
    if isMoreSpecific { record.fields[place] = field }
    record.rivals.append(isMoreSpecific ? other : field)
    // One key with two values shows that two prints ran into one line.
    if field.key === other.key { record.isTorn = true }
  }

  /// Reads keys of one or two letters as the initials of the missing fields.
  func addInitials(of printed: PrintedRecord, to record: inout StateRecord) {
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

  /// Derives the server and the role from the chosen fields.
  func settle(_ record: inout StateRecord) {
    if !record.unreadable.isEmpty { dropStandIns(&record) }
    record.server = record.value(.server)?.serverName
    record.hasVagueServer = record.isVague(.server)
    if let value = record.value(.role) {
      let meaning = roles[value]
      record.role = meaning.role
      record.isDown = meaning.isDown
    }
    if record.role == nil, !record.isDown {
      if record.value(.isLeader)?.boolean == true { record.role = .leader }
      adoptRole(&record)
    }
    // No leader is elected before the first term.
    if record.role == .leader, record[.term] == -1, let term = record.field(.term) {
      record.remove(.term)
      record.unreadable.append(term)
    }
    guard let event = record.value(.event)?.text else { return }
    // A candidate or a leader may restart its timer, except in the print that defines the word.
    record.namesRestart =
      record.role == .follower
      ? Self.restartWords.contains(event.lowercased()) : event == "restart" && record.isStandardPrint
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
    let usual = record.unknown.first { recognized.isUsual($0.key, for: .role) }
    if let usual, roles[usual.value].role == nil {
      record.isDown = roles[usual.value].isDown
      record.unreadable.append(StateRecord.Field(meaning: .role, key: usual.key, value: usual.value))
      return
    }
    let fitting = record.unknown.filter { $0.value.decoded.count > 1 && roles[$0.value].role != nil }
    guard record.hasList, let field = fitting.sole else { return }
    let isFormerRole = field.key.name.lowercased().hasPrefix("old")
    guard !isFormerRole else { return }

    record.removeWithRivals(.role)
    record.unknown.removeAll { $0.key === field.key }
    record.fields.append(StateRecord.Field(meaning: .role, key: field.key, value: field.value))
    record.role = roles[field.value].role
  }
}

extension FieldMeaning {
  /// The part of a state that a field of this meaning may hold.
  var inState: FieldMeaning? {
    switch self {
    case .possibleServer, .peer: .server
    case .snapshotIndex: .logOffset
    case .server, .term, .role, .isLeader, .vote, .log, .logLength, .group, .event, .time, .commitIndex,
      .appliedIndex, .lastIndex, .lastTerm, .logOffset:
      self
    default: nil
    }
  }

  /// Whether only a message, a vote or a command has such a field.
  fileprivate var describesStep: Bool {
    switch self {
    case .sender, .receiver, .candidate, .command, .granted, .success, .prevIndex, .leaderCommit: true
    default: false
    }
  }
}
