import TraceEvents
import TraceIO
import TraceReading

/// The fields of one server's printed state.
struct StateRecord {
  struct Field {
    let meaning: FieldMeaning
    let key: FieldKey
    let value: PrintedValue
    /// Among the fields of one meaning, the one with the lowest distance is read.
    var distance: Int
    /// The value of a numeric field or of a role, which is asked for many times.
    let number: Int?

    init(meaning: FieldMeaning, key: FieldKey, value: PrintedValue, distance: Int = 0) {
      self.meaning = meaning
      self.key = key
      self.value = value
      self.distance = distance
      let number = [.server, .vote, .log, .group, .event, .time].contains(meaning) ? nil : value.number
      // The number in `Follower(2)` is no code of a role.
      self.number = meaning == .role && number != nil && value.printedRole.role != nil ? nil : number
    }

    var named: NamedField { NamedField(key: key.path, meaning: meaning.noun) }
  }

  var server: String?
  /// Whether that name may be something else, such as the number of the record.
  var hasVagueServer = false
  var role: Role?
  var isDown = false
  /// Whether the record says that its server has just restarted.
  var namesRestart = false
  /// At most one for each meaning.
  var fields: [Field] = []
  /// The fields that have the meaning of another one, and another value.
  var rivals: [Field] = []
  /// The fields whose values do not fit their names.
  var unreadable: [Field] = []
  /// The fields without a meaning; only a sample keeps them.
  var unknown: [PrintedRecord.Field] = []
  /// The fields that `StateSupplements` and `SnapshotTerms` read.
  var supplements: [PrintedRecord.Field] = []
  /// The first words of its line; only kept while the place of a missing server is sought.
  var words: [String] = []
  /// Whether its keys were taken for initials.
  var hasInitials = false
  /// Whether it was read as a sentence.
  var isSentence = false
  /// Whether it also describes a message, a vote or a command.
  var describesStep = false
  /// Whether its line ends within a value, or runs into the next record.
  var isTorn = false
  /// What is added to each term.
  var termShift = 0
  /// The number of words outside its fields, if a role was sought among them.
  var labelCount: Int?

  var hasRole: Bool { role != nil || has(.role) || has(.isLeader) }

  var isState: Bool {
    let hasTerm = has(.term) || isUnreadable(.term)
    return (hasRole || hasList && !describesStep && !isVague(.log)) && (hasTerm || isDown)
  }

  /// Whether it has a term, a vote and a commit index, which no message has together.
  var isOwnState: Bool { has(.term) && printed(.vote) != nil && has(.commitIndex) }

  /// Whether it has only a term and a role, as a line about an event may.
  var isFragment: Bool {
    let parts: [FieldMeaning] = [.server, .vote, .log, .logLength, .lastIndex, .lastTerm, .commitIndex]
    return server == nil && !isTorn && !parts.contains { printed($0) != nil }
  }

  /// Whether it has most fields of a state, so that the others may only have unknown names.
  var resemblesState: Bool {
    role != nil && !describesStep && [hasList, has(.term), has(.commitIndex), has(.vote)].count { $0 } > 1
  }

  /// Whether it has the names and the events of the print that `explain printing` gives.
  var isStandardPrint: Bool {
    let hasNames = Self.standardNames.allSatisfy { printed($0.key)?.key.path == $0.value }
    return hasNames && ["step", "restart"].contains(value(.event)?.text)
  }

  private static let standardNames: KeyValuePairs<FieldMeaning, String> = [
    .event: "event", .server: "node", .term: "term", .role: "role", .commitIndex: "commit", .log: "log",
  ]

  /// Whether the record or the entries of its log have a field that the user has stated.
  func hasStated(_ field: Lexicon.Statement) -> Bool {
    let name = field.name.split(separator: ".").last ?? ""
    return (fields + unreadable).contains { $0.meaning == field.meaning && $0.key.sense?.isStated == true }
      || value(.log)?.text.contains(name) == true
  }

  func hasSameSupplements(as other: StateRecord) -> Bool {
    supplements.elementsEqual(other.supplements) { $0.value == $1.value }
  }

  var hasList: Bool { value(.log).map { $0.unquoted.enclosure != nil && $0.number == nil } == true }

  func has(_ meaning: FieldMeaning) -> Bool { place(of: meaning) != nil }
  func field(_ meaning: FieldMeaning) -> Field? { place(of: meaning).map { fields[$0] } }
  func value(_ meaning: FieldMeaning) -> PrintedValue? { place(of: meaning).map { fields[$0].value } }
  /// The field of a meaning, whether or not its value can be read.
  func printed(_ meaning: FieldMeaning) -> Field? {
    field(meaning) ?? unreadable.first { $0.meaning == meaning }
  }
  func isUnreadable(_ meaning: FieldMeaning) -> Bool { unreadable.contains { $0.meaning == meaning } }
  func isVague(_ meaning: FieldMeaning) -> Bool {
    place(of: meaning).flatMap { fields[$0].key.sense }?.isVague == true
  }

  mutating func remove(_ meaning: FieldMeaning) {
    if place(of: meaning) != nil { fields.removeAll { $0.meaning == meaning } }
  }

  mutating func removeWithRivals(_ meaning: FieldMeaning) {
    remove(meaning)
    rivals.removeAll { $0.meaning == meaning }
  }

  /// Adds a field that shows no vote, or an empty log.
  mutating func addEmpty(_ meaning: FieldMeaning, key: FieldKey) {
    fields.append(Field(meaning: meaning, key: key, value: PrintedValue([])))
  }

  /// Removes the field of a meaning, also if its value cannot be read.
  mutating func forget(_ meaning: FieldMeaning) {
    remove(meaning)
    unreadable.removeAll { $0.meaning == meaning }
  }

  /// The cells that a short row of a table does not reach show neither no vote nor an empty log.
  mutating func dropMissingCells() {
    for meaning in [FieldMeaning.role, .vote, .log] {
      guard let field = field(meaning), field.value.isEmptyQuotation else { continue }
      remove(meaning)
      // An absent log is judged like an empty cell.
      if meaning != .log { unreadable.append(field) }
    }
  }

  subscript(meaning: FieldMeaning) -> Int? {
    guard let place = place(of: meaning), let number = fields[place].number else { return nil }
    return meaning == .term || meaning == .lastTerm ? number + termShift : number
  }

  /// Going by the indices avoids a copy of each field.
  func place(of meaning: FieldMeaning) -> Int? {
    for place in fields.indices where fields[place].meaning == meaning { return place }
    return nil
  }
}

extension PrintedValue {
  var isEmptyQuotation: Bool { bytes.count == 2 && isQuoted }
}
