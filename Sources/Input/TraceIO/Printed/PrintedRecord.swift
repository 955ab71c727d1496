package import TraceEvents

/// The fields of one line, after any prefix and at any depth.
package struct PrintedRecord {
  package struct Field {
    package let key: FieldKey
    package let value: PrintedValue
    /// The number of the innermost object that holds it.
    package let object: Int
    /// Whether its value only wraps other fields of the record, as `data` and `payload` often do.
    package var isWrapper = false

    package var meaning: FieldMeaning? { isWrapper ? nil : key.meaning }
  }

  /// A pair of brackets with fields, or the line itself.
  package struct Object {
    package let parent: Int
    package let key: FieldKey?
    package let type: ArraySlice<UInt8>
    /// Whether it is a span of Rust's `tracing`, whose values may be older than the line.
    package var isSpan = false
    /// Whether it stands within the quoted message of a structured logger.
    package var isQuoted = false
  }

  package let line: PrintedValue
  /// In the order of the line; an object precedes its fields.
  package var fields: [Field] = []
  /// The first is the line.
  package var objects = [Object(parent: 0, key: nil, type: [])]
  /// The words and values outside every field.
  package var prose: [PrintedValue] = []
  /// In a sentence, the roles that stand by themselves, as in `[Leader]` and `is a follower`.
  package var roles: [Role] = []
  /// Whether a bracket or a quotation is left open, as in a line that was cut.
  package var isOpen = false

  package init(line: PrintedValue) { self.line = line }

  /// Whether an object is another one, or lies within it.
  package func object(_ inner: Int, liesIn outer: Int) -> Bool {
    var object = inner
    while object > outer { object = objects[object].parent }
    return object == outer
  }

  /// The field with the best name for a meaning.
  package subscript(meaning: FieldMeaning) -> Field? {
    fields.lazy.filter { $0.meaning == meaning }.min { $0.key.sense?.rank ?? 0 < $1.key.sense?.rank ?? 0 }
  }

  /// The text before the first field with a meaning.
  package var prefix: ArraySlice<UInt8> {
    let first = fields.first { $0.meaning != nil && $0.meaning != .event && $0.meaning != .time }
    let isWithin = first.map { line.bytes.indices.contains($0.value.bytes.startIndex) } ?? false
    let head = isWithin ? line.bytes[..<(first?.value.bytes.startIndex ?? 0)] : line.bytes
    return head.prefix { !$0.is("{") }
  }
}
