/// The fields of one server's printed state.
struct StateRecord {
  struct Field {
    let meaning: FieldMeaning
    let key: FieldKey
    let value: PrintedValue
    /// Among the fields of one meaning, the one with the lowest distance is read.
    var distance = 0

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
  /// Whether it also describes a message, a vote or a command.
  var describesStep = false
  /// Whether its line ends within a value, or runs into the next record.
  var isTorn = false
  /// What is added to each term.
  var termShift = 0

  var hasRole: Bool { role != nil || has(.role) || has(.isLeader) }

  var isState: Bool {
    let hasTerm = has(.term) || unreadable.contains { $0.meaning == .term }
    return (hasRole || hasList && !describesStep && !isVague(.log)) && (hasTerm || isDown)
  }

  /// Whether it has most fields of a state, so that the others may only have unknown names.
  var resemblesState: Bool {
    role != nil && !describesStep && [hasList, has(.term), has(.commitIndex), has(.vote)].count { $0 } > 1
  }

  /// Whether the record or the entries of its log have a field that the user has stated.
  func hasStated(_ field: Lexicon.Statement) -> Bool {
    let name = field.name.split(separator: ".").last ?? ""
    return (fields + unreadable).contains { $0.meaning == field.meaning && $0.key.sense?.isStated == true }
      || value(.log)?.text.contains(name) == true
  }

  var hasList: Bool { value(.log)?.unquoted.unwrapped.brackets != nil }

  func has(_ meaning: FieldMeaning) -> Bool { fields.contains { $0.meaning == meaning } }
  func field(_ meaning: FieldMeaning) -> Field? { fields.first { $0.meaning == meaning } }
  func value(_ meaning: FieldMeaning) -> PrintedValue? { field(meaning)?.value }
  func isVague(_ meaning: FieldMeaning) -> Bool { field(meaning)?.key.sense?.isVague == true }

  mutating func remove(_ meaning: FieldMeaning) { fields.removeAll { $0.meaning == meaning } }

  subscript(meaning: FieldMeaning) -> Int? {
    for i in fields.indices where fields[i].meaning == meaning {
      return fields[i].value.number.map { meaning == .term || meaning == .lastTerm ? $0 + termShift : $0 }
    }
    return nil
  }
}

extension PrintedValue {
  /// The name of a server, also as `Some(1)` or as a pair of a host and a port; nil for any other value.
  var serverName: String? {
    if bytes.count < 8, bytes.allSatisfy(\.isWordByte), bytes.last?.isDigit == true { return text }
    let value = unwrapped
    guard !value.isNothing, !value.isReference || value.bytes.first?.isDigit == false && value.brackets == nil
    else { return nil }
    guard value.brackets != nil else {
      return value.bytes.last?.is("0") == true && value.text.hasSuffix(".0")
        ? value.number.map(String.init) ?? value.text : value.text
    }
    guard let parts = value.items, parts.count == 2, let port = parts[1].value.number,
      parts[0].value.number == nil
    else { return nil }
    return "\(parts[0].value.text):\(port)"
  }
}
