/// The fields of a record whose names have a meaning.
struct RecordFields {
  var isRecord = false
  var role: Role?
  var answer: Bool?
  /// The key of a list of entries, which is not read.
  var keyOfEntries: String?
  /// Whether a term is something other than a number.
  var hasInvalidTerm = false
  /// The places of the values among the line's pieces.
  var places: [FieldName: Int] = [:]
  /// The key of each meaning, as the log writes it.
  var keys: [FieldName: String] = [:]

  subscript(name: FieldName) -> Int? { places[name] }
}

/// Turns a record of JSON, logfmt or a table into a line: its wording, and then its other fields by name.
struct RecordSplitter {
  private typealias Meaning = (name: FieldName, rank: Int)

  private static let fieldCountMaximum = 40
  private static let cachedKeyMaximum = 10_000
  static let absences: Set = ["down", "dead", "crashed", "killed", "stopped", "offline"]
  private static let directions = ["in": "received", "out": "sent"]
  static let answers = [
    "true": true, "yes": true, "ok": true, "granted": true, "success": true, "1": true,
    "false": false, "no": false, "denied": false, "rejected": false, "0": false,
  ]

  private let names: Set<String>
  private var meanings: [String: Meaning?] = [:]

  init(names: Set<String>) { self.names = names }

  /// One line, or one for each element of a list of servers.
  ///
  /// - Parameter hasOwnKeys: whether the log has written the keys.
  mutating func split(_ record: KeyedLine, hasOwnKeys: Bool = true) -> [GuessedLine] {
    if meanings.count > Self.cachedKeyMaximum { meanings = [:] }
    let servers = record.pairs.first { ["nodes", "servers"].contains($0.key.lowercased()) }
    let elements = servers.flatMap { try? KeyedLine.elements(of: $0.value.span) } ?? []
    return (elements.isEmpty ? [record] : elements).map { record in
      var line = line(of: record)
      if !hasOwnKeys { line.fields.keys = [:] }
      return line
    }
  }

  private mutating func line(of record: KeyedLine) -> GuessedLine {
    var line = GuessedLine()
    line.fields.isRecord = true
    let pairs = record.pairs.prefix(Self.fieldCountMaximum).map {
      ($0.key, LineSplitter.plain($0.value.span))
    }
    let fields = pairs.filter { !$1.isEmpty }.map { (key: $0, value: $1, meaning: meaning(of: $0, $1)) }
      .sorted { ($0.meaning?.rank ?? .max, $0.key) < ($1.meaning?.rank ?? .max, $1.key) }
    for field in fields where field.meaning?.name == .event {
      line.pieces.add(line.pieces.isEmpty ? [] : [.text(", ")])
      let direction =
        field.value.count > 3
        ? nil : Self.directions[String(decoding: field.value, as: UTF8.self).lowercased()]
      line.pieces.add(direction.map { [.text($0)] } ?? LineSplitter.pieces(of: field.value, names: names))
      line.fields.keys[.event] = line.fields.keys[.event] ?? field.key
    }
    line.wording = line.pieces
    line.fields.keyOfEntries = fields.first { ["log", "logs", "entries"].contains($0.key.lowercased()) }?.key
    for (key, value, meaning) in fields where meaning?.name != .event {
      let name = meaning.flatMap { line.fields.keys[$0.name] == nil ? $0.name : nil }
      if name == .time, let time = Timestamp.read(value.span), time.hasSeconds {
        (line.time, line.hasTimestamp, line.fields.keys[.time]) = (time, true, key)
      } else if name == .command || !value[0].isOne(of: "{[") {
        Self.add(String(decoding: value, as: UTF8.self), key: key, as: name, to: &line)
      }
    }
    return line
  }

  private mutating func meaning(of key: String, _ value: [UInt8]) -> Meaning? {
    let known = meanings[key] ?? FieldName.of(key: key)
    meanings[key] = known
    guard let (name, rank) = known else { return nil }
    let isObject = value.starts(with: "{\"".utf8) || value.starts(with: "{ \"".utf8)
    if isObject { return name == .command && key != "data" ? known : nil }
    let isRole = value.count > 1 && Role(word: String(decoding: value, as: UTF8.self)) != nil
    if name == .role, Self.absences.contains(String(decoding: value, as: UTF8.self).lowercased()) {
      return (.event, 0)
    }
    // In `from=Candidate to=Leader`, the two ends are roles.
    if isRole, name == .receiver { return (.role, 0) }
    if isRole, name == .sender { return nil }
    if name == .possibleServer, RaftWords.mayShowStep(value.span) { return (.event, rank) }
    return known
  }

  private static func add(_ value: String, key: String, as name: FieldName?, to line: inout GuessedLine) {
    line.pieces.add([.text((line.pieces.isEmpty ? "" : ", ") + key.lowercased() + "=")])
    guard let name, let piece = piece(of: value, as: name, &line.fields) else {
      return line.pieces.append(.command(value))
    }
    line.fields.keys[name] = key
    if piece.text == nil { line.fields.places[name] = line.pieces.count }
    line.pieces.add([piece])
  }

  /// Nil if the value does not fit the name.
  private static func piece(of value: String, as name: FieldName, _ fields: inout RecordFields)
    -> MessagePiece?
  {
    // A spreadsheet writes whole numbers with a decimal point if their column has empty cells.
    let digits = value.hasSuffix(".0") ? String(value.dropLast(2)) : value
    let number: MessagePiece? = !digits.isEmpty && digits.utf8.allSatisfy(\.isDigit) ? .number(digits) : nil
    let isNothing = value.meansNobody
    switch name {
    case .role:
      fields.role = Role(constant: value)
      return fields.role.map { _ in .text(value.lowercased()) }
    case .answer:
      fields.answer = answers[digits.lowercased()]
      return fields.answer.map { .text("\($0)") }
    case .term, .messageTerm, .index, .commitIndex, .appliedIndex:
      if name == .term, number == nil, !isNothing { fields.hasInvalidTerm = true }
      return number
    case .command: return .command(value)
    case .server, .possibleServer, .peer, .sender, .receiver, .candidate, .leader, .vote, .group:
      let isEverybody = ["all", "broadcast", "true", "false"].contains(value.lowercased())
      return isNothing || isEverybody ? nil : number ?? .word(value)
    case .event, .time: return nil
    }
  }
}

extension Role {
  /// The role in `leader`, `StateLeader` or `Role.LEADER`.
  init?(constant: String) {
    let words = Role(word: constant) == nil ? Phrase(text: constant).words : [constant]
    guard
      let word = words.filter({ !["state", "role", "raft", "node", "mode", "server", "status"].contains($0) })
        .sole
    else { return nil }
    self.init(word: word)
  }
}

extension String {
  var meansNobody: Bool {
    let bytes = Array(utf8)
    return bytes.span.isNobody
  }
}
