/// Finds the states in a line: that of one server, or those of all in a list or by name.
struct StateSplitter {
  private static let cachedKeyMaximum = 10_000
  private static let stepFields: Set<FieldName> = [.sender, .receiver, .candidate, .command, .answer]

  private var meanings: [String: (ofState: StateField.Meaning?, isOfStep: Bool)] = [:]

  mutating func records(in line: Span<UInt8>) -> [StateRecord] {
    guard let keyed = Self.keyed(line) else { return [] }
    var own = record(keyed)
    if own.server == nil, own.values[.log] != nil { own.values[.server] = Self.name(inPrefixOf: line) }
    if own.isState, own.server != nil, own.rivals.isEmpty { return [own] }
    var members = listed(in: keyed)
    if members.isEmpty { members = named(in: keyed) }
    guard members.count > 1 || !own.isState || own.server == nil && own.keys[.role]?.contains(".") == true
    else {
      return [own]
    }
    return members.map { member in
      var member = member
      member.vagueFields.remove(.server)
      member.rivals.removeAll { $0.meaning == StateField.server.rawValue }
      for field in [StateField.group, .time] where member.values[field] == nil {
        member.values[field] = own.values[field]
        member.keys[field] = own.keys[field]
      }
      return member
    }
  }

  /// The server in `[n1] term=2 …`.
  private static func name(inPrefixOf line: Span<UInt8>) -> PrintedValue? {
    let prefix = line.extracting(first: line.skipping(from: 0) { !$0.isOne(of: "={") }).copied
    let names = LineSplitter.pieces(of: prefix, names: []).compactMap(\.value).filter {
      ServerName($0)?.isUsual == true
    }
    return names.sole.map { PrintedValue(text: $0) }
  }

  /// The record of a line, after any prefix of a logger.
  private static func keyed(_ line: Span<UInt8>) -> KeyedLine? {
    let mark = line.skipping(from: 0) { !$0.isOne(of: "={") }
    guard mark < line.count else { return nil }
    if line[mark].is("=") {
      let pairs = line.extracting(line.skippingBack(from: mark) { $0 > 0x20 }...).copied
      let members = PrintedValue.split(pairs[...], at: ",").map(\.member)
      guard members.count > 2, !members.contains(where: { $0 == nil }) else {
        return KeyedLine(logfmt: pairs)
      }
      return KeyedLine(pairs: members.compactMap { $0.map { ($0.key, Array($0.value.text.utf8)) } })
    }
    let end = line.skippingBack(from: line.count) { $0 <= 0x20 || $0.isOne(of: ",;") }
    if line.byte(mark - 1).is("[") { return KeyedLine(pairs: [("", line.extracting(mark - 1..<end).copied)]) }
    return KeyedLine(object: line.extracting(mark..<end))
  }

  private mutating func listed(in keyed: KeyedLine) -> [StateRecord] {
    for (key, value) in keyed.pairs
    where value.first?.is("[") == true && meaning(of: key).ofState?.field != .log {
      let elements = PrintedValue(value[...]).elements.compactMap { KeyedLine(object: $0.bytes.span) }
      let records = elements.enumerated().map { record($1, named: String($0)) }
      if records.contains(where: \.isState) { return records.filter { $0.isState || $0.role != nil } }
    }
    return []
  }

  /// The objects with a role of their own.
  private mutating func named(in keyed: KeyedLine) -> [StateRecord] {
    var paths = [""]
    var records: [StateRecord] = []
    for (key, value) in keyed.pairs where value.first?.is("{") == true {
      let name = key.dropFirst(paths.last(where: key.hasPrefix)?.count ?? 0)
      paths.append(key + ".")
      guard let object = KeyedLine(object: value.span), case let member = record(object, named: String(name)),
        member.isState, member.keys[.role]?.contains(".") == false
      else { continue }
      records.append(member)
    }
    return records
  }

