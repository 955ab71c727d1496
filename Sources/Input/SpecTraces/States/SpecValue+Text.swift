import TraceEvents
package import TraceIO

/// Writes values in the syntaxes of the tools.
extension SpecValue {
  /// A term or an index as a value.
  ///
  /// A number above `Int64.max` is kept in ITF's `#bigint` notation, which the writers recognize.
  package static func natural(_ number: UInt64) -> SpecValue {
    Int64(exactly: number).map { .integer($0) } ?? .function([Pair(.text("#bigint"), .text(String(number)))])
  }

  private var largeNatural: UInt64? {
    guard case .function(let pairs) = self, pairs.count == 1 else { return nil }
    return self["#bigint"]?.naturalNumber
  }

  /// Writes the value in the Informal Trace Format (Apalache ADR-015).
  ///
  /// ITF writes a record as an object and any other function as a `#map`. A `SpecValue` does not distinguish the two, so a
  /// function whose keys can be field names counts as a record.
  ///
  /// - Parameter isMap: whether the value is a function that is not a record, whatever its keys are.
  package func writeITF(to json: inout JSONWriter, isMap: Bool = false) {
    if let digits = integerDigits { return Self.mark("#bigint", in: &json) { $0.value(digits) } }
    switch self {
    case .null, .integer: Self.mark("#unserializable", in: &json) { $0.value(textTLA) }
    case .boolean(let value): json.value(value)
    case .text(let text): json.value(text)
    case .sequence(let values): Self.writeITF(values, to: &json)
    case .set(let values): Self.mark("#set", in: &json) { Self.writeITF(values, to: &$0) }
    case .function(let pairs) where isMap || pairs.isEmpty || !isRecord:
      Self.mark("#map", in: &json) { Self.writeITF(pairs.map { .sequence([$0.key, $0.value]) }, to: &$0) }
    case .function(let fields):
      json.beginObject()
      for field in fields {
        json.key(text: field.key.nameText ?? "")
        field.value.writeITF(to: &json)
      }
      json.endObject()
    }
  }

  /// Writes the value as TLC's JSON module does: sets are arrays, and keys other than strings are TLA+ text.
  package func writeTLC(to json: inout JSONWriter) {
    if let number = largeNatural { return json.value(number) }
    switch self {
    case .null: json.value("null")
    case .boolean(let value): json.value(value)
    case .integer(let value): json.value(value)
    case .text(let text): json.value(text)
    case .sequence(let values), .set(let values):
      json.beginArray()
      for value in values { value.writeTLC(to: &json) }
      json.endArray()
    case .function(let pairs) where pairs.isEmpty:
      json.beginArray()
      json.endArray()
    case .function(let pairs):
      json.beginObject()
      for pair in pairs {
        json.key(text: pair.key.nameText ?? pair.key.textTLA)
        pair.value.writeTLC(to: &json)
      }
      json.endObject()
    }
  }

  /// The value in TLA+.
  var textTLA: String {
    if let number = largeNatural { return String(number) }
    return switch self {
    case .null: "null"
    case .boolean(let value): value ? "TRUE" : "FALSE"
    case .integer(let value): String(value)
    case .text(let text): Self.quoted(text)
    case .sequence(let values): "<<\(values.map(\.textTLA).joined(separator: ", "))>>"
    case .set(let values): "{\(values.map(\.textTLA).joined(separator: ", "))}"
    case .function(let pairs) where pairs.isEmpty: "<<>>"
    case .function(let pairs) where isRecord:
      "[\(pairs.map { "\($0.key.nameText ?? "") |-> \($0.value.textTLA)" }.joined(separator: ", "))]"
    case .function(let pairs):
      "(\(pairs.map { "\($0.key.textTLA) :> \($0.value.textTLA)" }.joined(separator: " @@ ")))"
    }
  }

  private var integerDigits: String? {
    if case .integer(let value) = self { String(value) } else { largeNatural.map { String($0) } }
  }

  private var nameText: String? {
    if case .text(let text) = self { text } else { nil }
  }

  /// Whether all keys are strings that can be the names of fields.
  private var isRecord: Bool {
    guard case .function(let pairs) = self else { return false }
    return pairs.allSatisfy { pair in
      guard let name = pair.key.nameText, let first = name.utf8.first else { return false }
      return first > 0x39 && name.utf8.allSatisfy { $0 == 0x5f || $0.isAlphanumeric }
    }
  }

  private static func writeITF(_ values: [SpecValue], to json: inout JSONWriter) {
    json.beginArray()
    for value in values { value.writeITF(to: &json) }
    json.endArray()
  }

  private static func mark(
    _ mark: StaticString, in json: inout JSONWriter, _ value: (inout JSONWriter) -> Void
  ) {
    json.beginObject()
    json.key(mark)
    value(&json)
    json.endObject()
  }

  private static func quoted(_ text: String) -> String {
    var quoted = "\""
    for character in text.unicodeScalars {
      switch character {
      case "\"": quoted += #"\""#
      case "\\": quoted += #"\\"#
      case "\n": quoted += #"\n"#
      case "\r": quoted += #"\r"#
      case "\t": quoted += #"\t"#
      default: quoted.unicodeScalars.append(character)
      }
    }
    return quoted + "\""
  }
}
