import TraceEvents

/// One event as a few machine words inside a `ServerHistory`.
struct EventRecord {
  /// The event's shape, by `EventShape.code`.
  var shape: UInt16
  /// Whether the state fields describe the server before the event rather than after it.
  var isBefore: Bool
  /// Which fields are known.
  var mask: FieldSet
  /// The index in the history's `words` of the first value; the values are in the order of the mask's bits.
  var values: Int
  /// How many entries follow the values, four words each.
  var entryCount: Int

  /// The words in front of the values: shape and number of entries, mask, file and line.
  static let headLength = 3
  /// An entry's words: flags (1 if the term is known, 2 if the payload is), index, term and payload.
  static let entryLength = 4

  /// The index in the history's `words` of the first entry.
  var entries: Int { values + mask.bits.nonzeroBitCount }

  /// The position of a known field's value.
  @inline(__always)
  func place(of bit: UInt64) -> Int { values + (mask.bits & (bit - 1)).nonzeroBitCount }

  /// A field's value among the history's `words`; nil if the event does not show it.
  func value(of field: ComparedField, in words: [UInt64]) -> UInt64? {
    mask.contains(field) ? words[place(of: field.bit)] : nil
  }
}

/// Collects the known fields of an event.
struct FieldTaker: FieldCoder {
  private(set) var mask: FieldSet = []
  private(set) var words = [UInt64](repeating: 0, count: 64)
  private(set) var entries: [LogEntry] = []

  mutating func reset() {
    mask = []
    entries.removeAll(keepingCapacity: true)
  }

  mutating func code<Value: WordCodable>(_ value: inout Observed<Value>, _ field: ComparedField) {
    if case .known(var known) = value { code(&known, field) }
  }

  mutating func code<Value: WordCodable>(_ value: inout Value, _ field: ComparedField) {
    mask.insert(field)
    words[Int(field.rawValue)] = value.word
  }

  mutating func code(_ entries: inout [LogEntry]) { self.entries = entries }

  mutating func take(_ value: some WordCodable, as field: ComparedField) {
    var taken = value
    code(&taken, field)
  }
}

/// Puts the known fields of a record into an event of its shape.
struct FieldGiver: FieldCoder {
  let record: EventRecord
  let words: [UInt64]

  func code<Value: WordCodable>(_ value: inout Observed<Value>, _ field: ComparedField) {
    value = Observed(record.value(of: field, in: words).map { Value(word: $0) })
  }

  func code<Value: WordCodable>(_ value: inout Value, _ field: ComparedField) {
    if let word = record.value(of: field, in: words) { value = Value(word: word) }
  }

  func code(_ entries: inout [LogEntry]) {
    entries = (0..<record.entryCount).map { number in
      let place = record.entries + number * EventRecord.entryLength
      let known = words[place]
      return LogEntry(
        index: LogIndex(words[place + 1]), term: known & 1 != 0 ? .known(Term(words[place + 2])) : .unknown,
        payload: known & 2 != 0 ? .known(PayloadHash(words[place + 3])) : .unknown)
    }
  }
}
