import TraceIO

/// Accessors that work on values of any syntax.
extension SpecValue {
  /// The pairs of a function, a record or a sequence, whose keys count from 1; nil for any other value.
  ///
  /// TLC prints a function over 1..n as a sequence, and the empty function too.
  var pairs: [Pair]? {
    switch self {
    case .function(let pairs): pairs
    case .sequence(let values): values.indices.map { Pair(.integer(Int64($0) + 1), values[$0]) }
    case .null, .boolean, .integer, .text, .set: nil
    }
  }

  /// The elements of a set or a sequence.
  var elements: [SpecValue]? {
    switch self {
    case .set(let values), .sequence(let values): values
    case .function(let pairs): pairs.isEmpty ? [] : nil
    case .null, .boolean, .integer, .text: nil
    }
  }

  var integer: Int64? {
    switch self {
    case .integer(let value): value
    case .text(let text): Int64(text)
    case .null, .boolean, .sequence, .set, .function: nil
    }
  }

  /// A non-negative integer; the scanners keep one that is too large for `integer` as its digits.
  var naturalNumber: UInt64? {
    if case .text(let digits) = self { UInt64(digits) } else { integer.flatMap { UInt64(exactly: $0) } }
  }

  /// The servers that a function to booleans maps to true; any other value is itself.
  func asSet(of servers: some Collection<String>) -> SpecValue {
    guard let pairs, pairs.allSatisfy({ $0.value.boolean != nil }) else { return self }
    // The keys of a list count from 1, and those of its servers need not.
    let hasServersAsKeys = pairs.allSatisfy { $0.key.serverName.map(servers.contains) == true }
    guard hasServersAsKeys else { return self }
    return .set(pairs.filter { $0.value.boolean == true }.map(\.key))
  }

  var isNumber: Bool { integer != nil || naturalNumber != nil }

  var boolean: Bool? {
    switch self {
    case .boolean(let value): value
    case .text(let text): text == "TRUE" ? true : text == "FALSE" ? false : nil
    case .null, .integer, .sequence, .set, .function: nil
    }
  }

  /// The value as the name of a key, a server or an enumeration case.
  var name: String? {
    switch self {
    case .text(let text): text
    case .integer(let value): String(value)
    case .null, .boolean, .sequence, .set, .function: nil
    }
  }

  /// A server's name, which may have several parts: `n1:0` for `[host |-> n1, disk |-> 0]`.
  var serverName: String? {
    guard case .function(let pairs) = self, !pairs.isEmpty, variant == nil else { return name }
    let parts = pairs.compactMap(\.value.name)
    return parts.count == pairs.count ? parts.joined(separator: ":") : nil
  }

  /// A variant of a sum type (`[tag |-> "Some", value |-> v]`, as Quint and Apalache have them).
  var variant: (tag: String, value: SpecValue)? {
    guard case .function(let pairs) = self, pairs.count == 2, let tag = self["tag"]?.name,
      let value = self["value"]
    else { return nil }
    return (tag, value)
  }

  /// The name of an enumeration's case, which may be the tag of a variant.
  var caseName: String? { name ?? self["tag"]?.name }

  /// The fields of a record; none for any other value.
  var fieldNames: [String] {
    guard case .function(let pairs) = self else { return [] }
    return pairs.compactMap { $0.key.isNumber ? nil : $0.key.name }
  }

  /// The value without the distinctions that TLC's JSON loses, in which a set and an empty function are arrays.
  ///
  /// Values that differ in this form are certain to differ.
  var comparable: SpecValue {
    switch self {
    case .null, .boolean, .integer, .text: self
    case .sequence(let values), .set(let values): .set(values.map(\.comparable))
    case .function(let pairs): .function(pairs.map { Pair($0.key.comparable, $0.value.comparable) })
    }
  }

  /// The value of a record's field of exactly that name.
  subscript(field: String) -> SpecValue? {
    guard case .function(let pairs) = self else { return nil }
    return pairs.first { $0.key == .text(field) }?.value
  }

  /// The value of a field, or of a tuple's element by its number.
  func member(_ name: String) -> SpecValue? {
    self[name] ?? Int64(name).flatMap { number in pairs?.first { $0.key == .integer(number) }?.value }
  }

  /// The value of the first of these fields that the record has.
  func field(_ words: [SpecWord]) -> SpecValue? {
    guard case .function(let pairs) = self else { return nil }
    let names = pairs.map { $0.key.name.map { SpecWord($0) } }
    for word in words {
      if let place = names.firstIndex(of: word) { return pairs[place].value }
    }
    return nil
  }

  /// What the value is, for an error.
  var kindName: String {
    switch self {
    case .null: "nothing"
    case .boolean(let value): value ? "TRUE" : "FALSE"
    case .integer(let value): "the number \(value)"
    case .text(let text): ReadingError.quote(Array(text.utf8).span)
    case .sequence(let values): values.isEmpty ? "<<>>" : "a sequence of length \(values.count)"
    case .set(let values): "a set of size \(values.count)"
    case .function(let pairs): "a function or record of size \(pairs.count)"
    }
  }

  /// Appends the value in a TLA+-like syntax with sets and functions sorted, so that equal values give equal bytes.
  func appendCanonical(to bytes: inout [UInt8]) {
    switch self {
    case .null: bytes += "null".utf8
    case .boolean(let value): bytes += (value ? "TRUE" : "FALSE").utf8
    case .integer(let value): bytes += String(value).utf8
    case .text(let text):
      bytes.append(UInt8(ascii: "\""))
      bytes += text.utf8
      bytes.append(UInt8(ascii: "\""))
    case .sequence(let values):
      bytes.append(UInt8(ascii: "<"))
      for value in values {
        value.appendCanonical(to: &bytes)
        bytes.append(UInt8(ascii: ","))
      }
      bytes.append(UInt8(ascii: ">"))
    case .set(let values): Self.appendSorted(values.map(\.canonical), to: &bytes)
    case .function(let pairs):
      Self.appendSorted(pairs.map { $0.key.canonical + [UInt8(ascii: ">")] + $0.value.canonical }, to: &bytes)
    }
  }

  var canonical: [UInt8] {
    var bytes: [UInt8] = []
    appendCanonical(to: &bytes)
    return bytes
  }

  private static func appendSorted(_ parts: [[UInt8]], to bytes: inout [UInt8]) {
    bytes.append(UInt8(ascii: "{"))
    for part in parts.sorted(by: { $0.lexicographicallyPrecedes($1) }) {
      bytes += part
      bytes.append(UInt8(ascii: ","))
    }
    bytes.append(UInt8(ascii: "}"))
  }
}
