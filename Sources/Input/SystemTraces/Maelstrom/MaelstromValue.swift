/// A value of a Maelstrom message, which nodes log as JSON or as a Ruby or Python literal, and Maelstrom itself as EDN.
indirect enum MaelstromValue {
  /// A string, keyword, number or boolean.
  case text(String)
  case list([MaelstromValue])
  case object([(key: String, value: MaelstromValue)])
  case null

  /// Parses the object that begins at the start of the bytes; nil if it has none of these syntaxes.
  init?(_ bytes: Span<UInt8>) {
    var (json, edn) = (JSONScanner(), EDNScanner())
    if let value = try? Self(&json, bytes) {
      self = value
    } else if let value = LiteralParser.value(in: bytes), value["src"] != nil {
      self = value
    } else if let value = try? edn.nextValue(bytes) {
      self.init(value, bytes)
    } else if let value = LiteralParser.value(in: bytes) {
      self = value
    } else {
      return nil
    }
  }

  private init(_ json: inout JSONScanner, _ bytes: Span<UInt8>) throws(JSONError) {
    switch try json.kind(bytes) {
    case .object:
      var members: [(key: String, value: MaelstromValue)] = []
      try json.enterObject(bytes)
      while let key = try json.nextKey(bytes) {
        members.append((key.text(in: bytes), try Self(&json, bytes)))
      }
      self = .object(members)
    case .array:
      var elements: [MaelstromValue] = []
      try json.enterArray(bytes)
      while try json.nextElement(bytes) { elements.append(try Self(&json, bytes)) }
      self = .list(elements)
    case .string: self = .text(try json.string(bytes).text(in: bytes))
    case .number: self = .text(bytes.extracting(try json.number(bytes)).decoded)
    case .boolean: self = .text("\(try json.boolean(bytes))")
    case .null:
      try json.null(bytes)
      self = .null
    }
  }

  private init(_ value: EDNScanner.Value, _ bytes: Span<UInt8>) {
    switch value {
    case .null: self = .null
    case .atom(let range, _), .other(let range): self = .text(bytes.extracting(range).decoded)
    case .vector(_, let elements):
      var list: [MaelstromValue] = []
      for element in elements { list.append(Self(element, bytes)) }
      self = .list(list)
    case .map(_, let pairs):
      var members: [(key: String, value: MaelstromValue)] = []
      for pair in pairs { members.append((Self(pair.key, bytes).text ?? "", Self(pair.value, bytes))) }
      self = .object(members)
    }
  }

  var text: String? { if case .text(let text) = self { text } else { nil } }
  var list: [MaelstromValue]? { if case .list(let list) = self { list } else { nil } }
  var integer: Int64? { text.flatMap { Int64($0) } }
  var boolean: Bool? { text.flatMap { Bool($0) } }

  /// The member with the first of these names that the object has, compared as `normalized` spells them.
  subscript(names: String...) -> MaelstromValue? {
    guard case .object(let members) = self else { return nil }
    for name in names {
      if let member = members.first(where: { Self.normalized($0.key) == name }) { return member.value }
    }
    return nil
  }

  /// A name in lower case and without separators, so that `prev_log_index` and `prevLogIndex` are equal.
  static func normalized(_ name: String) -> String {
    let letters = name.utf8.lazy.map { $0 | 0x20 }.filter { (0x61...0x7a).contains($0) }
    return String(decoding: Array(letters), as: UTF8.self)
  }

  /// The value with sorted keys, which is the same wherever it was logged.
  var canonical: String {
    switch self {
    case .text(let text): text
    case .null: "null"
    case .list(let list): "[" + list.map(\.canonical).joined(separator: ",") + "]"
    case .object(let members):
      "{" + members.map { "\($0.key):\($0.value.canonical)" }.sorted().joined(separator: ",") + "}"
    }
  }
}
