import TraceEvents
import TraceIO

/// The fields of a record whose names have a meaning.
struct RecordFields {
  var isRecord = false
  var role: Role?
  var answer: Bool?
  /// The places of the values among the line's pieces.
  var places: [FieldMeaning: Int] = [:]
  /// The key of each meaning, as the log writes it.
  var keys: [FieldMeaning: String] = [:]

  subscript(name: FieldMeaning) -> Int? { places[name] }
}

/// Turns a record into a line: its wording, and then its other fields by name.
struct RecordSplitter {
  private typealias Meaning = (name: FieldMeaning, rank: Int)

  private static let fieldCountMaximum = 40
  private static let cachedKeyMaximum = 10_000
  private static let directions = ["in": "received", "out": "sent"]
  /// The meanings for which a rule has slots; `FieldSteps` reads the others.
  private static let slotted: Set<FieldMeaning> = [
    .server, .term, .role, .event, .sender, .receiver, .candidate, .leader, .vote, .index, .command, .granted,
    .group, .time, .commitIndex, .appliedIndex, .messageTerm, .possibleServer, .peer,
  ]

  private let names: Set<String>
  private let parser: RecordParser
  private var meanings: [String: Meaning?] = [:]

  init(names: Set<String>, _ parser: RecordParser) {
    self.names = names
    self.parser = parser
  }

  /// One line, or one for each element of a list of servers.
  ///
  /// - Parameter prose: the words before the record.
  mutating func split(_ record: PrintedRecord, after prose: [UInt8]) -> [GuessedLine] {
    let servers = record.fields.first { ["nodes", "servers"].contains($0.key.path.lowercased()) }?.value
    let objects = servers?.brackets?.isList == true ? servers?.items?.filter { $0.value.members != nil } : nil
    let elements = (objects ?? []).map { parser.record(in: $0.value) }
    return (elements.isEmpty ? [record] : elements).map { record in
      let line = line(
        of: KeyedLine(pairs: KeyedLine(record).pairs + (elements.isEmpty ? [("body", prose)] : [])))
      line.record = record
      return line
    }
  }

  /// The line for fields that the log has not written itself.
  mutating func statement(_ record: KeyedLine) -> GuessedLine {
    let line = line(of: record)
    line.fields.keys = [:]
    return line
  }

  private mutating func line(of record: KeyedLine) -> GuessedLine {
    if meanings.count > Self.cachedKeyMaximum { meanings = [:] }
    let line = GuessedLine()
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
    for (key, value, meaning) in fields where meaning?.name != .event {
      let name = meaning.flatMap { line.fields.keys[$0.name] == nil ? $0.name : nil }
      if name == .time, let time = Timestamp.read(value.span), time.hasSeconds {
        line.time = time
        line.hasTimestamp = true
        line.fields.keys[.time] = key
      } else if name == .command || !value[0].isOne(of: "{[") {
        Self.add(String(decoding: value, as: UTF8.self), key: key, as: name, to: line)
      }
    }
    return line
  }

  private mutating func meaning(of key: String, _ value: [UInt8]) -> Meaning? {
    let known = meanings[key] ?? Self.meaning(of: key, parser.lexicon)
    meanings[key] = known
    guard let (name, rank) = known else { return nil }
    if name != .command, value.last?.is("}") == true, PrintedValue(value[...]).members != nil { return nil }
    let isRole = value.count > 1 && Role(word: String(decoding: value, as: UTF8.self)) != nil
    if name == .role, Lexicon.meansDown(String(decoding: value, as: UTF8.self)) {
      return (.event, 0)
    }
    // In `from=Candidate to=Leader`, the two ends are roles.
    if isRole, name == .receiver { return (.role, 0) }
    if isRole, name == .sender { return nil }
    if name == .possibleServer, RaftWords.mayShowStep(value.span) { return (.event, rank) }
    return known
  }

  private static func meaning(of key: String, _ lexicon: Lexicon) -> Meaning? {
    guard let sense = lexicon.sense(of: key) else { return nil }
    if sense.meaning == .success { return (.granted, sense.rank + 100) }
    return slotted.contains(sense.meaning) ? (sense.meaning, sense.rank) : nil
  }

  private static func add(_ value: String, key: String, as name: FieldMeaning?, to line: GuessedLine) {
    line.pieces.add([.text((line.pieces.isEmpty ? "" : ", ") + key.lowercased() + "=")])
    guard let name, let piece = piece(of: value, as: name, &line.fields) else {
      return line.pieces.append(.command(value))
    }
    line.fields.keys[name] = key
    if piece.text == nil { line.fields.places[name] = line.pieces.count }
    line.pieces.add([piece])
  }

  /// Nil if the value does not fit the name.
  private static func piece(of value: String, as name: FieldMeaning, _ fields: inout RecordFields)
    -> MessagePiece?
  {
    // A spreadsheet writes whole numbers with a decimal point if their column has empty cells.
    let digits = value.hasSuffix(".0") ? String(value.dropLast(2)) : value
    let number: MessagePiece? = !digits.isEmpty && digits.utf8.allSatisfy(\.isDigit) ? .number(digits) : nil
    let isNothing = value.meansNobody
    switch name {
    case .role:
      fields.role = Lexicon.role(constant: value)
      return fields.role.map { _ in .text(value.lowercased()) }
    case .granted:
      fields.answer = Lexicon.answer(word: digits)
      return fields.answer.map { .text("\($0)") }
    case .term, .messageTerm, .index, .commitIndex, .appliedIndex: return number
    case .command: return .command(value)
    case .server, .possibleServer, .peer, .sender, .receiver, .candidate, .leader, .vote, .group:
      let isEverybody = ["all", "broadcast", "true", "false"].contains(value.lowercased())
      return isNothing || isEverybody ? nil : number ?? .word(value)
    default: return nil
    }
  }
}

extension String {
  var meansNobody: Bool {
    let bytes = Array(utf8)
    return bytes.span.isNobody
  }
}