  private mutating func meaning(of key: String) -> (ofState: StateField.Meaning?, isOfStep: Bool) {
    if let known = meanings[key] { return known }
    if meanings.count == Self.cachedKeyMaximum { meanings = [:] }
    let meaning = (
      StateField.meaning(of: key), FieldName.of(key: key).map { Self.stepFields.contains($0.name) } ?? false
    )
    meanings[key] = meaning
    return meaning
  }

  private mutating func record(_ keyed: KeyedLine, named name: String? = nil) -> StateRecord {
    var record = StateRecord()
    var distances: [StateField: Int] = [:]
    for (key, bytes) in keyed.pairs {
      var value = PrintedValue(bytes[...])
      if [.server, .vote].contains(meaning(of: key).ofState?.field) { value = value.joiningAddress }
      if meaning(of: key).isOfStep { record.describesStep = true }
      guard let meaning = meaning(of: key).ofState, let penalty = Self.penalty(of: value, as: meaning.field)
      else {
        if Self.mayDescribeLog(key), bytes.first?.is("{") != true { record.unreadKeys.append(key) }
        continue
      }
      let field = meaning.field
      let distance = meaning.distance + penalty
      if distance == distances[field], value != record.values[field],
        ![.event, .time, .group].contains(field)
      {
        record.rivals.append(NamedField(key: key, meaning: field.rawValue))
      }
      guard distance < distances[field] ?? .max else { continue }
      distances[field] = distance
      record.values[field] = value
      record.keys[field] = key
      record.rivals.removeAll { $0.meaning == field.rawValue }
      if meaning.isVague { record.vagueFields.insert(field) } else { record.vagueFields.remove(field) }
    }
    if let name, record.server == nil { record.values[.server] = PrintedValue(text: name) }
    return record
  }

  /// How badly a value fits a field; nil if it cannot be that field.
  private static func penalty(of value: PrintedValue, as field: StateField) -> Int? {
    if field == .log {
      return value.bytes.first?.is("{") == true && value.elements.first?.member?.key.first?.isLetter == true
        ? nil : 0
    }
    if value.bytes.first?.isOne(of: "[{") == true { return nil }
    switch field {
    case .role: return Role(constant: value.text) == nil ? 1000 : 0
    case .server, .group: return value.isNothing ? nil : 0
    case .commit, .applied, .lastIndex, .lastTerm, .offset:
      return value.number == nil && !value.isNothing ? nil : 0
    default: return 0
    }
  }

  private static func mayDescribeLog(_ key: String) -> Bool {
    let name = key.lowercased()
    return name.hasPrefix("commit")
      || name.hasPrefix("log") && !name.hasPrefix("logger") && !name.contains(".")
  }
}

extension PrintedValue {
  init(text: some StringProtocol) { self.init(Array(text.utf8)[...]) }

  /// `host:port` for a pair of both.
  fileprivate var joiningAddress: PrintedValue {
    guard bytes.first?.isOne(of: "[(") == true, case let parts = elements, parts.count == 2,
      parts[1].number != nil
    else { return self }
    return PrintedValue(text: "\(parts[0].text):\(parts[1].text)")
  }
}

extension KeyedLine {
  private static let depthMaximum = 4

  /// Parses an object of JSON or a dictionary of Python.
  init?(object text: Span<UInt8>, depth: Int = 0) {
    guard text.matches("{'") else {
      self.init(json: text)
      return
    }
    let object = PrintedValue(text.copied[...])
    guard object.content != nil, depth < Self.depthMaximum else { return nil }
    let pairs = object.elements.compactMap(\.member).flatMap {
      key, value -> [(key: String, value: [UInt8])] in
      let inner = KeyedLine(object: value.bytes.span, depth: depth + 1)?.pairs ?? []
      return [(key, Array(value.text.utf8))] + inner.map { ("\(key).\($0.key)", $0.value) }
    }
    self.init(pairs: pairs)
  }
}
